"""Renders a table, or a list of facts for each row if the table is too wide for a phone."""

from __future__ import annotations

from collections.abc import Iterator

from adapters.teams.spans import Block, SpanWriter
from bot.views import Spans, Strong, Table, plain

LINE = 34  # characters in the width of a phone
GAP = 2  # between two columns, in characters


def write_table(table: Table, writer: SpanWriter) -> Iterator[Block]:
    """Renders a table; nothing without a header."""
    if not table.header:
        return
    widths = _measure_widths([_list_column(table, at) for at in range(len(table.header))])
    if sum(widths) > LINE:
        yield from _render_facts(table, writer)
        return
    head = tuple((Strong(label),) for label in table.header)
    yield {
        "type": "Table",
        "columns": [{"width": width} for width in widths],
        "rows": [_render_row(row, table.language, writer) for row in (head, *table.rows)],
    }


def _measure_widths(columns: list[list[str]]) -> list[int]:
    """Gives each column space for its longest word, and the rest of the line to columns that would wrap."""
    widths = [max(map(len, " ".join(texts).split()), default=1) + GAP for texts in columns]
    left = LINE - sum(widths)
    for at, texts in enumerate(columns):
        more = max(min(max(map(len, texts)) + GAP - widths[at], left), 0)
        widths[at], left = widths[at] + more, left - more
    return widths


def _list_column(table: Table, at: int) -> list[str]:
    return [table.header[at], *(plain(row[at]) for row in table.rows)]


def _render_row(cells: tuple[Spans, ...], language: str, writer: SpanWriter) -> Block:
    blocks = [{"type": "TableCell", "items": writer.render_paragraphs(cell, language, {})} for cell in cells]
    return {"type": "TableRow", "cells": blocks}


def _render_facts(table: Table, writer: SpanWriter) -> Iterator[Block]:
    for row in table.rows:
        facts = [
            {"title": writer.write_markdown((label,), table.language) or " ", "value": value}
            for label, cell in zip(table.header, row, strict=True)
            if (value := writer.write_markdown(cell, table.language))
        ]
        if facts:
            yield {"type": "FactSet", "separator": True, "facts": facts}
