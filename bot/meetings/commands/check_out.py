"""A member says that they are leaving a meeting, or that their check-in was a mistake (RULES §3)."""

from __future__ import annotations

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
from bot.meetings.meeting_choice import MEETING, find_meeting
from bot.minutes.versions import recheck_automatic_publishing
from bot.requests import Reply

router = Router()


def leave_meeting(ctx: Context, meeting: Meeting) -> Reply | None:
    """Marks the sender as having left. None if they have not been at a session that they could leave."""
    sessions = list_sessions_to_leave(ctx.tx, meeting)
    parties = read_parties(ctx.tx, meeting) if sessions else {}
    attended = [
        (session, organisation_id)
        for session in sessions
        for organisation_id, party in parties.items()
        if ctx.member.id in party.find_attendees(session.id)
    ]
    if not attended:
        return None
    for session, organisation_id in attended:
        mark_person_as_left(ctx.tx, parties[organisation_id], session.id, ctx.member.id, ctx.member.id)
        ctx.log("checked-out", Key.MEETING.of(meeting.id), organisation=organisation_id, session=session.id)
    ctx.propose(ctx.l10n.words("Leave {meeting} early?", meeting=meeting), yes=ctx.l10n.words("Leave early"))
    last, _ = attended[-1]
    return _confirm_leaving(ctx, meeting, last)


def _confirm_leaving(ctx: Context, meeting: Meeting, session: Session) -> Reply:
    organisation = ctx.own_organisation()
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
    number = str(meeting.id)
    party = read_parties(ctx.tx, meeting)[organisation.id]
    own = party.find_attendees(session.id).get(ctx.member.id)
    place = own.presence if own else Presence.IN
    again = (number, place.value, "session", str(find_session_number(ctx.tx, session)))
    can_cancel = bool(_list_own_check_ins(ctx, meeting))
    return ctx.show(
        ctx.l10n.words("You have left {meeting}", meeting=meeting),
        effect,
        ctx.button("Check in again", "attend", *again) if session.is_open_for_check_in(ctx.now) else None,
        ctx.button("I did not attend", "cancel-check-in", number) if can_cancel else None,
        ctx.button("View meeting", "meeting", number),
    ).as_step()


def _list_own_check_ins(ctx: Context, meeting: Meeting) -> list[Session]:
    """The current sessions at which nothing but their own check-in says that the sender was there."""
    party = read_parties(ctx.tx, meeting).get(ctx.own_organisation().id)
    sessions = list_sessions_to_leave(ctx.tx, meeting)
    return [session for session in sessions if party and _is_own_word(party, session, ctx.member.id)]


def _is_own_word(party: Party, session: Session, member_id: int) -> bool:
    has_voted = any((one.session_id, one.member_id) == (session.id, member_id) for one in party.ballots)
    meant = (member_id, None) if party.only_person == member_id else (member_id,)
    marks = [mark for mark in party.marks if mark.session_id == session.id and mark.member_id in meant]
    return not has_voted and {mark.said_by for mark in marks} == {member_id}


def _require_own_check_in(ctx: Context) -> None:
    if not _list_own_check_ins(ctx, find_meeting(ctx)):
        raise Refusal("You have no check-in to cancel.", remedy="A secretary can correct the attendance.")


@router.command(
    "cancel-check-in",
    Action.TAKE_PART,
    hidden=True,
    summary="Cancel check-in",
    example="cancel-check-in 1",
    params=(replace(MEETING, key=True),),
    requires=_require_own_check_in,
)
def cancel_check_in(ctx: Context) -> Reply:
    meeting = find_meeting(ctx)
    organisation_id = ctx.own_organisation().id
    absent = Presence.ABSENT
    for session in _list_own_check_ins(ctx, meeting):
        ctx.tx.attendance.mark(session.id, organisation_id, absent, ctx.member.id, member_id=ctx.member.id)
        facts = {"organisation": organisation_id, "session": session.id}
        ctx.log("checked-in", Key.MEETING.of(meeting.id), how=absent.value, **facts)
    recheck_automatic_publishing(ctx.tx, meeting.id)
    return ctx.show(
        ctx.l10n.words("Check-in cancelled"),
        ctx.button("View meeting", "meeting", str(meeting.id)),
    )
