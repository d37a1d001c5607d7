"""Renders members' text: its lines, quotations and tables.

Lists are lines with their markers, because Slack's own lists would number the items again.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from adapters.slack.shortening import A_PART, MOST_COLUMNS, MOST_LINES, MOST_SECTIONS, Spare
from adapters.slack.spans import NOTHING, QUOTE, Json, render_section, write_runs
from adapters.text.blocks import add_link_hosts, render_plain_lines
from bot.domain.prose import (
    BULLET,
    Cells,
    Lines,
    ProseLine,
    Run,
    detect_numeric_columns,
    join_run_texts,
    split_tables,
)

WIDEST = 34
"""Characters of fixed width that a phone shows in one line."""
GUTTER = "  "

_FIXED_WIDTH = re.compile("[ -\u02ff\u0370-\u052f\u2010-\u2027\u202f€−]*")
"""Other scripts and emoji are wider or narrower, or change the direction."""

Cell = tuple[Run, ...]


def render_prose(lines: Lines, colon: str, spare: Spare) -> list[Json]:
    """One rich text, or a table block with the text before and after it."""
    passages = split_tables(lines)
    if not spare.has_table or spare.blocks < 2:
        return _render_text(passages, colon, spare)
    for at, rows in enumerate(passages):
        if _is_small_table(rows) and spare.take(A_PART * len(rows) * len(rows[0].cells)):
            spare.has_table = False
            before = _render_text(passages[:at], colon, spare)
            return [*before, _render_table(rows), *_render_text(passages[at + 1 :], colon, spare)]
    return _render_text(passages, colon, spare)


def _is_small_table(lines: Lines) -> bool:
    return lines[0].is_row and len(lines) <= MOST_LINES + 1 and len(lines[0].cells) <= MOST_COLUMNS


def _render_table(rows: Lines) -> Json:
    cells = _list_cells(rows)
    settings = [
        {"align": "right"} if right else {"is_wrapped": True} for right in detect_numeric_columns(cells)
    ]
    rendered = [[render_section(write_runs(cell or [Run(NOTHING)])) for cell in row] for row in cells]
    return {"type": "table", "column_settings": settings, "rows": rendered}


def _list_cells(rows: Lines) -> list[Cells]:
    """The cells of each row, with the header in bold."""
    header, *others = (tuple(map(add_link_hosts, row.cells)) for row in rows)
    return [tuple(map(_embolden, header)), *others]


def _embolden(runs: Iterable[Run]) -> Cell:
    return tuple(replace(run, bold=True) for run in runs)


def _render_text(passages: Sequence[Lines], colon: str, spare: Spare) -> list[Json]:
    sections = [
        section
        for lines in passages
        for section in ([_render_rows(lines, colon, spare)] if lines[0].is_row else _render_lines(lines))
    ]
    if len(sections) > MOST_SECTIONS:
        sections = [_draw_section(sum(passages, ()))]
    return [{"type": "rich_text", "elements": sections}] if sections else []


def _render_lines(lines: Lines) -> Iterator[Json]:
    for is_quoted, same in groupby(lines, _is_quoted):
        group = tuple(same)
        if is_quoted and not group[0].plain_text.removeprefix(QUOTE)[:1].isdecimal():  # “> 20 trucks”
            yield _draw_section(tuple(map(_unquote, group)), "rich_text_quote")
        else:
            yield _draw_section(group)


def _is_quoted(line: ProseLine) -> bool:
    is_plain = not (line.marker or line.is_heading or line.runs[0].url)
    return is_plain and line.runs[0].text.startswith(QUOTE) and bool(line.plain_text.removeprefix(QUOTE))


def _unquote(line: ProseLine) -> ProseLine:
    first, *others = line.runs
    return replace(line, runs=(replace(first, text=first.text.removeprefix(QUOTE)), *others))


def _render_rows(rows: Lines, colon: str, spare: Spare) -> Json:
    """A table as text: in columns if a phone can show them, otherwise with a label before each cell."""
    length = sum(len(join_run_texts(add_link_hosts(row.inline_runs))) for row in rows)
    layouts = (("rich_text_preformatted", _align_rows(rows)), ("rich_text_section", _label_rows(rows, colon)))
    for kind, lines in layouts:
        if lines and spare.take(sum(len(join_run_texts(line)) for line in lines) - length):
            return _join_section(lines, kind)
    header = ProseLine(_embolden(rows[0].inline_runs))
    return _draw_section((header, *rows[1:]))


def _align_rows(rows: Lines) -> list[Cell]:
    """Columns of fixed width; nothing if they would wrap on a phone, or could not line up."""
    cells = _list_cells(rows)
    columns = list(zip(*cells, strict=True))
    widths = [max(len(join_run_texts(cell)) for cell in column) for column in columns]
    is_narrow = sum(widths) + len(GUTTER) * (len(widths) - 1) <= WIDEST
    if not is_narrow or not all(_FIXED_WIDTH.fullmatch(row.plain_text.replace("\t", "")) for row in rows):
        return []
    padded = map(_pad_column, columns, widths, detect_numeric_columns(cells))
    return [
        tuple(run for cell in row for run in (Run(GUTTER), *cell))[1:] for row in zip(*padded, strict=True)
    ]


def _pad_column(column: Sequence[Cell], width: int, is_right: bool) -> Iterator[Cell]:
    for cell in column:
        padding = Run(" " * (width - len(join_run_texts(cell))))
        yield (padding, *cell) if is_right else (*cell, padding)


def _label_rows(rows: Lines, colon: str) -> list[Cell]:
    """“• Depot: Goma · Pallets: 120”; nothing for two columns, or if the labels would lose something."""
    header, *others = (row.cells for row in rows)
    is_unused = any(column[0] and not any(column[1:]) for column in zip(header, *others, strict=True))
    if len(header) <= 2 or is_unused or any(run.url for run in rows[0].runs):
        return []
    labels = [Run(f"{join_run_texts(cell)}{colon}" if cell else "") for cell in header]
    lines = []
    for first, *rest in others:
        cells = zip(labels, (_embolden(first), *rest), strict=True)
        runs = [run for label, cell in cells if cell for run in (Run(" · "), label, *add_link_hosts(cell))]
        lines.append((Run(f"{BULLET} "), *runs[1:]))
    return lines


def _draw_section(lines: Lines, kind: str = "rich_text_section") -> Json:
    return _join_section(map(add_link_hosts, render_plain_lines(lines)), kind)


def _join_section(lines: Iterable[Cell], kind: str) -> Json:
    runs = [run for line in lines for run in (Run("\n"), *line)]
    return {"type": kind, "elements": write_runs(runs[1:])}
