"""What the secretariat sees on a meeting's page: its stages, its tasks, and what Plenary will do."""

from __future__ import annotations

from datetime import datetime

from adapters.text.times import format_day_range, format_local_short_day
from adapters.web.visits import Content, Visit
from bot.domain.meetings.meetings import Meeting, Phase
from bot.domain.meetings.minutes import MinutesState
from bot.facts.briefing import find_briefing_time
from bot.facts.meetings import find_phases, list_votes_held
from bot.facts.minutes import read_minutes_state
from bot.ports import Transaction
from bot.prompts.cards.tasks import list_secretariat_tasks
from bot.prompts.upcoming import UpcomingMessage, describe_audience, forecast_steps, list_upcoming_messages

Stage = tuple[str, str, str]
"""A stage of a meeting: its name, its days, and whether it is "done" or "now"."""
Plan = tuple[str, str, str]
"""Something that Plenary will do: when, what, and to whom."""


def build_preparation(tx: Transaction, meeting: Meeting, visit: Visit, *, mails: bool) -> Content:
    return {
        "stages": _list_stages(tx, meeting, visit),
        "now": tx.now,
        "tasks": [
            task
            for task in list_secretariat_tasks(tx, visit.l10n, can_send_email=mails)
            if task.meeting_id == meeting.id
        ],
        "sendings": _list_plans(tx, meeting, visit, mails=mails),
    }


def _list_plans(
    tx: Transaction, meeting: Meeting, visit: Visit, *, mails: bool
) -> list[tuple[Plan, tuple[str, ...]]]:
    """The coming messages and routine steps in order, with the arguments of *Wait for me*."""
    rows = [
        (one.first_at, _describe_sending(one, visit))
        for one in list_upcoming_messages(tx, meeting, can_send_email=mails)
    ]
    holds: dict[Plan, tuple[str, ...]] = {}
    for step in forecast_steps(tx, meeting, visit.l10n):
        plan = (format_local_short_day(step.at, visit.zone, visit.l10n.language), step.name, "")
        rows.append((step.at, plan))
        if step.hold:
            routine, number = step.hold
            earlier = holds.get(plan, ())[1:]
            holds[plan] = (routine.value, ",".join((*earlier, str(number))))
    rows.sort(key=lambda row: row[0])
    return [(plan, holds.get(plan, ())) for plan in dict.fromkeys(plan for _, plan in rows)]


def _describe_sending(sending: UpcomingMessage, visit: Visit) -> Plan:
    days = format_day_range(sending.first_at, sending.last_at, visit.zone, visit.l10n.language)
    if sending.first_at == sending.last_at:
        days = format_local_short_day(sending.first_at, visit.zone, visit.l10n.language)
    audience = describe_audience(len(sending.readers), sending.channel_count, visit.l10n)
    return (
        days,
        sending.name(visit.l10n),
        audience if sending.readers or sending.channel_count else "",  # nobody may have signed up yet
    )


def _list_stages(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Stage]:
    l10n = visit.l10n
    phases = find_phases(tx, meeting)
    minutes = tx.minutes.get(meeting.id)

    def write(*days: datetime) -> str:
        return format_day_range(days[0], days[-1], visit.zone, l10n.language)

    asks = [max(rule.before) for rule in tx.community.prompts if rule.about == "registration" and rule.before]
    asked_at = meeting.starts_at - max(asks) if asks else None
    closed = tx.agenda.get_freeze(meeting.id)
    soonest = min(phases[Phase.PAPERS], phases[Phase.FREEZE])  # a briefing may be overdue from the start
    briefed_at = closed.at if closed else max(find_briefing_time(tx, meeting), soonest)
    counted_at = max([meeting.ends_at, *(vote.ended_at for vote in list_votes_held(tx, meeting))])
    counted_at = phases[Phase.VOTING] if tx.now < meeting.starts_at else counted_at
    is_published = minutes is not None and read_minutes_state(tx, minutes) is MinutesState.PUBLISHED
    stages = (
        (
            l10n.words("Sign-up"),
            l10n.words("from {day}", day=write(asked_at)) if asked_at else "",
            asked_at is None or asked_at <= tx.now,
        ),
        (
            l10n.words("Reports"),
            l10n.words("due {day}", day=write(phases[Phase.PAPERS])),
            phases[Phase.PAPERS] <= tx.now,
        ),
        (l10n.words("Briefing"), write(briefed_at), briefed_at <= tx.now),
        (l10n.words("Meeting"), write(meeting.starts_at, meeting.ends_at), meeting.ends_at <= tx.now),
        (l10n.words("Results"), write(counted_at), counted_at <= tx.now),
        (
            l10n.words("Minutes"),
            l10n.words("by {day}", day=write(phases[Phase.RECORD])),
            is_published,
        ),
    )
    now = max((place + 1 for place, (*_, is_done) in enumerate(stages) if is_done), default=0)
    return [
        (name, days, "done" if place < now else "now" if place == now else "")
        for place, (name, days, _) in enumerate(stages)
    ]
