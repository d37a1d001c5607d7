"""Lays out the cells of an HTML table, which may be merged and may contain any lines."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import count

from bot.domain.prose import BULLET, MAX_RICH_TEXT_LENGTH, Lines, ProseLine, Run, build_table

WIDEST_MERGE = 50  # columns
LONGEST_LABEL = 100  # characters of a merged cell that each of its rows repeats


@dataclass(frozen=True, slots=True)
class Cell:
    lines: Lines
    columns: int = 1
    rows: int = 1


def lay_out_table(rows: Sequence[Sequence[Cell]]) -> list[ProseLine]:
    """The lines of a table. One with a single column only arranges its content, as tables in mails do."""
    grid = [row for row in _place_cells(rows) if row]
    above: list[ProseLine] = []
    if len(grid) > 1 and len(grid[0]) == 1 and _spans_table(rows):
        above += grid.pop(0).popitem()[1]
    columns = sorted({column for row in grid for column in row})
    if len(columns) < 2:
        return [*above, *(line for row in grid for lines in row.values() for line in lines)]
    if (
        len(columns) * len(grid) > MAX_RICH_TEXT_LENGTH
    ):  # no command takes it, and its empty cells would cost time
        return [*above, *(ProseLine(_join_lines(lines)) for row in grid for lines in row.values())]
    first, *others = build_table([_join_lines(row.get(column, ())) for column in columns] for row in grid)
    return [*above, replace(first, gap=True), *others]


def _spans_table(rows: Sequence[Sequence[Cell]]) -> bool:
    """Whether the first row is one merged cell: a title, not a header."""
    first = next(row for row in rows if any(cell.lines for cell in row))
    return len(first) == 1 and first[0].columns > 1


def _place_cells(rows: Sequence[Sequence[Cell]]) -> list[dict[int, Lines]]:
    """The filled cells of each row by column."""
    grid: list[dict[int, Lines]] = []
    merged: dict[int, tuple[int, Lines]] = {}
    for number, row in enumerate(rows):
        merged = {column: (end, lines) for column, (end, lines) in merged.items() if end > number}
        placed = {column: lines for column, (_, lines) in merged.items()}
        column = 0
        for cell in row:
            start = next(free for free in count(column) if free not in placed)
            column = start + min(cell.columns, WIDEST_MERGE)
            placed[start] = cell.lines
            if cell.rows > 1 and start < WIDEST_MERGE:
                merged |= dict.fromkeys(range(start, column), (number + cell.rows, ()))
                merged[start] = (number + cell.rows, cell.lines if _is_label(cell) else ())
        grid.append({column: lines for column, lines in sorted(placed.items()) if lines})
    return grid


def _is_label(cell: Cell) -> bool:
    """A label belongs to each of its rows. A figure that is repeated would be counted twice."""
    words = " ".join(line.plain_text for line in cell.lines).strip()
    return len(words) <= LONGEST_LABEL and words[:1].isalpha() and not words[-1:].isdigit()


def _join_lines(lines: Lines) -> tuple[Run, ...]:
    """A line that begins in lower case goes on. A space alone would make two figures look like one."""
    runs: list[Run] = []
    for line in lines:
        marker = "" if line.marker in ("", BULLET) else f"{line.marker} "
        separator = " " if line.plain_text[:1].islower() and not line.marker else " · "
        runs += (Run(separator if runs else ""), Run(marker), *line.inline_runs)
    return tuple(runs)
