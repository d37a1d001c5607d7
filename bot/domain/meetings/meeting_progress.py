"""Whether a meeting is under way, and how far it has got through its agenda (RULES §3).

The progress is not stored. It follows from the time at which each agenda item began, its `begun_at`.

A meeting's `adjourned_at` is set if the chair or the secretariat has ended it. An item `is_pending` if it is
proposed, but not accepted yet.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.meetings.agenda import Item
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CHECK_IN_WINDOW

MAX_OVERRUN = timedelta(hours=1)
"""How much longer than planned a meeting may take."""
FALSE_START_WINDOW = timedelta(minutes=1)
"""An item that the meeting leaves within this time was begun by mistake."""


@dataclass(frozen=True, slots=True)
class Progress:
    """How far a meeting has got through its agenda."""

    current: Item | None = None
    """The item that began last. None until the first item of a day begins."""
    upcoming: Sequence[Item] = ()
    """The items after the current one that have not begun."""
    done_ids: frozenset[int] = frozenset()
    """The ids of the items that have begun, except the current one."""

    @property
    def next(self) -> Item | None:
        """The next accepted item, if any."""
        return next((item for item in self.upcoming if not item.is_pending), None)


def is_under_way(meeting: Meeting, now: datetime) -> bool:
    """Whether the meeting is running.

    It runs from the start of check-in until somebody ends it, or at most until `MAX_OVERRUN` after its
    planned end.
    """
    is_held = meeting.cancelled_at is None and meeting.adjourned_at is None
    return is_held and meeting.starts_at - CHECK_IN_WINDOW <= now < meeting.ends_at + MAX_OVERRUN


def find_latest_end(meeting: Meeting) -> datetime:
    """Returns the time from which the meeting no longer counts as under way."""
    return meeting.adjourned_at or meeting.ends_at + MAX_OVERRUN


def can_be_edited(meeting: Meeting, now: datetime) -> bool:
    """Whether the meeting is still to come or under way, so that its agenda can be changed."""
    return meeting.is_ahead(now) or is_under_way(meeting, now)


def find_progress(items: Sequence[Item]) -> Progress:
    """Returns the progress through an agenda's items, which are in the agenda's order."""
    starts = [(item.begun_at, index) for index, item in enumerate(items) if item.begun_at]
    if not starts:
        return Progress(upcoming=[item for item in items if item.begun_at is None])
    _, current_index = max(starts)
    upcoming = [item for item in items[current_index + 1 :] if item.begun_at is None]
    done_ids = frozenset(items[index].id for _, index in starts if index != current_index)
    return Progress(items[current_index], upcoming, done_ids)


def is_going_back(items: Sequence[Item], from_item: Item, to_item: Item, *, was_visited: bool) -> bool:
    """Whether moving from `from_item` to `to_item` is a step back on the agenda.

    A move to the item just before is always a step back. A move further up is one only if the meeting has
    already been at `to_item` (`was_visited`). Otherwise the meeting is taking up an item that it had skipped.
    """
    order = [item.id for item in items]
    earlier = order[: order.index(from_item.id)]
    if was_visited:
        return to_item.id in earlier
    return bool(earlier) and to_item.id == earlier[-1]


def is_false_start(item: Item, now: datetime) -> bool:
    """Whether the item began so recently that leaving it now means that it was begun by mistake."""
    return item.begun_at is not None and now < item.begun_at + FALSE_START_WINDOW
