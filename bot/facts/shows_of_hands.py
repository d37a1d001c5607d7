"""Whether the room has answered a show of hands, so that it can close early (RULES §4)."""

from __future__ import annotations

from bot.domain.expecting import expect
from bot.domain.meetings.attendance import list_present
from bot.domain.votes.votes import Vote, VoteState, may_close_after
from bot.facts.hall import is_show_of_hands
from bot.facts.votes import count_missing_ballots, find_units
from bot.ports import Transaction


def is_answered(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote is an open show of hands that waits for nobody."""
    if vote.state is not VoteState.OPEN or not is_show_of_hands(tx, vote):
        return False
    return tx.ballots.turnout(vote.id).cast > 0 and count_awaited(tx, vote) == 0


def count_awaited(tx: Transaction, vote: Vote) -> int:
    """How many ballots an open show of hands waits for: those of the room, and enough for its quorum.

    It waits for everybody if nobody has checked in, and during the shortest time that its rules allow.
    """
    silent = _list_silent(tx, vote)
    present = _list_present(tx, vote)
    profile = expect(tx.community.profile(vote.rule.profile))
    if not present or not may_close_after(profile, expect(vote.opened_at), tx.now):
        return len(silent)
    for_quorum = min(len(silent), count_missing_ballots(tx, vote))
    return max(len(silent & present), for_quorum)


def _list_silent(tx: Transaction, vote: Vote) -> set[str]:
    """The units that could still vote. Those that stay out, or have nobody to vote, cannot."""
    done = {*tx.ballots.units_that_voted(vote.id), *tx.ballots.recused_units(vote.id)}
    silent = (unit.id for unit in tx.rolls.of_vote(vote.id) if unit.id not in done)
    return {unit for unit in silent if tx.voters.of_unit(vote, unit)}


def _list_present(tx: Transaction, vote: Vote) -> frozenset[str]:
    """The units that are at the running session; after its planned end, those that were at any session."""
    if vote.meeting_id is None:
        return frozenset()
    running = {session.id for session in tx.sessions.of_meeting(vote.meeting_id) if session.admits(tx.now)}
    marks = tx.attendance.of_meeting(vote.meeting_id)
    present = list_present(mark for mark in marks if not running or mark.session_id in running)
    return find_units(present, tx.organisations.by_id())
