"""Which reminders would be sent until a given day, if nobody acted."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from bot.domain.people.people import Member
from bot.domain.prompts import prompts as rules
from bot.domain.prompts.daytime import choose_send_time
from bot.meetings.prompts import REGISTRATION
from bot.notifications.audience import Recipient, find_return
from bot.notifications.reminder import History
from bot.ports import Transaction
from bot.prompts.planning import (
    TOGETHER,
    Case,
    add_end_of_pause,
    can_come_at,
    find_history,
    list_audience,
    list_cases,
    list_needed,
    schedule_readers,
)


@dataclass(frozen=True, slots=True)
class ForecastPrompt:
    at: datetime
    member: Member
    rule: str
    occasion: str
    about: str
    subject_id: int
    deadline: datetime
    unit: str


def forecast_prompts(
    tx: Transaction, until: datetime, *, mails: bool = True, reader: int | None = None
) -> list[ForecastPrompt]:
    """The reminders of one `reader` or of all, in order. People who act in the meantime get none."""
    forecast: list[ForecastPrompt] = []
    for case in list_cases(tx):
        if case.occasions[0].at - rules.AHEAD <= until:
            forecast += _forecast_case(tx, case, until, reader, mails=mails)
    return sorted(
        forecast, key=lambda prompt: (prompt.at, prompt.member.name, prompt.about, prompt.subject_id)
    )


def _forecast_case(
    tx: Transaction, case: Case, until: datetime, reader: int | None, *, mails: bool
) -> Iterator[ForecastPrompt]:
    """The reminders of one case, assuming that nobody acts."""
    history = find_history(tx, case)
    rule = case.rule
    deadline = case.deadline

    def schedule(sent: History) -> Iterator[tuple[Recipient, tuple[rules.Due, ...]]]:
        audience = list_audience(tx, case, sent, at=deadline.at, mails=mails)
        reached = (one for one, way in audience if way.arrives and reader in (None, one.member.id))
        return schedule_readers(tx, case, reached)

    unanswered = {member: list(sent) for member, sent in history.items()}
    for recipient, dues in schedule(history):
        sent = unanswered.setdefault(recipient.member.id, [])
        sent += [due.at for due in dues if tx.now < due.at <= until]
    for recipient, dues in schedule(unanswered):
        start = find_return(case.kind, recipient.member, tx.now) or tx.now
        ignored = {*history.get(recipient.member.id, ())}
        for due in _list_left(start, case, dues, history, recipient):
            snoozed = None if due.occasion.is_opening else recipient.member.snoozed_until
            wanted = rules.find_wanted_time(snoozed, deadline.due_at, max(due.at, start))
            at = choose_send_time(wanted, deadline.at, recipient.member.zone, recipient.member.hours)
            if at <= until and rules.may_remind(rule, deadline, due, ignored - {at}):
                ignored.add(at)
                yield ForecastPrompt(
                    at, recipient.member, rule.slug, due.occasion.name, rule.about,
                    deadline.subject_id, deadline.at, recipient.stored_data,
                )  # fmt: skip


def _list_left(
    start: datetime, case: Case, dues: tuple[rules.Due, ...], history: History, recipient: Recipient
) -> list[rules.Due]:
    """The latest occasion before `start` and those after it, unless something was sent for them."""
    sent = history.get(recipient.member.id, ())
    needed = list_needed(case, dues, sent)
    past = sum(due.at <= start for due in needed)
    if past:  # the late one is sent at `start`, and may replace the next
        needed = [*needed[:past], *(due for due in needed[past:] if due in list_needed(case, dues, [start]))]
    return [
        due
        for due in add_end_of_pause(case, recipient, needed[max(past - 1, 0) :], sent, start)
        if not any(at >= due.at - TOGETHER or can_come_at(case, recipient, due, at) for at in sent)
    ]


def find_next_invitation(tx: Transaction, *, mails: bool) -> datetime | None:
    """When the next person is asked to sign up for a meeting for the first time."""
    times: list[datetime] = []
    for case in list_cases(tx):
        if case.kind is REGISTRATION:
            asked = find_history(tx, case)
            prompts = _forecast_case(tx, case, case.deadline.at, None, mails=mails)
            times += (prompt.at for prompt in prompts if not asked.get(prompt.member.id))
    return min(times, default=None)
