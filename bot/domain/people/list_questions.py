"""Finds what the secretariat must say about a list before its lines can be read."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bot.domain.people.list_choices import LOAD, name_choice
from bot.domain.people.list_entries import Verdict
from bot.domain.people.list_lines import LONGEST_CELL, Line, Problems, Words
from bot.domain.people.list_tables import TOO_LARGE
from bot.domain.people.organisation_columns import (
    NAME_PARTS,
    Column,
    Table,
    has_letters,
    has_named_addresses,
    has_people,
    name_field_choice,
)
from bot.domain.people.people_lists import read_roles
from bot.domain.refusal import phrase
from bot.domain.tables import Problem

MOST_PEOPLE = 5_000
"""Lines of a list of people. Everybody else waits while they are loaded."""
_MOST_WORDS = 20


def lacks_names(table: Table, columns: Sequence[Column], words: Words) -> bool:
    """Whether to ask where the names are. Addresses serve as names if no other column can hold them."""
    places = {column.meaning: column.number - 1 for column in columns}
    if not {"name", *NAME_PARTS}.isdisjoint(places):
        return False
    if "mail" not in places:
        return True
    is_answered = name_field_choice(table.layout, "person") in words.chosen
    if is_answered or has_named_addresses(table, places["mail"]):
        return False
    return any(has_letters(column.sample) for column in columns if not (column.meaning or column.is_chosen))


def find_missing(table: Table, columns: Sequence[Column], words: Words, header: str) -> Iterator[Problem]:
    """Finds the columns that the list needs and lacks, and refuses too many people."""
    line = table.first_line
    meanings = {column.meaning for column in columns}
    if lacks_names(table, columns, words):
        begin = phrase("the first line should be {header}", header=header)
        yield Problem(line, phrase("the {word} column is missing", word="`name`"), begin)
    elif has_people(columns):
        if len(table.body) > MOST_PEOPLE:
            yield Problem(
                0, phrase("the list has more than {limit} lines", limit=MOST_PEOPLE), TOO_LARGE.remedy
            )
        return
    elif meanings & {"group", "role"}:
        what = phrase("the {word} column is missing", word="`person`")
        yield Problem(line, what, phrase("groups and roles can only be assigned to a person"))
    has_class = "class" in meanings or name_choice("class", "") in words.chosen
    if not (has_class or words.is_of_people) and len(words.kinds) > 1:
        remedy = phrase(
            "add the column and use these values: {words}", words=", ".join(kind.slug for kind in words.kinds)
        )
        yield Problem(line, phrase("the {word} column is missing", word="`class`"), remedy, column="class")


def find_unknown_words(
    verdicts: Sequence[Verdict], columns: Sequence[Column], words: Words
) -> tuple[Problem, ...]:
    """Finds unknown classes, roles and languages, so that one form asks for them and for the names."""
    problems = Problems()
    for number, cells in (verdict.row for verdict in verdicts if verdict.reading == LOAD):
        written = {column.meaning: cell[:LONGEST_CELL] for column, cell in zip(columns, cells, strict=False)}
        line = Line(number, written, words)
        line.read_kind(is_needed=False)
        line.read_language()
        read_roles(line)
        for fault in line.faults:
            problems.add(fault)
        if len(problems) >= _MOST_WORDS:
            break
    return problems.collect()
