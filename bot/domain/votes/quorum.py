"""The quorum of a vote: how many units it needs, and how many are missing."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Protocol

from bot.domain.profiles import Quorum, QuorumOf
from bot.domain.votes.votes import Unit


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


@dataclass(frozen=True, slots=True)
class MeetingQuorum:
    """The rule for the quorum of a club's meeting."""

    quorum: Quorum
    non_voters: frozenset[int]
    """the ids of the organisations that do not count"""


def count_needed(quorum: Quorum, eligible: int) -> int:
    """How many units make the quorum; 0 if there is none."""
    if quorum.of is QuorumOf.NONE:
        return 0
    return quorum.share.count_needed(eligible) if quorum.share else quorum.number


def _count_taking_part(quorum: Quorum, units: Participation) -> int:
    match quorum.of:
        case QuorumOf.DECIDED:
            return units.decided
        case QuorumOf.PRESENT:
            return units.present
        case _:
            return units.cast


def count_missing(quorum: Quorum, units: Participation) -> int:
    """How many more units would have had to take part."""
    return max(0, count_needed(quorum, units.eligible) - _count_taking_part(quorum, units))


def is_quorum_met(quorum: Quorum, units: Participation) -> bool:
    return count_missing(quorum, units) == 0


def count_ballots_to_quorum(quorum: Quorum, eligible: int, cast: int) -> int:
    """How many ballots an open vote still needs; 0 if the quorum can only be known at the close."""
    if quorum.of not in (QuorumOf.CAST, QuorumOf.NUMBER):
        return 0
    return max(0, count_needed(quorum, eligible) - cast)


Past = tuple[frozenset[str], frozenset[str]]
"""For a closed vote: units on its roll, and units that voted."""


def list_usual_voters(units: Iterable[Unit], past: Sequence[Past]) -> list[Unit]:
    """The units that voted in more than half of the past votes in which they could vote."""
    could = {unit: [unit.id in voted for roll, voted in past if unit.id in roll] for unit in units}
    return [unit for unit, voted in could.items() if sum(voted) * 2 > len(voted)]
