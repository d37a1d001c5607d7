"""Finds the tables in Markdown: rows with pipes and a rule below the first, or cells with tabs."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import takewhile

_RULE = re.compile(r"\|?(?: *:?-+:? *\|)*(?: *:?-+:? *)\|?")
_PIPE = re.compile(r"(?<!\\)\|")
_TAB_BETWEEN = re.compile(r"\S *\t")
_ITEM = re.compile(r"[ \t]*(?:[-+*]|\d{1,3}[.)])\t[^\t]*")


def find_table(sources: Sequence[str], at: int) -> tuple[list[list[str]], int]:
    """The cells of the table that begins at a line, and its number of lines; none if there is no table."""
    if _has_rule_below(sources, at):
        has_edge = sources[at].lstrip().startswith("|")
        below = (sources[number].strip() for number in range(at + 2, len(sources)))
        rows = list(takewhile(lambda row: row.startswith("|") if has_edge else _PIPE.search(row), below))
        return [_split_pipes(row) for row in (sources[at], *rows)], len(rows) + 2
    rows = list(takewhile(_has_tabs, (sources[number] for number in range(at, len(sources)))))
    if len(rows) < 2:
        return [], 0
    cells = [row.split("\t") for row in rows]
    if at == 0:  # an empty corner is lost when the text is trimmed
        cells[0][:0] = [""] * (min(map(len, cells[1:])) - len(cells[0]))
    return cells, len(rows)


def _has_rule_below(sources: Sequence[str], at: int) -> bool:
    rule = sources[at + 1].strip() if at + 1 < len(sources) else ""
    return bool("|" in rule and _RULE.fullmatch(rule) and _PIPE.search(sources[at]))


def _split_pipes(row: str) -> list[str]:
    cells = _PIPE.split(row.strip().removeprefix("|"))
    return [cell.replace("\\|", "|") for cell in (cells if cells[-1] else cells[:-1])]


def _has_tabs(source: str) -> bool:
    return bool(_TAB_BETWEEN.search(source)) and not _ITEM.fullmatch(source)
