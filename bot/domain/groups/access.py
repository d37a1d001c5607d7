"""The list of changes of a private group: who has gained or lost the right to read it, and through whom."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

REMOVED_NOTICE_PERIOD = timedelta(days=30)
"""How long somebody who was removed still hears of additions.

Otherwise a secretary could remove everybody, and then add herself unnoticed.
"""


class AccessKind(StrEnum):
    STAYED = "stayed"
    """They were in the group when it became private."""
    ADDED = "added"
    LINKED = "linked"
    """They are in the group, and their profile has got an account that was not."""
    REMOVED = "removed"


@dataclass(frozen=True, slots=True)
class AccessChange:
    """One change, which can be about several people."""

    id: int
    group_id: int
    kind: AccessKind
    member_ids: tuple[int, ...]
    actor_id: int | None
    """The member who made it, or None if it followed from something else, such as an election."""
    at: datetime


def map_last_changes(changes: Iterable[AccessChange]) -> dict[int, AccessChange]:
    """Returns the latest change about each person, by member id. `changes` are oldest first."""
    return {member_id: change for change in changes for member_id in change.member_ids}


def list_recorded_readers(changes: Iterable[AccessChange]) -> set[int]:
    """Returns the ids of the people who are in the group according to its list of changes."""
    last_changes = map_last_changes(changes).items()
    return {member_id for member_id, change in last_changes if change.kind is not AccessKind.REMOVED}


def list_recently_removed(changes: Iterable[AccessChange], now: datetime) -> set[int]:
    return {
        member_id
        for member_id, change in map_last_changes(changes).items()
        if change.kind is AccessKind.REMOVED and now - change.at <= REMOVED_NOTICE_PERIOD
    }
