"""Finds a column “Status” in an imported list, and which of its values the user has chosen to import.

Plenary does not know what “Resigned” or “Lapsed” means, so it asks if the column has several values. The
answer is the choice `STATUS_CHOICE`. Its value has the keys of the chosen statuses, joined by commas.

A `RowVerdict` says whether a row of the table is an entry, that is, a person or an organisation.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache

from bot.domain.people.list_choices import READ_AS_ENTRY, STATUS_CHOICE
from bot.domain.people.list_entries import RowVerdict
from bot.domain.people.list_lines import MAX_CELL_LENGTH, read_cell
from bot.domain.people.organisation_columns import Column, fold_heading
from bot.domain.spelling import hash_text

ALL_STATUSES = "all"
"""The key that chooses every status."""
_STATUS_HEADINGS = frozenset({"status", "statut", "etat", "estado", "estatus"})
"""In English, French and Spanish, whichever languages the community uses."""


@dataclass(frozen=True, slots=True)
class Status:
    text: str
    """As it first appears in the list; "" for an empty cell."""
    line_count: int

    @property
    def key(self) -> str:
        return build_status_key(self.text)


@dataclass(frozen=True, slots=True)
class StatusColumn:
    column: Column
    statuses: tuple[Status, ...]
    """The most frequent first."""
    chosen_keys: frozenset[str]
    """Empty until the user has chosen a status that the list has."""

    def is_chosen(self, status: str) -> bool:
        return ALL_STATUSES in self.chosen_keys or build_status_key(status) in self.chosen_keys


@lru_cache(maxsize=1024)
def build_status_key(status: str) -> str:
    """Returns a short text without commas that identifies a status, ignoring case."""
    return hash_text(status.casefold())[:8]


def read_status(cells: Sequence[str], column: Column) -> str:
    return read_cell(cells[column.number - 1][:MAX_CELL_LENGTH]) if column.number <= len(cells) else ""


def find_status_column(
    columns: Sequence[Column], verdicts: Sequence[RowVerdict], choices: Mapping[str, str]
) -> StatusColumn | None:
    """Returns the column that decides which entries are imported, or None if all of them are.

    The user may have given the column another meaning, or left it out. A column with a single status only
    counts once they have answered, because their answer may exclude that status.
    """
    answer = choices.get(STATUS_CHOICE, "")
    headed = (column for column in columns if _is_status_heading(column.heading))
    counted = {one: _count_statuses(one, verdicts) for one in headed if not (one.meaning or one.is_chosen)}
    # Sorting puts the columns with several statuses first.
    for column, statuses in sorted(counted.items(), key=lambda pair: len(pair[1]) <= 1):
        if len(statuses) > 1 or (answer and statuses):
            valid_keys = frozenset((ALL_STATUSES, *(status.key for status in statuses)))
            return StatusColumn(column, statuses, valid_keys.intersection(answer.split(",")))
    return None


def _is_status_heading(heading: str) -> bool:
    """Whether the heading has the word, alone or as in “Membership status”."""
    return not _STATUS_HEADINGS.isdisjoint(fold_heading(heading).split())


def _count_statuses(column: Column, verdicts: Sequence[RowVerdict]) -> tuple[Status, ...]:
    spellings: dict[str, str] = {}
    counts = Counter[str]()
    for verdict in verdicts:
        if verdict.reading == READ_AS_ENTRY:
            _, cells = verdict.row
            text = read_status(cells, column)
            counts[spellings.setdefault(text.casefold(), text)] += 1
    return tuple(Status(text, count) for text, count in counts.most_common())
