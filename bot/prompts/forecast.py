"""Predicts which reminders each member would get until a given time, if nobody acted on them.

It simulates `bot.prompts.planning`, which only plans the next hour, and it writes nothing. The `reminders`
command and `plenary report` show the result.

- A `Schedule` is one reminder rule applied to one deadline, such as the start of a meeting.
- A `SendTime` (`time`) is one of the rule's times, such as “1 week before”. `time.at` is its instant.
- A `history` has, by member id, the instants at which they got the schedule's earlier reminders.
- A pause is a period for which a reader has snoozed their reminders.

`list_needed_times` applies the planner's rules: it drops a time that follows too closely on a reminder that
was `sent`, and the times after the reader has ignored too many.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import islice

from bot.domain.people.people import Member
from bot.domain.prompts import prompts as rules
from bot.domain.prompts.prompts import MERGE_WINDOW
from bot.meetings.sign_up_reminders import SignUpReminder
from bot.notifications.audience import Recipient, find_return_from_absence
from bot.notifications.reminder import ReminderHistory
from bot.ports import Transaction
from bot.prompts.planning import (
    Schedule,
    add_time_after_pause,
    build_reminder_prompt,
    can_move_to,
    find_delivery_time,
    find_history,
    list_audience,
    list_needed_times,
    list_reader_times,
    list_schedules,
)

_Timetable = tuple[Recipient, tuple[rules.SendTime, ...]]
"""A reader, and the times of a schedule moved into their working hours."""


@dataclass(frozen=True, slots=True)
class ForecastPrompt:
    """A reminder that one member would get at the time `at`."""

    at: datetime
    member: Member
    rule: str
    """The slug of its rule in the community file."""
    time_name: str
    """Which of the rule's times it is, such as "10080m" for one week before."""
    about: str
    """The `name` of its `Reminder` class."""
    subject_id: int
    deadline: datetime
    data: str
    """The reminder's other fields, as the outbox would store them."""


def forecast_prompts(
    tx: Transaction, until: datetime, *, can_send_email: bool = True, reader_id: int | None = None
) -> list[ForecastPrompt]:
    """Returns the reminders of one member, or of everybody if `reader_id` is None, in order of time.

    People who act in the meantime will not get theirs.
    """
    forecast: list[ForecastPrompt] = []
    for schedule in list_schedules(tx):
        # A reminder may be moved forward into its reader's working hours.
        earliest_possible_at = schedule.times[0].at - rules.MAX_ADVANCE
        if earliest_possible_at <= until:
            forecast += _forecast_schedule(tx, schedule, until, reader_id, can_send_email=can_send_email)
    return sorted(
        forecast, key=lambda prompt: (prompt.at, prompt.member.name, prompt.about, prompt.subject_id)
    )


def _forecast_schedule(
    tx: Transaction, schedule: Schedule, until: datetime, reader_id: int | None, *, can_send_email: bool
) -> Iterator[ForecastPrompt]:
    """Yields the reminders of one schedule, assuming that nobody acts.

    The recipients can depend on earlier reminders: for example, a rule may also ask somebody else after two
    unanswered ones. So they are listed twice: with the real history, and as if all coming reminders had been
    sent and ignored.
    """
    history = find_history(tx, schedule)
    current_readers = _list_readers(tx, schedule, history, reader_id, can_send_email=can_send_email)
    if not current_readers:
        return
    future_history = _extend_history(history, current_readers, tx.now, until)
    future_readers = _list_readers(tx, schedule, future_history, reader_id, can_send_email=can_send_email)
    for recipient, times in future_readers:
        yield from _forecast_reader(tx, schedule, times, history, recipient, until)

    # Some kinds remind a person only once, such as the reminder of a group's recurring call. That person is
    # then not among the future readers, but still gets their next reminder.
    future_reader_ids = {recipient.member.id for recipient, _ in future_readers}
    for recipient, times in current_readers:
        if recipient.member.id not in future_reader_ids:
            yield from islice(_forecast_reader(tx, schedule, times, history, recipient, until), 1)


def _list_readers(
    tx: Transaction,
    schedule: Schedule,
    history: ReminderHistory,
    reader_id: int | None,
    *,
    can_send_email: bool,
) -> list[_Timetable]:
    """Returns the readers who can be reached, each with their times. `reader_id` limits them to one."""
    audience = list_audience(
        tx, schedule, history, at=schedule.deadline.at, reader_id=reader_id, can_send_email=can_send_email
    )
    reached = (candidate for candidate, reachability in audience if reachability.is_reachable)
    return list(list_reader_times(tx, schedule, reached))


def _extend_history(
    history: ReminderHistory, readers: list[_Timetable], now: datetime, until: datetime
) -> ReminderHistory:
    """Returns a copy of the history in which the readers have also got their reminders up to `until`."""
    extended = {member_id: list(sent) for member_id, sent in history.items()}
    for recipient, times in readers:
        coming = [time.at for time in times if now < time.at <= until]
        extended.setdefault(recipient.member.id, []).extend(coming)
    return extended


def _forecast_reader(
    tx: Transaction,
    schedule: Schedule,
    times: tuple[rules.SendTime, ...],
    history: ReminderHistory,
    recipient: Recipient,
    until: datetime,
) -> Iterator[ForecastPrompt]:
    """Yields one reader's reminders up to `until`.

    A rule may limit how many reminders a reader can ignore before they stop. So each one counts as ignored
    here, and `may_remind` checks that limit.
    """
    rule = schedule.rule
    deadline = schedule.deadline
    ignored_times = {*history.get(recipient.member.id, ())}
    for time, at in _list_deliveries(tx, schedule, times, history, recipient):
        if at <= until and rules.may_remind(rule, deadline, time, ignored_times - {at}):
            ignored_times.add(at)
            yield ForecastPrompt(
                at=at,
                member=recipient.member,
                rule=rule.slug,
                time_name=time.name,
                about=rule.about,
                subject_id=deadline.subject_id,
                deadline=deadline.at,
                data=recipient.stored_data,
            )


def _list_deliveries(
    tx: Transaction,
    schedule: Schedule,
    times: tuple[rules.SendTime, ...],
    history: ReminderHistory,
    recipient: Recipient,
) -> Iterator[tuple[rules.SendTime, datetime]]:
    """Yields a reader's coming reminders, each with the time at which it would arrive."""
    member = recipient.member
    # For a reader who is away, the forecast starts when they are back.
    start = find_return_from_absence(schedule.kind, member, tx.now) or tx.now
    delayed_until: datetime | None = None
    for time in _list_remaining_times(start, schedule, times, history, recipient):
        due_at = max(time.at, start)
        prompt = build_reminder_prompt(schedule, recipient, time, due_at)
        at = find_delivery_time(tx, prompt, member, due_at)
        # `delayed_until` is when the latest delayed reminder arrives, for example after a pause. That
        # reminder replaces this one if this one would arrive with it or soon after it.
        is_replaced = delayed_until is not None and (
            at == delayed_until or time not in list_needed_times(schedule, times, sent=[delayed_until])
        )
        if is_replaced:
            continue
        if at > due_at:
            delayed_until = at
        yield time, at


def _list_remaining_times(
    start: datetime,
    schedule: Schedule,
    times: tuple[rules.SendTime, ...],
    history: ReminderHistory,
    recipient: Recipient,
) -> list[rules.SendTime]:
    """Returns the reader's latest overdue time at `start` and all later ones.

    A time is left out if a reminder that was already sent covers it.
    """
    sent = history.get(recipient.member.id, ())
    needed = list_needed_times(schedule, times, sent)
    overdue_count = sum(time.at <= start for time in needed)
    if overdue_count:
        latest_overdue = needed[overdue_count - 1]
        later = needed[overdue_count:]
        # The overdue reminder is sent at `start`, and may replace the next one.
        still_needed = [time for time in later if time in list_needed_times(schedule, times, sent=[start])]
        needed = [latest_overdue, *still_needed]
    # An unanswered question is repeated when the reader's pause ends.
    remaining = add_time_after_pause(schedule, recipient, needed, sent, start)
    return [time for time in remaining if not _was_sent(schedule, recipient, time, sent)]


def _was_sent(
    schedule: Schedule, recipient: Recipient, time: rules.SendTime, sent: Sequence[datetime]
) -> bool:
    """Whether a message at one of the `sent` times covers this reminder.

    The planner may send a reminder early, together with another message: by up to an hour (`MERGE_WINDOW`),
    or at an earlier time of the same day (`can_move_to`).
    """
    return any(at >= time.at - MERGE_WINDOW or can_move_to(schedule, recipient, time, at) for at in sent)


def find_next_sign_up_request_time(tx: Transaction, *, can_send_email: bool) -> datetime | None:
    """Returns the next time at which somebody gets their first request to sign up for a meeting, if any."""
    times: list[datetime] = []
    for schedule in list_schedules(tx):
        if schedule.kind is SignUpReminder:
            history = find_history(tx, schedule)
            prompts = _forecast_schedule(
                tx, schedule, until=schedule.deadline.at, reader_id=None, can_send_email=can_send_email
            )
            times += (prompt.at for prompt in prompts if not history.get(prompt.member.id))
    return min(times, default=None)
