"""Builds the names of the choices with which the secretariat corrects the import of a list.

A list is a table of organisations or people, and the importer has to guess what its columns, lines and words
mean. A choice overrides one guess. It is a (name, value) pair that comes from a form or from the command
line. Most names consist of a prefix, called the subject, and the hash of the text in question: the choice
`role_<hash of "Chair">` with the value "lead" says that “Chair” means the role of lead.

A `Row` is (line number, cells).
"""

from collections.abc import Iterable, Mapping
from functools import lru_cache

from bot.domain.spelling import fold_text, hash_json
from bot.domain.tables import Row, clean_cell

Choices = tuple[tuple[str, str], ...]
"""Pairs of a choice's name (see `build_choice_name`) and its value."""

COLUMN_CHOICE = "column"
"""The subject of a choice that says what a column contains.

Such a choice comes from the option `--column`.
"""
FIELD_CHOICE = "field"
"""The subject of a choice that says which column holds a field, such as the first name."""
SAME_NAME_CHOICE = "same"
"""The subject of a choice that says which known name is meant by a similar name in the list."""
LINE_CHOICE = "line"
"""The subject of a choice that says how to read a line: `READ_AS_ENTRY`, `READ_AS_HEADINGS` or `LEFT_OUT`."""
READ_AS_ENTRY = "load"
"""The value for a line that is a person or an organisation."""
READ_AS_HEADINGS = "headings"
LEFT_OUT = "none"
"""The value for a column or a line that is not read."""
NEW_NAME = "+"
"""The value which says that a similar name is a new one. No real name begins with this character."""
SKIP_PROBLEMS_CHOICE = "all_skip"
"""The choice to leave out the lines with problems."""
ALL_NEW_CHOICE = "all_new"
"""The choice to treat every similar name as new, unless it has a choice of its own."""
STATUS_CHOICE = "status"
"""The choice that says which values of a column “Status” to import."""
_SUBJECTS = (
    "all",
    COLUMN_CHOICE,
    FIELD_CHOICE,
    LINE_CHOICE,
    SAME_NAME_CHOICE,
    STATUS_CHOICE,
    "class",
    "language",
    "parent",
    "role",
    "votes",
)
"""All prefixes of choices' names.

"all" is that of `SKIP_PROBLEMS_CHOICE` and `ALL_NEW_CHOICE`. The last five are columns, in which a choice
replaces an unknown word.
"""


@lru_cache(maxsize=1024)
def build_choice_name(subject: str, word: str) -> str:
    """Returns the name of the choice about `word`. It is the same for every occurrence of the word."""
    return f"{subject}_{hash_json(fold_text(word))[:12]}"


def is_choice_name(name: str) -> bool:
    return name.partition("_")[0] in _SUBJECTS


def join_cells(cells: Iterable[str]) -> str:
    return ", ".join(filter(None, map(clean_cell, cells)))


def build_line_choice_name(row: Row) -> str:
    """Returns the name of the choice about a line, as a form uses it.

    It depends on the line's text, not on its number, because the list may be edited before it is sent again.
    """
    _, cells = row
    return build_choice_name(LINE_CHOICE, f"text {join_cells(cells)}")


def get_line_choice(choices: Mapping[str, str], row: Row) -> str:
    """Returns how the user chose to read a line, or "" if they did not choose.

    A form identifies the line by its text, and the operator's command line by its number.
    """
    if not choices:
        return ""
    if choice_by_text := choices.get(build_line_choice_name(row)):
        return choice_by_text
    number, _ = row
    return choices.get(build_choice_name(LINE_CHOICE, str(number)), "")
