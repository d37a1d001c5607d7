"""Renders members' text: its lines, headings and tables."""

from __future__ import annotations

from collections.abc import Iterator

from adapters.teams.lines import Block, render_heading, render_line
from adapters.teams.tables import fits_phone, render_facts, render_grid
from adapters.text.blocks import add_link_hosts, render_plain_lines
from bot.domain.prose import Lines, ProseLine, Run, split_tables

EMPTY_CELL = (Run("–"),)


def write_prose(lines: Lines, *, is_compact: bool) -> list[Block]:
    """A block for each line or table. In a compact card, each row of a table is a line."""
    blocks: list[Block] = []
    before: ProseLine | None = None
    for part in _split_parts(lines):
        line = part[0]
        first, *others = _render_part(part, is_compact=is_compact)
        if before and not (line.gap or line.is_heading):
            first["spacing"] = "Small" if line.is_row or before.is_row else "None"
        blocks += (first, *others)
        before = line
    return blocks


def _split_parts(lines: Lines) -> Iterator[Lines]:
    """The rows of each table together, and every other line alone."""
    for passage in split_tables(lines):
        yield from [passage] if passage[0].is_row else ((line,) for line in passage)


def _render_part(part: Lines, *, is_compact: bool) -> list[Block]:
    """Markers are text, because Teams would number the items of a list again."""
    if part[0].is_heading:
        return render_heading(add_link_hosts(part[0].runs), "Default")
    if len(part) > 1 and not is_compact:
        return _render_table(part)
    first, *others = (
        block for runs in render_plain_lines(part) for block in render_line(add_link_hosts(runs), {})
    )
    return [first, *(block | {"spacing": "None"} for block in others)]


def _render_table(lines: Lines) -> list[Block]:
    header, *rows = (tuple(map(add_link_hosts, line.cells)) for line in lines)
    if fits_phone([header, *rows]):
        return [render_grid(header, rows)]
    # Facts leave out an empty cell with its label, and a member's first row need not be a header.
    filled = (tuple(cell or EMPTY_CELL for cell in row) for row in rows)
    return [block for row in filled for block in render_facts(header, row)]
