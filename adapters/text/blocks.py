"""Prepares a member's text for the renderers: as plain lines, or as paragraphs, lists and tables."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from adapters.text.directions import is_right_to_left
from bot.domain.prose import BULLET, EMPTY_CHECKBOX, TICKED_CHECKBOX, Cells, Lines, ProseLine, Run

SHORT_CELL = 16
"""Characters of a cell that stays in one line, such as a figure, a date or a name."""
WIDE_SPACE = "\u2003"
"""Indents a list, and replaces a tab where a space would make one number of “120” and “500”."""


def show_hosts(runs: Sequence[Run]) -> tuple[Run, ...]:
    """Names the host after each link whose words are not its address, so that no link deceives."""
    with_hosts: list[Run] = []
    for run, following in zip(runs, (*runs[1:], Run("")), strict=False):
        with_hosts.append(run)
        if run.url and following.url != run.url and run.url not in (run.text, f"mailto:{run.text}"):
            with_hosts.append(Run(f" ({_name_host(run.url)})"))
    return tuple(with_hosts)


def _name_host(url: str) -> str:
    try:
        parts = urlsplit(url)
        return (parts.hostname or parts.path).encode("idna").decode().removeprefix("www.")
    except ValueError:
        return url


def draw_lines(lines: Lines) -> Iterator[tuple[Run, ...]]:
    """The lines with their markers, for a place without lists, tables and headings. A gap has no runs."""
    for at, line in enumerate(lines):
        if at and line.gap:
            yield ()
        marker = WIDE_SPACE * line.depth + ("◦" if line.depth and line.marker == BULLET else line.marker)
        yield (Run(f"{marker} "), *line.runs) if marker else line.inline_runs


@dataclass(frozen=True, slots=True)
class Item:
    runs: tuple[Run, ...]
    number: int
    """0 for a bullet or a box"""
    inner: tuple[Block, ...]
    box: str = ""
    """`EMPTY_CHECKBOX` or `TICKED_CHECKBOX`, which takes the place of the bullet"""


@dataclass(frozen=True, slots=True)
class Block:
    """A paragraph (`lines`), a list (`items`), a table (`rows`) or a heading. Links show their hosts."""

    lines: tuple[tuple[Run, ...], ...] = ()
    items: tuple[Item, ...] = ()
    rows: tuple[Cells, ...] = ()
    """the cells of a table, with the header first"""
    heading: tuple[Run, ...] = ()
    is_leftwards: bool = False
    """whether it runs from right to left"""


def nest_blocks(lines: Sequence[ProseLine]) -> tuple[Block, ...]:
    """The paragraphs, lists, tables and headings, for pages and documents."""
    blocks: list[Block] = []
    at = 0
    while at < len(lines):
        end = at + 1
        while end < len(lines) and _continues(lines[at], lines[end]):
            end += 1
        blocks.append(
            replace(_make_block(lines[at:end]), is_leftwards=is_right_to_left(lines[at].plain_text))
        )
        at = end
    return tuple(blocks)


def _continues(first: ProseLine, line: ProseLine) -> bool:
    """A paragraph or list also ends where the direction of writing changes."""
    keeps_direction = is_right_to_left(line.plain_text) == is_right_to_left(first.plain_text)
    if first.marker:
        is_alike = bool(line.number) == bool(first.number) and keeps_direction
        return bool(line.marker) and (line.depth > first.depth or is_alike)
    is_apart = line.marker or line.gap or line.is_heading or first.is_heading
    return not is_apart and line.is_row == first.is_row and (line.is_row or keeps_direction)


def _make_block(lines: Sequence[ProseLine]) -> Block:
    first = lines[0]
    if first.is_row:
        return Block(rows=tuple(tuple(map(show_hosts, line.cells)) for line in lines))
    if first.is_heading:
        return Block(heading=show_hosts(first.runs))
    if not first.marker:
        return Block(lines=tuple(show_hosts(line.runs) for line in lines))
    items: list[Item] = []
    at = 0
    while at < len(lines):
        line = lines[at]
        end = at + 1
        while end < len(lines) and lines[end].depth > line.depth:
            end += 1
        box = line.marker if line.marker in (EMPTY_CHECKBOX, TICKED_CHECKBOX) else ""
        items.append(Item(show_hosts(line.runs), line.number, nest_blocks(lines[at + 1 : end]), box))
        at = end
    return Block(items=tuple(items))


def write_plain(lines: Lines) -> str:
    """Plain text for mails, with each address after its words."""

    def write_run(run: Run) -> str:
        return f"{run.text} <{run.url}>" if run.url and run.url != run.text else run.text

    return "\n".join("".join(map(write_run, runs)) for runs in draw_lines(lines))
