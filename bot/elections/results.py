"""Applies the result of an election's vote: fills the seats, repeats the vote or opens a run-off.

A vote either ranks several candidates, or is a motion that confirms one unopposed candidate. Candidates are
identified by their option keys. A ranking is a list of places, best first, in which tied candidates share a
place. Seats go to the best candidates within the cap, which is the most seats that one organisation may hold.
An election is settled once all its votes are over.

`bot.service.after_vote` calls this code when a vote ends. `seals` are the keys that encrypt secret ballots.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.domain.counting.figures import Contest
from bot.domain.elections.candidates import Candidate, list_unfilled_seats
from bot.domain.elections.elections import MAX_RUN_OFF_PERIOD, REPEAT_VOTING_PERIOD, Election, ElectionState
from bot.domain.elections.seats import SeatAllocation, SeatCap, TiedRanking, fill_seats, list_places
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.profiles import Kind
from bot.domain.refusal import Refusal
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Result, Vote
from bot.elections.cards.notices import ElectionDrafted
from bot.elections.recounts import recount
from bot.elections.seating import (
    assign_seats,
    begin_terms,
    has_finished_voting,
    notify_secretariat_of_winners,
    settle_election,
    unassign_withdrawn_winners,
)
from bot.facts.elections import (
    build_cap,
    has_ranked_candidates,
    has_withdrawn,
    list_counted_votes,
    list_current_votes,
    list_ranked_candidates,
)
from bot.facts.prompts import list_secretary_ids
from bot.facts.vote_figures import find_shown_figures, find_withdrawals
from bot.facts.votes import read_vote
from bot.ports import Transaction
from bot.ports.votes import Seals
from bot.votes.opening import open_vote, read_profile


def store_secret_winners(tx: Transaction, vote: Vote, contest: Contest) -> None:
    """Stores the winners of a secret vote that has so few ballots that its figures cannot be kept.

    The losers are ranked too only if that reveals nothing: if there is just one, or if an earlier vote has
    ranked them all.
    """
    election = tx.elections.of_vote(vote.id)
    if election is None:
        return
    option_keys = [option.key for option in vote.rule.options]
    earlier_ranking = [candidate.key for candidate in list_ranked_candidates(tx, election, vote)]
    were_ranked = len(earlier_ranking) == len(option_keys)
    winners = contest.count.winners
    losers = [key for key in (earlier_ranking if were_ranked else option_keys) if key not in winners]
    ranking = [*winners, *losers] if were_ranked or len(losers) == 1 else winners
    candidates = [c for c in tx.elections.list_candidates(election.id) if c.key in option_keys]
    _store_places(tx, election, candidates, [(key,) for key in ranking])


def handle_no_result(tx: Transaction, vote: Vote, seals: Seals) -> bool:
    """Repeats an election's vote that has no result. If it was already a repeat, the election may be settled.

    Returns False if the vote belongs to no election.
    """
    election = tx.elections.of_vote(vote.id)
    if election is None:
        return False
    if tx.vote_history.find_original_id(vote.id) is None:
        _repeat_vote(tx, vote, seals)
    else:
        _settle_if_over(tx, election, seals)
    return True


def _repeat_vote(tx: Transaction, vote: Vote, seals: Seals) -> None:
    new_vote = _draft_follow_up_vote(
        tx, vote, vote.rule.for_new_draft(), max(REPEAT_VOTING_PERIOD, read_profile(tx, vote).shortest)
    )
    tx.vote_history.add_rerun(vote.id, new_vote.id)
    tx.vote_history.add_step(vote.id, StepKind.RUN_AGAIN)
    _try_to_open(tx, new_vote, seals)


def _draft_follow_up_vote(tx: Transaction, previous: Vote, rule: Rule, window: timedelta) -> Vote:
    """Drafts a repeat or a run-off, with the group, mover, meeting and agenda item of the previous vote.

    `window` is how long it will be open.
    """
    vote = tx.votes.add_draft(
        previous.group_id,
        previous.mover_id,
        rule,
        tx.now + window,
        None,
        previous.meeting_id,
        chose_close=window != read_profile(tx, previous).window,
    )
    tx.vote_history.add_step(vote.id, StepKind.DRAFTED)
    if previous.item_id:
        tx.votes.set_agenda_item(vote.id, previous.item_id)
    return read_vote(tx, vote.id)


def _try_to_open(tx: Transaction, vote: Vote, seals: Seals) -> None:
    """Opens a draft. If that is refused, it notifies the secretariat instead."""
    try:
        open_vote(tx, vote, seals, None)
    except Refusal:
        # The earlier vote must close in any case. The new one stays a draft until the problem is solved, such
        # as an empty list of voters.
        key, election = Key.ELECTION.of("drafted", vote.id), expect(tx.elections.of_vote(vote.id))
        ElectionDrafted(election.id).send(tx, list_secretary_ids(tx), key=key)


def apply_election_result(tx: Transaction, vote: Vote, seals: Seals) -> None:
    """Fills the seats after the final result of an election's vote. It is idempotent."""
    election = tx.elections.of_vote(vote.id)
    if election is None or election.state is not ElectionState.VOTING:
        return
    tx.elections.lock(election.id)
    if vote.id not in {current.id for current in list_current_votes(tx, election)}:
        return
    if vote.rule.kind is Kind.MOTION:
        _confirm_candidate(tx, election, vote)
    elif has_ranked_candidates(vote):
        unassign_withdrawn_winners(tx, election)
        recount(tx, election, vote)
        _fill_by_ranking(tx, election, read_vote(tx, vote.id), seals)
    _settle_if_over(tx, election, seals)


def _settle_if_over(tx: Transaction, election: Election, seals: Seals) -> None:
    """Settles the election if all its votes are over, after replacing any winners who have withdrawn.

    It checks twice, because replacing a winner can open a run-off.
    """
    if has_finished_voting(tx, election):
        _replace_withdrawn_winners(tx, election, seals)
    if has_finished_voting(tx, election):
        settle_election(tx, election)


def _replace_withdrawn_winners(tx: Transaction, election: Election, seals: Seals) -> bool:
    """Refills the seats of winners who have withdrawn since a result became final.

    Returns whether any vote was recounted.
    """
    unassign_withdrawn_winners(tx, election)
    has_recounted = False
    for vote in reversed(list_counted_votes(tx, election)):
        if recount(tx, election, vote):
            has_recounted = True
            _fill_by_ranking(tx, election, read_vote(tx, vote.id), seals)
            # The recount has led to a run-off.
            if not has_finished_voting(tx, election):
                break
    return has_recounted


def seat_winners(tx: Transaction, election_id: int, seals: Seals) -> None:
    """Handles the timer `TERMS_BEGIN`: replaces winners who have withdrawn, and begins the terms.

    If replacing a winner needs a run-off, the election returns to voting instead.
    """
    election = expect(tx.elections.lock(election_id))
    if not _replace_withdrawn_winners(tx, election, seals):
        notify_secretariat_of_winners(tx, election)
        begin_terms(tx, election)
    elif has_finished_voting(tx, election):
        # Settling sets the timer again, and its next run begins the terms.
        settle_election(tx, election)
    else:
        tx.elections.set_state(election.id, ElectionState.VOTING)


def _confirm_candidate(tx: Transaction, election: Election, vote: Vote) -> None:
    """Gives an unopposed candidate a seat if the vote has confirmed them, unless they have withdrawn."""
    candidate = tx.elections.find_candidate_to_confirm(vote.id)
    if candidate and not candidate.seat and vote.result is Result.PASSED and not has_withdrawn(tx, candidate):
        assign_seats(tx, election, [candidate])


def _fill_by_ranking(tx: Transaction, election: Election, vote: Vote, seals: Seals) -> None:
    """Fills the free seats by ranking and cap. Opens a run-off between candidates who are tied for one."""
    all_candidates = tx.elections.list_candidates(election.id)
    unfilled_count = len(list_unfilled_seats(election, all_candidates))
    if not unfilled_count:
        return
    option_keys = {option.key for option in vote.rule.options}
    candidates = {c.key: c for c in all_candidates if c.key in option_keys and not c.seat}
    places = [
        [key for key in place if key in candidates] for place in _read_ranking(tx, vote, candidates.values())
    ]
    _store_places(tx, election, candidates.values(), places)
    withdrawn_keys = {key for key, candidate in candidates.items() if has_withdrawn(tx, candidate)}
    remaining = [[key for key in place if key not in withdrawn_keys] for place in places]
    cap = build_cap(tx, election, all_candidates)
    filling = fill_seats(remaining, unfilled_count, cap)
    _log_seat_calculation(
        tx, vote, unfilled_count, withdrawn_keys, option_keys - candidates.keys(), cap, filling
    )
    assign_seats(tx, election, [candidates[key] for key in filling.elected])
    if filling.tied:
        _open_run_off(tx, election, vote, filling.tied, seals)


def _log_seat_calculation(
    tx: Transaction,
    vote: Vote,
    unfilled_count: int,
    withdrawn_keys: Collection[str],
    seated_keys: Collection[str],
    cap: SeatCap,
    filling: SeatAllocation,
) -> None:
    """Logs what anybody needs, besides the ranking, to repeat the calculation of who gets a seat."""
    details = {
        "rule": "recount" if find_withdrawals(tx, vote).keys else "ranking",
        "seats": unfilled_count,
        "seated": ",".join(sorted(seated_keys)),
        "gone": ",".join(sorted(withdrawn_keys)),
        # Each candidate's organisation, and then how many other seats each organisation holds.
        "units": ",".join(f"{key}=o{unit}" for key, unit in sorted(cap.unit_of.items())),
        "held": ",".join(f"o{unit}={number}" for unit, number in sorted(cap.seats_held.items())),
        "elected": ",".join(filling.elected),
    }
    tx.log.append("seats-filled", Key.VOTE.of(vote.id), details)


def _read_ranking(tx: Transaction, vote: Vote, candidates: Iterable[Candidate]) -> TiedRanking:
    """Returns the vote's ranking from its figures or, if these are secret, from the candidates' stored
    places.
    """
    figures = find_shown_figures(tx, vote)
    if isinstance(figures, Contest):
        return list_places(figures.count)
    stored = sorted((c.place, c.key) for c in candidates if c.place is not None)
    return [(key,) for _, key in stored]


def _store_places(
    tx: Transaction, election: Election, candidates: Collection[Candidate], places: TiedRanking
) -> None:
    """Stores each candidate's position in the ranking, or None if `places` does not include them.

    The numbers begin after those of the candidates who already have a seat. In a run-off, they begin at the
    position of the tie.
    """
    best_place = min((c.place for c in candidates if c.place), default=1)
    last_seated_place = max(
        (c.place for c in tx.elections.list_candidates(election.id) if c.seat and c.place), default=0
    )
    first_place = max(best_place, last_seated_place + 1)
    keys = (key for place in places for key in place)
    place_by_key = {key: number for number, key in enumerate(keys, first_place)}
    for candidate in candidates:
        tx.elections.change_candidate(candidate.id, place=place_by_key.get(candidate.key))


def _open_run_off(
    tx: Transaction, election: Election, vote: Vote, tied_keys: Sequence[str], seals: Seals
) -> None:
    """Opens a run-off between tied candidates. It uses Scottish STV, which settles a tie by random draw."""
    all_candidates = tx.elections.list_candidates(election.id)
    unfilled_count = len(list_unfilled_seats(election, all_candidates))
    # The run-off is for as many seats as these candidates can fill within the cap.
    seatable = fill_seats(
        [(key,) for key in tied_keys], unfilled_count, build_cap(tx, election, all_candidates)
    ).elected
    options = tuple(option for option in vote.rule.options if option.key in tied_keys)
    rule = replace(vote.rule.for_new_draft(), options=options, kind=Kind.STV_SCOTTISH, seats=len(seatable))
    window = min(read_profile(tx, vote).window, MAX_RUN_OFF_PERIOD)
    run_off = _draft_follow_up_vote(tx, vote, rule, window)
    tx.elections.add_vote(election.id, run_off.id)
    _try_to_open(tx, run_off, seals)
