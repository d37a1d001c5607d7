"""Whether a vote can close early, because everybody has answered or after a notice (RULES §4)."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from bot.domain.expecting import expect
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.delegations import Rank
from bot.domain.votes.votes import Vote, VoteState, is_open_long_enough
from bot.facts.entered_ballots import count_entered
from bot.facts.hall import is_show_of_hands
from bot.facts.item_votes import find_running_meeting
from bot.facts.quorum import count_present
from bot.facts.votes import list_silent_units
from bot.ports import Transaction

LAST_MINUTE = timedelta(minutes=1)
"""The notice with which the chair can end a vote in the room."""


def is_answered(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote is an open show of hands that waits for nobody."""
    if vote.state is not VoteState.OPEN or not is_show_of_hands(tx, vote) or count_entered(tx, vote):
        return False
    return tx.ballots.count_turnout(vote.id).cast > 0 and count_awaited(tx, vote) == 0


def can_give_notice(tx: Transaction, vote: Vote) -> bool:
    """Whether the room can end an open vote in a minute, sooner than planned."""
    closes_at = tx.now + LAST_MINUTE
    if vote.state is not VoteState.OPEN or closes_at >= vote.closes_at:
        return False
    if is_show_of_hands(tx, vote):
        profile = expect(tx.community.find_profile(vote.rule.profile))
        return is_open_long_enough(profile, expect(vote.opened_at), closes_at)
    meeting = find_ending_meeting(tx, vote)
    if meeting is None or tx.now < find_earliest_notice(vote):
        return False
    return not count_present(tx, meeting).missing


def find_ending_meeting(tx: Transaction, vote: Vote) -> Meeting | None:
    """The running meeting, if the vote's rule allows it to end the vote."""
    return find_running_meeting(tx, vote) if vote.rule.room_minutes else None


def find_earliest_notice(vote: Vote) -> datetime:
    return expect(vote.opened_at) + timedelta(minutes=vote.rule.room_minutes)


def closes_when_all_voted(tx: Transaction, vote: Vote) -> bool:
    """A vote with an entered ballot stays open, so that its member has time to replace that ballot."""
    return vote.rule.closes_when_all_voted and not count_entered(tx, vote)


def is_complete(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote closes by itself now. An alternate's ballot does not cut the delegate's time short."""
    if vote.state is not VoteState.OPEN or not closes_when_all_voted(tx, vote):
        return False
    turnout = tx.ballots.count_turnout(vote.id)
    if not (turnout.cast or turnout.recused) or any(_list_awaited(tx, vote)):
        return False
    delegated, voted = list_delegated_units(tx, vote)
    return delegated <= voted


def count_awaited(tx: Transaction, vote: Vote) -> int:
    return len([*_list_awaited(tx, vote)])


def _list_awaited(tx: Transaction, vote: Vote) -> Iterator[str]:
    """The units that could still vote. Those that stay out, or have nobody to vote, cannot."""
    return (unit.id for unit in list_silent_units(tx, vote) if tx.voters.of_unit(vote, unit.id))


def list_delegated_units(tx: Transaction, vote: Vote) -> tuple[set[str], set[str]]:
    """The units with a delegate, and the units whose delegate has voted."""
    recused = tx.ballots.list_recused_units(vote.id)
    units = {
        unit.id
        for unit in tx.rolls.of_vote(vote.id)
        if unit.id not in recused and any(r is Rank.DELEGATE for _, r in tx.voters.of_unit(vote, unit.id))
    }
    return units, {ballot.unit for ballot in tx.ballots.list_current(vote.id) if ballot.rank is Rank.DELEGATE}
