"""The agenda of a meeting: items, their order and who proposed them (RULES §3)."""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import EARLY, Session
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.domain.text_limits import check_title

LONGEST_TITLE = 200
"""In code points."""
LONGEST_ITEM = 480
"""In minutes; no session is longer than a day."""


class ItemKind(StrEnum):
    """What the meeting is asked to do with an item."""

    INFORMATION = "information"
    DISCUSSION = "discussion"
    DECISION = "decision"


class ItemState(StrEnum):
    PROPOSED = "proposed"
    ACCEPTED = "accepted"
    DROPPED = "dropped"


class SourceKind(StrEnum):
    """The origin of an item that was added automatically."""

    GROUP = "group"
    """updates of a working group, or the report of the advisory group"""
    VOTE = "vote"
    """a motion of the global meeting"""
    ACTIONS = "actions"
    """actions of earlier meetings that are still open"""
    OPENING = "opening"
    OTHER_BUSINESS = "other"


USUAL_MINUTES = {
    SourceKind.OPENING: 15,
    SourceKind.ACTIONS: 10,
    SourceKind.GROUP: 20,
    SourceKind.VOTE: 15,
    SourceKind.OTHER_BUSINESS: 15,
}
_LIMITS = (20, 15, 12, 10, 8, 6, 5, 4, 3, 2, 1)
"""The minutes to which usual items can be shortened."""


@dataclass(frozen=True, slots=True)
class Source:
    """The origin of an item. A meeting has one item for each. `id` is 0 if there can be only one."""

    kind: SourceKind
    id: int = 0

    @classmethod
    def read(cls, text: str) -> Source | None:
        """Reads a stored source. Returns None for "", an item that somebody typed."""
        kind, _, number = text.partition(":")
        return cls(SourceKind(kind), int(number)) if kind else None

    def __str__(self) -> str:
        return f"{self.kind}:{self.id}"


@dataclass(frozen=True, slots=True)
class Item:
    """An item on the agenda of a meeting. Without a `title` it is named after its source."""

    id: int
    meeting_id: int
    title: str
    kind: ItemKind
    state: ItemState
    place: int
    """position on the agenda; not always consecutive"""
    proposed_at: datetime
    member_id: int | None = None
    """who proposed it; None if it was added automatically"""
    group_id: int | None = None
    """the group whose lead accepts and orders it"""
    minutes: int | None = None
    source: Source | None = None
    begun_at: datetime | None = None
    session_id: int | None = None
    """None in the store until somebody chooses one; `assign_sessions` fills it in"""
    placed_at: datetime | None = None
    """when somebody last ordered it by hand"""
    timed_at: datetime | None = None
    """when somebody last changed its length"""
    series_id: int | None = None
    """the `ItemSeries` to which it belongs, which may have stopped"""

    @property
    def source_kind(self) -> SourceKind | None:
        return self.source.kind if self.source else None

    @property
    def is_waiting(self) -> bool:
        return self.state is ItemState.PROPOSED

    @property
    def has_usual_length(self) -> bool:
        """Whether it still has the length with which it was added automatically."""
        return bool(self.source and not self.timed_at and self.minutes == USUAL_MINUTES[self.source.kind])

    @property
    def length(self) -> timedelta:
        """The time that it takes from its session. A proposal takes none until it is accepted."""
        return timedelta(minutes=0 if self.is_waiting else self.minutes or 0)


@dataclass(frozen=True, slots=True)
class ItemSeries:
    """An item that repeats. Each meeting gets its own `Item` with these values."""

    id: int
    title: str
    kind: ItemKind
    minutes: int | None


@dataclass(frozen=True, slots=True)
class Freeze:
    at: datetime
    member_id: int | None = None
    """None if it closed automatically"""


def place_item(items: Sequence[Item], item: Item, position: int) -> tuple[int, ...]:
    """The ids of `items` after `item` moved to a position, from 1. Refuses one that does not exist."""
    if not 1 <= position <= len(items):
        raise Refusal(
            "Position {position} does not exist on the agenda. The last item is number {number}.",
            position=position,
            number=len(items),
            remedy="Choose an existing position on the agenda.",
        )
    others = [other.id for other in items if other.id != item.id]
    return (*others[: position - 1], item.id, *others[position - 1 :])


def check_item_title(text: str) -> str:
    """The title to store. Refuses one that is empty or too long."""
    return check_title(text, LONGEST_TITLE, Refusal("Enter a title for the agenda item."))


def check_minutes(words: str) -> int | None:
    """The duration of an item; None if nothing was given. Refuses anything but a number of minutes."""
    if not words.strip():
        return None
    minutes = read_number(words)
    if not 1 <= minutes <= LONGEST_ITEM:
        raise Refusal(
            "The duration must be between 1 and {limit} minutes, but you entered “{words}”.",
            limit=LONGEST_ITEM,
            words=words,
        )
    return minutes


def order_as_usual(items: Sequence[Item], troubled: Container[int]) -> list[Item]:
    """The order of an agenda that nobody has ordered. `troubled` are the ids of groups that need help."""
    ranks = (
        SourceKind.OPENING,
        SourceKind.ACTIONS,
        SourceKind.GROUP,
        SourceKind.VOTE,
        None,
        SourceKind.OTHER_BUSINESS,
    )

    def rank(item: Item) -> tuple[int, bool, int]:
        needs_help = item.source_kind is SourceKind.GROUP and item.group_id in troubled
        return ranks.index(item.source_kind), not needs_help, item.id

    return sorted(items, key=rank)


def fit_usual_items(items: Sequence[Item], sessions: Sequence[Session]) -> list[Item]:
    """Shortens the longest of the usual items until all of them fit into the sessions.

    Lengths that people have chosen stay, and do not change those of other items.
    """
    room = sum((session.ends_at - session.starts_at for session in sessions), timedelta(0))
    usual = [USUAL_MINUTES[item.source.kind] for item in items if item.source and not item.is_waiting]
    needed = {limit: timedelta(minutes=sum(min(length, limit) for length in usual)) for limit in _LIMITS}
    limit = next((limit for limit in _LIMITS if needed[limit] <= room), _LIMITS[-1])
    return [
        replace(item, minutes=min(item.minutes or 0, limit)) if item.has_usual_length else item
        for item in items
    ]


def assign_sessions(items: Sequence[Item], sessions: Sequence[Session]) -> list[Item]:
    """The items in the order of their sessions, each with a `session_id`.

    Items without a session, or with a cancelled one, fill the sessions one after the other.
    Other business ends the last one.
    """
    if not sessions:
        return list(items)
    used = {session.id: timedelta(0) for session in sessions}
    for item in items:
        if item.session_id in used:
            used[item.session_id] += item.length
    assigned = []
    session = sessions[0]
    for item in items:
        if item.session_id in used:
            assigned.append(item)
        elif item is items[-1] and item.source_kind is SourceKind.OTHER_BUSINESS:
            assigned.append(replace(item, session_id=sessions[-1].id))
        else:
            session = _find_room(item, session, sessions, used)
            used[session.id] += item.length
            assigned.append(replace(item, session_id=session.id))
    order: list[int | None] = list(used)
    return sorted(assigned, key=lambda item: order.index(item.session_id))


def _find_room(
    item: Item, session: Session, sessions: Sequence[Session], used: Mapping[int, timedelta]
) -> Session:
    """The first session from `session` on that has time for an item, or else the last."""
    for later in sessions:
        free = session.ends_at - session.starts_at - used[session.id]
        is_full = bool(used[session.id]) and (item.length > free or free <= timedelta(0))
        if later.starts_at >= session.ends_at and (is_full or session.ends_at <= item.proposed_at):
            session = later
    return session


def schedule_items(items: Sequence[Item], sessions: Sequence[Session]) -> Mapping[int, datetime]:
    """When each accepted item is planned to begin; in each session up to the first one without a duration."""
    starts: dict[int, datetime] = {}
    assigned = assign_sessions(items, sessions)
    for session in sessions:
        at = session.starts_at
        for item in assigned:
            if item.session_id != session.id or item.is_waiting:
                continue
            starts[item.id] = at
            if not item.length:
                break
            at += item.length
    return starts


def count_free_minutes(items: Sequence[Item], session: Session) -> int:
    """The minutes that the items leave in a session; negative if they take too long."""
    used = sum((item.length for item in items if item.session_id == session.id), timedelta(0))
    return (session.ends_at - session.starts_at - used) // timedelta(minutes=1)


OVERRUN = timedelta(hours=1)
"""How much longer than planned a meeting may take."""
SLIP = timedelta(minutes=1)
"""An item that ends sooner was begun by mistake."""


@dataclass(frozen=True, slots=True)
class Progress:
    """How far a meeting has come."""

    now: Item | None = None
    """None until the first item of a day begins"""
    ahead: Sequence[Item] = ()
    """the items that have not begun, and come after the one that began last"""
    done: frozenset[int] = frozenset()

    @property
    def next(self) -> Item | None:
        return next((item for item in self.ahead if not item.is_waiting), None)


def is_under_way(meeting: Meeting, now: datetime) -> bool:
    """Whether the meeting takes place now: from check-in until it is ended, or well after its end."""
    is_held = meeting.dropped_at is None and meeting.adjourned_at is None
    return is_held and meeting.starts_at - EARLY <= now < meeting.ends_at + OVERRUN


def find_latest_end(meeting: Meeting) -> datetime:
    """When a meeting is no longer under way."""
    return meeting.adjourned_at or meeting.ends_at + OVERRUN


def can_be_edited(meeting: Meeting, now: datetime) -> bool:
    return meeting.is_ahead(now) or is_under_way(meeting, now)


def find_progress(items: Sequence[Item]) -> Progress:
    """The progress through these items, some of which may have been removed from the agenda."""
    begun = [(item.begun_at, place) for place, item in enumerate(items) if item.begun_at]
    place = max(begun)[1] if begun else -1
    ahead = [item for item in items[place + 1 :] if item.begun_at is None]
    done = frozenset(items[other].id for _, other in begun if other != place)
    return Progress(items[place] if begun else None, ahead, done)


def is_going_back(items: Sequence[Item], left: Item, begun: Item, *, was_visited: bool) -> bool:
    """Whether the meeting goes to the item just before, or returns to an earlier one that it has visited.

    It does not go back if it takes up an item that it has jumped over, further up on the agenda.
    """
    order = [item.id for item in items]
    earlier = order[: order.index(left.id)]
    return begun.id in (earlier if was_visited else earlier[-1:])


def is_slip(item: Item, now: datetime) -> bool:
    """Whether the item was begun by mistake, if the meeting leaves it now."""
    return item.begun_at is not None and now < item.begun_at + SLIP
