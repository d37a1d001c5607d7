"""Moves or cancels a meeting with everything that depends on it, and announces the change."""

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from datetime import datetime

from bot.commands.context import Context
from bot.domain.keys import Key, join_key
from bot.domain.meetings.attendance import list_coming
from bot.domain.meetings.meetings import Meeting, MeetingMove
from bot.domain.votes.meetings import move_with_meeting
from bot.domain.votes.votes import Vote, VoteState
from bot.elections.seating import reschedule_terms
from bot.facts.meeting_changes import collect_meeting_facts
from bot.facts.meetings import read_meeting
from bot.meetings.agenda import keep_agenda_open
from bot.meetings.cards.notices import render_short_notice
from bot.meetings.cards.rescheduling import MeetingMovedWithOpenVotes, describe_proposed_move
from bot.meetings.changes import announce_meeting_change
from bot.meetings.planning import plan_meeting
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def confirm_move(
    ctx: Context,
    meeting: Meeting,
    title: str,
    name: str,
    old_start: datetime,
    new_start: datetime,
    confirm_label: str,
) -> None:
    """Asks for confirmation of a new start, if anybody has signed up, or if it shortens the notice.

    `name` is that of the meeting or session that moves, `title` is the question, and `confirm_label` is the
    label of its button. Asking rolls back the command's changes, and the button runs the command again.
    """
    change = describe_proposed_move(name, old_start, new_start, ctx.l10n)
    # `propose` only prepares the question, in case the command was guessed or notifies many people.
    warnings = render_short_notice(ctx.tx, read_meeting(ctx.tx, meeting.id), ctx.l10n)
    ctx.propose(title, change, *warnings, yes=confirm_label)
    if warnings or list_coming(ctx.tx.sign_ups.registrations(meeting.id)):
        ctx.confirm(title, change, *warnings, yes=confirm_label)


def announce_changes(ctx: Context, meeting: Meeting) -> AbstractContextManager[None]:
    """Returns a context manager that announces whatever its block changes about the meeting.

    Every change of a meeting, its sessions or its venues must be made inside it.
    """
    return announce_changes_by(ctx.tx, meeting, ctx.member.id)


@contextmanager
def announce_changes_by(tx: Transaction, meeting: Meeting, actor_id: int | None) -> Iterator[None]:
    """Like `announce_changes`, outside a command. `actor_id` is None for changes by the calendar rule."""
    before = collect_meeting_facts(tx, meeting)
    yield
    announce_meeting_change(tx, read_meeting(tx, meeting.id), before, actor_id)


def cancel_and_announce(tx: Transaction, meeting: Meeting, reason_digest: str, actor_id: int | None) -> None:
    """Cancels a meeting and announces that.

    The log holds only digests of members' texts. `reason_digest` is the one that `tx.log.store_quote`
    returned for the reason, or "".
    """
    with announce_changes_by(tx, meeting, actor_id):
        tx.meetings.cancel(meeting.id)
    # This timer plans the next meetings, which is now due at once.
    tx.timers.set(Key.MEETING.of(meeting.id, "over"), TimerKind.MEETING_OVER, meeting.id, tx.now)
    tx.log.append("meeting-dropped", Key.MEETING.of(meeting.id), {"reason": reason_digest}, actor_id)


def move_meeting(ctx: Context, meeting_id: int, starts_at: datetime) -> Meeting:
    move = ctx.tx.meetings.move(meeting_id, starts_at, ctx.member.id)
    return move_dependants(ctx.tx, move, ctx.member.id)


def apply_session_changes(ctx: Context, before: Meeting) -> Meeting:
    """Updates everything that depends on a meeting whose sessions have changed. Returns the new meeting."""
    meeting = read_meeting(ctx.tx, before.id)
    if meeting.starts_at == before.starts_at:
        plan_meeting(ctx.tx, meeting)
        return meeting
    move = ctx.tx.meetings.add_move(meeting.id, before.starts_at, meeting.starts_at, ctx.member.id)
    return move_dependants(ctx.tx, move, ctx.member.id)


def move_dependants(tx: Transaction, move: MeetingMove, actor_id: int | None) -> Meeting:
    """Moves the votes, deadlines and terms of office of a meeting that has moved. Returns the meeting."""
    meeting_id = move.meeting_id
    for vote in tx.votes.of_meeting(meeting_id):
        move_vote(tx, vote, move, actor_id)
    meeting = read_meeting(tx, meeting_id)
    # An agenda that is still open gets later deadlines if the meeting is now too soon for the usual ones.
    if tx.agenda.get_freeze(meeting_id) is None:
        keep_agenda_open(tx, meeting)
    plan_meeting(tx, meeting)
    reschedule_terms(tx, meeting_id)
    times = {"from": move.was.isoformat(), "to": move.becomes.isoformat()}
    tx.log.append("meeting-moved", Key.MEETING.of(meeting_id), times, actor_id)
    officer_ids = {m.id for role in ("chair", "secretary") for m in tx.people.list_with_role(role)}
    # This message is skipped if the meeting has no open votes.
    MeetingMovedWithOpenVotes(move.id).send(
        tx, officer_ids - {actor_id}, key=join_key("open-at-move", move.id)
    )
    return meeting


def move_vote(tx: Transaction, vote: Vote, move: MeetingMove, actor_id: int | None) -> None:
    """Moves the opening and the deadline of a vote by as much as its meeting has moved.

    It does nothing if the vote has no opening time, has already opened, or is opening at this moment.
    """
    moved = move_with_meeting(vote, move)
    if moved == vote or moved.opens_at is None:
        return
    if vote.state is VoteState.SCHEDULED:
        # The timer first, then the vote: the timer's handler locks them in the same order.
        tx.timers.set(Key.VOTE.of(vote.id, "open"), TimerKind.VOTE_OPEN, vote.id, moved.opens_at)
    if tx.votes.reschedule(vote.id, moved.opens_at, moved.closes_at):
        tx.log.append("vote-moved", Key.VOTE.of(vote.id), {"opens": moved.opens_at.isoformat()}, actor_id)
