"""Works out who may vote for an organisation or a seat (RULES §2, §4).

An organisation votes through its delegate, and a seat through its holder. Either may have an alternate, whose
ballot is a reserve: it counts if the delegate casts none. An organisation appoints its delegate and alternate
for the plenary, and may appoint others for a single group. The organisations “below” it are those that have
it as their parent, directly or indirectly.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple

from bot.domain.groups.groups import Role
from bot.domain.groups.memberships import Membership
from bot.domain.people.organisations import Organisation


class Rank(StrEnum):
    """Whether somebody votes as delegate or alternate.

    The delegate's ballot counts; the other is a reserve.
    """

    DELEGATE = "delegate"
    ALTERNATE = "alternate"


@dataclass(frozen=True, slots=True)
class Delegation:
    """A member's right to vote for an organisation, in the plenary (`group_id` is None) or in one group."""

    id: int
    organisation_id: int
    member_id: int
    rank: Rank
    group_id: int | None
    since: datetime
    until: datetime | None = None
    reference: str = ""
    """The reference number or date of the organisation's authorisation letter, if there is one."""
    awaited: bool = False
    """Whether the member has no account yet. Until they have one, the previous appointee continues."""

    @property
    def is_plenary_delegate(self) -> bool:
        return self.group_id is None and self.rank is Rank.DELEGATE


@dataclass(frozen=True, slots=True)
class Seat:
    """A seat in a group. Its holder ranks as delegate, and `stand_in_id` is their alternate."""

    id: int
    slug: str
    group_id: int
    holder_id: int | None = None
    stand_in_id: int | None = None
    until: datetime | None = None
    """When the term of its current or last holder ends."""


@dataclass(frozen=True, slots=True)
class Voter:
    """Somebody who can vote for a unit, and the rank of their ballot."""

    unit: str
    member_id: int
    rank: Rank
    appointed_rank: Rank
    """The rank of their appointment. It differs from `rank` while an alternate replaces the delegate."""


@dataclass(frozen=True, slots=True)
class VotingPosition:
    """A unit for which a member votes as delegate or seat holder, and their alternate there."""

    unit: str
    group_id: int | None
    """None for the plenary."""
    alternate_id: int | None


class _Appointee(NamedTuple):
    rank: Rank
    member_id: int


def organisation_unit(organisation_id: int) -> str:
    """Returns the unit key of an organisation. The unit includes the organisations below it."""
    return f"o{organisation_id}"


def read_unit_id(unit: str) -> int:
    """Returns the id of a unit's organisation, seat or member: 12 for "o12"."""
    return int(unit[1:])


def seat_unit(seat_id: int) -> str:
    return f"s{seat_id}"


def build_personal_voter(member_id: int) -> Voter:
    """Returns a member as their own unit, for a vote in which each person has a ballot."""
    return Voter(f"m{member_id}", member_id, Rank.DELEGATE, Rank.DELEGATE)


def find_voters(
    unit: str,
    group_id: int,
    *,
    delegations: Iterable[Delegation] = (),
    seats: Iterable[Seat] = (),
    away: Collection[int] = (),
    barred: Collection[int] = (),
) -> tuple[Voter, ...]:
    """Returns everybody who can vote for `unit` in a group: the delegate first, absent members last.

    `delegations` are those in force, for one or more organisations. An organisation that has appointed nobody
    for the group uses its delegates for the plenary. `away` has the ids of the members who are away now.
    `barred` has those of the group's observers and guests, who are left out. If the delegate is away or
    barred, the alternate ranks as delegate.
    """
    appointees = _list_delegated(unit, group_id, delegations) or _list_seated(unit, seats)
    appointees.sort(key=lambda appointee: (appointee.member_id in away, appointee.rank is not Rank.DELEGATE))
    is_delegate_replaced = any(
        rank is Rank.DELEGATE and (member in away or member in barred) for rank, member in appointees
    )
    return tuple(
        Voter(unit, member, rank=Rank.DELEGATE if is_delegate_replaced else rank, appointed_rank=rank)
        for rank, member in appointees
        if member not in barred
    )


def find_voting_units(
    member_id: int,
    group_id: int,
    *,
    delegations: Collection[Delegation] = (),
    seats: Collection[Seat] = (),
    away: Collection[int] = (),
    barred: Collection[int] = (),
) -> tuple[Voter, ...]:
    """Returns the member as a `Voter` for each unit that they can vote for in a group.

    It does not check the roll (the units entitled to take part in a particular vote). Units for which they
    were appointed delegate come first. The keyword arguments are those of `find_voters`.
    """
    units = {organisation_unit(d.organisation_id) for d in delegations if d.member_id == member_id}
    units |= {seat_unit(seat.id) for seat in seats if member_id in (seat.holder_id, seat.stand_in_id)}
    voters: dict[str, Voter] = {}
    for unit in units:
        of_unit = find_voters(unit, group_id, delegations=delegations, seats=seats, away=away, barred=barred)
        for voter in of_unit:
            if voter.member_id == member_id:
                voters.setdefault(unit, voter)

    def sort_key(voter: Voter) -> tuple[bool, str, int]:
        unit_letter = voter.unit[0]
        return voter.appointed_rank is not Rank.DELEGATE, unit_letter, read_unit_id(voter.unit)

    return tuple(sorted(voters.values(), key=sort_key))


def limit_to_group(
    organisation_id: int,
    group_id: int,
    delegations: Collection[Delegation],
    memberships: Sequence[Membership],
) -> list[Delegation]:
    """Returns who votes for an organisation in a private group, as delegations for that group.

    Its delegate and its alternate keep their rank if they are in the group. If the delegate is not, the
    longest-serving representative takes that place. `memberships` are those of the organisation's people who
    may vote in the group, oldest first.
    """
    member_ids = {membership.member_id for membership in memberships}
    for_group = [d for d in delegations if d.group_id == group_id]
    appointed = for_group or [d for d in delegations if d.group_id is None]
    inside = [replace(d, group_id=group_id) for d in appointed if d.member_id in member_ids]
    longest_serving = next((m for m in memberships if m.role is Role.REPRESENTATIVE), None)
    if longest_serving is None or any(d.rank is Rank.DELEGATE for d in inside):
        return inside
    member_id = longest_serving.member_id
    substitute = Delegation(0, organisation_id, member_id, Rank.DELEGATE, group_id, longest_serving.since)
    return [substitute, *(d for d in inside if d.member_id != member_id)]


def list_voting_positions(
    member_id: int, delegations: Collection[Delegation], seats: Iterable[Seat]
) -> tuple[VotingPosition, ...]:
    """Returns a member's positions as delegate, followed by the seats that they hold.

    `delegations` must be all those in force, because they also supply the alternates.
    """
    alternates = {
        (d.organisation_id, d.group_id): d.member_id for d in delegations if d.rank is Rank.ALTERNATE
    }
    as_delegate = [
        VotingPosition(
            organisation_unit(d.organisation_id), d.group_id, alternates.get((d.organisation_id, d.group_id))
        )
        for d in delegations
        if d.member_id == member_id and d.rank is Rank.DELEGATE
    ]
    as_seat_holder = [
        VotingPosition(seat_unit(seat.id), seat.group_id, seat.stand_in_id)
        for seat in seats
        if seat.holder_id == member_id
    ]
    return (*as_delegate, *as_seat_holder)


def has_delegate(organisation_id: int, group_id: int | None, delegations: Iterable[Delegation]) -> bool:
    """Whether an organisation has a delegate for the group, or one for the plenary who votes there too."""
    return any(
        d.organisation_id == organisation_id and d.rank is Rank.DELEGATE and d.group_id in (group_id, None)
        for d in delegations
    )


def list_current_holders(
    rank: Rank, group_id: int | None, delegations: Iterable[Delegation]
) -> tuple[int, ...]:
    """Returns the ids of the members who hold this rank until somebody else is appointed.

    `delegations` are those of one organisation, and `group_id` is None for the plenary. The plenary's
    delegates also act in a group, until the organisation makes its first appointment for that group.
    """
    all_delegations = list(delegations)
    for_group = [d for d in all_delegations if d.group_id == group_id]
    for_plenary = [d for d in all_delegations if d.group_id is None]
    return tuple(d.member_id for d in for_group or for_plenary if d.rank is rank)


@dataclass(frozen=True, slots=True)
class Vacancy:
    """An organisation (`unit`) that has a vote, but no delegate for the plenary."""

    unit: Organisation
    alternate_id: int | None
    """The member who votes until a delegate is appointed."""
    appointer_ids: tuple[int, ...]
    """The delegates of the organisations below it, who may appoint one. The secretariat always may."""


def find_vacancy(unit: Organisation, delegations: Collection[Delegation]) -> Vacancy | None:
    """Returns the unit's vacancy, or None if it has a delegate for the plenary.

    `delegations` include those of the organisations below it.
    """
    if has_delegate(unit.id, group_id=None, delegations=delegations):
        return None
    for_plenary = [d for d in delegations if d.group_id is None]
    alternates = (
        d.member_id for d in for_plenary if d.organisation_id == unit.id and d.rank is Rank.ALTERNATE
    )
    appointer_ids = {
        d.member_id for d in for_plenary if d.organisation_id != unit.id and d.rank is Rank.DELEGATE
    }
    return Vacancy(unit, next(alternates, None), tuple(sorted(appointer_ids)))


def _list_delegated(unit: str, group_id: int, delegations: Iterable[Delegation]) -> list[_Appointee]:
    """Returns the unit's appointees for the group, or otherwise those for the plenary."""
    of_unit = [d for d in delegations if organisation_unit(d.organisation_id) == unit]
    for_group = [d for d in of_unit if d.group_id == group_id]
    for_plenary = [d for d in of_unit if d.group_id is None]
    return [_Appointee(d.rank, d.member_id) for d in for_group or for_plenary]


def _list_seated(unit: str, seats: Iterable[Seat]) -> list[_Appointee]:
    """Returns the seat's holder and alternate. The result is empty if `unit` is no seat."""
    return [
        _Appointee(rank, member)
        for seat in seats
        if seat_unit(seat.id) == unit
        for rank, member in ((Rank.DELEGATE, seat.holder_id), (Rank.ALTERNATE, seat.stand_in_id))
        if member is not None
    ]
