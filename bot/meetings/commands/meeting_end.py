"""The command that ends a running meeting now (RULES §3).

Its button is on the chair's desk, the page from which a meeting is run. The current session ends, later
sessions are cancelled, and the agenda items keep their numbers and lengths. A session's times are in its
`sitting`.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.agenda import Item
from bot.domain.meetings.meeting_progress import is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.refusal import Refusal
from bot.elections.cards.elections import name_election
from bot.elections.timing import list_elections_on_agenda
from bot.facts.agenda import list_agenda_items
from bot.facts.meetings import find_current_meeting, read_meeting
from bot.facts.minutes import list_awaited_votes
from bot.facts.proceedings import list_activity_times, read_progress
from bot.meetings.cards.rescheduling import render_open_votes
from bot.meetings.cards.sessions import format_session_name
from bot.meetings.meeting_choice import ANY_MEETING_PARAM, require_named_meeting, require_planned
from bot.meetings.rescheduling import announce_changes, apply_session_changes
from bot.requests import Reply
from bot.views import Strong, Text

router = Router()


def require_under_way(ctx: Context, meeting: Meeting) -> None:
    if not is_under_way(meeting, ctx.now):
        raise Refusal("{meeting} is not in progress.", meeting=meeting)


def _find_meeting_to_end(ctx: Context) -> Meeting:
    """Returns the meeting, which must be under way unless somebody has already ended (“adjourned”) it."""
    default_meeting = find_current_meeting(ctx.tx) or ctx.tx.meetings.current_or_next()
    meeting = require_named_meeting(ctx) if ctx.text("meeting") else require_planned(default_meeting)
    if meeting.adjourned_at is None:
        require_under_way(ctx, meeting)
    return meeting


@router.command(
    "end-meeting",
    Action.DECIDE,
    hidden=True,
    summary="End meeting",
    example="end the meeting 1",
    params=(replace(ANY_MEETING_PARAM, key=True, optional=True),),
    requires=_find_meeting_to_end,
)
def end_meeting(ctx: Context) -> Reply:
    """Ends the running session now, and cancels the later ones."""
    meeting = _find_meeting_to_end(ctx)
    ctx.pinned_values["meeting"] = str(meeting.id)  # the confirmation's button names this meeting
    if meeting.adjourned_at is None:
        _adjourn(ctx, meeting)
    return ctx.done("The meeting has ended")


def _adjourn(ctx: Context, meeting: Meeting) -> None:
    """Ends the meeting and asks for confirmation. Without that, the changes are rolled back."""
    items = list_agenda_items(ctx.tx, meeting)
    unreached = [*_render_unreached(ctx, meeting), *_render_unreached_elections(ctx, meeting)]
    _record_early_start(ctx, meeting)
    # Everything below starts from the earlier start, so that it does not count as rescheduling the meeting.
    meeting = read_meeting(ctx.tx, meeting.id)
    # A meeting already counts as under way during check-in, which opens before its start.
    if ctx.now <= meeting.starts_at:
        raise Refusal("{meeting} has not started yet.", meeting=meeting)
    sessions = ctx.tx.sessions.of_meeting(meeting.id)
    held_session_ids = [session.id for session in sessions if session.starts_at < ctx.now]
    _pin_agenda(ctx, items, held_session_ids)
    later_sessions = [
        (number, session) for number, session in enumerate(sessions, 1) if session.starts_at >= ctx.now
    ]
    for session in sessions:
        if session.starts_at < ctx.now < session.ends_at:
            ctx.tx.sessions.change(session, replace(session.sitting, ends_at=ctx.now))
    # Only the cancelled sessions are announced, and not the earlier end of the running one.
    with announce_changes(ctx, read_meeting(ctx.tx, meeting.id)):
        for _, session in later_sessions:
            ctx.tx.sessions.cancel(session)
    ctx.tx.meetings.adjourn(meeting.id)
    apply_session_changes(ctx, meeting)
    ctx.log("meeting-ended", Key.MEETING.of(meeting.id))
    names = (
        Strong(format_session_name(ctx.tx, session, number, ctx.l10n)) for number, session in later_sessions
    )
    ctx.confirm(
        ctx.l10n.words("End {meeting} now?", meeting=meeting),
        *(ctx.l10n.text("{name} will be cancelled.", name=name) for name in names),
        *unreached,
        *render_open_votes(ctx.tx, meeting, ctx.l10n),
        *_render_minutes_warning(ctx, meeting),
        ctx.l10n.text("You cannot undo this."),
        yes=ctx.l10n.words("End meeting"),
    )


def _record_early_start(ctx: Context, meeting: Meeting) -> None:
    """Makes the next session start earlier if the meeting has already worked during that session's check-in.

    Work means, for example, starting an agenda item or recording a decision. The session then counts as held,
    and is not cancelled.
    """
    sessions = ctx.tx.sessions.of_meeting(meeting.id)
    next_session = next((session for session in sessions if session.starts_at >= ctx.now), None)
    if next_session is None:
        return
    earlier_ends = [session.ends_at for session in sessions if session.starts_at < ctx.now]
    previous_end = max(earlier_ends, default=BEGINNING_OF_TIME)
    work_times = [
        at
        for at in list_activity_times(ctx.tx, meeting)
        if next_session.is_open_for_check_in(at) and at > previous_end
    ]
    if work_times:
        starts_at = min(*work_times, ctx.now - timedelta(minutes=1))  # a session cannot be empty
        ctx.tx.sessions.change(next_session, replace(next_session.sitting, starts_at=starts_at))


def _render_unreached(ctx: Context, meeting: Meeting) -> list[Text]:
    """Counts the remaining items, if the meeting has followed its agenda in Plenary."""
    progress = read_progress(ctx.tx, meeting)
    count = sum(not item.is_pending for item in progress.upcoming) if progress.current else 0
    if not count:
        return []
    return [
        ctx.l10n.count_text(
            "{count} agenda item has not been reached.", "{count} agenda items have not been reached.", count
        )
    ]


def _render_unreached_elections(ctx: Context, meeting: Meeting) -> list[Text]:
    """Unlike a motion, an election that the meeting does not reach still opens by itself."""
    elections = list_elections_on_agenda(ctx.tx, meeting.id) if ctx.tx.community.runs_itself else ()
    return [
        ctx.l10n.text(
            "{election} has not been reached. Its vote will open after the meeting, for all voters.",
            election=Strong(name_election(ctx.tx, election, ctx.l10n)),
        )
        for election in elections
    ]


def _render_minutes_warning(ctx: Context, meeting: Meeting) -> list[Text]:
    if not list_awaited_votes(ctx.tx, meeting):
        return []
    return [ctx.l10n.text("The minutes will be on hold until every vote has a result.")]


def _pin_agenda(ctx: Context, items: Sequence[Item], held_session_ids: Sequence[int]) -> None:
    """Stores each item's position, session and length, so that its number and length stay as they are.

    The items of cancelled sessions go to the end of the last session that was held.
    """
    ctx.tx.agenda.set_order([item.id for item in items])
    for item in items:
        session_id = item.session_id if item.session_id in held_session_ids else held_session_ids[-1]
        ctx.tx.agenda.change(item.id, session_id=session_id)
        ctx.tx.agenda.set_length(item.id, item.minutes)
