"""Fits a table to the width of a page, for PDF and Word."""

from __future__ import annotations

import unicodedata
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from adapters.text.blocks import MAX_UNWRAPPED_CELL_LENGTH
from bot.domain.prose import Cells, Run, detect_numeric_columns, join_run_texts

LINE = 88
"""Digits that fit next to each other on a page. All widths are in this unit."""
PADDING = 2
WIDEST_WORD = 40
LONG_WORD = 28
"""Characters from which `styles.typ` breaks a word."""


@dataclass(frozen=True, slots=True)
class Column:
    cells: tuple[tuple[Run, ...], ...]
    """with the header first"""
    has_figures: bool
    share: float
    """its part of the page's width"""


def fit_table(rows: Sequence[Cells]) -> Iterator[list[Column]]:
    """The table, in several parts if it is too wide for the page. Each part begins with the first column."""
    columns = list(zip(*rows, strict=True))
    figures = detect_numeric_columns(rows)
    least = [_measure_least(cells) for cells in columns]
    longest = [max(_measure(join_run_texts(cell)) for cell in cells) + PADDING for cells in columns]
    most = list(map(max, least, longest))
    for part in _split_columns(least):
        wanted = sum(most[at] - least[at] for at in part)
        spare = LINE - sum(least[at] for at in part)
        granted = min(spare / wanted, 1) if wanted else 0
        widths = {at: least[at] + granted * (most[at] - least[at]) for at in part}
        yield [Column(columns[at], figures[at], width / LINE) for at, width in widths.items()]


def share_width(rows: Sequence[Sequence[str]]) -> list[float]:
    """Each column's part of the page's width, for a table of our own. Short columns stay narrow."""
    columns = [[(Run(cell),) for cell in cells] for cells in zip(*rows, strict=True)]
    least = list(map(_measure_least, columns))
    longest = [max(_measure(join_run_texts(cell)) for cell in cells) + PADDING for cells in columns]
    wanted = [max(min(most, LINE) - width, 0) for width, most in zip(least, longest, strict=True)]
    spare = max(LINE - sum(least), 0)
    growth = [spare * one / sum(wanted) if any(wanted) else spare / len(wanted) for one in wanted]
    widths = [width + more for width, more in zip(least, growth, strict=True)]
    return [width / sum(widths) for width in widths]


def _split_columns(widths: Sequence[float]) -> list[list[int]]:
    parts = [[0]]
    for at in range(1, len(widths)):
        if sum(widths[other] for other in parts[-1]) + widths[at] > LINE:
            parts.append([0])
        parts[-1].append(at)
    return parts


def _measure_least(cells: Sequence[tuple[Run, ...]]) -> float:
    """The width in which no word and no short cell is broken."""
    texts = [join_run_texts(cell) for cell in cells]
    words = [word for text in texts for word in text.split() if len(word) < LONG_WORD]
    starts = [text[:MAX_UNWRAPPED_CELL_LENGTH] for text in texts[1:]]
    return min(max(map(_measure, words + starts), default=MAX_UNWRAPPED_CELL_LENGTH), WIDEST_WORD) + PADDING


def _measure(text: str) -> float:
    return sum(map(_measure_character, text))


def _measure_character(character: str) -> float:
    if unicodedata.east_asian_width(character) in ("W", "F") or character in "MW":
        return 2
    is_wide = character.isupper() or character in "mw%@" or character > "\u052f"  # after Cyrillic
    return 1.5 if is_wide else 1
