"""Applies the result of an election's vote: fills the seats, repeats the vote or opens a run-off.

A vote either ranks several candidates, or is a yes/no vote (`Kind.MOTION`) that confirms one unopposed
candidate. A vote without a result, for example for lack of a quorum, is repeated once. A run-off is a further
vote between candidates who are tied for a seat. The current votes are the election's latest ones. An election
is settled once all its votes are over.

Candidates are identified by their option keys. A ranking is a list of places, best first, in which tied
candidates share a place: `[("a",), ("b", "c")]`. `Candidate.place` is a number instead, which differs even
for tied candidates. Seats go to the best candidates within the cap, which is the most seats that one
organisation may hold.

The figures are the outcome of a count. For a vote between candidates, they are a `Contest`.

`bot.service.after_vote` calls this code when a vote ends. `seals` are the keys that encrypt secret ballots.
"""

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
    """Stores the winners' places after a secret vote with so few ballots that its figures could reveal them.

    The losers get places too only if that reveals nothing: if there is just one loser, or if an earlier vote
    has already ranked all these candidates, as it has before a run-off.
    """
    election = tx.elections.of_vote(vote.id)
    if election is None:
        return
    option_keys = [option.key for option in vote.rule.options]
    earlier_ranking = [candidate.key for candidate in list_ranked_candidates(tx, election, vote)]
    were_ranked = len(earlier_ranking) == len(option_keys)
    winners = contest.count.winners
    ordered_keys = earlier_ranking if were_ranked else option_keys
    losers = [key for key in ordered_keys if key not in winners]
    ranking = [*winners, *losers] if were_ranked or len(losers) == 1 else winners
    candidates = [c for c in tx.elections.list_candidates(election.id) if c.key in option_keys]
    _store_places(tx, election, candidates, [(key,) for key in ranking])


def handle_no_result(tx: Transaction, vote: Vote, seals: Seals) -> bool:
    """Repeats an election's vote that has ended without a result.

    A vote that was itself a repeat is not repeated again. The election is then settled if its other votes are
    over too. Returns False if the vote belongs to no election.
    """
    election = tx.elections.of_vote(vote.id)
    if election is None:
        return False
    is_repeat = tx.vote_history.find_original_id(vote.id) is not None
    if is_repeat:
        _settle_if_over(tx, election, seals)
    else:
        _repeat_vote(tx, vote, seals)
    return True


def _repeat_vote(tx: Transaction, vote: Vote, seals: Seals) -> None:
    rule = vote.rule.for_new_draft()
    shortest_allowed_window = read_profile(tx, vote).shortest
    new_vote = _draft_follow_up_vote(tx, vote, rule, max(REPEAT_VOTING_PERIOD, shortest_allowed_window))
    tx.vote_history.add_rerun(vote.id, new_vote.id)
    tx.vote_history.add_step(vote.id, StepKind.RUN_AGAIN)
    _try_to_open(tx, new_vote, seals)


def _draft_follow_up_vote(tx: Transaction, previous: Vote, rule: Rule, window: timedelta) -> Vote:
    """Drafts a repeat or a run-off, with the group, mover, meeting and agenda item of the previous vote.

    `window` is how long it will be open.
    """
    usual_window = read_profile(tx, previous).window
    vote = tx.votes.add_draft(
        previous.group_id,
        previous.mover_id,
        rule,
        closes_at=tx.now + window,
        opens_at=None,
        meeting_id=previous.meeting_id,
        is_deadline_chosen=window != usual_window,
    )
    tx.vote_history.add_step(vote.id, StepKind.DRAFTED)
    if previous.item_id:
        tx.votes.set_agenda_item(vote.id, previous.item_id)
    return read_vote(tx, vote.id)


def _try_to_open(tx: Transaction, vote: Vote, seals: Seals) -> None:
    """Opens a draft. If that is refused, it notifies the secretariat instead."""
    try:
        open_vote(tx, vote, seals, actor_id=None)
    except Refusal:
        # The refusal must not roll back the closing of the earlier vote. The new vote stays a draft until
        # somebody solves the problem, such as an empty voter list.
        key = Key.ELECTION.of("drafted", vote.id)
        election = expect(tx.elections.of_vote(vote.id))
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
        # The vote is read again, because a recount may have changed its result.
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
    has_recounted = _replace_withdrawn_winners(tx, election, seals)
    if not has_recounted:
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
    # The candidates in this vote who have no seat yet.
    unseated_by_key = {c.key: c for c in all_candidates if c.key in option_keys and not c.seat}
    ranking = _read_ranking(tx, vote, unseated_by_key.values())
    places = [[key for key in place if key in unseated_by_key] for place in ranking]
    _store_places(tx, election, unseated_by_key.values(), places)
    withdrawn_keys = {key for key, candidate in unseated_by_key.items() if has_withdrawn(tx, candidate)}
    remaining = [[key for key in place if key not in withdrawn_keys] for place in places]
    cap = build_cap(tx, election, all_candidates)
    allocation = fill_seats(remaining, unfilled_count, cap)
    seated_keys = option_keys - unseated_by_key.keys()
    _log_seat_calculation(tx, vote, unfilled_count, withdrawn_keys, seated_keys, cap, allocation)
    assign_seats(tx, election, [unseated_by_key[key] for key in allocation.elected])
    if allocation.tied:
        _open_run_off(tx, election, vote, allocation.tied, seals)


def _log_seat_calculation(
    tx: Transaction,
    vote: Vote,
    unfilled_count: int,
    withdrawn_keys: Collection[str],
    seated_keys: Collection[str],
    cap: SeatCap,
    allocation: SeatAllocation,
) -> None:
    """Logs what anybody needs, besides the ranking, to repeat the calculation of who gets a seat."""
    details = {
        # `find_withdrawals` returns the candidates whom the count has left out.
        "rule": "recount" if find_withdrawals(tx, vote).keys else "ranking",
        "seats": unfilled_count,
        "seated": ",".join(sorted(seated_keys)),
        "gone": ",".join(sorted(withdrawn_keys)),
        # Each candidate's organisation ("a=o7" for the one with id 7), and then how many other seats each
        # organisation holds ("o7=1").
        "units": ",".join(f"{key}=o{unit}" for key, unit in sorted(cap.unit_of.items())),
        "held": ",".join(f"o{unit}={number}" for unit, number in sorted(cap.seats_held.items())),
        "elected": ",".join(allocation.elected),
    }
    tx.log.append("seats-filled", Key.VOTE.of(vote.id), details)


def _read_ranking(tx: Transaction, vote: Vote, candidates: Iterable[Candidate]) -> TiedRanking:
    """Returns the vote's ranking from its figures.

    If the figures are secret, it uses the candidates' stored places instead.
    """
    figures = find_shown_figures(tx, vote)
    if isinstance(figures, Contest):
        return list_places(figures.count)
    stored = sorted((c.place, c.key) for c in candidates if c.place is not None)
    return [(key,) for _, key in stored]


def _store_places(
    tx: Transaction, election: Election, candidates: Collection[Candidate], places: TiedRanking
) -> None:
    """Stores each candidate's position in the ranking as `Candidate.place`.

    It stores None for a candidate who is not in `places`.

    The numbers begin after those of the candidates who already have a seat. In a run-off, they begin at the
    position of the tie: candidates who were tied for places 3 and 4 get these two numbers in their new order.
    """
    # In a run-off, the candidates already have places from the earlier count.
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
    """Opens a run-off between tied candidates.

    It is counted by the Scottish rules for the single transferable vote (STV), which settle another tie by
    random draw.
    """
    all_candidates = tx.elections.list_candidates(election.id)
    unfilled_count = len(list_unfilled_seats(election, all_candidates))
    cap = build_cap(tx, election, all_candidates)
    # The run-off is for as many seats as these candidates can fill within the cap.
    ranking_without_ties = [(key,) for key in tied_keys]
    seatable = fill_seats(ranking_without_ties, unfilled_count, cap).elected
    options = tuple(option for option in vote.rule.options if option.key in tied_keys)
    rule = replace(vote.rule.for_new_draft(), options=options, kind=Kind.STV_SCOTTISH, seats=len(seatable))
    window = min(read_profile(tx, vote).window, MAX_RUN_OFF_PERIOD)
    run_off = _draft_follow_up_vote(tx, vote, rule, window)
    tx.elections.add_vote(election.id, run_off.id)
    _try_to_open(tx, run_off, seals)
