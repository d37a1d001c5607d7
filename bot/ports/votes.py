"""Values that the store returns about votes, and the keys of sealed votes."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from bot.domain.people.delegations import Rank
from bot.domain.votes.votes import Ballot, Unit, Vote


@dataclass(frozen=True, slots=True)
class Turnout:
    """How many units have voted, including ballots in reserve."""

    cast: int
    eligible: int
    """units on the roll without recused ones"""
    recused: int = 0


@dataclass(frozen=True, slots=True)
class CastingFacts:
    """Everything needed to accept or refuse a ballot, read under the vote's lock."""

    vote: Vote
    now: datetime
    """the database's clock, read after the lock"""
    unit: Unit | None
    """the unit this member may cast for, if it is on the roll"""
    rank: Rank | None
    identity_id: int
    last_click: datetime | None
    current: Ballot | None
    cast_elsewhere: bool
    """whether this person already cast for another unit in this vote"""
    recused: bool = False
    """whether the unit has recused itself"""


@dataclass(frozen=True, slots=True)
class CommittedLot:
    """The numbers a lot is drawn with: the one committed to at the opening, and the one entered since."""

    committed: int
    entered: int | None = None

    @property
    def numbers(self) -> tuple[int, ...]:
        """The numbers in the order in which they form the key."""
        return (self.committed,) if self.entered is None else (self.committed, self.entered)


class KeyLost(Exception):
    """The key of a sealed vote is missing or wrong, so the vote cannot be counted."""


class Seals(Protocol):
    """Seals choices under a vote's key (RULES §4, Secrecy). Every sealed text of a vote is equally long.

    `place` ("o12:delegate") is bound into what is sealed, so that two ballots cannot be exchanged. Closing a
    vote leaves its key alone, for a commit may fail: a duty destroys it once the vote is recorded as over.
    A key that only cannot be reached for now (OSError) is not lost: the vote waits for it.
    """

    def create(self, vote_id: int) -> None:
        """Creates and stores the vote's key, unless there is one."""

    def seal(self, vote_id: int, place: str, choice: str, longest: int) -> str:
        """The choice as ciphertext, padded to `longest` bytes of UTF-8; raises KeyLost."""

    def unseal(self, vote_id: int, place: str, sealed: str) -> str:
        """The choice that was sealed; raises KeyLost."""

    def list_votes(self) -> frozenset[int]:
        """All votes that have a key."""

    def destroy(self, vote_id: int) -> None:
        """Destroys the vote's key, if there is one."""


@dataclass(frozen=True, slots=True)
class ElectionVote:
    """A vote of an election. `candidate_id` is the unopposed candidate whom it is to confirm, if any."""

    vote_id: int
    candidate_id: int | None = None
