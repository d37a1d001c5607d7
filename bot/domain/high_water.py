"""High-water marks, with which Plenary recognises that its database was replaced by an older copy.

A mark says how far a database has progressed. `adapters/program/highwater.py` saves marks in files outside
the database, so they survive a restore. They also list erased members and removed texts, which an older copy
would bring back.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple

from bot.domain.keys import join_key
from bot.domain.spelling import hash_text

PART_CODE_LENGTH = 8


class RemovalKind(StrEnum):
    """What a restore removes again. The values are stored."""

    UPDATE = "update"
    REMARK = "remark"
    POLL = "poll"
    FILE = "file"
    ACTION = "action"
    DECISION = "decision"
    GUEST = "guest"
    WEBHOOK = "webhook"
    POLL_SCHEDULE = "poll-schedule"
    GROUP = "group"
    """The group was made private."""
    MEMBERSHIP = "membership"
    """Its member has left a private group, or was removed from it."""
    ROLE = "role"
    """A lead or a focal point has lost that role. The number is that of their membership in this role."""
    SEAT = "seat"
    """A holder or an alternate has lost a seat. The number is the member's, and the code is the seat's id."""
    OFFICE = "office"
    """A secretary or the chair has left office. The number is the member's."""
    POLL_OPTION = "poll-option"
    """The number is the poll's."""
    FEED = "feed"
    """The link to a private calendar feed was revoked. The number is the member's."""
    NAME = "name"
    """A part of an erased member's name was removed from one passage. The number is the member's."""


class Removal(NamedTuple):
    """Identifies something that was withdrawn, hidden or deleted.

    It does not contain any text, because marks are saved outside the database.
    """

    kind: str
    """A `RemovalKind`. If only a part of the row was removed, a colon and that part's code follow."""
    number: int
    """The id of its row."""
    is_hidden: bool = False
    """True if somebody other than its author has hidden or stopped it."""

    @classmethod
    def of_part(cls, kind: RemovalKind, number: int, content: str) -> Removal:
        """Identifies the removal of one part of a row, such as an option of a poll, by a short hash."""
        return cls(join_key(kind, hash_text(f"{number} {content}")[:PART_CODE_LENGTH]), number)

    @classmethod
    def of_right(cls, kind: RemovalKind, member_id: int, lost_at: datetime, code: int = 0) -> Removal:
        """Identifies the loss of a right. It has the time, because a member can lose one right twice."""
        return cls(join_key(kind, code, lost_at), member_id)


@dataclass(frozen=True, slots=True)
class HighWaterMark:
    """How far a database has progressed, either now or when the mark was saved."""

    life_id: str
    """Identifies the period between two restores: it is the same in every copy, and new after each restore.

    Empty while the record has no entries.
    """
    entry_count: int
    """The number of entries in the record, which is the append-only log."""
    last_entry_at: datetime | None
    """The time of the record's last entry."""
    highest_ids: Mapping[str, int]
    """The highest id of each table."""
    origin_id: str = ""
    """Identifies the original database: it is the same in every copy, and also after a restore."""
    erased_member_ids: frozenset[int] = frozenset()
    """The ids of members who stay erased, whatever a copy or backup contains."""
    removals: frozenset[Removal] = frozenset()
    """The texts that stay removed, whatever a copy or backup contains."""


def merge_highest_ids(marks: Iterable[HighWaterMark]) -> Mapping[str, int]:
    """Returns the highest id of each table in any of the marks."""
    highest: dict[str, int] = {}
    for mark in marks:
        for table, number in mark.highest_ids.items():
            highest[table] = max(number, highest.get(table, 0))
    return highest


def list_erased_member_ids(marks: Iterable[HighWaterMark], origin_id: str) -> frozenset[int]:
    """Returns the members who are erased in any mark of the database with this `origin_id`."""
    return frozenset(
        member_id
        for mark in marks
        if origin_id and mark.origin_id == origin_id
        for member_id in mark.erased_member_ids
    )


def list_removals(marks: Iterable[HighWaterMark], origin_id: str) -> frozenset[Removal]:
    """Returns the texts that are removed in any mark of the database with this `origin_id`."""
    return frozenset(removal for mark in marks if mark.origin_id == origin_id for removal in mark.removals)


def merge_marks(first: HighWaterMark, second: HighWaterMark) -> HighWaterMark:
    """Merges two marks, because either of two replicas may have seen more.

    The highest ids and the erased members come from both, and everything else from the mark with more
    entries.
    """
    newest = max(first, second, key=lambda mark: mark.entry_count)
    erased_ids = first.erased_member_ids | second.erased_member_ids
    return replace(newest, highest_ids=merge_highest_ids((first, second)), erased_member_ids=erased_ids)


def is_older_copy(database: HighWaterMark, saved_mark: HighWaterMark) -> bool:
    """Whether the database has fewer entries than its saved mark.

    Times are ignored: clocks may be set back.
    """
    return database.entry_count < saved_mark.entry_count
