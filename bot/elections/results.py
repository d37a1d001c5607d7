"""Applies the result of an election's vote: fills the seats, repeats the vote or opens a run-off."""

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
    begin_terms,
    free_seats,
    give_seats,
    has_finished_voting,
    report_seats,
    settle_election,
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
from bot.facts.votes import find_shown_figures, find_withdrawals, read_vote
from bot.ports import Transaction
from bot.ports.votes import Seals
from bot.votes.opening import open_vote, read_profile


def keep_winners(tx: Transaction, vote: Vote, contest: Contest) -> None:
    """Stores the winners of a secret vote that has too few ballots to keep its figures.

    The losers get places only if that reveals nothing: there is one, or an earlier vote has ranked them all.
    """
    election = tx.elections.of_vote(vote.id)
    if election is None:
        return
    options = [option.key for option in vote.rule.options]
    earlier = [candidate.key for candidate in list_ranked_candidates(tx, election, vote)]
    were_ranked = len(earlier) == len(options)
    winners = contest.count.winners
    losers = [key for key in (earlier if were_ranked else options) if key not in winners]
    known = [*winners, *losers] if were_ranked or len(losers) == 1 else winners
    candidates = [c for c in tx.elections.list_candidates(election.id) if c.key in options]
    _store_places(tx, election, candidates, [(key,) for key in known])


def handle_no_result(tx: Transaction, vote: Vote, seals: Seals) -> bool:
    """Repeats the vote of an election once. Returns False for a vote that belongs to no election."""
    election = tx.elections.of_vote(vote.id)
    if election is None:
        return False
    if tx.vote_history.find_original_id(vote.id) is None:
        _reopen(tx, vote, seals)
    else:
        _settle_if_over(tx, election, seals)
    return True


def _reopen(tx: Transaction, vote: Vote, seals: Seals) -> None:
    again = _draft_again(
        tx, vote, vote.rule.for_new_draft(), max(REPEAT_VOTING_PERIOD, read_profile(tx, vote).shortest)
    )
    tx.vote_history.add_rerun(vote.id, again.id)
    tx.vote_history.add_step(vote.id, StepKind.RUN_AGAIN)
    _try_to_open(tx, again, seals)


def _draft_again(tx: Transaction, before: Vote, rule: Rule, window: timedelta) -> Vote:
    vote = tx.votes.add_draft(
        before.group_id,
        before.mover_id,
        rule,
        tx.now + window,
        None,
        before.meeting_id,
        chose_close=window != read_profile(tx, before).window,
    )
    tx.vote_history.add_step(vote.id, StepKind.DRAFTED)
    if before.item_id:
        tx.votes.set_agenda_item(vote.id, before.item_id)
    return read_vote(tx, vote.id)


def _try_to_open(tx: Transaction, vote: Vote, seals: Seals) -> None:
    try:
        open_vote(tx, vote, seals, None)
    except Refusal:
        # The earlier vote is closed in any case. The new one stays a draft until the problem is solved,
        # such as an empty roll.
        key, election = Key.ELECTION.of("drafted", vote.id), expect(tx.elections.of_vote(vote.id))
        ElectionDrafted(election.id).send(tx, list_secretary_ids(tx), key=key)


def apply_result(tx: Transaction, vote: Vote, seals: Seals) -> None:
    """Fills the seats after the final result of an election's vote. Harmless if called twice."""
    election = tx.elections.of_vote(vote.id)
    if election is None or election.state is not ElectionState.VOTING:
        return
    tx.elections.lock(election.id)
    if vote.id not in {current.id for current in list_current_votes(tx, election)}:
        return
    if vote.rule.kind is Kind.MOTION:
        _confirm_candidate(tx, election, vote)
    elif has_ranked_candidates(vote):
        free_seats(tx, election)
        recount(tx, election, vote)
        _fill_by_ranking(tx, election, read_vote(tx, vote.id), seals)
    _settle_if_over(tx, election, seals)


def _settle_if_over(tx: Transaction, election: Election, seals: Seals) -> None:
    if has_finished_voting(tx, election):
        _replace_withdrawn(tx, election, seals)
    if has_finished_voting(tx, election):
        settle_election(tx, election)


def _replace_withdrawn(tx: Transaction, election: Election, seals: Seals) -> bool:
    """Fills the seats of those who have withdrawn since a result became final. Returns whether it counted."""
    free_seats(tx, election)
    has_counted = False
    for vote in reversed(list_counted_votes(tx, election)):
        if recount(tx, election, vote):
            has_counted = True
            _fill_by_ranking(tx, election, read_vote(tx, vote.id), seals)
            if not has_finished_voting(tx, election):
                break
    return has_counted


def seat_winners(tx: Transaction, election_id: int, seals: Seals) -> None:
    """Replaces the winners who have withdrawn, and begins the terms unless that needs a run-off."""
    election = expect(tx.elections.lock(election_id))
    if not _replace_withdrawn(tx, election, seals):
        report_seats(tx, election)
        begin_terms(tx, election)
    elif has_finished_voting(tx, election):
        settle_election(tx, election)  # it sets this timer again, which then begins the terms
    else:
        tx.elections.set_state(election.id, ElectionState.VOTING)


def _confirm_candidate(tx: Transaction, election: Election, vote: Vote) -> None:
    candidate = tx.elections.find_candidate_to_confirm(vote.id)
    if candidate and not candidate.seat and vote.result is Result.PASSED and not has_withdrawn(tx, candidate):
        give_seats(tx, election, [candidate])


def _fill_by_ranking(tx: Transaction, election: Election, vote: Vote, seals: Seals) -> None:
    """Fills the free seats by ranking and cap. Opens a run-off between candidates who are tied for one."""
    all_candidates = tx.elections.list_candidates(election.id)
    left = len(list_unfilled_seats(election, all_candidates))
    if not left:
        return
    options = {option.key for option in vote.rule.options}
    candidates = {c.key: c for c in all_candidates if c.key in options and not c.seat}
    places = [
        [key for key in place if key in candidates] for place in _find_places(tx, vote, candidates.values())
    ]
    _store_places(tx, election, candidates.values(), places)
    gone = {key for key, candidate in candidates.items() if has_withdrawn(tx, candidate)}
    remaining = [[key for key in place if key not in gone] for place in places]
    cap = build_cap(tx, election, all_candidates)
    filling = fill_seats(remaining, left, cap)
    _log_seats(tx, vote, left, gone, options - candidates.keys(), cap, filling)
    give_seats(tx, election, [candidates[key] for key in filling.elected])
    if filling.tied:
        _open_run_off(tx, election, vote, filling.tied, seals)


def _log_seats(
    tx: Transaction,
    vote: Vote,
    seats: int,
    gone: Collection[str],
    seated: Collection[str],
    cap: SeatCap,
    filling: SeatAllocation,
) -> None:
    """Logs what anybody needs, besides the ranking, to repeat the calculation."""
    details = {
        "rule": "recount" if find_withdrawals(tx, vote).keys else "ranking",
        "seats": seats,
        "seated": ",".join(sorted(seated)),
        "gone": ",".join(sorted(gone)),
        "units": ",".join(f"{key}=o{unit}" for key, unit in sorted(cap.unit_of.items())),
        "held": ",".join(f"o{unit}={number}" for unit, number in sorted(cap.seats_held.items())),
        "elected": ",".join(filling.elected),
    }
    tx.log.append("seats-filled", Key.VOTE.of(vote.id), details)


def _find_places(tx: Transaction, vote: Vote, candidates: Iterable[Candidate]) -> TiedRanking:
    counts = find_shown_figures(tx, vote)
    if isinstance(counts, Contest):
        return list_places(counts.count)
    stored = sorted((c.place, c.key) for c in candidates if c.place is not None)
    return [(key,) for _, key in stored]


def _store_places(
    tx: Transaction, election: Election, candidates: Collection[Candidate], places: TiedRanking
) -> None:
    """Replaces the places of a vote's candidates. They begin after the seated, or at a run-off's tie."""
    best = min((c.place for c in candidates if c.place), default=1)
    last_seated = max(
        (c.place for c in tx.elections.list_candidates(election.id) if c.seat and c.place), default=0
    )
    first = max(best, last_seated + 1)
    keys = (key for place in places for key in place)
    numbers = {key: number for number, key in enumerate(keys, first)}
    for candidate in candidates:
        tx.elections.change_candidate(candidate.id, place=numbers.get(candidate.key))


def _open_run_off(tx: Transaction, election: Election, vote: Vote, tied: Sequence[str], seals: Seals) -> None:
    """Opens a run-off between tied candidates. Its method settles ties by lot."""
    all_candidates = tx.elections.list_candidates(election.id)
    left = len(list_unfilled_seats(election, all_candidates))
    seated = fill_seats([(key,) for key in tied], left, build_cap(tx, election, all_candidates)).elected
    options = tuple(option for option in vote.rule.options if option.key in tied)
    rule = replace(vote.rule.for_new_draft(), options=options, kind=Kind.STV_SCOTTISH, seats=len(seated))
    window = min(read_profile(tx, vote).window, MAX_RUN_OFF_PERIOD)
    run_off = _draft_again(tx, vote, rule, window)
    tx.elections.add_vote(election.id, run_off.id)
    _try_to_open(tx, run_off, seals)
