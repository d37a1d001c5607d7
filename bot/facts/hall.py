"""Finds out who is present at a meeting, and which votes are held in the room.

Attendance is stored as marks. A `Mark` says that an organisation is in the room, online, absent or has left.
It comes from a person's check-in, or from a secretary's roll-call, which has no `member_id`. A later mark
replaces an earlier one. In a club, each person is an organisation of their own.

Nothing else makes somebody present: a ballot can be cast from home. A session counts as running while it
`is_open_for_check_in`: from shortly before its start until its end.
"""

from collections.abc import Mapping, Sequence
from datetime import timedelta

from bot.domain.meetings.attendance import (
    Mark,
    Presence,
    find_presences,
    find_recorded_presences,
    list_departed,
    list_present,
)
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.profiles import Body, Kind, Profile
from bot.domain.votes.votes import Vote
from bot.facts.meetings import find_current_meeting
from bot.ports import Transaction

MAX_SHOW_OF_HANDS_WINDOW = timedelta(hours=1)
"""A type of vote that is usually open for at most this long is held in the room."""


def is_show_of_hands(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote is a short plenary vote, held in the room. A consensus call never is."""
    profile = tx.community.find_profile(vote.rule.profile)
    is_short = profile is not None and profile.window <= MAX_SHOW_OF_HANDS_WINDOW
    return is_short and vote.rule.body == Body.PLENARY and vote.rule.kind is not Kind.CONSENSUS


def is_room_profile(profile: Profile) -> bool:
    """Whether a profile is for short plenary votes, which are held in the room."""
    return profile.body is Body.PLENARY and profile.window <= MAX_SHOW_OF_HANDS_WINDOW


def list_room_profiles(tx: Transaction) -> list[Profile]:
    return [profile for profile in tx.community.profiles if is_room_profile(profile)]


def find_show_of_hands_profile(tx: Transaction) -> Profile | None:
    """Returns the profile for asking the room a yes/no question, if the community has one."""
    return next((profile for profile in list_room_profiles(tx) if profile.kind is Kind.MOTION), None)


def find_voting_meeting(tx: Transaction, profile: Profile) -> Meeting | None:
    """Returns the meeting to which a new plenary vote belongs.

    This is the current or next meeting. A show of hands can also belong to a meeting that is overrunning.
    """
    running = find_current_meeting(tx) if profile.window <= MAX_SHOW_OF_HANDS_WINDOW else None
    return running or tx.meetings.current_or_next()


def list_present_now(tx: Transaction, meeting: Meeting) -> frozenset[int]:
    """Returns the ids of the organisations that are present now, in the room or online.

    The result is empty if attendance was not taken.
    """
    marks = list_current_marks(tx, meeting)
    return list_present(marks) - list_departed(marks)


def list_current_marks(tx: Transaction, meeting: Meeting) -> list[Mark]:
    """Returns the marks of the session that says who is present now."""
    marks = tx.attendance.of_meeting(meeting.id)
    if not marks:
        return []
    session_id = marks[-1].session_id
    if tx.community.is_club:  # in a club, yesterday's marks must not make a quorum today
        session_id = find_current_session_id(tx, meeting, marks)
    return [mark for mark in marks if mark.session_id == session_id]


def list_early_leavers(tx: Transaction, meeting: Meeting, session: Session | None = None) -> frozenset[int]:
    """Returns the ids of the organisations that have left the meeting, or this session, and not come back."""
    marks = tx.attendance.of_meeting(meeting.id)
    if not any(mark.has_left for mark in marks):
        return frozenset()
    return list_departed([mark for mark in marks if session is None or mark.session_id == session.id])


def list_leavers_before_vote(tx: Transaction, meeting_id: int, vote: Vote) -> frozenset[int]:
    """Returns the ids of the organisations that left before a vote opened, and did not come back for it."""
    closed_at = min(vote.closed_at or tx.now, vote.closes_at)
    opened_at = vote.opened_at or tx.now
    marks_until_close = tx.attendance.of_meeting(meeting_id, closed_at)
    # Leaving after the vote has opened does not count.
    return list_departed([mark for mark in marks_until_close if not mark.has_left or mark.at <= opened_at])


def find_current_session_id(tx: Transaction, meeting: Meeting, marks: Sequence[Mark]) -> int:
    """Returns the id of the running session. During a break, or if several run, the last mark decides."""
    running_ids = [
        session.id for session in tx.sessions.of_meeting(meeting.id) if session.is_open_for_check_in(tx.now)
    ]
    marked_ids = [mark.session_id for mark in marks if not running_ids or mark.session_id in running_ids]
    return marked_ids[-1] if marked_ids else running_ids[0]


def find_minuted_presences(tx: Transaction, meeting: Meeting) -> Mapping[int, Presence | None]:
    """Returns each organisation's presence for the minutes, by its id.

    None means that it signed up but was not marked. If nobody at all was marked, the sign-ups count.
    """
    registrations = tx.sign_ups.registrations(meeting.id)
    return find_recorded_presences(registrations, tx.attendance.of_meeting(meeting.id))


def find_marked_presences(
    tx: Transaction, meeting: Meeting, session: Session | None = None
) -> Mapping[int, Presence]:
    """Returns the presence of each marked organisation at a session, or at the whole meeting, by its id."""
    marks = tx.attendance.of_meeting(meeting.id)
    return find_presences(mark for mark in marks if session is None or mark.session_id == session.id)
