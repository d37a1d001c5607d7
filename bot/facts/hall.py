"""Questions about a meeting while it takes place: who is there, and which votes are taken in the room."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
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
from bot.domain.people.delegations import read_unit_id
from bot.domain.profiles import Body, Kind, Profile, Secrecy
from bot.domain.votes.votes import Ballot, Vote
from bot.facts.meetings import find_current_meeting, list_votes_held
from bot.ports import Transaction

BY_HANDS = timedelta(hours=1)
"""A kind of vote that is usually open at most so long is taken in the room."""


def is_show_of_hands(tx: Transaction, vote: Vote) -> bool:
    profile = tx.community.find_profile(vote.rule.profile)
    is_short = profile is not None and profile.window <= BY_HANDS
    return is_short and vote.rule.body == Body.PLENARY and vote.rule.kind is not Kind.CONSENSUS


def is_for_room(profile: Profile) -> bool:
    return profile.body is Body.PLENARY and profile.window <= BY_HANDS


def list_room_profiles(tx: Transaction) -> list[Profile]:
    return [profile for profile in tx.community.profiles if is_for_room(profile)]


def find_hands_profile(tx: Transaction) -> Profile | None:
    """The rules for asking the room for a yes or no, if the community has any."""
    return next((profile for profile in list_room_profiles(tx) if profile.kind is Kind.MOTION), None)


def find_voting_meeting(tx: Transaction, profile: Profile) -> Meeting | None:
    """The meeting for a new vote of all organisations. One that runs over still takes a show of hands."""
    running = find_current_meeting(tx) if profile.window <= BY_HANDS else None
    return running or tx.meetings.current_or_next()


def list_marks_with_voters(tx: Transaction, meeting: Meeting) -> list[Mark]:
    """Who was marked or has checked in, and who has voted openly during a session, whatever was marked."""
    marked = tx.attendance.of_meeting(meeting.id)
    checked_in = {(mark.session_id, mark.member_id) for mark in marked}
    voters = [*mark_voters(tx, meeting)]
    unmarked = (voter for voter in voters if (voter.session_id, voter.member_id) not in checked_in)
    marks = sorted((*marked, *unmarked), key=lambda mark: mark.at)
    presences = find_presences_by_session(marks)
    return marks + [
        one for one in voters if presences[one.session_id, one.organisation_id] is Presence.ABSENT
    ]


def list_in_room(tx: Transaction, meeting: Meeting) -> frozenset[int]:
    """The organisations that are there now, by their last mark or ballot. Empty if nobody is marked."""
    marked = tx.attendance.of_meeting(meeting.id)
    if not marked:
        return frozenset()
    session_id = marked[-1].session_id
    if tx.community.is_club:  # yesterday's marks make no quorum today
        session_id = find_room_session(tx, meeting, marked)
    marks = [mark for mark in _add_voters(tx, meeting, marked) if mark.session_id == session_id]
    return list_present(marks) - list_departed(marks)


def list_early_leavers(tx: Transaction, meeting: Meeting, session: Session | None = None) -> frozenset[int]:
    """The organisations that have left the meeting, or this session, and have not come back."""
    marked = tx.attendance.of_meeting(meeting.id)
    if not any(mark.has_left for mark in marked):
        return frozenset()
    marks = _add_voters(tx, meeting, marked)
    return list_departed([mark for mark in marks if session is None or mark.session_id == session.id])


def list_gone_before(tx: Transaction, meeting: Meeting, vote: Vote) -> frozenset[int]:
    """The organisations that left before a vote opened, and have neither come back nor voted openly in it."""
    closed_at = min(vote.closed_at or tx.now, vote.closes_at)
    opened_at = vote.opened_at or tx.now
    marked = tx.attendance.of_meeting(meeting.id, closed_at)
    marked = [mark for mark in marked if not mark.has_left or mark.at <= opened_at]
    if not any(mark.has_left for mark in marked):
        return frozenset()
    marks = [mark for mark in _add_voters(tx, meeting, marked) if mark.at <= closed_at]
    ballots = tx.ballots.list_including_superseded(vote.id) if vote.rule.secrecy is Secrecy.OPEN else ()
    return list_departed(marks) - {read_unit_id(ballot.unit) for ballot in ballots}


def _add_voters(tx: Transaction, meeting: Meeting, marked: Sequence[Mark]) -> list[Mark]:
    """Marks and ballots in order. A ballot brings no leaver back, because people vote on the way home."""
    left = {(mark.session_id, mark.organisation_id, mark.member_id) for mark in marked if mark.has_left}
    voters = (
        voter
        for voter in mark_voters(tx, meeting)
        if left.isdisjoint((voter.session_id, voter.organisation_id, one) for one in (voter.member_id, None))
    )
    return sorted((*marked, *voters), key=lambda mark: mark.at)


def find_room_session(tx: Transaction, meeting: Meeting, marked: Sequence[Mark]) -> int:
    """The id of the running session. During a break, or if several run, the last mark decides."""
    running = [
        session.id for session in tx.sessions.of_meeting(meeting.id) if session.is_open_for_check_in(tx.now)
    ]
    used = [mark.session_id for mark in marked if not running or mark.session_id in running]
    return used[-1] if used else running[0]


def mark_voters(tx: Transaction, meeting: Meeting) -> Iterator[Mark]:
    expected = find_expected(tx.sign_ups.registrations(meeting.id))
    for session, ballot in list_ballots_in_hall(tx, meeting):
        organisation = read_unit_id(ballot.unit)
        how = expected.get(organisation, Presence.ONLINE)
        yield Mark(session.id, organisation, how, ballot.member_id, ballot.member_id, ballot.cast_at)


def list_ballots_in_hall(tx: Transaction, meeting: Meeting) -> Iterator[tuple[Session, Ballot]]:
    """The ballots cast during a session, also if changed since. Secret votes do not say who took part."""
    sessions = tx.sessions.of_meeting(meeting.id)
    held = (vote for vote in list_votes_held(tx, meeting) if vote.rule.secrecy is Secrecy.OPEN)
    for ballot in (ballot for vote in held for ballot in tx.ballots.list_including_superseded(vote.id)):
        session = next(
            (session for session in sessions if session.is_open_for_check_in(ballot.cast_at)), None
        )
        if session and ballot.unit.startswith("o") and not ballot.is_recorded:
            yield session, ballot


def list_voters_in_hall(tx: Transaction, meeting: Meeting) -> frozenset[int]:
    return frozenset(read_unit_id(ballot.unit) for _, ballot in list_ballots_in_hall(tx, meeting))


def list_session_voters(tx: Transaction, meeting: Meeting, session: Session) -> frozenset[int]:
    ballots = (ballot for held, ballot in list_ballots_in_hall(tx, meeting) if held.id == session.id)
    return frozenset(read_unit_id(ballot.unit) for ballot in ballots)


def find_minuted_presences(tx: Transaction, meeting: Meeting) -> Mapping[int, Presence | None]:
    """The attendance of each organisation. If nobody was marked, the registrations count."""
    answers, voted = tx.sign_ups.registrations(meeting.id), list_voters_in_hall(tx, meeting)
    return find_recorded_presences(answers, tx.attendance.of_meeting(meeting.id), voted)


def find_session_presences(
    tx: Transaction, meeting: Meeting, session: Session
) -> tuple[Mapping[int, Presence], Mapping[int, Presence]]:
    """The organisations that are marked at a session, and those that are there only by their vote."""
    marked = find_presences(m for m in tx.attendance.of_meeting(meeting.id) if m.session_id == session.id)
    voted = list_session_voters(tx, meeting, session)
    expected = find_expected(tx.sign_ups.registrations(meeting.id))
    return marked, find_unmarked_voters(expected, marked, voted)
