"""The quorum that a club's meeting had, by the rules and the members of its day."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.meetings.agenda import MAX_OVERRUN
from bot.domain.meetings.attendance import Mark, list_present
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.people.delegations import organisation_unit
from bot.domain.votes.quorum import MeetingQuorum, count_needed
from bot.facts.closed_accounts import list_locked_out_units
from bot.facts.hall import list_early_leavers, list_marks_with_voters
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class SessionCount:
    """The numbers of voters at one session."""

    present: int
    """including those who left early"""
    together: int
    """the most who are known to have been there at the same time"""
    remaining: int


@dataclass(frozen=True, slots=True)
class QuorumCount:
    needed: int
    eligible: int
    sessions: Sequence[SessionCount | None]
    """None for a session at which attendance was not taken"""


def read_present_rule(tx: Transaction) -> MeetingQuorum | None:
    """None in a coalition, where each vote has its own quorum, and in a club where only seats vote."""
    usual = next(iter(tx.community.plenary_profiles), None)
    if usual is None or not tx.community.is_club:
        return None
    locked_out = list_locked_out_units(tx)
    members = tx.organisations.by_id().values()
    non_voters = (one.id for one in members if not one.votes or organisation_unit(one.id) in locked_out)
    return MeetingQuorum(usual.quorum, frozenset(non_voters))


def count_quorum(tx: Transaction, meeting: Meeting) -> QuorumCount | None:
    """None if attendance was not taken, or if the meeting was held before Plenary stored its rule."""
    rule = tx.days.find_quorum(meeting.id)
    if rule is None and tx.now < meeting.ends_at + MAX_OVERRUN:
        rule = read_present_rule(tx)
    called = {mark.session_id for mark in tx.attendance.of_meeting(meeting.id)}
    if rule is None or not called:
        return None
    marks = list_marks_with_voters(tx, meeting)
    roll = {*tx.days.list_organisations(meeting.id), *list_present(marks)} - rule.non_voters
    marks = [mark for mark in marks if mark.organisation_id in roll]
    sessions = [
        _count_session(tx, meeting, one, marks) if one.id in called else None
        for one in tx.sessions.of_meeting(meeting.id)
    ]
    return QuorumCount(count_needed(rule.quorum, len(roll)), len(roll), sessions)


def _count_session(
    tx: Transaction, meeting: Meeting, session: Session, marks: Sequence[Mark]
) -> SessionCount:
    own = [mark for mark in marks if mark.session_id == session.id]
    present = list_present(own)
    leavers = list_early_leavers(tx, meeting, session)
    arrived: set[int] = set()
    gone: set[int] = set()
    together = 0
    for mark in (mark for mark in own if mark.organisation_id in present):
        arrived.add(mark.organisation_id)
        if mark.has_left and mark.organisation_id in leavers:
            gone.add(mark.organisation_id)
        together = max(together, len(arrived - gone))
    return SessionCount(len(present), together, len(present - leavers))
