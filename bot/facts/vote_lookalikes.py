"""Gives the profiles that may belong to one person a single place in a new vote (RULES §4).

A place is a unit on a vote's roll (its voter list) that belongs to one person: their membership of a club, or
the person themselves. The votes of organisations and seats are not affected.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from bot.domain.people.delegations import build_personal_voter, organisation_unit
from bot.domain.people.people import Member
from bot.domain.votes.votes import Unit
from bot.facts.closed_accounts import can_still_sign_in
from bot.facts.lookalikes import list_pairs
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class SecondProfile:
    """A member whose `unit` is left off the roll, because they may be the person who votes as `kept`."""

    member_id: int
    unit: Unit
    kept: Unit


def drop_second_profiles(tx: Transaction, units: Sequence[Unit]) -> tuple[Unit, ...]:
    left_out = {second.unit for second in find_second_profiles(tx, units)}
    return tuple(unit for unit in units if unit not in left_out)


def find_second_profiles(tx: Transaction, units: Sequence[Unit]) -> list[SecondProfile]:
    """Returns the lookalikes who get no place on a roll that would otherwise have these units."""
    units_by_id = {unit.id: unit for unit in units}
    places: dict[int, Unit] = {}
    circles: defaultdict[int, set[int]] = defaultdict(set)  # all who are linked to a member through pairs
    for pair in list_pairs(tx):
        known = _find_place(tx, pair.known, units_by_id)
        newcomer = _find_place(tx, pair.newcomer, units_by_id)
        if known and newcomer:
            places |= {pair.known.id: known, pair.newcomer.id: newcomer}
            circle = {pair.known.id, pair.newcomer.id, *circles[pair.known.id], *circles[pair.newcomer.id]}
            circles.update(dict.fromkeys(circle, circle))

    voter_ids: list[int] = []
    second_profiles: list[SecondProfile] = []
    for member_id in _sort_by_priority(tx, places):
        linked_ids = (voter_id for voter_id in voter_ids if voter_id in circles[member_id])
        same_id = next((other for other in linked_ids if not tx.people.are_different(member_id, other)), None)
        if same_id is None:
            voter_ids.append(member_id)
        else:
            second_profiles.append(SecondProfile(member_id, places[member_id], places[same_id]))
    return second_profiles


def _find_place(tx: Transaction, member: Member, units_by_id: dict[str, Unit]) -> Unit | None:
    # A club's member votes as an organisation of their own or as a person, depending on the vote.
    if tx.community.is_club and member.organisation_id is not None:
        membership = units_by_id.get(organisation_unit(member.organisation_id))
        if membership:
            return membership
    return units_by_id.get(build_personal_voter(member.id).unit)


def _sort_by_priority(tx: Transaction, member_ids: Iterable[int]) -> list[int]:
    """Puts the members with an account that works first, and among equals the oldest profile."""

    def rank(member_id: int) -> tuple[bool, bool, int]:
        has_open_account = any(not account.is_closed for account in tx.accounts.of_member(member_id))
        return not can_still_sign_in(tx, member_id), not has_open_account, member_id

    return sorted(member_ids, key=rank)
