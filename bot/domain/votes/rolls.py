"""Who is on the roll of a vote: registered organisations, organisations in a group, or persons."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Protocol

from bot.domain.groups.groups import Membership, Role
from bot.domain.meetings.attendance import list_coming
from bot.domain.meetings.meetings import Meeting, Move, Registration
from bot.domain.meetings.minutes import Minutes, MinutesState
from bot.domain.people.delegations import represent_self
from bot.domain.people.organisations import Organisation, find_ancestors
from bot.domain.profiles import Quorum, QuorumOf
from bot.domain.votes.votes import UNOPENED_STATES, Result, Unit, Vote, VoteState


def unit_of(organisation_id: int, organisations: Mapping[int, Organisation]) -> Organisation:
    """The voting unit of an organisation: its topmost parent."""
    return find_ancestors(organisation_id, organisations)[-1]


def as_unit(organisation: Organisation) -> Unit:
    return Unit(f"o{organisation.id}", organisation.name)


def plenary_roll(
    registrations: Iterable[Registration], organisations: Mapping[int, Organisation]
) -> tuple[Unit, ...]:
    """The organisations that are registered for the meeting and whose class may vote."""
    coming = (organisations[number] for number in list_coming(registrations))
    tops = {unit_of(o.id, organisations).id for o in coming if o.votes and not o.unlisted}
    return _sort_units(organisations[top] for top in tops)


def group_roll(
    memberships: Iterable[Membership],
    organisations: Mapping[int, Organisation],
    now: datetime,
    joined_for: timedelta,
    inactive: Container[int] = (),
) -> tuple[Unit, ...]:
    """Units represented in the group for `joined_for`, except `inactive` ones. Founders need not wait."""
    representatives = _list_representatives(memberships, now, joined_for, inactive)
    tops = {unit_of(m.organisation_id, organisations).id for m in representatives}
    return _sort_units(organisations[top] for top in tops)


def persons_roll(
    memberships: Iterable[Membership],
    names: Mapping[int, str],
    now: datetime,
    joined_for: timedelta,
    inactive: Container[int] = (),
) -> tuple[Unit, ...]:
    """The representatives themselves, under the same conditions."""
    member_ids = {m.member_id for m in _list_representatives(memberships, now, joined_for, inactive)}
    units = (Unit(represent_self(member).unit, names[member]) for member in member_ids)
    return tuple(sorted(units, key=lambda unit: (unit.name.casefold(), int(unit.id[1:]))))


def _list_representatives(
    memberships: Iterable[Membership], now: datetime, joined_for: timedelta, inactive: Container[int]
) -> Iterator[Membership]:
    for membership in memberships:
        long_enough = membership.founder or membership.since <= now - joined_for
        if (
            membership.role is Role.REPRESENTATIVE
            and long_enough
            and membership.organisation_id not in inactive
        ):
            yield membership


def _sort_units(organisations: Iterable[Organisation]) -> tuple[Unit, ...]:
    return tuple(as_unit(o) for o in sorted(organisations, key=lambda o: (o.name.casefold(), o.id)))


Past = tuple[frozenset[str], frozenset[str]]
"""For a closed vote: units on its roll, and units that voted."""


class Participation(Protocol):
    """Numbers of units that took part in a vote of any kind."""

    @property
    def eligible(self) -> int: ...
    @property
    def cast(self) -> int: ...
    @property
    def decided(self) -> int: ...
    @property
    def present(self) -> int: ...


@dataclass(frozen=True, slots=True)
class Gathering:
    """How many voters are at a meeting now, and how many are needed for a decision."""

    here: int
    eligible: int
    needed: int

    @property
    def missing(self) -> int:
        return max(0, self.needed - self.here)


def quorum_needed(quorum: Quorum, eligible: int) -> int:
    """How many units make the quorum; 0 if there is none."""
    if quorum.of is QuorumOf.NONE:
        return 0
    return quorum.share.count_needed(eligible) if quorum.share else quorum.number


def quorum_counted(quorum: Quorum, units: Participation) -> int:
    match quorum.of:
        case QuorumOf.DECIDED:
            return units.decided
        case QuorumOf.PRESENT:
            return units.present
        case _:
            return units.cast


def quorum_missing(quorum: Quorum, units: Participation) -> int:
    """How many more units would have had to take part."""
    return max(0, quorum_needed(quorum, units.eligible) - quorum_counted(quorum, units))


def is_quorum_met(quorum: Quorum, units: Participation) -> bool:
    return quorum_missing(quorum, units) == 0


def ballots_missing(quorum: Quorum, eligible: int, cast: int) -> int:
    """How many ballots an open vote still needs; 0 if the quorum can only be known at the close."""
    if quorum.of not in (QuorumOf.CAST, QuorumOf.NUMBER):
        return 0
    return max(0, quorum_needed(quorum, eligible) - cast)


def usual_voters(units: Iterable[Unit], past: Sequence[Past]) -> list[Unit]:
    """The units that voted in more than half of the past votes in which they could vote."""
    could = {unit: [unit.id in voted for roll, voted in past if unit.id in roll] for unit in units}
    return [unit for unit, voted in could.items() if sum(voted) * 2 > len(voted)]


def move_with_meeting(vote: Vote, move: Move) -> Vote:
    """The vote after its meeting has moved: an opening with the meeting moves too."""
    if vote.opens_at is None or vote.state not in UNOPENED_STATES:
        return vote
    return replace(vote, opens_at=vote.opens_at + move.shift, closes_at=vote.closes_at + move.shift)


def ends_too_early(vote: Vote, meeting: Meeting) -> bool:
    """Whether an open vote of the meeting closes before the meeting begins."""
    return vote.state is VoteState.OPEN and vote.closes_at <= meeting.starts_at


def find_minutes_state(minutes: Minutes, results: Iterable[Result | None]) -> MinutesState:
    """The state of a note. `results` are those of its last call and later motions, None for an open one."""
    if minutes.number is not None:
        return MinutesState.PUBLISHED
    last = Result.VOID
    for result in results:
        if result is None:
            return MinutesState.CIRCULATED
        last = result
    is_agreed = last in (Result.AGREED, Result.PASSED) and minutes.latest.overturns not in minutes.calls[-1:]
    return MinutesState.AGREED if is_agreed else MinutesState.DRAFT
