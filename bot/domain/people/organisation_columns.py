"""Recognises the columns of a list of organisations. `called` has their possible names, folded."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from difflib import SequenceMatcher

from bot.domain import tables
from bot.domain.spelling import fold_text

_ORGANISATION = "organi"
"""How the word begins in each language."""


def find_columns(header: Iterable[str], called: Mapping[str, str]) -> list[str]:
    return [column for cell in header if (column := called.get(_fold_cell(cell)))]


def name_columns(header: Sequence[str], called: Mapping[str, str], body: Sequence[tables.Row]) -> list[str]:
    """The meaning of each header, or "".

    Of “Category” and “Type”, one is the class. The French “Adresse” is a street if no cell has an @.
    Next to “Organisation”, “Name” is left out: it is probably a person, but not always the delegate.
    """
    names = [_fold_cell(cell) for cell in header]
    best = next((word for word, column in called.items() if column == "class" and word in names), "")
    has_organisation = any(called.get(name) == "name" and _ORGANISATION in name for name in names)
    columns = []
    for at, name in enumerate(names):
        column = called.get(name, "")
        is_street = column == "mail" and "mail" not in name and _lacks_addresses(body, at)
        is_person = column == "name" and has_organisation and _ORGANISATION not in name
        columns.append("" if is_street or is_person or (column == "class" and name != best) else column)
    return columns


def _lacks_addresses(body: Iterable[tables.Row], at: int) -> bool:
    return not any("@" in cell for _, cells in body for cell in cells[at : at + 1])


def find_misspelt(cell: str, missing: Mapping[str, str]) -> str | None:
    """The missing column of which a header is a slip. “Notes” and “Region” only resemble ours."""
    name = _fold_cell(cell)
    for word, column in missing.items():
        least = 0.8 if column in ("name", "class") else 0.88
        is_other_form = name in (word, f"{word}s")
        if (
            abs(len(name) - len(word)) < 2
            and not is_other_form
            and SequenceMatcher(None, name, word).ratio() >= least
        ):
            return word
    return None


def _fold_cell(cell: str) -> str:
    return fold_text(tables.clean_cell(cell).replace("_", " ").replace("'", "’"))
