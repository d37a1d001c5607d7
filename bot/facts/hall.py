"""Finds out who is present at a meeting, and which votes are held in the room.

Attendance is stored as marks. A `Mark` says that an organisation is in the room, online, absent or has left.
It comes from a person's check-in, or from a secretary's roll-call, which has no `member_id`. A later mark
replaces an earlier one. In a club, each person is an organisation of their own.

Casting an open (not secret) ballot during a session also shows presence, so this module turns such ballots
into "voter marks". A session counts as running while it `is_open_for_check_in`: from shortly before its start
until its end.

A ballot's `unit` is the id of its voter, such as "o5" for organisation 5. A profile is a type of vote from
the community file, and its `window` is the usual duration.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.domain.meetings.attendance import (
    Mark,
    Presence,
    find_expected,
    find_presences,
    find_presences_by_session,
    find_recorded_presences,
    find_unmarked_voters,
    list_departed,
    list_present,
)
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.delegations import organisation_unit, read_unit_id
from bot.domain.profiles import Body, Kind, Profile, Secrecy
from bot.domain.votes.votes import Ballot, Vote
from bot.facts.meetings import find_current_meeting, list_votes_held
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


def list_marks_with_voters(tx: Transaction, meeting: Meeting) -> list[Mark]:
    """Returns the stored marks, plus voter marks for the voters who did not check in to that session.

    This shows who attended at all: a voter counts as present, whatever was marked.
    """
    stored_marks = tx.attendance.of_meeting(meeting.id)
    checked_in = {(mark.session_id, mark.member_id) for mark in stored_marks}
    voter_marks = [*build_voter_marks(tx, meeting)]
    unmarked_voter_marks = (
        voter_mark
        for voter_mark in voter_marks
        if (voter_mark.session_id, voter_mark.member_id) not in checked_in
    )
    marks = sorted((*stored_marks, *unmarked_voter_marks), key=lambda mark: mark.at)
    presences = find_presences_by_session(marks)
    # The last mark wins. So if a voter's organisation is still absent, the voter mark is added at the end.
    overriding_marks = [
        voter_mark
        for voter_mark in voter_marks
        if presences[voter_mark.session_id, voter_mark.organisation_id] is Presence.ABSENT
    ]
    return marks + overriding_marks


def list_present_now(tx: Transaction, meeting: Meeting) -> frozenset[int]:
    """Returns the ids of the organisations that are present now, judged by their last mark or ballot.

    This includes those who are online. The result is empty if attendance was not taken.
    """
    stored_marks = tx.attendance.of_meeting(meeting.id)
    if not stored_marks:
        return frozenset()
    session_id = stored_marks[-1].session_id
    if tx.community.is_club:  # in a club, yesterday's marks must not make a quorum today
        session_id = find_current_session_id(tx, meeting, stored_marks)
    marks = [mark for mark in _add_voter_marks(tx, meeting, stored_marks) if mark.session_id == session_id]
    return list_present(marks) - list_departed(marks)


def list_early_leavers(tx: Transaction, meeting: Meeting, session: Session | None = None) -> frozenset[int]:
    """Returns the ids of the organisations that have left the meeting, or this session, and not come back."""
    stored_marks = tx.attendance.of_meeting(meeting.id)
    if not any(mark.has_left for mark in stored_marks):
        return frozenset()
    marks = _add_voter_marks(tx, meeting, stored_marks)
    return list_departed([mark for mark in marks if session is None or mark.session_id == session.id])


def list_leavers_before_vote(tx: Transaction, meeting: Meeting, vote: Vote) -> frozenset[int]:
    """Returns the ids of the organisations that left before a vote opened.

    Those that came back, or cast an open ballot in this vote, are left out.
    """
    closed_at = min(vote.closed_at or tx.now, vote.closes_at)
    opened_at = vote.opened_at or tx.now
    marks_until_close = tx.attendance.of_meeting(meeting.id, closed_at)
    # Leaving after the vote has opened does not count.
    stored_marks = [mark for mark in marks_until_close if not mark.has_left or mark.at <= opened_at]
    if not any(mark.has_left for mark in stored_marks):
        return frozenset()
    marks = [mark for mark in _add_voter_marks(tx, meeting, stored_marks) if mark.at <= closed_at]
    ballots = _list_ballots(tx, vote) if vote.rule.secrecy is Secrecy.OPEN else ()
    return list_departed(marks) - {read_unit_id(ballot.unit) for ballot in ballots}


def _add_voter_marks(tx: Transaction, meeting: Meeting, stored_marks: Sequence[Mark]) -> list[Mark]:
    """Returns the stored marks and the voter marks, in order of time, to find out who is still there.

    Unlike in `list_marks_with_voters`, a ballot does not bring back somebody who has left, because people
    vote on their way home.
    """
    departures = {
        (mark.session_id, mark.organisation_id, mark.member_id) for mark in stored_marks if mark.has_left
    }

    def has_departed(voter: Mark) -> bool:
        person_key = (voter.session_id, voter.organisation_id, voter.member_id)
        roll_call_key = (voter.session_id, voter.organisation_id, None)  # from a roll-call
        return person_key in departures or roll_call_key in departures

    voter_marks = (mark for mark in build_voter_marks(tx, meeting) if not has_departed(mark))
    return sorted((*stored_marks, *voter_marks), key=lambda mark: mark.at)


def find_current_session_id(tx: Transaction, meeting: Meeting, marks: Sequence[Mark]) -> int:
    """Returns the id of the running session. During a break, or if several run, the last mark decides."""
    running_ids = [
        session.id for session in tx.sessions.of_meeting(meeting.id) if session.is_open_for_check_in(tx.now)
    ]
    marked_ids = [mark.session_id for mark in marks if not running_ids or mark.session_id in running_ids]
    return marked_ids[-1] if marked_ids else running_ids[0]


def build_voter_marks(tx: Transaction, meeting: Meeting) -> Iterator[Mark]:
    """Yields a mark for each open ballot that was cast during a session. These marks are not stored.

    The presence is the one for which the organisation signed up, and otherwise online.
    """
    expected = find_expected(tx.sign_ups.registrations(meeting.id))
    for session, ballot in list_ballots_during_sessions(tx, meeting):
        organisation_id = read_unit_id(ballot.unit)
        presence = expected.get(organisation_id, Presence.ONLINE)
        voter_id = ballot.member_id
        yield Mark(session.id, organisation_id, presence, voter_id, said_by=voter_id, at=ballot.cast_at)


def list_ballots_during_sessions(tx: Transaction, meeting: Meeting) -> Iterator[tuple[Session, Ballot]]:
    """Yields each ballot that was cast during a session, with that session, even if it was changed since.

    Secret votes are left out, because they do not reveal who took part. So are ballots that a secretary
    entered.
    """
    sessions = tx.sessions.of_meeting(meeting.id)
    open_ballot_votes = (vote for vote in list_votes_held(tx, meeting) if vote.rule.secrecy is Secrecy.OPEN)
    for vote in open_ballot_votes:
        for ballot in _list_ballots(tx, vote):
            session = next((one for one in sessions if one.is_open_for_check_in(ballot.cast_at)), None)
            is_for_organisation = ballot.unit.startswith("o")  # and not for a seat or a person
            if session and is_for_organisation and not ballot.is_recorded:
                yield session, ballot


def _list_ballots(tx: Transaction, vote: Vote) -> list[Ballot]:
    """Returns a vote's ballots, including changed ones.

    A ballot keeps its unit when two profiles of a club's member are merged. Here it gets the remaining one.
    """
    merged = tx.organisations.map_merged()
    units = {organisation_unit(old_id): organisation_unit(new_id) for old_id, new_id in merged.items()}
    return [
        replace(ballot, unit=units[ballot.unit]) if ballot.unit in units else ballot
        for ballot in tx.ballots.list_including_superseded(vote.id)
    ]


def list_meeting_voters(tx: Transaction, meeting: Meeting) -> frozenset[int]:
    """Returns the ids of the organisations that cast an open ballot during any session."""
    return frozenset(read_unit_id(ballot.unit) for _, ballot in list_ballots_during_sessions(tx, meeting))


def list_session_voters(tx: Transaction, meeting: Meeting, session: Session) -> frozenset[int]:
    """Returns the ids of the organisations that cast an open ballot during this session."""
    ballots = (
        ballot
        for ballot_session, ballot in list_ballots_during_sessions(tx, meeting)
        if ballot_session.id == session.id
    )
    return frozenset(read_unit_id(ballot.unit) for ballot in ballots)


def find_minuted_presences(tx: Transaction, meeting: Meeting) -> Mapping[int, Presence | None]:
    """Returns each organisation's presence for the minutes, by its id.

    None means that it signed up but was not marked. If nobody at all was marked, the sign-ups count.
    """
    registrations = tx.sign_ups.registrations(meeting.id)
    voter_ids = list_meeting_voters(tx, meeting)
    return find_recorded_presences(registrations, tx.attendance.of_meeting(meeting.id), voter_ids)


def find_session_presences(
    tx: Transaction, meeting: Meeting, session: Session
) -> tuple[Mapping[int, Presence], Mapping[int, Presence]]:
    """Returns two maps from organisation id to presence at a session.

    The first has the marked organisations, and the second those that are present only because they voted.
    """
    marked = find_presences(m for m in tx.attendance.of_meeting(meeting.id) if m.session_id == session.id)
    voter_ids = list_session_voters(tx, meeting, session)
    expected = find_expected(tx.sign_ups.registrations(meeting.id))
    return marked, find_unmarked_voters(expected, marked, voter_ids)
