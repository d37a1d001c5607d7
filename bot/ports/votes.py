"""Values that the store returns about votes, and the interface for encrypting secret ballots.

A ballot's rank says whether the unit's delegate or its alternate cast it. A sealed vote is one whose choices
are stored encrypted.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from bot.domain.people.delegations import Rank
from bot.domain.votes.votes import Ballot, Unit, Vote


@dataclass(frozen=True, slots=True)
class Turnout:
    """How many units have voted. A unit counts even if only its alternate has cast a reserve ballot."""

    cast: int
    eligible: int
    """The units on the roll, except those that have recused themselves or that a merge has removed."""
    recused: int = 0


@dataclass(frozen=True, slots=True)
class CastingFacts:
    """Everything needed to accept or refuse a ballot, read under the vote's lock."""

    vote: Vote
    now: datetime
    """The database's clock, read after the lock was taken."""
    unit: Unit | None
    """The unit for which the member may vote; None if none of theirs is on the roll."""
    rank: Rank | None
    identity_id: int
    """The id of the account from which the member votes."""
    last_click: datetime | None
    """When this account last pressed a button in this vote. An older press that arrives late is ignored."""
    current: Ballot | None
    """The ballot that is already stored for this unit and rank."""
    has_voted_for_other_unit: bool
    is_recused: bool = False
    """Whether the unit has recused itself."""
    has_account_limit: bool = False
    """Whether the member can take part in this vote only from certain accounts."""


@dataclass(frozen=True, slots=True)
class RandomDrawSeed:
    """The numbers that determine a vote's random draw, which anybody can repeat (RFC 3797)."""

    committed: int
    """The random number to which Plenary committed itself when the vote opened."""
    entered: int | None = None
    """The number that the chair entered later, if any."""

    @property
    def numbers(self) -> tuple[int, ...]:
        """The numbers in the order in which they form the key of the draw."""
        return (self.committed,) if self.entered is None else (self.committed, self.entered)


class KeyLost(Exception):
    """The key of a sealed vote is missing or wrong, so the vote cannot be counted."""


class Seals(Protocol):
    """Encrypts the choices of a sealed vote with a key of that vote (RULES §4, Secrecy).

    All ciphertexts of a vote are equally long. `place` is the ballot's unit and rank, such as "o12:delegate".
    It is bound into the ciphertext, so that two ballots cannot be exchanged.

    Closing a vote does not destroy its key, because the commit may fail. A background job destroys it once
    the vote is recorded as over. A key that is only temporarily unavailable (`OSError`) is not lost: the vote
    waits for it.
    """

    def create(self, vote_id: int) -> None:
        """Creates and stores the vote's key, unless there is one."""

    def seal(self, vote_id: int, place: str, choice: str, longest: int) -> str:
        """Returns the encrypted choice, padded to `longest` bytes of UTF-8. May raise `KeyLost`."""

    def unseal(self, vote_id: int, place: str, sealed: str) -> str:
        """Returns the decrypted choice. May raise `KeyLost`."""

    def list_votes(self) -> frozenset[int]:
        """Returns the ids of all votes that have a key."""

    def destroy(self, vote_id: int) -> None:
        """Destroys the vote's key, if there is one."""

    def hash_address(self, address: str) -> str:
        """Returns a keyed hash of an email address. That key is also kept outside the database."""


@dataclass(frozen=True, slots=True)
class ElectionVote:
    """A vote of an election. `candidate_id` is the unopposed candidate whom it is to confirm, if any."""

    vote_id: int
    candidate_id: int | None = None
