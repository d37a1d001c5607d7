"""Predicts which reminders each member would get until a given time, if nobody acted on them.

It simulates `bot.prompts.planning`, which only plans the next hour, and it writes nothing. The `reminders`
command and `plenary report` show the result.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from itertools import islice

from bot.domain.people.people import Member
from bot.domain.prompts import prompts as rules
from bot.meetings.sign_up_reminders import SignUpReminder
from bot.notifications.audience import Recipient, find_return_from_absence
from bot.notifications.reminder import ReminderHistory
from bot.ports import Transaction
from bot.prompts.planning import (
    MERGE_WINDOW,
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


@dataclass(frozen=True, slots=True)
class ForecastPrompt:
    """A reminder that one member would get at the time `at`."""

    at: datetime
    member: Member
    rule: str
    """The slug of its rule in the community file."""
    time_name: str
    """Which of the rule's times it is: a `SendTime.name`."""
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
        if schedule.times[0].at - rules.MAX_ADVANCE <= until:
            forecast += _forecast_schedule(tx, schedule, until, reader_id, can_send_email=can_send_email)
    return sorted(
        forecast, key=lambda prompt: (prompt.at, prompt.member.name, prompt.about, prompt.subject_id)
    )


def _forecast_schedule(
    tx: Transaction, schedule: Schedule, until: datetime, reader_id: int | None, *, can_send_email: bool
) -> Iterator[ForecastPrompt]:
    """Yields the reminders of one schedule, assuming that nobody acts."""
    history = find_history(tx, schedule)
    rule = schedule.rule
    deadline = schedule.deadline

    def list_own_times(sent: ReminderHistory) -> Iterator[tuple[Recipient, tuple[rules.SendTime, ...]]]:
        audience = list_audience(tx, schedule, sent, at=deadline.at, can_send_email=can_send_email)
        reached = (
            candidate
            for candidate, reachability in audience
            if reachability.is_reachable and reader_id in (None, candidate.member.id)
        )
        return list_reader_times(tx, schedule, reached)

    def list_coming(recipient: Recipient, times: tuple[rules.SendTime, ...]) -> Iterator[ForecastPrompt]:
        ignored_times = {*history.get(recipient.member.id, ())}
        for time, at in _list_deliveries(tx, schedule, times, history, recipient):
            if at <= until and rules.may_remind(rule, deadline, time, ignored_times - {at}):
                ignored_times.add(at)
                yield ForecastPrompt(
                    at, recipient.member, rule.slug, time.name, rule.about,
                    deadline.subject_id, deadline.at, recipient.stored_data,
                )  # fmt: skip

    # The recipients can depend on earlier reminders. So they are listed twice: with the real history, and as
    # if all coming reminders had been sent and ignored.
    current_readers = list(list_own_times(history))
    future_history = {member: list(sent) for member, sent in history.items()}
    for recipient, times in current_readers:
        sent = future_history.setdefault(recipient.member.id, [])
        sent += [time.at for time in times if tx.now < time.at <= until]
    future_readers = list(list_own_times(future_history))
    for recipient, times in future_readers:
        yield from list_coming(recipient, times)
    # Some kinds remind a person only once, such as that of a regular call.
    future_reader_ids = {recipient.member.id for recipient, _ in future_readers}
    for recipient, times in current_readers:
        if recipient.member.id not in future_reader_ids:
            yield from islice(list_coming(recipient, times), 1)


def _list_deliveries(
    tx: Transaction,
    schedule: Schedule,
    times: tuple[rules.SendTime, ...],
    history: ReminderHistory,
    recipient: Recipient,
) -> Iterator[tuple[rules.SendTime, datetime]]:
    """Yields a reader's coming reminders, each with the time at which it would arrive."""
    member = recipient.member
    start = find_return_from_absence(schedule.kind, member, tx.now) or tx.now
    last_delayed: list[datetime] = []
    for time in _list_remaining_times(start, schedule, times, history, recipient):
        due_at = max(time.at, start)
        at = find_delivery_time(tx, build_reminder_prompt(schedule, recipient, time, due_at), member, due_at)
        # A reminder that a pause has delayed replaces those that would arrive with it or soon after it.
        if last_delayed and (
            at == last_delayed[-1] or time not in list_needed_times(schedule, times, last_delayed)
        ):
            continue
        if at > due_at:
            last_delayed = [at]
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
    if overdue_count:  # the overdue reminder is sent at `start`, and may replace the next one
        needed = [
            *needed[:overdue_count],
            *(time for time in needed[overdue_count:] if time in list_needed_times(schedule, times, [start])),
        ]
    return [
        time
        for time in add_time_after_pause(
            schedule, recipient, needed[max(overdue_count - 1, 0) :], sent, start
        )
        if not any(at >= time.at - MERGE_WINDOW or can_move_to(schedule, recipient, time, at) for at in sent)
    ]


def find_next_sign_up_request_time(tx: Transaction, *, can_send_email: bool) -> datetime | None:
    """Returns the next time at which somebody gets their first request to sign up for a meeting, if any."""
    times: list[datetime] = []
    for schedule in list_schedules(tx):
        if schedule.kind is SignUpReminder:
            history = find_history(tx, schedule)
            prompts = _forecast_schedule(
                tx, schedule, schedule.deadline.at, None, can_send_email=can_send_email
            )
            times += (prompt.at for prompt in prompts if not history.get(prompt.member.id))
    return min(times, default=None)
