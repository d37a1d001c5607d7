"""Whether everybody has answered a show of hands, so that it can close early (RULES §4)."""

from __future__ import annotations

from bot.domain.votes.votes import Vote, VoteState
from bot.facts.hall import is_show_of_hands
from bot.ports import Transaction


def is_answered(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote is an open show of hands that waits for nobody."""
    if vote.state is not VoteState.OPEN or not is_show_of_hands(tx, vote):
        return False
    return tx.ballots.turnout(vote.id).cast > 0 and count_awaited(tx, vote) == 0


def count_awaited(tx: Transaction, vote: Vote) -> int:
    """How many units could still vote. Those that stay out, or have nobody to vote, cannot."""
    done = {*tx.ballots.units_that_voted(vote.id), *tx.ballots.recused_units(vote.id)}
    silent = (unit for unit in tx.rolls.of_vote(vote.id) if unit.id not in done)
    return sum(bool(tx.voters.of_unit(vote, unit.id)) for unit in silent)
