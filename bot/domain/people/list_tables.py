"""Splits the text of a list into its headings and the rows below them. A list may have no headings."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from bot.domain import tables
from bot.domain.people.list_choices import COLUMN, HEADINGS, get_line_choice, name_choice
from bot.domain.people.list_lines import Words, read_cell
from bot.domain.people.list_names import are_like_headings
from bot.domain.people.organisation_columns import (
    EMPLOYER,
    NAME_PARTS,
    Table,
    count_cells,
    find_columns,
    fits_column,
    fold_heading,
    has_named_addresses,
)
from bot.domain.people.recipients import read_recipients
from bot.domain.refusal import phrase
from bot.domain.tables import ListRefused, Problem, Row

LARGEST = 5_000_000
"""Longest list, in characters."""
MOST_ROWS, MOST_COLUMNS = 50_000, 1_000
_MOST_LINES = 4 * MOST_ROWS
"""Spreadsheets also write their empty rows."""
TOO_LARGE = Problem(0, phrase("the list is larger than 5 MB"), phrase("split the list into smaller parts"))

_ABOVE = 10
"""Most lines above the headings, such as a title."""
_RANKS = ("delegate", "alternate")
_TAG = re.compile(r"#[a-z]\w*(\s*\+\w+)*")
"""A tag of the Humanitarian Exchange Language, such as “#org+name”. They fill a row below the headings."""


def read_table(text: str, header: str, called: Mapping[str, str], words: Words) -> Table:
    """Reads recipients of a mail, or CSV. `header` is the usual first line, which refusals suggest."""
    if len(text) > LARGEST:
        raise ListRefused([TOO_LARGE])
    too_long = Problem(0, phrase("the list has more than {limit} lines", limit=MOST_ROWS), TOO_LARGE.remedy)
    if max(text.count("\n"), text.count("\r")) > _MOST_LINES:
        raise ListRefused([too_long])
    top = (re.split("[,;\t]", line.replace('"', "")) for line in text.splitlines()[:_ABOVE])
    has_headings = any(_are_headings(cells, called, words) for cells in top)
    rows = ([] if has_headings else read_recipients(text)) or tables.read_rows(text)
    if len(rows) > MOST_ROWS:
        raise ListRefused([too_long])
    if not rows:
        raise ListRefused(
            [Problem(1, phrase("the list is empty"), phrase("start with the line {header}", header=header))]
        )
    for line, cells in rows:
        if any(cells[MOST_COLUMNS:]):
            what = phrase("the list has more than {limit} columns", limit=MOST_COLUMNS)
            raise ListRefused(
                [Problem(line, what, phrase("the first line should be {header}", header=header))]
            )
        del cells[MOST_COLUMNS:]
    return _split_rows(rows, called, words)


def _split_rows(rows: Sequence[Row], called: Mapping[str, str], words: Words) -> Table:
    """Finds the headings: those that were chosen, those above tags, known ones, or a line like no other."""
    top = range(min(len(rows), _ABOVE))
    answers = [get_line_choice(words.chosen, rows[at]) for at in top]
    if tagged := [at for at in top if _are_tags(rows[at][1])]:
        table = _split_at(rows, max(tagged[0] - 1, 0))
        return replace(table, tags=rows[tagged[0]][1], body=rows[tagged[0] + 1 :])
    if chosen := [at for at in top if answers[at] == HEADINGS]:
        return _split_at(rows, chosen[0], is_certain=_are_headings(rows[chosen[0]][1], called, words))
    unanswered = [at for at in top if not answers[at]]
    if known := [at for at in unanswered if _are_headings(rows[at][1], called, words)]:
        return _split_at(rows, max(known, key=lambda at: len(_list_known(rows[at][1], called))))
    widths = [count_cells(rows[at]) for at in top]
    first = next((at for at in top if widths[at] > max(1, max(widths) / 2)), 0)
    if first in unanswered and _is_unlike_entries(rows[first:], called, words):
        return _split_at(rows, first, is_certain=False)
    return Table((), None, (), rows)


def _split_at(rows: Sequence[Row], at: int, *, is_certain: bool = True) -> Table:
    return Table(rows[:at], rows[at], (), rows[at + 1 :], is_certain)


def _list_known(cells: Iterable[str], called: Mapping[str, str]) -> list[str]:
    """The meanings of the cells that are headings. Ranks do not count, because they are also roles."""
    meanings = (called.get(fold_heading(cell), "") for cell in cells)
    return [meaning for meaning in meanings if meaning and meaning not in _RANKS]


def _are_headings(cells: Sequence[str], called: Mapping[str, str], words: Words) -> bool:
    """Whether a line has a heading for names, or two known ones, or one that the operator has named."""
    cells = cells[:MOST_COLUMNS]
    texts = (cell for cell in map(read_cell, cells) if cell and not cell.isdecimal())
    if words.chosen and any(name_choice(COLUMN, text) in words.chosen for text in texts):
        return True
    known = _list_known(cells, called)
    has_names = not {"name", *NAME_PARTS}.isdisjoint(known) or EMPLOYER in _list_known(cells[:1], called)
    return (has_names or len(known) > 1) and not any(fits_column("mail", cell, words) for cell in cells)


def _is_unlike_entries(rows: Sequence[Row], called: Mapping[str, str], words: Words) -> bool:
    """Whether a cell of the first row is a heading or does not fit its column, and no entry repeats it."""
    (_, first), *others = rows
    if not others or any("@" in cell for cell in first):
        return False
    if words.infers_names and are_like_headings(first, [cells for _, cells in others[:_ABOVE]]):
        return True
    table = Table((), None, (), rows)
    for column in find_columns(table, called, words):
        at = column.number - 1
        cell = read_cell(first[at]) if at < len(first) else ""
        needs_address = (
            column.meaning == "person" and count_cells(rows[0]) > 1 and has_named_addresses(table, at)
        )
        meaning = "mail" if needs_address else column.meaning
        is_odd = _list_known([cell], called) or not fits_column(meaning, cell, words)
        if cell and is_odd and not any(first[at] in cells for _, cells in others if cells != first):
            return True
    return False


def _are_tags(cells: Iterable[str]) -> bool:
    filled = [cell.strip() for cell in cells if cell.strip()]
    return bool(filled) and all(map(_TAG.fullmatch, filled))
