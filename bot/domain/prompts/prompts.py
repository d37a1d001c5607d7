"""Prompts, and the times at which a rule sends them to a reader (RULES §3)."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from functools import lru_cache

from bot.domain.community import Milestone, PromptRule
from bot.domain.keys import join_key
from bot.domain.people.hours import Hours
from bot.domain.prompts.daytime import (
    TIME_TO_ACT,
    find_first_decent_of_day,
    find_latest_decent,
    find_next_decent,
)


@dataclass(frozen=True, slots=True)
class Prompt:
    """A row of the outbox: one notification for one member, who may have to act before `deadline`."""

    key: str
    """unique: the subject, the rule and the reader"""
    kind: str
    """the `name` of a `Notification` class"""
    subject_id: int
    due_at: datetime
    """when to send it"""
    deadline: datetime
    data: str = ""
    """the notification's other fields. Only its class reads them"""
    member_id: int | None = None
    sent_at: datetime | None = field(default=None, compare=False)


BEGINNING_OF_TIME = datetime.min.replace(tzinfo=UTC)
"""An instant before all others. Use it if something has no start."""
AHEAD = timedelta(days=6)
"""The longest time by which a reminder may be moved forward."""
LAST_DAY = timedelta(hours=24)
"""The last day before a close. Alternates are asked too, and no pause delays reminders."""
MOST_UNANSWERED = 2
"""How many reminders may go unanswered before somebody else is asked too."""
AFTER_PAUSE = "after a pause"
"""The name of the send time at which a reader is asked again because their pause has ended."""
LAST_NOTICE = timedelta(days=2)
"""The last reminder of a report comes this long before its deadline, or later."""
CLOSE = timedelta(days=3)
"""A reminder that came out of turn stands for those that are planned within this time."""
WORTH_WAITING = timedelta(days=5)
"""Reminders that were held back are left out if the first of several others follows within this time."""


@dataclass(frozen=True, slots=True)
class Deadline:
    """The time by which people must act on a subject. A subject can have several, one after another."""

    subject_id: int
    runs_from: datetime
    """no reminder comes before this instant"""
    at: datetime
    """the end, after which nobody is asked. Stored prompts carry it"""
    due_before: timedelta = timedelta(0)
    """how long before the end the work is due, if late work is still accepted"""
    held_until: datetime = BEGINNING_OF_TIME
    """earlier reminders are merged into one at this time, or dropped if another follows soon"""
    unchanged_since: datetime | None = None
    """for work that can also be done later: when its subject last changed. `at` only sets the times"""

    @property
    def due_at(self) -> datetime:
        """The instant from which reminders count back."""
        return self.at - self.due_before


@dataclass(frozen=True, slots=True)
class SendTime:
    """One of the times of a rule, such as “1 week before”, for one deadline."""

    name: str
    """identifies it within the rule"""
    nominal_at: datetime
    """as the rule gives it"""
    at: datetime
    """when the reminder goes out. `schedule_reader` moves it into a reader's working hours"""
    is_last: bool = False
    """whether it is a reader's last one, which needs no distance from the one before"""
    is_notice: bool = False
    """whether it invites to a meeting with the notice that the community has set. It is never held back"""

    @classmethod
    def nominal(cls, name: str, at: datetime) -> SendTime:
        return cls(name, at, at)

    @property
    def is_opening(self) -> bool:
        """Whether it is the beginning. This message is a notice, and a pause does not stop it."""
        return self.name == Milestone.OPENING


def list_send_times(rule: PromptRule, deadline: Deadline) -> tuple[SendTime, ...]:
    """The times at which a rule sends reminders about a deadline, in order."""
    planned = sorted(_iterate_send_times(rule, deadline), key=lambda time: (time.at, not time.is_opening))
    if rule.is_notice and planned:
        return (replace(planned[0], is_notice=True), *_merge_held(planned[1:], deadline))
    return _merge_held(planned, deadline)


def _merge_held(planned: Sequence[SendTime], deadline: Deadline) -> tuple[SendTime, ...]:
    held = [time for time in planned if time.at < deadline.held_until]
    left = planned[len(held) :]
    wait = WORTH_WAITING if len(left) > 1 else CLOSE
    if not held or (left and left[0].at <= deadline.held_until + wait):
        return tuple(left)
    return (SendTime.nominal(held[-1].name, deadline.held_until), *left)


def _iterate_send_times(rule: PromptRule, deadline: Deadline) -> Iterator[SendTime]:
    for milestone in rule.at:
        length = deadline.at - deadline.runs_from
        into = length / 2 if milestone is Milestone.HALF_WAY else timedelta(0)
        yield SendTime.nominal(milestone.value, deadline.runs_from + into)
    for before in rule.before:
        if deadline.due_at - before >= deadline.runs_from:
            yield SendTime.nominal(f"{before // timedelta(minutes=1)}m", deadline.due_at - before)


def build_key(rule: PromptRule, time: SendTime, deadline: Deadline) -> str:
    """The beginning of the keys of its prompts. It is the same each time it is calculated."""
    instants = (f"{at:%Y-%m-%dT%H:%M}" for at in sorted({deadline.due_at, deadline.at}))
    key = join_key(rule.slug, time.name, deadline.subject_id, *instants)
    return join_key(key, time.nominal_at) if time.name == AFTER_PAUSE else key


def schedule_reader(
    times: Sequence[SendTime],
    deadline: Deadline,
    zone: str,
    hours: Hours | None,
    apart: timedelta,
    since: datetime,
) -> tuple[SendTime, ...]:
    """When one reader gets reminders, from `since` on. All but the last keep a distance of `apart`.

    Without `hours`, any time of the day suits.
    """
    moved = [replace(one, at=find_decent(one, deadline, zone, hours)) if hours else one for one in times]
    moved.sort(key=lambda time: (time.at, time.nominal_at))
    kept: list[SendTime] = []
    for time in moved:
        is_last = time is moved[-1]
        gap = timedelta(minutes=1) if is_last else apart
        if time.at >= since and not (kept and time.at - kept[-1].at < gap):
            kept.append(replace(time, is_last=is_last))
    return tuple(kept)


def drop_covered(times: Sequence[SendTime], sent: Sequence[datetime]) -> tuple[SendTime, ...]:
    """The reminders that a reader still needs, after the messages that were `sent` about the same deadline.

    A late or extra message replaces a reminder that would follow it closely. One that came on time does not.
    """
    needed = []
    for place, time in enumerate(times):
        margin = CLOSE / 2 if time.is_last else CLOSE
        if place:
            margin = min(margin, (time.at - times[place - 1].at) / 2)
        if not sent or sent[-1] < time.at - margin:
            needed.append(time)
    return tuple(needed)


def may_remind(rule: PromptRule, deadline: Deadline, time: SendTime, ignored: Collection[datetime]) -> bool:
    """Whether a reminder still comes after the reader has ignored the messages that were sent at these times.

    The last one before a real deadline always comes.
    """
    if rule.stops_after is None or (time.is_last and deadline.unchanged_since is None):
        return True
    return len(set(ignored)) < rule.stops_after


@lru_cache(maxsize=10_000)
def find_decent(time: SendTime, deadline: Deadline, zone: str, hours: Hours) -> datetime:
    """The nearest time in the reader's working hours, earlier if possible. Unchanged if none is left.

    A notice comes when those hours begin, so that it keeps its day after an outage.
    """
    at = time.at
    if time.is_notice:
        return find_first_decent_of_day(at, zone, hours)
    earlier = find_latest_decent(at, zone, hours)
    earliest = max(deadline.runs_from, deadline.held_until)
    if earlier >= earliest:
        return earlier
    later = find_next_decent(earliest, zone, hours)
    return later if later <= deadline.at - TIME_TO_ACT else at


def find_wanted_time(snoozed_until: datetime | None, prompt_deadline: datetime, now: datetime) -> datetime:
    """When a reader wants reminders: after their pause, and at the latest a day before the deadline."""
    return max(now, min(snoozed_until, prompt_deadline - LAST_DAY)) if snoozed_until else now
