"""The table and the columns of an imported list of organisations or people, and the meanings they can have.

A meaning is the field that a column holds, or "" if it is not imported. "name" is the organisation's name,
"class" its category, and "person" a person's full name. `column_guesses.py` works out the meaning of each
column. A `Row` is (line number, cells).

The user can override a guess with a *choice*, a (name, value) pair from a form or the command line.
`build_choice_name` makes the name from a prefix and the hash of a text. A `COLUMN_CHOICE` gives one column a
meaning. A `FIELD_CHOICE` is a menu of the form, and picks the column for one field.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from bot.domain import tables
from bot.domain.people.list_choices import (
    COLUMN_CHOICE,
    FIELD_CHOICE,
    LEFT_OUT,
    build_choice_name,
    join_cells,
)
from bot.domain.people.list_lines import read_cell
from bot.domain.refusal import phrase
from bot.domain.spelling import fold_text, quote_text
from bot.domain.tables import Problem

ORGANISATION_COLUMNS = ("name", "class", "parent", "votes", "delegate", "alternate", "mail", "language")
NAME_PARTS = ("first-name", "person", "last-name")
"""The meanings that make up a person's name, in the order in which they are joined."""
PERSON_COLUMNS = ("person", "first-name", "last-name", "mail", "language", "group", "role", "votes")
EMPLOYER = "employer"
"""The provisional meaning of headings such as “Company”.

It becomes "name", and a column “Name” in the same list then holds people.
"""
TRANSLATED_COLUMNS = (*dict.fromkeys((*ORGANISATION_COLUMNS, *PERSON_COLUMNS)), EMPLOYER)
"""The columns whose headings are translated."""


@dataclass(frozen=True, slots=True)
class Column:
    number: int
    """Counts from 1."""
    heading: str
    sample: str
    """Its first non-empty cell."""
    meaning: str = ""
    """The field that it holds; empty if the column is not imported."""
    is_chosen: bool = False
    """Whether the user chose its meaning."""
    is_inferred: bool = False
    """Whether it is read as email addresses or names although its heading is unknown."""

    @property
    def label(self) -> str:
        return self.heading or str(self.number)

    @property
    def choice_name(self) -> str:
        """The name of the choice that sets its meaning.

        It includes the number, because headings can repeat.
        """
        return build_choice_name(COLUMN_CHOICE, f"{self.number} {self.heading or self.sample}")

    def list_choice_names(self) -> tuple[str, ...]:
        """Returns `choice_name`, and the names that identify the column by its number or heading alone."""
        return (
            self.choice_name,
            build_choice_name(COLUMN_CHOICE, str(self.number)),
            build_choice_name(COLUMN_CHOICE, self.label),
        )


@dataclass(frozen=True, slots=True)
class Table:
    """The rows of a list, split at the header row."""

    above: Sequence[tables.Row]
    """The rows before the header, such as a title."""
    header: tables.Row | None
    tags: Sequence[str]
    """The cells of a row of Humanitarian Exchange Language tags, such as “#org+name”, if there is one."""
    body: Sequence[tables.Row]
    is_certain: bool = True
    """False if the header row has no known headings and is only presumed to be one."""

    @property
    def first_line(self) -> int:
        number, _ = self.header or self.body[0]
        return number

    @property
    def layout(self) -> str:
        """A text that identifies the table's columns.

        It is the header, or otherwise the first row with several cells.
        """
        full = (row for row in self.body if count_filled_cells(row) > 1)
        _, cells = self.header or next(full, self.body[0])
        return join_cells(cells)


def count_filled_cells(row: tables.Row) -> int:
    _, cells = row
    return sum(1 for cell in cells if read_cell(cell))


def build_field_choice_name(layout: str, meaning: str) -> str:
    """Returns the name of the menu in which the user picks the column for a field.

    It depends on `Table.layout`, so an answer stops applying when somebody edits the headings.
    """
    return build_choice_name(FIELD_CHOICE, f"{meaning} {layout}")


def format_column_numbers(columns: Iterable[Column], meaning: str) -> str:
    """Returns the columns of a field as its menu's value: "2", "2+3" for two surnames, or `LEFT_OUT`."""
    return "+".join(str(column.number) for column in columns if column.meaning == meaning) or LEFT_OUT


def list_meanings(*, is_of_people: bool) -> tuple[str, ...]:
    """Returns the meanings that a column can have. `is_of_people` says that the community is a club."""
    return PERSON_COLUMNS if is_of_people else tuple(dict.fromkeys((*ORGANISATION_COLUMNS, *PERSON_COLUMNS)))


def has_people(columns: Iterable[Column]) -> bool:
    """Whether each line is a person rather than an organisation. A list of bare email addresses counts."""
    meanings = {column.meaning for column in columns}
    return not meanings.isdisjoint(NAME_PARTS) or ("mail" in meanings and "name" not in meanings)


def list_duplicate_columns(table: Table, columns: Sequence[Column]) -> Iterator[Problem]:
    """Yields a problem for each column that shares its meaning with another. Surnames may do so."""
    meanings = [column.meaning for column in columns]
    for column in columns:
        word = quote_text(column.label)
        if column.meaning not in ("", "last-name") and meanings.count(column.meaning) > 1:
            what = phrase(
                "the {word} column and another column would both be imported as {column}",
                word=word,
                column=column.meaning,
            )
            yield Problem(table.first_line, what, phrase("keep only one of them"))


def fold_heading(cell: str) -> str:
    """Normalises a heading for lookup: no case or accents, spaces for underscores, one kind of apostrophe."""
    return fold_text(tables.clean_cell(cell).replace("_", " ").replace("'", "’"))
