"""Splits the text of an imported list into its header row, if it has one, and the rows below.

A `Row` is (line number, cells). `heading_meanings` maps each known heading, normalised by `fold_heading`, to
the field that it stands for, such as "mail".
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from bot.domain import tables
from bot.domain.people.column_guesses import find_columns, fits_column, has_named_addresses
from bot.domain.people.list_choices import COLUMN_CHOICE, READ_AS_HEADINGS, build_choice_name, get_line_choice
from bot.domain.people.list_lines import ListContext, read_cell
from bot.domain.people.list_names import looks_like_header_row
from bot.domain.people.organisation_columns import (
    EMPLOYER,
    NAME_PARTS,
    Table,
    count_filled_cells,
    fold_heading,
)
from bot.domain.people.recipients import read_recipients
from bot.domain.refusal import phrase
from bot.domain.tables import ListRefused, Problem, Row

MAX_LIST_LENGTH = 5_000_000
"""In characters."""
MAX_ROWS, MAX_COLUMNS = 50_000, 1_000
_MAX_LINES = 4 * MAX_ROWS
"""Higher than `MAX_ROWS`, because spreadsheets also export their empty rows."""
TOO_LARGE_PROBLEM = Problem(
    0, phrase("the list is larger than 5 MB"), phrase("split the list into smaller parts")
)

_HEADER_SEARCH_ROWS = 10
"""How many rows to search for the header row. A title or the like may precede it."""
_RANKS = ("delegate", "alternate")
_TAG = re.compile(r"#[a-z]\w*(\s*\+\w+)*")
"""A tag of the Humanitarian Exchange Language, such as “#org+name”. They fill a row below the headings."""


def read_table(text: str, header: str, heading_meanings: Mapping[str, str], context: ListContext) -> Table:
    """Parses CSV, or recipients copied from an email. Raises `ListRefused` if it is empty or too large.

    `header` is the usual first line, which the refusals suggest.
    """
    if len(text) > MAX_LIST_LENGTH:
        raise ListRefused([TOO_LARGE_PROBLEM])
    too_long = Problem(
        0, phrase("the list has more than {limit} lines", limit=MAX_ROWS), TOO_LARGE_PROBLEM.remedy
    )
    if max(text.count("\n"), text.count("\r")) > _MAX_LINES:
        raise ListRefused([too_long])
    top = (re.split("[,;\t]", line.replace('"', "")) for line in text.splitlines()[:_HEADER_SEARCH_ROWS])
    has_headings = any(_are_headings(cells, heading_meanings, context) for cells in top)
    rows = ([] if has_headings else read_recipients(text)) or tables.read_rows(text)
    if len(rows) > MAX_ROWS:
        raise ListRefused([too_long])
    if not rows:
        raise ListRefused(
            [Problem(1, phrase("the list is empty"), phrase("start with the line {header}", header=header))]
        )
    for line, cells in rows:
        if any(cells[MAX_COLUMNS:]):
            what = phrase("the list has more than {limit} columns", limit=MAX_COLUMNS)
            raise ListRefused(
                [Problem(line, what, phrase("the first line should be {header}", header=header))]
            )
        del cells[MAX_COLUMNS:]
    return _split_rows(rows, heading_meanings, context)


def _split_rows(rows: Sequence[Row], heading_meanings: Mapping[str, str], context: ListContext) -> Table:
    """Finds the header row, and splits the rows there.

    In order of preference, it is the row above a row of tags, the row that the user chose, the row with the
    most known headings, or a first row that is unlike the entries. Otherwise the table has no header.
    """
    top = range(min(len(rows), _HEADER_SEARCH_ROWS))
    answers = [get_line_choice(context.choices, rows[index]) for index in top]
    if tagged := [index for index in top if _are_tags(rows[index][1])]:
        table = _split_at(rows, max(tagged[0] - 1, 0))
        return replace(table, tags=rows[tagged[0]][1], body=rows[tagged[0] + 1 :])
    if chosen := [index for index in top if answers[index] == READ_AS_HEADINGS]:
        return _split_at(
            rows, chosen[0], is_certain=_are_headings(rows[chosen[0]][1], heading_meanings, context)
        )
    unanswered = [index for index in top if not answers[index]]
    if known := [index for index in unanswered if _are_headings(rows[index][1], heading_meanings, context)]:
        return _split_at(
            rows, max(known, key=lambda index: len(_list_heading_meanings(rows[index][1], heading_meanings)))
        )
    widths = [count_filled_cells(rows[index]) for index in top]
    # Skip titles: take the first row that has several cells and is more than half as wide as the widest.
    first = next((index for index in top if widths[index] > max(1, max(widths) / 2)), 0)
    if first in unanswered and _is_unlike_entries(rows[first:], heading_meanings, context):
        return _split_at(rows, first, is_certain=False)
    return Table((), None, (), rows)


def _split_at(rows: Sequence[Row], index: int, *, is_certain: bool = True) -> Table:
    """Returns the table whose header is the row at `index`."""
    return Table(rows[:index], rows[index], (), rows[index + 1 :], is_certain)


def _list_heading_meanings(cells: Iterable[str], heading_meanings: Mapping[str, str]) -> list[str]:
    """Returns the meanings of the cells that are known headings.

    “Delegate” and “Alternate” do not count, because they are also values in the column for roles.
    """
    meanings = (heading_meanings.get(fold_heading(cell), "") for cell in cells)
    return [meaning for meaning in meanings if meaning and meaning not in _RANKS]


def _are_headings(cells: Sequence[str], heading_meanings: Mapping[str, str], context: ListContext) -> bool:
    """Whether the cells are a header row.

    They are if the operator has chosen a meaning for one of them. Otherwise they need a heading for names or
    two known headings, and must not contain an email address.
    """
    cells = cells[:MAX_COLUMNS]
    texts = (cell for cell in map(read_cell, cells) if cell and not cell.isdecimal())
    if context.choices and any(build_choice_name(COLUMN_CHOICE, text) in context.choices for text in texts):
        return True
    known = _list_heading_meanings(cells, heading_meanings)
    has_names = not {"name", *NAME_PARTS}.isdisjoint(known) or EMPLOYER in _list_heading_meanings(
        cells[:1], heading_meanings
    )
    return (has_names or len(known) > 1) and not any(fits_column("mail", cell, context) for cell in cells)


def _is_unlike_entries(
    rows: Sequence[Row], heading_meanings: Mapping[str, str], context: ListContext
) -> bool:
    """Whether the first row looks like a header, judging by the rows below it.

    It does if one of its cells is a known heading or does not fit its column, and no other row repeats that
    cell.
    """
    (_, first), *others = rows
    if not others or any("@" in cell for cell in first):
        return False
    if context.infers_names and looks_like_header_row(
        first, [cells for _, cells in others[:_HEADER_SEARCH_ROWS]]
    ):
        return True
    table = Table((), None, (), rows)
    for column in find_columns(table, heading_meanings, context):
        index = column.number - 1
        cell = read_cell(first[index]) if index < len(first) else ""
        needs_address = (
            column.meaning == "person"
            and count_filled_cells(rows[0]) > 1
            and has_named_addresses(table, index)
        )
        meaning = "mail" if needs_address else column.meaning
        is_odd = _list_heading_meanings([cell], heading_meanings) or not fits_column(meaning, cell, context)
        if cell and is_odd and not any(first[index] in cells for _, cells in others if cells != first):
            return True
    return False


def _are_tags(cells: Iterable[str]) -> bool:
    filled = [cell.strip() for cell in cells if cell.strip()]
    return bool(filled) and all(map(_TAG.fullmatch, filled))
