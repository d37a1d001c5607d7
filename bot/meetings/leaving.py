"""Marks those who leave early. They took part, but no longer count for the quorum (RULES §3)."""

from __future__ import annotations

from bot.domain.meetings.agenda import is_under_way
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.places import Party
from bot.domain.meetings.sessions import Session
from bot.ports import Transaction


def list_sessions_to_leave(tx: Transaction, meeting: Meeting) -> list[Session]:
    """The running sessions; during a break, the last one. For any other, “absent” is a correction."""
    if not is_under_way(meeting, tx.now):
        return []
    begun = [session for session in tx.sessions.of_meeting(meeting.id) if session.has_begun(tx.now)]
    return [session for session in begun if session.is_open_for_check_in(tx.now)] or begun[-1:]


def mark_person_as_left(tx: Transaction, party: Party, session_id: int, person_id: int, said_by: int) -> None:
    """If a roll-call has meant only this person, it ends too. Otherwise it would keep them in the room."""
    mark = party.find_attendees(session_id)[person_id]
    called = party.find_roll_calls().get(session_id, Presence.ABSENT)
    is_called = party.only_person == person_id and called is not Presence.ABSENT
    member_id = None if is_called else person_id
    tx.attendance.mark(
        session_id, mark.organisation_id, mark.presence, said_by, member_id=member_id, has_left=True
    )
