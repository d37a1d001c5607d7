"""Builds the secretariat's part of a meeting's page: the stages, its tasks, and what Plenary will do.

Plenary sends reminders and takes routine steps, such as opening a vote, by itself. A secretary can put a step
on hold with the button *Do this manually*.
"""

from datetime import datetime
from typing import NamedTuple

from adapters.text.times import format_day_range, format_local_short_day
from adapters.web.visits import Content, Visit
from bot.domain.meetings.meetings import Meeting, Phase
from bot.domain.meetings.minutes import MinutesState
from bot.domain.meetings.notices import find_notice_time
from bot.facts.briefing import find_briefing_time
from bot.facts.meetings import find_phases, list_votes_held
from bot.facts.minutes import read_minutes_state
from bot.meetings.cards.change_buttons import Change, list_change_buttons
from bot.ports import Transaction
from bot.prompts.cards.tasks import list_secretariat_tasks
from bot.prompts.upcoming import UpcomingMessage, describe_audience, forecast_steps, list_upcoming_messages

Stage = tuple[str, str, str]
"""A stage of a meeting: its name, its dates, and its status, which is "done", "now" or ""."""
PlannedAction = tuple[str, str, str]
"""Something that Plenary will do, as three texts: when, what, and to whom."""
_CHANGES_ON_PAGE = (
    Change.DATE,
    Change.NOTICE,
    Change.DEADLINE,
    Change.VENUE,
    Change.SIGN_UP,
    Change.AGENDA,
    Change.BRIEFING,
    Change.CANCELLATION,
)


class _Milestone(NamedTuple):
    """A stage before its status is known, which depends on the other stages too."""

    name: str
    dates: str
    is_done: bool


def build_preparation(tx: Transaction, meeting: Meeting, visit: Visit, *, mails: bool) -> Content:
    """Builds this part of the page. `mails` says whether Plenary can send email."""
    return {
        "stages": _list_stages(tx, meeting, visit),
        "changes": list_change_buttons(tx, meeting, visit.find_asker(tx), visit.l10n, *_CHANGES_ON_PAGE),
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
        (message.first_at, _describe_sending(message, visit))
        for message in list_upcoming_messages(tx, meeting, can_send_email=mails)
    ]
    hold_args: dict[PlannedAction, tuple[str, ...]] = {}
    for step in forecast_steps(tx, meeting, visit.l10n):
        action = (format_local_short_day(step.at, visit.zone, visit.l10n.language), step.name, "")
        rows.append((step.at, action))
        if step.hold:  # a secretary can put it on hold
            # The kind of step, and the id of the thing that it acts on, such as a vote.
            routine, subject_id = step.hold
            # Steps with the same day and name share one row, so its button carries all their ids. The
            # button's two arguments are the kind of step and the ids, such as "12,13".
            earlier_ids = hold_args.get(action, ())[1:]
            hold_args[action] = (routine.value, ",".join((*earlier_ids, str(subject_id))))
    rows.sort(key=lambda row: row[0])  # by time
    unique_actions = dict.fromkeys(action for _, action in rows)
    return [(action, hold_args.get(action, ())) for action in unique_actions]


def _describe_sending(message: UpcomingMessage, visit: Visit) -> PlannedAction:
    days = format_day_range(message.first_at, message.last_at, visit.zone, visit.l10n.language)
    if message.first_at == message.last_at:
        days = format_local_short_day(message.first_at, visit.zone, visit.l10n.language)
    audience = describe_audience(len(message.readers), message.channel_count, visit.l10n)
    return (
        days,
        message.name(visit.l10n),
        audience if message.readers or message.channel_count else "",  # perhaps nobody has signed up yet
    )


def _list_stages(tx: Transaction, meeting: Meeting, visit: Visit) -> list[Stage]:
    milestones = _list_milestones(tx, meeting, visit)
    # The current stage is the one after the last that is done.
    current_index = max((index + 1 for index, stage in enumerate(milestones) if stage.is_done), default=0)

    def name_status(index: int) -> str:
        if index < current_index:
            return "done"
        return "now" if index == current_index else ""

    return [(stage.name, stage.dates, name_status(index)) for index, stage in enumerate(milestones)]


def _list_milestones(tx: Transaction, meeting: Meeting, visit: Visit) -> list[_Milestone]:
    l10n = visit.l10n
    # When reports are due (`PAPERS`), the agenda closes (`FREEZE`), voting ends (`VOTING`), and the minutes
    # are drafted (`RECORD`).
    deadlines = find_phases(tx, meeting)
    minutes = tx.minutes.get(meeting.id)

    def format_dates(*days: datetime) -> str:
        return format_day_range(days[0], days[-1], visit.zone, l10n.language)

    # Sign-up begins with the earliest reminder to sign up. A reminder rule's `before` lists how long before
    # the meeting it is sent.
    lead_times = [
        max(rule.before) for rule in tx.community.prompts if rule.about == "registration" and rule.before
    ]
    sign_up_starts_at = meeting.starts_at - max(lead_times) if lead_times else None
    # A past date is not shown, because the meeting may have been scheduled after it.
    if sign_up_starts_at and sign_up_starts_at <= tx.now:
        sign_up_starts_at = None

    invitation = _Milestone(
        l10n.words("Sign-up"),
        l10n.words("from {day}", day=format_dates(sign_up_starts_at)) if sign_up_starts_at else "",
        is_done=sign_up_starts_at is None,
    )

    # A notice replaces the invitation. Without one, a closed agenda dates the briefing at its closing.
    if notice_at := find_notice_time(meeting):
        is_sent = meeting.notice_sent_at is not None
        invitation = _Milestone(l10n.words("Notice"), format_dates(notice_at), is_done=is_sent)
        briefing_at = find_briefing_time(tx, meeting)
    elif agenda_closing := tx.agenda.get_freeze(meeting.id):
        briefing_at = agenda_closing.at
    else:
        # The briefing can be overdue as soon as the meeting is planned. Its stage is still not dated before
        # the earlier of these two deadlines.
        earliest_briefing_at = min(deadlines[Phase.PAPERS], deadlines[Phase.FREEZE])
        briefing_at = max(find_briefing_time(tx, meeting), earliest_briefing_at)

    # Before the meeting, results are expected when the voting window closes. Once it has started, they are
    # expected when the meeting and all its votes have ended.
    last_end = max([meeting.ends_at, *(vote.ended_at for vote in list_votes_held(tx, meeting))])
    results_at = deadlines[Phase.VOTING] if tx.now < meeting.starts_at else last_end

    is_published = minutes is not None and read_minutes_state(tx, minutes) is MinutesState.PUBLISHED
    return [
        invitation,
        _Milestone(
            l10n.words("Reports"),
            l10n.words("due {day}", day=format_dates(deadlines[Phase.PAPERS])),
            is_done=deadlines[Phase.PAPERS] <= tx.now,
        ),
        _Milestone(l10n.words("Briefing"), format_dates(briefing_at), is_done=briefing_at <= tx.now),
        _Milestone(
            l10n.words("Meeting"),
            format_dates(meeting.starts_at, meeting.ends_at),
            is_done=meeting.ends_at <= tx.now,
        ),
        _Milestone(l10n.words("Results"), format_dates(results_at), is_done=results_at <= tx.now),
        _Milestone(
            l10n.words("Minutes"),
            l10n.words("by {day}", day=format_dates(deadlines[Phase.RECORD])),
            is_done=is_published,
        ),
    ]
