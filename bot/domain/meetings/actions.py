"""Actions: who has agreed to do what, and by when (RULES §3)."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True)
class ActionPoint:
    """An action. Its owner is a member, with their organisation at the time."""

    id: int
    text: str
    member_id: int
    organisation_id: int | None
    due_at: datetime
    giver_id: int
    given_at: datetime
    meeting_id: int | None = None
    done_at: datetime | None = None
    done_by: int | None = None
    item_id: int | None = None
    """the item of the agenda during which it was given"""
    withdrawn_at: datetime | None = None

    def is_overdue(self, now: datetime) -> bool:
        return self.done_at is None and self.due_at <= now


def sort_own_first(actions: Iterable[ActionPoint], member_id: int) -> list[ActionPoint]:
    """The member's own actions first, then by due date."""
    return sorted(actions, key=lambda action: (action.member_id != member_id, action.due_at, action.id))
