"""Renders a table, or a list of facts for each row if the table is too wide for a phone."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from adapters.teams.lines import Block, render_line
from adapters.teams.markdown import can_escape, write_line
from adapters.teams.spans import SpanWriter
from bot.domain.prose import Cells, Run, detect_numeric_columns, join_run_texts
from bot.views import Table

LINE = 34  # characters in the width of a phone
GAP = 2  # between two columns, in characters

Cell = tuple[Run, ...]


def write_table(table: Table, writer: SpanWriter) -> Iterator[Block]:
    """Renders one of our tables; nothing without a header."""
    if not table.header:
        return
    header = tuple(writer.list_runs((label,), table.language) for label in table.header)
    rows = [tuple(writer.list_runs(cell, table.language) for cell in row) for row in table.rows]
    if fits_phone([header, *rows]):
        yield render_grid(header, rows)
        return
    for row in rows:
        yield from render_facts(header, row)


def fits_phone(rows: Sequence[Cells]) -> bool:
    return sum(_measure_widths(rows)) <= LINE


def render_grid(header: Cells, rows: Sequence[Cells]) -> Block:
    cells = [tuple(map(_make_bold, header)), *rows]
    sides = (
        {"horizontalCellContentAlignment": "Right"} if right else {}
        for right in detect_numeric_columns(cells)
    )
    columns = [{"width": width, **side} for width, side in zip(_measure_widths(cells), sides, strict=True)]
    return {"type": "Table", "columns": columns, "rows": [*map(_render_row, cells)]}


def render_facts(header: Cells, row: Cells) -> list[Block]:
    """Each filled cell after its label. Facts are Markdown, so some rows must be lines instead."""
    pairs = [(label, cell) for label, cell in zip(header, row, strict=True) if join_run_texts(cell).strip()]
    if not pairs:
        return []
    if all(can_escape(label) and can_escape(cell) for label, cell in pairs):
        facts = [{"title": write_line(label) or " ", "value": write_line(cell)} for label, cell in pairs]
        return [{"type": "FactSet", "separator": True, "facts": facts}]
    lines = ((*_make_bold(label), Run(": "), *cell) if label else cell for label, cell in pairs)
    first, *others = (block for runs in lines for block in render_line(runs, {}))
    return [first | {"separator": True}, *(block | {"spacing": "None"} for block in others)]


def _measure_widths(rows: Sequence[Cells]) -> list[int]:
    """Gives each column space for its longest word, and the rest of the line to columns that would wrap."""
    columns = [[*map(join_run_texts, cells)] for cells in zip(*rows, strict=True)]
    widths = [max(map(len, " ".join(texts).split()), default=1) + GAP for texts in columns]
    left = LINE - sum(widths)
    for at, texts in enumerate(columns):
        more = max(min(max(map(len, texts)) + GAP - widths[at], left), 0)
        widths[at] += more
        left -= more
    return widths


def _make_bold(cell: Cell) -> Cell:
    return tuple(replace(run, bold=True) for run in cell)


def _render_row(cells: Cells) -> Block:
    blocks = [{"type": "TableCell", "items": render_line(cell, {})} for cell in cells]
    return {"type": "TableRow", "cells": blocks}
