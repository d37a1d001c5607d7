"""Reads and writes tables as CSV, separated by commas, semicolons or tabs."""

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

FORMULA_PREFIXES = tuple("=+-@\t\r\n＝＋－＠")
"""A spreadsheet treats a cell that begins with one of these as a formula."""

BYTE_ORDER_MARK = "\ufeff"
EMPTY_CELL_PLACEHOLDER = re.compile(r"[-–—]+|n/a", re.IGNORECASE)
"""What people write into a cell that has no value."""

Row = tuple[int, list[str]]
"""A row's line number, counted from 1, and its cells."""

_DELIMITERS = ",;\t"
_SAMPLE_LINES = 20
"""How many lines to look at to find the delimiter."""
_SEPARATOR_LINE = re.compile(r'\s*"?sep=([^"\r\n])"?[,;\t]*(?:\r\n|\r|\n|$)', re.IGNORECASE)
"""A first line such as “sep=;”, which tells Excel the delimiter."""
_QUOTED = re.compile(r'"[^"]*"')


@dataclass(frozen=True, slots=True)
class Problem:
    """One problem in an imported list. `line` counts from 1, and is 0 if the problem is not on one line."""

    line: int
    what: Phrase
    """The description of the problem."""
    remedy: Phrase
    also: tuple[int, ...] = ()
    """Further lines with the same problem."""
    column: str = ""
    value: str = ""
    """The wrong value, if the user can choose a replacement for it."""
    choices: tuple[str, ...] = ()
    """The replacements to choose from. If it is empty, they are all values that the column allows."""


class ListRefused(Exception):
    """An imported list cannot be read. `problems` has everything that was found, sorted by line."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = tuple(sorted(problems, key=lambda problem: problem.line))
        super().__init__(f"{len(self.problems)} problems")


def read_rows(text: str) -> list[Row]:
    """Parses CSV with any of the delimiters, and skips empty rows. Raises `ListRefused` if it is invalid."""
    if separator_line := _SEPARATOR_LINE.match(text):
        delimiter = separator_line[1]
        skipped_lines = 1
        text = text[separator_line.end() :]
    else:
        delimiter = _find_delimiter(text)
        skipped_lines = 0
    rows = []
    line = skipped_lines + 1  # the line on which the next row begins; a row can have several
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=delimiter, strict=True)
    try:
        for cells in reader:
            if "".join(cells).replace("`", "").strip():  # people paste tables into chats between ```
                rows.append((line, cells))
            line = skipped_lines + reader.line_num + 1
    except csv.Error:
        remedy = phrase(
            "check for a missing closing quotation mark, or for a quotation mark inside a "
            "cell that is not doubled"
        )
        raise ListRefused([Problem(line, phrase("the text is not valid CSV"), remedy)]) from None
    return rows


@lru_cache(maxsize=256)  # each cell is read several times, and many repeat
def clean_cell(cell: str) -> str:
    """Returns the text of a cell on one line. Line breaks and no-break spaces become ordinary spaces."""
    return clean_text(" ".join(cell.replace("\u00a0", " ").splitlines()))


def write_csv(rows: Iterable[Sequence[str]]) -> str:
    """Returns the rows as CSV, with a byte order mark, by which Excel recognises UTF-8.

    A cell that looks like a formula gets an apostrophe in front, so that spreadsheets do not run it.
    """
    text = io.StringIO(newline="")
    text.write(BYTE_ORDER_MARK)
    csv.writer(text, lineterminator="\n").writerows(map(_defuse_formula, row) for row in rows)
    return text.getvalue()


def _defuse_formula(cell: str) -> str:
    return f"'{cell}" if cell.lstrip().startswith(FORMULA_PREFIXES) else cell


def _find_delimiter(text: str) -> str:
    """Guesses the delimiter: the one that gives the same number of cells in the most lines.

    In a tie, the one that is more frequent in the first line wins.
    """
    first_lines = islice(io.StringIO(text, newline=None), 10 * _SAMPLE_LINES)
    without_quotations = (_QUOTED.sub("", line) for line in first_lines)
    with_delimiters = (line for line in without_quotations if any(d in line for d in _DELIMITERS))
    sample = list(islice(with_delimiters, _SAMPLE_LINES))
    if not sample:
        return ","

    def count_consistent_lines(delimiter: str) -> int:
        lines_by_count = Counter(line.count(delimiter) for line in sample)
        del lines_by_count[0]  # the lines without this delimiter
        return max(lines_by_count.values(), default=0)

    return max(
        _DELIMITERS, key=lambda delimiter: (count_consistent_lines(delimiter), sample[0].count(delimiter))
    )
