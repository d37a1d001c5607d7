"""Lets a member leave a meeting early, or cancel a check-in that was a mistake (RULES §3).

Somebody who leaves no longer counts towards the quorum, but the minutes still list them. Cancelling a
check-in marks them as absent instead. Leaving has no command of its own: `attend` calls `leave_meeting` for
the answer “no”.

A “mark” records the attendance of a person or a whole organisation at one session, and `said_by` is the
member who made it. A `Party` has the marks of one organisation. People can leave a session that
is in progress or, during a break, the last one.
"""

from dataclasses import replace

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.places import Party
from bot.domain.meetings.sessions import Session
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.hall import list_early_leavers
from bot.facts.meetings import find_session_number
from bot.facts.places import read_parties
from bot.meetings.leaving import list_sessions_to_leave, mark_person_as_left
from bot.meetings.meeting_choice import MEETING_PARAM, require_named_meeting
from bot.minutes.versions import recheck_automatic_publishing
from bot.requests import Reply

router = Router()


def leave_meeting(ctx: Context, meeting: Meeting) -> Reply | None:
    """Marks the sender as having left, and returns the reply.

    Returns None if they have not been at a session that they could leave.
    """
    sessions = list_sessions_to_leave(ctx.tx, meeting)
    parties = read_parties(ctx.tx, meeting) if sessions else {}
    attendances = [
        (session, organisation_id)
        for session in sessions
        for organisation_id, party in parties.items()
        if ctx.member.id in party.find_attendees(session.id)
    ]
    if not attendances:
        return None
    for session, organisation_id in attendances:
        mark_person_as_left(ctx.tx, parties[organisation_id], session.id, ctx.member.id, ctx.member.id)
        ctx.log("checked-out", Key.MEETING.of(meeting.id), organisation=organisation_id, session=session.id)
    # If Plenary has to ask this, for example after a guessed command, it rolls back the marks.
    ctx.propose(ctx.l10n.words("Leave {meeting} early?", meeting=meeting), yes=ctx.l10n.words("Leave early"))
    last_session, _ = attendances[-1]
    return _show_leaving_receipt(ctx, meeting, last_session)


def _show_leaving_receipt(ctx: Context, meeting: Meeting, session: Session) -> Reply:
    organisation = ctx.own_organisation()
    # In a club, the organisation is the sender alone.
    if organisation.is_person:
        effect = ctx.l10n.text(
            "You no longer count towards the quorum. The minutes will still list you as present."
        )
    elif organisation.id in list_early_leavers(ctx.tx, meeting):
        effect = ctx.l10n.text(
            "{organisation} no longer counts towards the quorum. The minutes will still list you as present.",
            organisation=organisation.name,
        )
    else:
        effect = ctx.l10n.text(
            "{organisation} still counts as present. The minutes will also list you as present.",
            organisation=organisation.name,
        )
    meeting_id = str(meeting.id)
    party = read_parties(ctx.tx, meeting)[organisation.id]
    own_mark = party.find_attendees(session.id).get(ctx.member.id)
    presence = own_mark.presence if own_mark else Presence.IN
    check_in_args = (meeting_id, presence.value, "session", str(find_session_number(ctx.tx, session)))
    check_in_button = ctx.button("Check in again", "attend", *check_in_args)
    can_cancel = bool(_list_cancellable_sessions(ctx, meeting))
    return ctx.show(
        ctx.l10n.words("You have left {meeting}", meeting=meeting),
        effect,
        check_in_button if session.is_open_for_check_in(ctx.now) else None,
        ctx.button("I did not attend", "cancel-check-in", meeting_id) if can_cancel else None,
        ctx.button("View meeting", "meeting", meeting_id),
    ).as_step()  # the result of a button replaces this card


def _list_cancellable_sessions(ctx: Context, meeting: Meeting) -> list[Session]:
    """Returns the current sessions in which only the sender's own check-in shows that they attended."""
    party = read_parties(ctx.tx, meeting).get(ctx.own_organisation().id)
    sessions = list_sessions_to_leave(ctx.tx, meeting)
    return [
        session for session in sessions if party and _is_only_self_reported(party, session, ctx.member.id)
    ]


def _is_only_self_reported(party: Party, session: Session, member_id: int) -> bool:
    """Whether the member has marks in the session, and made all of them personally."""
    # A mark for the whole organisation has no member id. It is about this member if they are its only one.
    marked_ids = (member_id, None) if party.only_person == member_id else (member_id,)
    marks = [mark for mark in party.marks if mark.session_id == session.id and mark.member_id in marked_ids]
    author_ids = {mark.said_by for mark in marks}
    return author_ids == {member_id}


def _require_own_check_in(ctx: Context) -> None:
    if not _list_cancellable_sessions(ctx, require_named_meeting(ctx)):
        raise Refusal("You have no check-in to cancel.", remedy="A secretary can correct the attendance.")


@router.command(
    "cancel-check-in",
    Action.TAKE_PART,
    hidden=True,
    summary="Cancel check-in",
    example="cancel-check-in 1",
    params=(replace(MEETING_PARAM, key=True),),
    requires=_require_own_check_in,
)
def cancel_check_in(ctx: Context) -> Reply:
    meeting = require_named_meeting(ctx)
    organisation_id = ctx.own_organisation().id
    absent = Presence.ABSENT
    for session in _list_cancellable_sessions(ctx, meeting):
        ctx.tx.attendance.mark(session.id, organisation_id, absent, ctx.member.id, member_id=ctx.member.id)
        payload = {"organisation": organisation_id, "session": session.id}
        ctx.log("checked-in", Key.MEETING.of(meeting.id), how=absent.value, **payload)
    recheck_automatic_publishing(ctx.tx, meeting.id)
    return ctx.show(
        ctx.l10n.words("Check-in cancelled"),
        ctx.button("View meeting", "meeting", str(meeting.id)),
    )
