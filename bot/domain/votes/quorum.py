"""Calculates quorums: how many units must take part in a vote, and how many are missing.

A `Quorum` requires a `share` of the eligible units, or else a fixed `number`. Its `of` says which units
count: those with any ballot (`CAST` and `NUMBER`), those that voted yes or no (`DECIDED`), or those at the
meeting (`PRESENT`).
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Protocol

from bot.domain.meetings.proxies import NO_PROXIES, ProxyRule
from bot.domain.profiles import Quorum, QuorumOf
from bot.domain.votes.votes import Unit


class Participation(Protocol):
    """How many units took part in a vote of any kind.

    `eligible` could vote, `cast` cast any ballot, `decided` did so without abstaining, and `present` were at
    the meeting.
    """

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

    present: int
    eligible: int
    needed: int
    represented: int = 0
    """How many more have a proxy there."""
    counts_represented: bool = True

    @property
    def counted(self) -> int:
        """How many count for the quorum."""
        return self.present + (self.represented if self.counts_represented else 0)

    @property
    def missing(self) -> int:
        return max(0, self.needed - self.counted)


@dataclass(frozen=True, slots=True)
class MeetingQuorum:
    """The rule for the quorum of a club's meeting."""

    quorum: Quorum
    non_voters: frozenset[int]
    """The members who do not count, because they have no vote or cannot sign in any more.

    These are organisation ids, because a club stores each person as an organisation.
    """
    proxies: ProxyRule = NO_PROXIES


def count_needed(quorum: Quorum, eligible: int) -> int:
    """Returns how many units make the quorum, or 0 if no quorum is required."""
    if quorum.of is QuorumOf.NONE:
        return 0
    return quorum.share.count_needed(eligible) if quorum.share else quorum.number


def _count_participants(quorum: Quorum, participation: Participation) -> int:
    match quorum.of:
        case QuorumOf.DECIDED:
            return participation.decided
        case QuorumOf.PRESENT:
            return participation.present
        case _:
            return participation.cast


def count_missing(quorum: Quorum, participation: Participation) -> int:
    """Returns how many more units would have had to take part."""
    return max(0, count_needed(quorum, participation.eligible) - _count_participants(quorum, participation))


def is_quorum_met(quorum: Quorum, participation: Participation) -> bool:
    return count_missing(quorum, participation) == 0


def count_ballots_to_quorum(quorum: Quorum, eligible: int, cast: int) -> int:
    """Returns how many ballots an open vote still needs, or 0 if that can only be known when it closes."""
    if quorum.of not in (QuorumOf.CAST, QuorumOf.NUMBER):
        return 0
    return max(0, count_needed(quorum, eligible) - cast)


PastTurnout = tuple[frozenset[str], frozenset[str]]
"""For a closed vote, the ids of the units on its roll, and of those that voted."""


def list_regular_voters(units: Iterable[Unit], past_votes: Sequence[PastTurnout]) -> list[Unit]:
    """Returns the units that voted in more than half of the past votes in which they could vote."""
    turnout_by_unit = {
        unit: [unit.id in voted for roll, voted in past_votes if unit.id in roll] for unit in units
    }
    return [unit for unit, voted in turnout_by_unit.items() if sum(voted) * 2 > len(voted)]
