"""Action items: who has agreed to do what, and by when (RULES §3)."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True)
class ActionPoint:
    """An action item. `member_id` is its owner, and `organisation_id` their organisation at the time."""

    id: int
    text: str
    member_id: int
    organisation_id: int | None
    due_at: datetime
    giver_id: int
    """The member who assigned it."""
    given_at: datetime
    meeting_id: int | None = None
    done_at: datetime | None = None
    done_by: int | None = None
    item_id: int | None = None
    """The agenda item during which it was assigned."""
    withdrawn_at: datetime | None = None
    group_id: int | None = None
    """The group within which it was assigned, or None if it is the whole community's."""
    call_id: int | None = None
    """The group's call from which it has come."""

    def is_overdue(self, now: datetime) -> bool:
        return self.done_at is None and self.due_at <= now


def sort_own_first(actions: Iterable[ActionPoint], member_id: int) -> list[ActionPoint]:
    """Sorts the action items by due date, with the member's own first."""
    return sorted(actions, key=lambda action: (action.member_id != member_id, action.due_at, action.id))
