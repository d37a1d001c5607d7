"""Leaves a person one place in each open or paused vote when two of their profiles are merged (RULES §4).

A place is a unit on a vote's roll (its voter list) that belongs to one person: their membership of a club,
their seat, or the person themselves. An organisation's vote belongs to no person, so a merge leaves it alone.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from bot.domain.keys import Key
from bot.domain.people.delegations import Rank, build_personal_voter, organisation_unit, seat_unit
from bot.domain.people.people import Member
from bot.domain.profiles import Body
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import takes_proxies
from bot.domain.votes.votes import LIVE_STATES, Vote
from bot.facts.votes import lock_vote, read_consensus_call
from bot.ports import Transaction
from bot.ports.viewed_store import sees_everything


@dataclass(frozen=True, slots=True)
class Places:
    """The units that two profiles have on the roll of a vote."""

    vote: Vote
    of_survivor: Sequence[str]
    of_duplicate: Sequence[str]

    @property
    def units(self) -> tuple[str, ...]:
        return (*self.of_survivor, *self.of_duplicate)


@sees_everything
def lock_places(tx: Transaction, duplicate: Member, survivor: Member) -> list[Places]:
    """Returns the places of both profiles in the live votes. Call it before the profiles are merged.

    The votes stay locked, so that no ballot arrives and no vote closes until the merge is complete.
    """
    vote_ids = sorted(vote.id for vote in tx.votes.list_in_state(states=LIVE_STATES))
    votes = [lock_vote(tx, vote_id) for vote_id in vote_ids]
    found = (Places(v, _list_places(tx, v, survivor), _list_places(tx, v, duplicate)) for v in votes)
    return [places for places in found if places.units and places.vote.state in LIVE_STATES]


def _list_places(tx: Transaction, vote: Vote, member: Member) -> list[str]:
    """Returns a profile's places. One counts even if its owner has left since, because their ballot does."""
    merged = tx.vote_history.read_merged_places(vote.id)
    units = {
        build_personal_voter(member.id).unit,
        merged.inherited.get(member.id),
        *(organisation_unit(o.id) for o in tx.organisations.by_id().values() if o.person_id == member.id),
    }
    # A profile that holds several seats votes for only one of them.
    unit_and_rank = tx.voters.find_unit_of(vote, member.id)
    held_seats = {seat_unit(seat.id) for seat in tx.seats.of_member(member.id) if seat.holder_id == member.id}
    if unit_and_rank and unit_and_rank[0].id in held_seats:
        units.add(unit_and_rank[0].id)
    return [unit for unit in vote.rule.units if unit in units and unit not in merged.removed]


def keep_one_place(tx: Transaction, places: Places, survivor_id: int, actor_id: int) -> None:
    """Removes all of these places but one, and lets the survivor vote for it. Call it after the merge."""
    vote = places.vote
    kept = _choose_place(tx, places)
    # A recused place already counts neither for the quorum nor for the result.
    recused = tx.ballots.list_recused_units(vote.id)
    for unit in places.units:
        if unit != kept and unit not in recused:
            _remove_place(tx, vote, unit, kept, survivor_id, actor_id)
    if vote.rule.body == Body.SEATS:  # the merge has made the survivor the seat's holder
        return
    unit_and_rank = tx.voters.find_unit_of(vote, survivor_id)
    if kept in places.of_duplicate or unit_and_rank is None or unit_and_rank[0].id != kept:
        tx.vote_history.add_step(vote.id, StepKind.INHERITED, survivor_id, kept)


def _choose_place(tx: Transaction, places: Places) -> str:
    """Returns the place with a recusal, the first objection or the latest ballot, or else the survivor's.

    A recusal cannot be undone, and the first objection determines when a consensus call ends. The person's
    own ballot beats one that a secretary has entered, and both beat a proxy's.
    """
    vote = places.vote
    recused = tx.ballots.list_recused_units(vote.id)
    objecting = [objection.unit for objection in read_consensus_call(tx, vote).objections]
    ballots = [ballot for unit in places.units for ballot in tx.ballots.of_unit(vote.id, unit)]
    proxy_rank = Rank.ALTERNATE if takes_proxies(vote.rule) else None
    ballots.sort(
        key=lambda ballot: (ballot.rank is not proxy_rank, not ballot.is_recorded, ballot.cast_at),
        reverse=True,
    )
    preferred = (*sorted(recused), *objecting, *(ballot.unit for ballot in ballots), *places.units)
    return next(unit for unit in preferred if unit in places.units)


def _remove_place(tx: Transaction, vote: Vote, unit: str, kept: str, survivor_id: int, actor_id: int) -> None:
    subject = Key.VOTE.of(vote.id)
    if any(objection.unit == unit for objection in read_consensus_call(tx, vote).objections):
        # The kept place objects too, so the call goes on unchanged and nobody needs a message.
        tx.vote_history.add_step(vote.id, StepKind.WITHDREW, survivor_id, unit)
        tx.log.append("objection-withdrawn", subject, {"unit": unit}, actor_id)
    tx.ballots.supersede_place(vote, unit, kept)
    tx.vote_history.add_step(vote.id, StepKind.MERGED, actor_id, unit)
    # Every verifier counts a vote without its recused units, so the record uses the same kind of entry.
    tx.log.append("unit-recused", subject, {"unit": unit, "cause": "merge"}, actor_id)
