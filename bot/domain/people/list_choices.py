"""Names the choices with which the secretariat says how a list is meant."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import lru_cache

from bot.domain.spelling import fold_text, hash_json
from bot.domain.tables import Row, clean_cell

Chosen = tuple[tuple[str, str], ...]
"""The names of choices (see `name_choice`), and the value that was chosen."""

COLUMN = "column"
"""The subject of a choice that says what a column contains: `--column`, or a form of 0.2.0."""
FIELD = "field"
"""The subject of a choice that says which column holds a field, such as the first name."""
SAME = "same"
"""The subject of a choice that says which known name a similar one means."""
LINE = "line"
"""The subject of a choice that says how a line is read: `LOAD`, `HEADINGS` or `LEFT_OUT`."""
LOAD, HEADINGS = "load", "headings"
LEFT_OUT = "none"
"""The value for a column or a line that is not read."""
NEW = "+"
"""The value for a similar name that means something new. No name begins like this."""
SKIP = "all_skip"
"""The choice to leave out the lines with problems."""
ALL_NEW = "all_new"
"""The choice that all similar names without an answer are new."""
_SUBJECTS = ("all", COLUMN, FIELD, LINE, SAME, "class", "language", "parent", "role", "votes")


@lru_cache(maxsize=1024)
def name_choice(subject: str, word: str) -> str:
    """The name of the choice of what a word means, the same wherever the word is written."""
    return f"{subject}_{hash_json(fold_text(word))[:12]}"


def is_choice(name: str) -> bool:
    return name.partition("_")[0] in _SUBJECTS


def join_cells(cells: Iterable[str]) -> str:
    return ", ".join(filter(None, map(clean_cell, cells)))


def name_line_choice(row: Row) -> str:
    """A form names a line by its text, because the list may be edited before it is sent again."""
    return name_choice(LINE, f"text {join_cells(row[1])}")


def get_line_choice(chosen: Mapping[str, str], row: Row) -> str:
    """How a line is to be read. The operator names it by its number."""
    if not chosen:
        return ""
    return chosen.get(name_line_choice(row)) or chosen.get(name_choice(LINE, str(row[0])), "")
