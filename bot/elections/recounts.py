"""Counts the ballots of an election without the candidates who have withdrawn (RULES §5)."""

from __future__ import annotations

from collections.abc import Sequence

from bot.domain.counting.figures import Contest, determine_result
from bot.domain.elections.candidates import list_unfilled_seats
from bot.domain.elections.elections import Election
from bot.domain.elections.seats import fill_seats, list_places
from bot.domain.keys import Key
from bot.domain.votes.history import StepKind, awaits_random_draw, is_final
from bot.domain.votes.votes import Disclosure, Vote
from bot.facts import votes as facts
from bot.facts.elections import build_cap, has_ranked_candidates, list_withdrawn_option_keys
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.votes.notifying import send_result


def strike_withdrawn(tx: Transaction, vote: Vote) -> bool:
    """Takes withdrawn candidates out of a count that has no winners yet. Returns whether there were any."""
    keys = _list_to_strike(tx, vote)
    if keys:
        tx.vote_history.add_step(vote.id, StepKind.STRUCK, unit=",".join(keys))
        tx.log.append("candidates-struck", Key.VOTE.of(vote.id), {"without": ",".join(keys)})
    return bool(keys)


def _list_to_strike(tx: Transaction, vote: Vote) -> list[str]:
    """The withdrawn candidates who are still in the count.

    Empty if nobody would be left, or if few secret ballots were cast: a second outcome could reveal them.
    """
    withdrawn = list_withdrawn_option_keys(tx, vote)
    if not 0 < len(withdrawn) < len(vote.rule.options):
        return []
    if facts.find_disclosure(tx, vote) is not Disclosure.FULL:
        return []
    struck = facts.find_withdrawals(tx, vote).keys
    return [key for key in withdrawn if key not in struck]


def follow_withdrawal(tx: Transaction, election: Election, vote_id: int) -> None:
    """Updates the count of a vote that has closed and is not final."""
    vote = facts.lock_vote(tx, vote_id)
    if not awaits_random_draw(vote):
        if not is_final(vote):
            recount(tx, election, vote)
    elif strike_withdrawn(tx, vote):
        figures = facts.calculate_figures(tx, vote)
        if isinstance(figures, Contest) and not figures.needs_draw:
            tx.timers.ensure_due_by(Key.VOTE.of(vote.id, "lot"), TimerKind.VOTE_LOT, vote.id, tx.now)


def recount(tx: Transaction, election: Election, vote: Vote) -> bool:
    """Counts an announced result again if a withdrawal affects a seat. Returns whether it did."""
    keys = _list_to_strike(tx, vote) if has_ranked_candidates(vote) else []
    if not keys or not _affects_seat(tx, election, vote, keys):
        return False
    tx.vote_history.add_step(vote.id, StepKind.RECOUNTED, unit=",".join(keys))
    result = determine_result(vote.rule, facts.calculate_figures(tx, vote))
    tx.votes.set_state(vote.id, vote.state, result)
    tx.log.append("vote-recounted", Key.VOTE.of(vote.id), {"without": ",".join(keys), "result": result.value})
    send_result(tx, facts.read_vote(tx, vote.id))
    return True


def _affects_seat(tx: Transaction, election: Election, vote: Vote, keys: Sequence[str]) -> bool:
    """Whether one of these candidates has won, is tied for a seat, or would come in under the cap."""
    figures = facts.calculate_figures(tx, vote)
    if not isinstance(figures, Contest):
        return False
    candidates = tx.elections.list_candidates(election.id)
    seated = {candidate.key for candidate in candidates if candidate.seat}
    places = [[key for key in place if key not in seated] for place in list_places(figures.count)]
    left = len(list_unfilled_seats(election, candidates))
    filling = fill_seats(places, left, build_cap(tx, election, candidates))
    return not {*figures.count.winners, *filling.elected, *filling.tied}.isdisjoint(keys)
