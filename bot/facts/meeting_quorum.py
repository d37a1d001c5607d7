"""Counts the quorum that a club's meeting had, by the rule and the members of that day.

`tx.days` has snapshots of each meeting's day, so that later changes do not affect the count: the quorum rule
when the meeting began, and the members when it ended. In a club, each member is stored as an organisation. A
`Mark` is one record of attendance.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import zip_longest

from bot.domain.meetings.attendance import Mark, list_present
from bot.domain.meetings.meeting_progress import MAX_OVERRUN
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.proxies import Room, select_proxies
from bot.domain.meetings.sessions import Session
from bot.domain.people.delegations import organisation_unit
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.votes.quorum import Gathering, MeetingQuorum, count_needed
from bot.facts.closed_accounts import list_locked_out_units
from bot.facts.hall import list_early_leavers
from bot.facts.proxies import list_minuted_proxies, to_member_ids
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class SessionCount:
    """The numbers of voters at one session."""

    total: Gathering
    """Everybody who attended, including those who left early."""
    peak: Gathering
    """The largest number who are known to have been present at the same time."""
    remaining: Gathering
    """Those who did not leave early."""


@dataclass(frozen=True, slots=True)
class QuorumCount:
    """How many voters a meeting needed, how many could have come, and how many came."""

    needed: int
    eligible: int
    sessions: Sequence[SessionCount | None]
    """One count per session, or None for a session at which attendance was not taken."""


def read_current_quorum_rule(tx: Transaction) -> MeetingQuorum | None:
    """Returns the quorum rule for a meeting that is held now.

    Returns None in a coalition, where each vote has its own quorum, and in a club where only seats vote.
    """
    # The plenary's default type of vote sets the quorum.
    usual_profile = next(iter(tx.community.plenary_profiles), None)
    if usual_profile is None or not tx.community.is_club:
        return None
    # Members whose chat account was closed, and who cannot sign in any more, do not count.
    locked_out = list_locked_out_units(tx)
    members = tx.organisations.by_id().values()
    non_voters = (
        member.id for member in members if not member.votes or organisation_unit(member.id) in locked_out
    )
    return MeetingQuorum(usual_profile.quorum, frozenset(non_voters), tx.community.proxies)


def find_quorum_rule(tx: Transaction, meeting: Meeting) -> MeetingQuorum | None:
    """Returns a meeting's quorum rule, with the members who had no vote. None if it has none."""
    rule = tx.days.find_quorum(meeting.id)
    is_recent = tx.now < meeting.ends_at + MAX_OVERRUN
    return read_current_quorum_rule(tx) if rule is None and is_recent else rule


def count_quorum(tx: Transaction, meeting: Meeting) -> QuorumCount | None:
    """Counts the voters at each session of a meeting against its quorum.

    Returns None if attendance was not taken, or if no quorum rule is stored for a meeting that is over.
    """
    rule = find_quorum_rule(tx, meeting)
    marks = tx.attendance.of_meeting(meeting.id)
    marked_session_ids = {mark.session_id for mark in marks}
    if rule is None or not marked_session_ids:
        return None
    # The roll is everybody who could vote on that day.
    roll = {*tx.days.list_organisations(meeting.id), *list_present(marks)} - rule.non_voters
    roll_marks = [mark for mark in marks if mark.organisation_id in roll]
    needed = count_needed(rule.quorum, len(roll))
    proxies = list_minuted_proxies(tx, meeting.id)
    voter_ids = to_member_ids(tx, roll) if proxies else frozenset()

    def gather(present: Collection[int], since: datetime, until: datetime) -> Gathering:
        valid = [p for p in proxies if p.given_at <= until and (p.ended_at is None or p.ended_at > since)]
        room = Room(voter_ids, to_member_ids(tx, present) if proxies else frozenset())
        represented = len(select_proxies(valid, room, rule.proxies).applying)
        return Gathering(len(present), len(roll), needed, represented, rule.proxies.counts_for_quorum)

    sessions = [
        _count_session(tx, meeting, session, roll_marks, gather) if session.id in marked_session_ids else None
        for session in tx.sessions.of_meeting(meeting.id)
    ]
    return QuorumCount(needed=needed, eligible=len(roll), sessions=sessions)


def _count_session(
    tx: Transaction,
    meeting: Meeting,
    session: Session,
    marks: Sequence[Mark],
    gather: Callable[[Collection[int], datetime, datetime], Gathering],
) -> SessionCount:
    """`gather` counts the given members, and those whom they represent at some time in the given period."""
    session_marks = [mark for mark in marks if mark.session_id == session.id]
    present = list_present(session_marks)
    leavers = list_early_leavers(tx, meeting, session)
    arrived: set[int] = set()
    departed: set[int] = set()
    peak = gather(frozenset(), tx.now, tx.now)
    for mark, next_mark in zip_longest(session_marks, session_marks[1:]):
        if mark.organisation_id not in present:
            continue
        arrived.add(mark.organisation_id)
        # Somebody who came back is not among the leavers, and counts as present throughout.
        if mark.has_left and mark.organisation_id in leavers:
            departed.add(mark.organisation_id)
        gathering = gather(arrived - departed, mark.at, next_mark.at if next_mark else tx.now)
        peak = max(peak, gathering, key=lambda one: (one.counted, one.present))
    return SessionCount(
        total=gather(present, BEGINNING_OF_TIME, tx.now),
        peak=peak,
        remaining=gather(present - leavers, BEGINNING_OF_TIME, tx.now),
    )
