"""Which reminders would be sent until a given day, if nobody acted."""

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
    TOGETHER,
    Schedule,
    add_end_of_pause,
    can_come_at,
    find_delivery_time,
    find_history,
    list_audience,
    list_needed,
    list_schedules,
    plan_prompt,
    schedule_readers,
)


@dataclass(frozen=True, slots=True)
class ForecastPrompt:
    at: datetime
    member: Member
    rule: str
    time_name: str
    """which of the rule's times it is"""
    about: str
    subject_id: int
    deadline: datetime
    data: str


def forecast_prompts(
    tx: Transaction, until: datetime, *, mails: bool = True, reader: int | None = None
) -> list[ForecastPrompt]:
    """The reminders of one `reader` or of all, in order. People who act in the meantime get none."""
    forecast: list[ForecastPrompt] = []
    for schedule in list_schedules(tx):
        if schedule.times[0].at - rules.MAX_ADVANCE <= until:
            forecast += _forecast_schedule(tx, schedule, until, reader, mails=mails)
    return sorted(
        forecast, key=lambda prompt: (prompt.at, prompt.member.name, prompt.about, prompt.subject_id)
    )


def _forecast_schedule(
    tx: Transaction, schedule: Schedule, until: datetime, reader: int | None, *, mails: bool
) -> Iterator[ForecastPrompt]:
    """The reminders of one schedule, assuming that nobody acts."""
    history = find_history(tx, schedule)
    rule = schedule.rule
    deadline = schedule.deadline

    def list_own_times(sent: ReminderHistory) -> Iterator[tuple[Recipient, tuple[rules.SendTime, ...]]]:
        audience = list_audience(tx, schedule, sent, at=deadline.at, mails=mails)
        reached = (one for one, way in audience if way.is_reachable and reader in (None, one.member.id))
        return schedule_readers(tx, schedule, reached)

    def list_coming(recipient: Recipient, times: tuple[rules.SendTime, ...]) -> Iterator[ForecastPrompt]:
        ignored = {*history.get(recipient.member.id, ())}
        for time, at in _list_deliveries(tx, schedule, times, history, recipient):
            if at <= until and rules.may_remind(rule, deadline, time, ignored - {at}):
                ignored.add(at)
                yield ForecastPrompt(
                    at, recipient.member, rule.slug, time.name, rule.about,
                    deadline.subject_id, deadline.at, recipient.stored_data,
                )  # fmt: skip

    first_readers = list(list_own_times(history))
    unanswered = {member: list(sent) for member, sent in history.items()}
    for recipient, times in first_readers:
        sent = unanswered.setdefault(recipient.member.id, [])
        sent += [time.at for time in times if tx.now < time.at <= until]
    later_readers = list(list_own_times(unanswered))
    for recipient, times in later_readers:
        yield from list_coming(recipient, times)
    # Some kinds remind a person only once, such as that of a regular call.
    later_ids = {recipient.member.id for recipient, _ in later_readers}
    for recipient, times in first_readers:
        if recipient.member.id not in later_ids:
            yield from islice(list_coming(recipient, times), 1)


def _list_deliveries(
    tx: Transaction,
    schedule: Schedule,
    times: tuple[rules.SendTime, ...],
    history: ReminderHistory,
    recipient: Recipient,
) -> Iterator[tuple[rules.SendTime, datetime]]:
    """A reader's coming reminders, each with the time at which it arrives."""
    member = recipient.member
    start = find_return_from_absence(schedule.kind, member, tx.now) or tx.now
    delayed: list[datetime] = []
    for time in _list_left(start, schedule, times, history, recipient):
        due = max(time.at, start)
        at = find_delivery_time(tx, plan_prompt(schedule, recipient, time, due), member, due)
        # A reminder that a pause has delayed stands for those that come with it, or soon after it.
        if delayed and (at == delayed[-1] or time not in list_needed(schedule, times, delayed)):
            continue
        if at > due:
            delayed = [at]
        yield time, at


def _list_left(
    start: datetime,
    schedule: Schedule,
    times: tuple[rules.SendTime, ...],
    history: ReminderHistory,
    recipient: Recipient,
) -> list[rules.SendTime]:
    """The latest time before `start` and those after it, unless something was sent for them."""
    sent = history.get(recipient.member.id, ())
    needed = list_needed(schedule, times, sent)
    past = sum(time.at <= start for time in needed)
    if past:  # the late one is sent at `start`, and may replace the next
        needed = [
            *needed[:past],
            *(time for time in needed[past:] if time in list_needed(schedule, times, [start])),
        ]
    return [
        time
        for time in add_end_of_pause(schedule, recipient, needed[max(past - 1, 0) :], sent, start)
        if not any(at >= time.at - TOGETHER or can_come_at(schedule, recipient, time, at) for at in sent)
    ]


def find_next_invitation(tx: Transaction, *, mails: bool) -> datetime | None:
    """When the next person is asked to sign up for a meeting for the first time."""
    times: list[datetime] = []
    for schedule in list_schedules(tx):
        if schedule.kind is SignUpReminder:
            asked = find_history(tx, schedule)
            prompts = _forecast_schedule(tx, schedule, schedule.deadline.at, None, mails=mails)
            times += (prompt.at for prompt in prompts if not asked.get(prompt.member.id))
    return min(times, default=None)
