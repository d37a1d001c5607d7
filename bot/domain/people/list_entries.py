"""Decides for every row of a list whether it is an entry. Titles, subheadings, totals and footers are not.

This is a guess, so the preview names every row that is left out, and the secretariat can correct it.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bot.domain.people.list_choices import HEADINGS, LEFT_OUT, LOAD, get_line_choice, join_cells
from bot.domain.people.list_lines import Words, find_kind, read_cell
from bot.domain.people.mail import split_address
from bot.domain.people.organisation_columns import (
    NAME_PARTS,
    Column,
    Table,
    fold_heading,
    has_letters,
    has_people,
)
from bot.domain.refusal import Phrase, phrase
from bot.domain.spelling import fold_text, quote_text
from bot.domain.tables import Row

_TOTAL = re.compile(r"\W*(?:sub|sous|grand)?\W?(?:total(?:es)?|totaux)\b", re.IGNORECASE)
_CAPTION = re.compile(r":\s*(?:\d|$)|\b\d{1,4}[./-]\d\d?[./-]\d{1,4}\b|^page \d|^p[aá]gina \d", re.IGNORECASE)
"""A label before a number or at the end of the line, a date, or the number of a page."""
_LABELS = frozenset(
    """
    adults board club committee guests juniors list members membership names others section seniors
    staff team updated volunteers youth
    adherents adultes autres benevoles bureau comite conseil equipe invites jeunes liste membres noms
    adultos directiva equipo invitados jovenes junta lista listado miembros nombres otros seccion socias
    socios voluntarios
    """.split()  # noqa: SIM905
)
"""Folded words of titles and subheadings, in English, French and Spanish."""


@dataclass(frozen=True, slots=True)
class Verdict:
    """How one row is read."""

    row: Row
    reading: str
    """`LOAD`, `LEFT_OUT` or `HEADINGS`"""
    reason: Phrase | None = None
    """why it is no entry. Only known headings need no reason"""
    is_doubtful: bool = True
    """whether the preview offers another reading"""
    may_be_headings: bool = False


def judge_rows(table: Table, columns: Sequence[Column], words: Words) -> Iterator[Verdict]:
    """One verdict for each row, in order."""
    for row in table.above:
        yield Verdict(row, LEFT_OUT, phrase("this text is above the column headings"), is_doubtful=False)
    if table.header:
        reason = None if table.is_certain else _name_headings(table.header)
        is_doubtful = bool(reason or table.above or get_line_choice(words.chosen, table.header))
        yield Verdict(table.header, HEADINGS, reason, is_doubtful, may_be_headings=True)
    judge = _Judge(table, columns, words)
    is_first = table.header is None
    for row in table.body:
        answer = get_line_choice(words.chosen, row)
        if judge.repeats_headings(row[1]):
            yield Verdict(row, LEFT_OUT, _name_headings(row), is_doubtful=False)
        elif answer == LOAD or (answer != LEFT_OUT and judge.is_entry(row[1])):
            is_doubtful = is_first or bool(answer) or judge.has_only_a_name(row[1])
            yield Verdict(row, LOAD, is_doubtful=is_doubtful, may_be_headings=is_first)
            is_first = False
        else:
            reason = phrase("{word} does not look like a name", word=_quote(row))
            yield Verdict(row, LEFT_OUT, reason, may_be_headings=is_first)


def _name_headings(row: Row) -> Phrase:
    return phrase("{word} looks like a header row", word=_quote(row))


def _quote(row: Row) -> str:
    return quote_text(join_cells(row[1]))


class _Judge:
    """Compares a row that has only one text with the other rows of its list."""

    def __init__(self, table: Table, columns: Sequence[Column], words: Words) -> None:
        self._kinds = words.kinds
        self._meanings = {column.number - 1: column.meaning for column in columns}
        self._headings = _fold_cells(table.header[1]) if table.header else None
        self._has_people = has_people(columns)
        rows = [cells for _, cells in table.body if not self.repeats_headings(cells)]
        full = [cells for cells in rows if len(_find_texts(cells)) > 1]
        self._has_full_rows = bool(full)
        names = [*filter(None, map(self._read_name, full or rows))]
        counts = Counter(trait for name in names for trait in _list_traits(name))
        self._usual = {trait for trait, count in counts.items() if 2 * count >= len(names)}

    def _read_name(self, cells: Sequence[str]) -> str:
        parts = (cell for at, cell in enumerate(cells) if self._meanings.get(at) in NAME_PARTS)
        return split_address(" ".join(parts))[0] if self._has_people else ""

    def has_only_a_name(self, cells: Sequence[str]) -> bool:
        return self._has_people and self._has_full_rows and len(_find_texts(cells)) == 1

    def repeats_headings(self, cells: Sequence[str]) -> bool:
        return self._headings == _fold_cells(cells)

    def is_entry(self, cells: Sequence[str]) -> bool:
        texts = _find_texts(cells)
        if not texts:  # an organisation may be called “350”
            return not self._has_people and any(map(str.isalnum, "".join(cells)))
        text = read_cell(cells[texts[0]])
        meaning = self._meanings.get(texts[0], "")
        if len(texts) > 1:
            has_address = any("@" in cell for cell in cells)
            return has_address or meaning not in NAME_PARTS or not _is_caption(text)
        if meaning == "name":
            return self._is_organisation(text, cells)
        return meaning == "class" or (bool(meaning) and self._is_person(text))

    def _is_organisation(self, text: str, cells: Sequence[str]) -> bool:
        """Organisations have names of every shape, and some begin with “Total”."""
        figures = "".join(cells) if _TOTAL.fullmatch(text) else text
        is_total = _TOTAL.match(text) and any(map(str.isdecimal, figures))
        if is_total or _CAPTION.search(text):
            return False
        lacks_class = self._has_full_rows and "class" in self._meanings.values()
        is_subheading = lacks_class and (_has_label(text) or find_kind(self._kinds, text.removesuffix("s")))
        return not is_subheading

    def _is_person(self, text: str) -> bool:
        name, address = split_address(text)
        if not name or ("@" in text and not address):  # a wrong address is reported later
            return True
        return not (_is_caption(name) or _has_label(name)) and _list_traits(name) <= self._usual


def _is_caption(text: str) -> bool:
    return bool(_TOTAL.match(text) or _CAPTION.search(text))


def _fold_cells(cells: Sequence[str]) -> list[str]:
    return [fold_heading(cell) for cell in cells if cell.strip()]


def _find_texts(cells: Sequence[str]) -> list[int]:
    """The places of the cells that contain letters."""
    return [at for at, cell in enumerate(cells) if has_letters(read_cell(cell))]


def _has_label(text: str) -> bool:
    return not _LABELS.isdisjoint(re.findall(r"\w+", fold_text(text)))


def _list_traits(name: str) -> set[str]:
    """The ways in which a text differs from a name such as “Ana de Reyes”."""
    words = name.split()
    has_case = name.lower() != name.upper()
    traits = {
        "one word": has_case and len(words) == 1,
        "capitals": name.isupper(),
        "sentence": name[0].isupper() and words[-1].islower(),
        "digits or symbols": re.search(r"[\d:=*#©?!]|^\W", name),
    }
    return {trait for trait, is_there in traits.items() if is_there}
