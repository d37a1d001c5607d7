"""Finds the tables in Markdown: rows with pipes and a rule below the first, or cells with tabs."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import takewhile

_RULE = re.compile(r"\|?(?:\s*+:?[-–—]++:?\s*+(?:\||$))++")
"""Phones turn two hyphens into a dash."""
_PIPE = re.compile(r"(?<!\\)\|")
_TAB_BETWEEN = re.compile(r"\S *+\t\s*+\S")
_TABS = re.compile(r"\t+")
_ITEM = re.compile(
    r"\s*+(?:\\?[-+*] .*|(?:\\?[^\w\s#]|\(?(?:\d{1,3}|[a-zA-Z]|[ivx]+)\\?[.)]|\d+(?:\.\d+)+\.?)\t[^\t]*)"
)
"""An item of a list. Word puts a tab after its bullet, number or letter."""


def find_table(sources: Sequence[str], at: int) -> tuple[list[list[str]], int]:
    """The cells of the table that begins at a line, and its number of lines; none if there is no table."""
    if _has_rule_below(sources, at):
        has_edge = sources[at].lstrip().startswith("|")
        below = (sources[number].strip() for number in range(at + 2, len(sources)))
        rows = list(takewhile(lambda row: row.startswith("|") if has_edge else _PIPE.search(row), below))
        return [_split_pipes(row) for row in (sources[at], *rows)], len(rows) + 2
    if not _has_cells(sources[at]):
        return [], 0
    tabs = sources[at].count("\t")
    below = (sources[number] for number in range(at, len(sources)))
    rows = list(takewhile(lambda row: row.count("\t") == tabs or _has_cells(row), below))
    if len(rows) < 2:
        return [], 0
    return _split_tabs(rows, is_trimmed=at == 0), len(rows)


def _has_rule_below(sources: Sequence[str], at: int) -> bool:
    rule = sources[at + 1].strip() if at + 1 < len(sources) else ""
    return bool("|" in rule and _RULE.fullmatch(rule) and _PIPE.search(sources[at]))


def _split_pipes(row: str) -> list[str]:
    cells = _PIPE.split(row.strip().removeprefix("|"))
    return [cell.replace("\\|", "|") for cell in (cells if cells[-1] else cells[:-1])]


def _has_cells(source: str) -> bool:
    return bool(_TAB_BETWEEN.search(source)) and not _ITEM.fullmatch(source)


def _split_tabs(rows: Sequence[str], *, is_trimmed: bool) -> list[list[str]]:
    """A spreadsheet gives each row as many tabs as the others. People press the key until it looks right."""
    cells = [row.split("\t") for row in rows]
    aligned = [_TABS.split(row.rstrip()) for row in rows]
    if not _is_even(cells) and _is_even(aligned):
        return aligned
    if is_trimmed:  # the text has lost an empty corner, and the empty cells at its end
        cells[0][:0] = [""] * (min(map(len, cells[1:-1] or cells[1:])) - len(cells[0]))
    return cells


def _is_even(rows: Sequence[Sequence[str]]) -> bool:
    return all(len(row) == len(rows[0]) for row in rows)
