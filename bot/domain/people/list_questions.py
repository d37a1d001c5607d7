"""Finds the questions that the secretariat must answer before an imported list can be read.

They are about missing columns and unknown words. A column's `meaning` is the field that it holds: "name" is
the organisation's name, "class" its category, and `NAME_PARTS` are the columns for a person's name.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bot.domain.people.column_guesses import has_letters, has_named_addresses
from bot.domain.people.list_choices import READ_AS_ENTRY, build_choice_name
from bot.domain.people.list_entries import RowVerdict
from bot.domain.people.list_lines import MAX_CELL_LENGTH, ListContext, ListLine, ProblemCollector
from bot.domain.people.list_tables import TOO_LARGE_PROBLEM
from bot.domain.people.organisation_columns import (
    NAME_PARTS,
    Column,
    Table,
    build_field_choice_name,
    has_people,
)
from bot.domain.people.people_lists import read_roles
from bot.domain.refusal import phrase
from bot.domain.tables import Problem

MAX_PEOPLE_LINES = 5_000
"""The limit for a list of people, because all other writes wait while it is imported."""
_MAX_UNKNOWN_WORDS = 20


def lacks_names(table: Table, columns: Sequence[Column], context: ListContext) -> bool:
    """Whether the user must be asked which column holds the names.

    Email addresses serve as names if no other column could hold them.
    """
    index_by_meaning = {column.meaning: column.number - 1 for column in columns}
    if not {"name", *NAME_PARTS}.isdisjoint(index_by_meaning):
        return False
    if "mail" not in index_by_meaning:
        return True
    is_answered = build_field_choice_name(table.layout, "person") in context.choices
    if is_answered or has_named_addresses(table, index_by_meaning["mail"]):
        return False
    return any(has_letters(column.sample) for column in columns if not (column.meaning or column.is_chosen))


def list_missing_columns(
    table: Table, columns: Sequence[Column], context: ListContext, header: str
) -> Iterator[Problem]:
    """Yields a problem for each required column that is missing, or for a list with too many people.

    `header` is the usual first line, which the remedy suggests.
    """
    line = table.first_line
    meanings = {column.meaning for column in columns}
    if lacks_names(table, columns, context):
        header_remedy = phrase("the first line should be {header}", header=header)
        yield Problem(line, phrase("the {word} column is missing", word="`name`"), header_remedy)
    elif has_people(columns):
        if len(table.body) > MAX_PEOPLE_LINES:
            yield Problem(
                0,
                phrase("the list has more than {limit} lines", limit=MAX_PEOPLE_LINES),
                TOO_LARGE_PROBLEM.remedy,
            )
        return
    elif meanings & {"group", "role"}:
        what = phrase("the {word} column is missing", word="`person`")
        yield Problem(line, what, phrase("groups and roles can only be assigned to a person"))
    has_class = "class" in meanings or build_choice_name("class", "") in context.choices
    if not (has_class or context.is_of_people) and len(context.kinds) > 1:
        remedy = phrase(
            "add the column and use these values: {words}",
            words=", ".join(kind.slug for kind in context.kinds),
        )
        yield Problem(line, phrase("the {word} column is missing", word="`class`"), remedy, column="class")


def find_unknown_words(
    verdicts: Sequence[RowVerdict], columns: Sequence[Column], context: ListContext
) -> tuple[Problem, ...]:
    """Returns the unknown classes, roles and languages, so that one form can ask about them and about the
    column with the names.
    """
    problems = ProblemCollector()
    for number, cells in (verdict.row for verdict in verdicts if verdict.reading == READ_AS_ENTRY):
        cell_by_meaning = {
            column.meaning: cell[:MAX_CELL_LENGTH] for column, cell in zip(columns, cells, strict=False)
        }
        line = ListLine(number, cell_by_meaning, context)
        line.read_kind(is_needed=False)
        line.read_language()
        read_roles(line)
        for fault in line.faults:
            problems.add(fault)
        if len(problems) >= _MAX_UNKNOWN_WORDS:
            break
    return problems.collect()
