"""Reads and writes tables as CSV, separated by commas, semicolons or tabs."""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import islice

from bot.domain.refusal import Phrase, phrase
from bot.domain.spelling import clean_text

FORMULA = tuple("=+-@\t\r\n＝＋－＠")
"""A spreadsheet treats a cell that begins with one of these as a formula."""

MARK = "\ufeff"
DASH = re.compile(r"[-–—]+|n/a", re.IGNORECASE)
"""What people write into a cell that holds nothing."""

Row = tuple[int, list[str]]
"""The line number, from 1, and the cells."""

_DELIMITERS = ",;\t"
_LOOKED_AT = 20
"""How many lines to look at to find the delimiter."""
_NAMED = re.compile(r'\s*"?sep=([^"\r\n])"?[,;\t]*(?:\r\n|\r|\n|$)', re.IGNORECASE)
"""A first line that tells Excel the delimiter."""
_QUOTED = re.compile(r'"[^"]*"')


@dataclass(frozen=True, slots=True)
class Problem:
    """One problem in a list. `line` counts from 1, and is 0 if the problem is not on a line."""

    line: int
    what: Phrase
    remedy: Phrase
    also: tuple[int, ...] = ()
    """further lines with the same problem"""
    column: str = ""
    value: str = ""
    """the wrong value, if another one can be chosen for it"""
    choices: tuple[str, ...] = ()
    """values to choose from; all that the column allows, if there are none"""


class ListRefused(Exception):
    """A list cannot be read. `problems` are all that were found, in order."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = tuple(sorted(problems, key=lambda problem: problem.line))
        super().__init__(f"{len(self.problems)} problems")


def read_rows(text: str) -> list[Row]:
    """The lines that are not empty. Raises ListRefused if a quotation mark is not closed."""
    named = _NAMED.match(text)
    delimiter, above, text = (named[1], 1, text[named.end() :]) if named else (_find_delimiter(text), 0, text)
    rows, line = [], above + 1
    table = csv.reader(io.StringIO(text, newline=""), delimiter=delimiter, strict=True)
    try:
        for cells in table:
            if "".join(cells).replace("`", "").strip():  # people paste tables into chats between ```
                rows.append((line, cells))
            line = above + table.line_num + 1
    except csv.Error:
        remedy = phrase(
            "check for a missing closing quotation mark, or for a quotation mark inside a "
            "cell that is not doubled"
        )
        raise ListRefused([Problem(line, phrase("the text is not valid CSV"), remedy)]) from None
    return rows


@lru_cache(maxsize=256)  # each cell is read several times, and many repeat
def clean_cell(cell: str) -> str:
    """The text of a cell on one line. Line breaks and no-break spaces are spaces."""
    return clean_text(" ".join(cell.replace("\u00a0", " ").splitlines()))


def write_csv(rows: Iterable[Sequence[str]]) -> str:
    """Rows as CSV. Formulas get an apostrophe in front, and Excel knows UTF-8 by the byte order mark."""
    text = io.StringIO(newline="")
    text.write(MARK)
    csv.writer(text, lineterminator="\n").writerows(map(_defuse_formula, row) for row in rows)
    return text.getvalue()


def _defuse_formula(cell: str) -> str:
    return f"'{cell}" if cell.lstrip().startswith(FORMULA) else cell


def _find_delimiter(text: str) -> str:
    """The delimiter that gives the same number of cells in most lines. Of two, the first line decides."""
    lines = (_QUOTED.sub("", line) for line in islice(io.StringIO(text, newline=None), 10 * _LOOKED_AT))
    parted = list(islice((line for line in lines if any(d in line for d in _DELIMITERS)), _LOOKED_AT))
    if not parted:
        return ","

    def alike(delimiter: str) -> int:
        numbers = Counter(line.count(delimiter) for line in parted)
        del numbers[0]
        return max(numbers.values(), default=0)

    return max(_DELIMITERS, key=lambda delimiter: (alike(delimiter), parted[0].count(delimiter)))
