"""Builds the secretariat's part of a meeting's page: the stages, its tasks, and what Plenary will do.

Plenary sends reminders and takes routine steps, such as opening a vote, by itself. A secretary can put a step
on hold with the button *Do this manually*.
"""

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
"""A stage of a meeting: its name, its dates, and its status, which is "done", "now" or ""."""
PlannedAction = tuple[str, str, str]
"""Something that Plenary will do, as three texts: when, what, and to whom."""


def build_preparation(tx: Transaction, meeting: Meeting, visit: Visit, *, mails: bool) -> Content:
    return {
        "stages": _list_stages(tx, meeting, visit),
        "now": tx.now,
        "tasks": [
            task
            for task in list_secretariat_tasks(tx, visit.l10n, can_send_email=mails)
            if task.meeting_id == meeting.id
        ],
        "sendings": _list_planned_actions(tx, meeting, visit, mails=mails),
    }


def _list_planned_actions(
    tx: Transaction, meeting: Meeting, visit: Visit, *, mails: bool
) -> list[tuple[PlannedAction, tuple[str, ...]]]:
    """Returns the coming messages and routine steps in order of time, without duplicates.

    Each is paired with the arguments of its button *Do this manually*, which are empty if it has none.
    """
    rows = [
        (sending.first_at, _describe_sending(sending, visit))
        for sending in list_upcoming_messages(tx, meeting, can_send_email=mails)
    ]
    hold_args: dict[PlannedAction, tuple[str, ...]] = {}
    for step in forecast_steps(tx, meeting, visit.l10n):
        plan = (format_local_short_day(step.at, visit.zone, visit.l10n.language), step.name, "")
        rows.append((step.at, plan))
        if step.hold:
            routine, subject_id = step.hold
            # Steps with the same day and name share one row, so its button carries all their ids.
            earlier_ids = hold_args.get(plan, ())[1:]
            hold_args[plan] = (routine.value, ",".join((*earlier_ids, str(subject_id))))
    rows.sort(key=lambda row: row[0])
    return [(plan, hold_args.get(plan, ())) for plan in dict.fromkeys(plan for _, plan in rows)]


def _describe_sending(sending: UpcomingMessage, visit: Visit) -> PlannedAction:
    days = format_day_range(sending.first_at, sending.last_at, visit.zone, visit.l10n.language)
    if sending.first_at == sending.last_at:
        days = format_local_short_day(sending.first_at, visit.zone, visit.l10n.language)
    audience = describe_audience(len(sending.readers), sending.channel_count, visit.l10n)
    return (
        days,
        sending.name(visit.l10n),
        audience if sending.readers or sending.channel_count else "",  # perhaps nobody has signed up yet
    )


def _list_stages(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Stage]:
    l10n = visit.l10n
    phases = find_phases(tx, meeting)
    minutes = tx.minutes.get(meeting.id)

    def format_dates(*days: datetime) -> str:
        return format_day_range(days[0], days[-1], visit.zone, l10n.language)

    # Sign-up begins with the earliest reminder to sign up.
    lead_times = [
        max(rule.before) for rule in tx.community.prompts if rule.about == "registration" and rule.before
    ]
    sign_up_starts_at = meeting.starts_at - max(lead_times) if lead_times else None
    freeze = tx.agenda.get_freeze(meeting.id)
    earliest_briefing_at = min(
        phases[Phase.PAPERS], phases[Phase.FREEZE]
    )  # a briefing may be overdue from the start
    briefing_at = freeze.at if freeze else max(find_briefing_time(tx, meeting), earliest_briefing_at)
    results_at = max([meeting.ends_at, *(vote.ended_at for vote in list_votes_held(tx, meeting))])
    results_at = phases[Phase.VOTING] if tx.now < meeting.starts_at else results_at
    is_published = minutes is not None and read_minutes_state(tx, minutes) is MinutesState.PUBLISHED
    stages = (
        (
            l10n.words("Sign-up"),
            l10n.words("from {day}", day=format_dates(sign_up_starts_at)) if sign_up_starts_at else "",
            sign_up_starts_at is None or sign_up_starts_at <= tx.now,
        ),
        (
            l10n.words("Reports"),
            l10n.words("due {day}", day=format_dates(phases[Phase.PAPERS])),
            phases[Phase.PAPERS] <= tx.now,
        ),
        (l10n.words("Briefing"), format_dates(briefing_at), briefing_at <= tx.now),
        (l10n.words("Meeting"), format_dates(meeting.starts_at, meeting.ends_at), meeting.ends_at <= tx.now),
        (l10n.words("Results"), format_dates(results_at), results_at <= tx.now),
        (
            l10n.words("Minutes"),
            l10n.words("by {day}", day=format_dates(phases[Phase.RECORD])),
            is_published,
        ),
    )
    # The current stage is the one after the last that is done.
    current_index = max((index + 1 for index, (*_, is_done) in enumerate(stages) if is_done), default=0)
    return [
        (name, days, "done" if index < current_index else "now" if index == current_index else "")
        for index, (name, days, _) in enumerate(stages)
    ]
