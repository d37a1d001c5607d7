"""Defines `Prompt`, and calculates when a reminder rule sends prompts to a reader (RULES §3).

A `PromptRule` comes from the community file. It sends reminders `at` milestones (the opening of the period,
or half way) and at times `before` the deadline, such as “4 weeks and 1 week before”. It is applied to a
`Deadline` in three steps:

- `list_send_times` gives the times that are the same for everybody.
- `schedule_reader` moves them into one reader's working hours.
- `drop_covered` removes those that a recent message has made unnecessary.

The subject is what a reminder is about, such as a vote or a meeting. A pause is a period for which a reader
has snoozed their reminders. A meeting's notice is its formal invitation.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from functools import lru_cache

from bot.domain.community import Milestone, PromptRule
from bot.domain.keys import join_key
from bot.domain.people.hours import Hours
from bot.domain.prompts.daytime import (
    MIN_TIME_TO_ACT,
    find_latest_within_hours,
    find_next_within_hours,
    find_start_of_working_day,
)


@dataclass(frozen=True, slots=True)
class Prompt:
    """A row of the outbox: one notification for one member, who may have to act before `deadline`."""

    key: str
    """Unique. It identifies the subject, the rule and the reader."""
    kind: str
    """The `name` of a `Notification` class."""
    subject_id: int
    due_at: datetime
    """When to send it."""
    deadline: datetime
    data: str = ""
    """The notification's other fields, serialised. Only its class reads them."""
    member_id: int | None = None
    sent_at: datetime | None = field(default=None, compare=False)


BEGINNING_OF_TIME = datetime.min.replace(tzinfo=UTC)
"""An instant before all others. Use it if something has no start."""
MAX_ADVANCE = timedelta(days=6)
"""A reminder is never moved earlier than its nominal time by more than this."""
FINAL_DAY_WINDOW = timedelta(hours=24)
"""In this period before a deadline, alternates are asked too, and a pause does not delay reminders."""
MAX_UNANSWERED_REMINDERS = 2
"""How many reminders may go unanswered before somebody else is asked too."""
AFTER_PAUSE_NAME = "after a pause"
"""The name of the send time at which a reader is asked again because their pause has ended."""
LAST_REPORT_NOTICE = timedelta(days=2)
"""A rule for groups' reports gets a reminder this long before the deadline, unless it has a later one."""
MERGE_WINDOW = timedelta(hours=1)
"""A reader's reminders that are due within this time are sent as one message. A plan looks this far ahead."""
REMINDER_MERGE_WINDOW = timedelta(days=3)
"""A reminder that was sent off schedule replaces those that are planned within this time after it."""
HELD_REMINDER_WINDOW = timedelta(days=5)
"""Reminders that were held back are dropped if the next one follows within this time.

If the next one is the only one left, the shorter `REMINDER_MERGE_WINDOW` applies instead.
"""


@dataclass(frozen=True, slots=True)
class Deadline:
    """The time by which people must act on a subject. A subject can have several, one after another."""

    subject_id: int
    runs_from: datetime
    """The start of the period. No reminder comes before it."""
    at: datetime
    """The end of the period, after which nobody is asked. Prompts store it as their `deadline`."""
    due_before: timedelta = timedelta(0)
    """How long before `at` the work is due, if late work is still accepted."""
    held_until: datetime = BEGINNING_OF_TIME
    """Reminders are held back until this time, for example until the previous meeting is over.

    Those that were planned earlier are merged into one at this time, or dropped if another follows soon.
    """
    unchanged_since: datetime | None = None
    """When the subject last changed. It is set only for work that can also be done later.

    `at` is then no real deadline, and only determines the times of the reminders.
    """

    @property
    def due_at(self) -> datetime:
        """The instant from which reminders count back."""
        return self.at - self.due_before


@dataclass(frozen=True, slots=True)
class SendTime:
    """One of the times of a rule, such as “1 week before”, for one deadline."""

    name: str
    """Identifies it within the rule, such as "10080m" for one week before."""
    nominal_at: datetime
    """The time according to the rule."""
    at: datetime
    """When the reminder goes out. `schedule_reader` moves it into a reader's working hours."""
    is_last: bool = False
    """Whether it is the reader's last reminder, which is sent even if it closely follows the one before."""
    is_notice: bool = False
    """Whether it is the invitation to a meeting, at the community's notice period. It is never held back."""

    @classmethod
    def nominal(cls, name: str, at: datetime) -> SendTime:
        """Returns a send time that has not been moved."""
        return cls(name, at, at)

    @property
    def is_opening(self) -> bool:
        """Whether it is at the start of the period.

        That message is an announcement, so a pause does not stop it.
        """
        return self.name == Milestone.OPENING


def list_send_times(rule: PromptRule, deadline: Deadline) -> tuple[SendTime, ...]:
    """Returns the times at which a rule sends reminders about a deadline, in order."""
    planned = sorted(_iterate_send_times(rule, deadline), key=lambda time: (time.at, not time.is_opening))
    if rule.is_notice and planned:  # the first one is a meeting's formal notice, which is never held back
        notice, *reminders = planned
        return (replace(notice, is_notice=True), *_merge_held(reminders, deadline))
    return _merge_held(planned, deadline)


def _merge_held(planned: Sequence[SendTime], deadline: Deadline) -> tuple[SendTime, ...]:
    """Replaces the times before `deadline.held_until` with one at that time.

    If another time follows soon, they are dropped without a replacement.
    """
    held_times = [time for time in planned if time.at < deadline.held_until]
    later_times = planned[len(held_times) :]
    window = HELD_REMINDER_WINDOW if len(later_times) > 1 else REMINDER_MERGE_WINDOW
    if not held_times:
        return tuple(later_times)
    another_follows_soon = bool(later_times) and later_times[0].at <= deadline.held_until + window
    if another_follows_soon:
        return tuple(later_times)
    return (SendTime.nominal(held_times[-1].name, deadline.held_until), *later_times)


def _iterate_send_times(rule: PromptRule, deadline: Deadline) -> Iterator[SendTime]:
    """Yields the rule's milestones (the opening, or half way), and then its times before the deadline."""
    for milestone in rule.at:
        length = deadline.at - deadline.runs_from
        offset = length / 2 if milestone is Milestone.HALF_WAY else timedelta(0)
        yield SendTime.nominal(milestone.value, deadline.runs_from + offset)
    for before in rule.before:
        at = deadline.due_at - before
        if at >= deadline.runs_from:
            minutes = before // timedelta(minutes=1)
            yield SendTime.nominal(f"{minutes}m", at)


def build_prompt_key_prefix(rule: PromptRule, time: SendTime, deadline: Deadline) -> str:
    """Returns the part of a prompt's key that all readers share. Planning again gives the same result."""
    instants = (f"{at:%Y-%m-%dT%H:%M}" for at in sorted({deadline.due_at, deadline.at}))
    key = join_key(rule.slug, time.name, deadline.subject_id, *instants)
    # A reader can pause more than once, so the time tells these reminders apart.
    return join_key(key, time.nominal_at) if time.name == AFTER_PAUSE_NAME else key


def schedule_reader(
    times: Sequence[SendTime],
    deadline: Deadline,
    zone: str,
    hours: Hours | None,
    min_gap: timedelta,
    since: datetime,
) -> tuple[SendTime, ...]:
    """Returns the times at which one reader gets reminders, from `since` on.

    Each is moved into the reader's `hours`; with None, any time of day will do. A time less than `min_gap`
    after the previous one is dropped. The last one only needs a gap of a minute.
    """
    moved_times = [
        replace(send_time, at=move_into_hours(send_time, deadline, zone, hours)) if hours else send_time
        for send_time in times
    ]
    moved_times.sort(key=lambda time: (time.at, time.nominal_at))
    scheduled: list[SendTime] = []
    for time in moved_times:
        is_last = time is moved_times[-1]
        gap = timedelta(minutes=1) if is_last else min_gap
        is_too_close = bool(scheduled) and time.at - scheduled[-1].at < gap
        if time.at >= since and not is_too_close:
            scheduled.append(replace(time, is_last=is_last))
    return tuple(scheduled)


def drop_covered(times: Sequence[SendTime], sent_times: Sequence[datetime]) -> tuple[SendTime, ...]:
    """Returns the reminders that a reader still needs, given when they got messages about this deadline.

    A reminder is covered, and so dropped, if the latest message was sent after its time or within a margin
    before it. So a late or extra message replaces a reminder that would follow it closely. `sent_times` is
    oldest first.
    """
    needed = []
    for index, time in enumerate(times):
        margin = REMINDER_MERGE_WINDOW / 2 if time.is_last else REMINDER_MERGE_WINDOW
        if index > 0:
            # The margin reaches back at most half way to the previous reminder. So if that reminder was sent
            # on time, it does not cover this one.
            margin = min(margin, (time.at - times[index - 1].at) / 2)
        is_covered = bool(sent_times) and sent_times[-1] >= time.at - margin
        if not is_covered:
            needed.append(time)
    return tuple(needed)


def may_remind(
    rule: PromptRule, deadline: Deadline, time: SendTime, ignored_times: Collection[datetime]
) -> bool:
    """Whether to send a reminder although the reader has ignored the messages sent at `ignored_times`.

    `rule.stops_after` is how many they may ignore; None means no limit. The last reminder before a real
    deadline is always sent.
    """
    is_real_deadline = deadline.unchanged_since is None
    if rule.stops_after is None or (time.is_last and is_real_deadline):
        return True
    return len(set(ignored_times)) < rule.stops_after


@lru_cache(maxsize=10_000)
def move_into_hours(time: SendTime, deadline: Deadline, zone: str, hours: Hours) -> datetime:
    """Returns a time within the reader's working hours for a reminder, earlier than planned if possible.

    If no such time is left before the deadline, the planned one stays. The notice of a meeting is moved to
    the start of the working day, so that it still arrives on that day if Plenary is down for a few hours.
    """
    at = time.at
    if time.is_notice:
        return find_start_of_working_day(at, zone, hours)
    earlier = find_latest_within_hours(at, zone, hours)
    earliest = max(deadline.runs_from, deadline.held_until)
    if earlier >= earliest:
        return earlier
    later = find_next_within_hours(earliest, zone, hours)
    return later if later <= deadline.at - MIN_TIME_TO_ACT else at


def find_time_after_pause(
    snoozed_until: datetime | None, prompt_deadline: datetime, now: datetime
) -> datetime:
    """Returns when a reader may be reminded: now, or at the end of their pause.

    A pause only delays a reminder until a day before its deadline (`FINAL_DAY_WINDOW`).
    """
    if snoozed_until is None:
        return now
    pause_end = min(snoozed_until, prompt_deadline - FINAL_DAY_WINDOW)
    return max(now, pause_end)
