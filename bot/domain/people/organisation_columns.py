"""Finds the header of a list and the meaning of its columns. `called` has their possible names, folded."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher

from bot.domain import tables
from bot.domain.people.list_choices import COLUMN, LEFT_OUT, name_choice
from bot.domain.spelling import fold_text

ORGANISATION_COLUMNS = ("name", "class", "parent", "votes", "delegate", "alternate", "mail", "language")
NAME_PARTS = ("first-name", "person", "last-name")
PERSON_COLUMNS = ("person", "first-name", "last-name", "mail", "language", "group", "role")
EMPLOYER = "employer"
"""Headings such as “Company”. They mean `name`, and a column “Name” next to them is a person."""

_ORGANISATION = "organi"
"""How the word begins in each language."""
_ABOVE = 10
"""Most lines above the header, such as a title."""
_RANKS = ("delegate", "alternate")
_TAG = re.compile(r"#[a-z]\w*(\s*\+\w+)*")
"""A tag of the Humanitarian Exchange Language, such as “#org+name”. They fill a row below the header."""
_NO_NAME = frozenset({"acronym", "code", "funder", "id", "role", "url"})


@dataclass(frozen=True, slots=True)
class Column:
    number: int
    """counts from 1"""
    heading: str
    sample: str
    """its first cell that is not empty"""
    meaning: str = ""
    """empty if it is left out"""
    is_chosen: bool = False

    @property
    def label(self) -> str:
        return self.heading or str(self.number)

    @property
    def choice(self) -> str:
        """The name of the choice of its meaning. Two columns may have one heading."""
        return name_choice(COLUMN, f"{self.number} {self.heading}")

    def list_choices(self) -> tuple[str, ...]:
        """The same, and those that name it only by its number or heading."""
        return self.choice, name_choice(COLUMN, str(self.number)), name_choice(COLUMN, self.label)


@dataclass(frozen=True, slots=True)
class Table:
    above: Sequence[int]
    """the numbers of the lines above the header"""
    header: tables.Row
    tags: Sequence[str]
    body: Sequence[tables.Row]


def list_meanings(*, is_of_people: bool) -> tuple[str, ...]:
    """What a column can mean in a community of people, or in one of organisations."""
    return PERSON_COLUMNS if is_of_people else tuple(dict.fromkeys((*ORGANISATION_COLUMNS, *PERSON_COLUMNS)))


def split_table(rows: Sequence[tables.Row], called: Mapping[str, str]) -> Table:
    """Finds the header: the line with the most known headings, or else the first one with two cells."""

    def rate(at: int) -> tuple[int, bool, int]:
        cells = [cell for cell in map(fold_heading, rows[at][1]) if cell]
        known = [cell for cell in cells if cell in called and called[cell] not in _RANKS]  # also roles
        return len(known), len(cells) > 1, -at

    first = range(min(len(rows), _ABOVE))
    tagged = next((at for at in first if _are_tags(rows[at][1])), None)
    at = max(first, key=rate) if tagged is None else max(tagged - 1, 0)
    above = [line for line, _ in rows[:at]]
    if tagged is None:
        return Table(above, rows[at], (), rows[at + 1 :])
    return Table(above, rows[at], rows[tagged][1], rows[tagged + 1 :])


def _are_tags(cells: Iterable[str]) -> bool:
    filled = [cell.strip() for cell in cells if cell.strip()]
    return bool(filled) and all(map(_TAG.fullmatch, filled))


def find_columns(
    table: Table, called: Mapping[str, str], chosen: Mapping[str, str], *, is_of_people: bool
) -> tuple[Column, ...]:
    """All columns up to the last heading, each with the meaning that was chosen, or else a guess."""
    columns = list(_list_columns(table))
    allowed = list_meanings(is_of_people=is_of_people)
    answers = [next(filter(None, map(chosen.get, column.list_choices())), "") for column in columns]
    answers = [answer if answer in (*allowed, LEFT_OUT) else "" for answer in answers]
    guesses = _recognise(columns, table, called)
    guesses = [answer or guess for answer, guess in zip(answers, guesses, strict=True)]
    _settle_names(guesses, columns, answers, is_of_people=is_of_people)
    meanings: list[str] = []
    for answer, guess in zip(answers, guesses, strict=True):
        is_taken = guess in answers or (guess in meanings and guess not in ORGANISATION_COLUMNS)
        meanings.append(answer or ("" if is_taken else guess))
    return tuple(
        replace(column, meaning=meaning if meaning in allowed else "", is_chosen=bool(answer))
        for column, meaning, answer in zip(columns, meanings, answers, strict=True)
    )


def _list_columns(table: Table) -> Iterator[Column]:
    headings = [tables.clean_cell(cell) for cell in table.header[1]]
    while headings and not headings[-1]:
        headings.pop()
    samples: dict[int, str] = {}
    for _, cells in table.body:
        if len(samples) == len(headings):
            break
        filled = (at for at, cell in enumerate(cells[: len(headings)]) if at not in samples and cell.strip())
        samples |= {at: tables.clean_cell(cells[at]) for at in filled}
    return (Column(at + 1, heading, samples.get(at, "")) for at, heading in enumerate(headings))


def _recognise(columns: Sequence[Column], table: Table, called: Mapping[str, str]) -> list[str]:
    """What each heading or tag says.

    Of “Category” and “Type”, one is the class. The French “Adresse” is a street if no cell has an @.
    """
    names = [fold_heading(column.heading) for column in columns]
    best = next((word for word, column in called.items() if column == "class" and word in names), "")
    guesses = []
    for at, name in enumerate(names):
        guess = called.get(name, "")
        is_street = guess == "mail" and "mail" not in name and _lacks_addresses(table.body, at)
        guesses.append("" if is_street or (guess == "class" and name != best) else guess)
    for at, tag in enumerate(table.tags[: len(guesses)]):
        if not guesses[at] and (guess := _read_tag(tag)) not in guesses:
            guesses[at] = guess
    return guesses


def _read_tag(tag: str) -> str:
    subject, *attributes = "".join(tag.split()).split("+")
    if not _NO_NAME.isdisjoint(attributes):
        return ""
    if subject == "#org":
        return "class" if "type" in attributes else EMPLOYER
    if subject == "#contact" and "email" in attributes:
        return "mail"
    return "person" if subject == "#contact" and "name" in attributes else ""


def _settle_names(
    guesses: list[str], columns: Sequence[Column], answers: Sequence[str], *, is_of_people: bool
) -> None:
    """Decides whether “Name” is an organisation or a person, and whether the list is one of people."""
    named = [at for at, guess in enumerate(guesses) if guess == "name"]
    certain = [at for at in named if answers[at] or _ORGANISATION in fold_heading(columns[at].heading)]
    plain = [at for at in named if at not in certain]
    names_delegates = not is_of_people and any(rank in guesses for rank in _RANKS)
    if EMPLOYER in guesses and not certain and not (plain and names_delegates):
        certain = [guesses.index(EMPLOYER)]
        guesses[certain[0]] = "name"
    has_person = "person" in guesses or "last-name" in guesses
    has_only_roles = "role" in guesses and "class" not in guesses and not (has_person or names_delegates)
    if certain or is_of_people or has_only_roles:
        for at in plain:
            guesses[at] = "" if has_person else "last-name" if "first-name" in guesses else "person"
    unwanted: tuple[str, ...] = ("first-name", "last-name") if "person" in guesses else ()
    if not any(part in answers or (part in guesses and not names_delegates) for part in NAME_PARTS):
        unwanted = (*NAME_PARTS, "group", "role")
    guesses[:] = ["" if guess in unwanted else guess for guess in guesses]


def _lacks_addresses(body: Iterable[tables.Row], at: int) -> bool:
    return not any("@" in cell for _, cells in body for cell in cells[at : at + 1])


def find_misspelt(cell: str, missing: Mapping[str, str]) -> str | None:
    """The missing column of which a header is a slip. “Notes” and “Region” only resemble ours."""
    name = fold_heading(cell)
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


def fold_heading(cell: str) -> str:
    return fold_text(tables.clean_cell(cell).replace("_", " ").replace("'", "’"))
