"""A meeting's agenda: its items, their order and their times (RULES §3).

People propose some items. Plenary adds the others automatically, such as one for each group's report and each
vote. An automatic item has a `Source` and a default length, which is shortened if time is short. A meeting
has one or more sessions, and its items are distributed over them.
"""

from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.meetings.sessions import Session
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number
from bot.domain.text_limits import check_title

MAX_ITEM_TITLE_LENGTH = 200
"""In code points."""
MAX_ITEM_MINUTES = 480
"""Eight hours, because an item has to fit into one day's session."""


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
    """The updates of a working group, or the report of the advisory group."""
    VOTE = "vote"
    """A motion of the global meeting."""
    ACTIONS = "actions"
    """The action items of earlier meetings that are still open."""
    OPENING = "opening"
    OTHER_BUSINESS = "other"


DEFAULT_ITEM_MINUTES = {
    SourceKind.OPENING: 15,
    SourceKind.ACTIONS: 10,
    SourceKind.GROUP: 20,
    SourceKind.VOTE: 15,
    SourceKind.OTHER_BUSINESS: 15,
}
_LENGTH_CAPS = (20, 15, 12, 10, 8, 6, 5, 4, 3, 2, 1)
"""The lengths in minutes to which automatic items can be shortened, in the order in which they are tried."""


@dataclass(frozen=True, slots=True)
class Source:
    """What an automatic item is about. A meeting has one item for each source.

    `id` is that of the group or vote, or 0 for a kind that occurs only once.
    """

    kind: SourceKind
    id: int = 0

    @classmethod
    def parse(cls, text: str) -> Source | None:
        """Parses a stored source such as "vote:12".

        Returns None for "", which marks an item that a person typed.
        """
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
    """Its position on the agenda. The numbers may have gaps."""
    proposed_at: datetime
    member_id: int | None = None
    """The member who proposed it, or None if it was added automatically."""
    group_id: int | None = None
    """The group whose lead accepts and orders it."""
    minutes: int | None = None
    """Its planned duration in minutes, if it has one."""
    source: Source | None = None
    begun_at: datetime | None = None
    """When the meeting took it up, or None if it has not."""
    session_id: int | None = None
    """None in the store until a person chooses a session. `assign_sessions` fills it in."""
    placed_at: datetime | None = None
    """When a person last moved it on the agenda."""
    timed_at: datetime | None = None
    """When a person last changed its length."""
    series_id: int | None = None
    """The `ItemSeries` to which it belongs. That series may have been stopped since."""
    asks_everybody: bool = False
    """Whether a club's vote or election at this item is for all members, and not only for those present."""
    notice_digest: str | None = None
    """The hash of what the meeting's notice said about it, or None if it was not in a notice."""

    @property
    def source_kind(self) -> SourceKind | None:
        return self.source.kind if self.source else None

    @property
    def is_pending(self) -> bool:
        return self.state is ItemState.PROPOSED

    @property
    def has_default_length(self) -> bool:
        """Whether it still has the length with which it was added automatically."""
        return bool(
            self.source and not self.timed_at and self.minutes == DEFAULT_ITEM_MINUTES[self.source.kind]
        )

    @property
    def length(self) -> timedelta:
        """The time that it takes from its session. A proposal takes none until it is accepted."""
        if self.is_pending:
            return timedelta(0)
        return timedelta(minutes=self.minutes or 0)


@dataclass(frozen=True, slots=True)
class ItemSeries:
    """An item that repeats. Each meeting gets its own `Item` with these values."""

    id: int
    title: str
    kind: ItemKind
    minutes: int | None


@dataclass(frozen=True, slots=True)
class Freeze:
    """The closing of an agenda, after which ordinary members cannot change it."""

    at: datetime
    member_id: int | None = None
    """The member who closed it, or None if it closed automatically."""


def reorder_items(items: Sequence[Item], item: Item, position: int) -> tuple[int, ...]:
    """Returns the ids of `items` with `item` moved to `position`, which counts from 1.

    Refuses a position that does not exist.
    """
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
    """Returns the title to store. Refuses one that is empty or too long."""
    return check_title(text, MAX_ITEM_TITLE_LENGTH, Refusal("Enter a title for the agenda item."))


def check_item_duration(text: str) -> int | None:
    """Returns a typed duration in minutes, or None for an empty text. Refuses anything else."""
    if not text.strip():
        return None
    minutes = read_number(text)
    if not 1 <= minutes <= MAX_ITEM_MINUTES:
        raise Refusal(
            "The duration must be between 1 and {limit} minutes, but you entered “{words}”.",
            limit=MAX_ITEM_MINUTES,
            words=text,
        )
    return minutes


def sort_in_default_order(items: Sequence[Item], troubled_group_ids: Container[int]) -> list[Item]:
    """Returns the items in the order of an agenda that nobody has reordered.

    Groups that need help come before the other groups. Typed items, which have no source, follow the votes.
    """
    ranks = (
        SourceKind.OPENING,
        SourceKind.ACTIONS,
        SourceKind.GROUP,
        SourceKind.VOTE,
        None,
        SourceKind.OTHER_BUSINESS,
    )

    def rank(item: Item) -> tuple[int, bool, int]:
        needs_help = item.source_kind is SourceKind.GROUP and item.group_id in troubled_group_ids
        return ranks.index(item.source_kind), not needs_help, item.id

    return sorted(items, key=rank)


def shorten_automatic_items(items: Sequence[Item], sessions: Sequence[Session]) -> list[Item]:
    """Shortens the longest of the automatic items until all automatic items fit into the sessions.

    A length that a person has chosen stays, and does not affect the other items: the calculation uses the
    default length of every automatic item, and ignores typed items.
    """
    available = sum((session.ends_at - session.starts_at for session in sessions), timedelta(0))
    default_lengths = [
        DEFAULT_ITEM_MINUTES[item.source.kind] for item in items if item.source and not item.is_pending
    ]
    cap = _choose_length_cap(default_lengths, available)
    return [
        replace(item, minutes=min(item.minutes or 0, cap)) if item.has_default_length else item
        for item in items
    ]


def _choose_length_cap(lengths: Sequence[int], available: timedelta) -> int:
    """Returns the highest cap with which items of these lengths fit into the time, or else the lowest."""
    for cap in _LENGTH_CAPS:
        needed = timedelta(minutes=sum(min(length, cap) for length in lengths))
        if needed <= available:
            return cap
    return _LENGTH_CAPS[-1]


def assign_sessions(items: Sequence[Item], sessions: Sequence[Session]) -> list[Item]:
    """Returns the items in the order of their sessions, each with a `session_id`.

    Items without a session, or with a cancelled one, fill the sessions one after the other. If the last item
    is “other business”, it goes into the last session.
    """
    if not sessions:
        return list(items)
    # Cancelled sessions are not among `sessions`, so an item in one counts as having no session.
    time_used = {session.id: timedelta(0) for session in sessions}
    for item in items:
        if item.session_id in time_used:
            time_used[item.session_id] += item.length
    assigned = []
    session = sessions[0]  # the one that is being filled
    for item in items:
        has_session = item.session_id in time_used
        if has_session:
            assigned.append(item)
        elif item is items[-1] and item.source_kind is SourceKind.OTHER_BUSINESS:
            assigned.append(replace(item, session_id=sessions[-1].id))
        else:
            session = _find_session_with_time(item, session, sessions, time_used)
            time_used[session.id] += item.length
            assigned.append(replace(item, session_id=session.id))
    order: list[int | None] = list(time_used)
    return sorted(assigned, key=lambda item: order.index(item.session_id))


def _find_session_with_time(
    item: Item, first: Session, sessions: Sequence[Session], time_used: Mapping[int, timedelta]
) -> Session:
    """Returns the earliest session from `first` on that can take the item.

    If it finds none, it returns the last session that it tries.

    While the chosen session cannot take the item, it tries the next one that begins after the chosen one has
    ended. Sessions that overlap the chosen one are therefore skipped.
    """
    chosen = first
    for session in sessions:
        follows_chosen = session.starts_at >= chosen.ends_at
        if follows_chosen and not _can_take_item(chosen, item, time_used[chosen.id]):
            chosen = session
    return chosen


def _can_take_item(session: Session, item: Item, time_used: timedelta) -> bool:
    """Whether the session has time for the item, and had not ended when the item was proposed.

    An empty session has time for an item of any length.
    """
    free = session.ends_at - session.starts_at - time_used
    is_full = bool(time_used) and (item.length > free or free <= timedelta(0))
    return not is_full and item.proposed_at < session.ends_at


def schedule_items(items: Sequence[Item], sessions: Sequence[Session]) -> Mapping[int, datetime]:
    """Returns the planned start of each accepted item, by item id.

    If an item has no duration, the items after it in the same session get no start.
    """
    starts: dict[int, datetime] = {}
    assigned = assign_sessions(items, sessions)
    for session in sessions:
        at = session.starts_at
        for item in assigned:
            if item.session_id != session.id or item.is_pending:
                continue
            starts[item.id] = at
            if not item.length:
                break
            at += item.length
    return starts


def count_free_minutes(items: Sequence[Item], session: Session) -> int:
    """Returns the minutes that the items leave free in a session, which are negative if they overrun."""
    time_used = sum((item.length for item in items if item.session_id == session.id), timedelta(0))
    return (session.ends_at - session.starts_at - time_used) // timedelta(minutes=1)
