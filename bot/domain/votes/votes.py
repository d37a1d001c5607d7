"""A vote, the units on its roll, and their ballots."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.people.delegations import Rank
from bot.domain.profiles import Kind, Profile, Secrecy
from bot.domain.votes.rule import Rule

OPEN_AT_LEAST = timedelta(hours=72)
"""Minimum time before a vote may close early."""


class VoteState(StrEnum):
    DRAFT = "draft"
    SCHEDULED = "scheduled"
    OPEN = "open"
    SUSPENDED = "suspended"
    """was open when a backup was made that has been restored; ballots may be missing"""
    CLOSED = "closed"
    CERTIFIED = "certified"
    VOID = "void"


UNOPENED_STATES = (VoteState.DRAFT, VoteState.SCHEDULED)
"""Not open yet, so the vote can still change."""

LIVE_STATES = (VoteState.OPEN, VoteState.SUSPENDED)
"""Opened, without a result so far."""

COUNTED_STATES = (VoteState.CLOSED, VoteState.CERTIFIED)
"""Closed with a result."""


class Result(StrEnum):
    PASSED = "passed"
    NOT_PASSED = "not-passed"
    NO_QUORUM = "no-quorum"
    TIED = "tied"
    DECIDED = "decided"
    """options have won"""
    AGREED = "agreed"
    NOT_AGREED = "not-agreed"
    PUT_TO_VOTE = "put-to-vote"
    """a consensus call with an objection, followed by a motion"""
    POLLED = "polled"
    """a straw poll; nothing is decided"""
    VOID = "void"
    """a secret vote with too few ballots to show a result"""


@dataclass(frozen=True, slots=True)
class Unit:
    """A voting unit on a roll. `id` never changes: "o12" is an organisation, "s3" a seat."""

    id: str
    name: str


OUTAGE = timedelta(minutes=5)
"""If a vote is counted later than this after its close, there was an outage."""


@dataclass(frozen=True, slots=True)
class Vote:
    """A vote as stored. `rule` has no units before the opening; after it, roll and rule never change."""

    id: int
    group_id: int
    mover_id: int
    state: VoteState
    rule: Rule
    code: str
    drafted_at: datetime
    opens_at: datetime | None
    closes_at: datetime
    opened_at: datetime | None = None
    closed_at: datetime | None = None
    meeting_id: int | None = None
    result: Result | None = None
    root: str = ""
    """size and root hash of the record at the opening, as shown to members"""
    stamp: str = ""
    """a code on its ballots next to its number; empty for votes that opened before ballots had one"""
    chose_close: bool | None = None
    """whether the mover chose the close; None for drafts of 0.1.0, which did not store it"""
    item_id: int | None = None
    """the item of the agenda during which it opened; None if it has an item of its own"""
    has_erased_name: bool = False
    """whether an erasure has changed its question or options"""

    @property
    def ended_at(self) -> datetime:
        """The time until which ballots counted. After an outage, `closed_at` is later."""
        if self.closed_at is None or self.rule.kind is Kind.CONSENSUS:
            return self.closed_at or self.closes_at
        return min(self.closed_at, self.closes_at)

    @property
    def was_counted_late(self) -> bool:
        """Whether an outage delayed the count and may have kept members from voting."""
        return self.closed_at is not None and self.closed_at - self.ended_at > OUTAGE


@dataclass(frozen=True, slots=True)
class Ballot:
    """A current or superseded ballot. Each unit has at most one current ballot per rank."""

    unit: str
    rank: Rank
    choice: str
    identity_id: int
    member_id: int
    cast_at: datetime
    clicked_at: datetime | None = None
    nonce: str = ""
    """identifies its entry in the record, for the receipt; empty for the oldest ballots"""

    @property
    def pressed_at(self) -> datetime | None:
        """The time that orders presses: the click time, but never later than the arrival."""
        return None if self.clicked_at is None else min(self.clicked_at, self.cast_at)

    @property
    def is_recorded(self) -> bool:
        """Whether a secretary recorded it, from a letter or in the room. It is then nobody's own vote."""
        return self.member_id == NOBODY


NOBODY = 0
"""Member and account of a ballot that the secretary recorded."""


def may_close_after(profile: Profile, opens_at: datetime, closes_at: datetime) -> bool:
    """Whether the vote is open at least as long as the profile requires."""
    return closes_at - opens_at >= profile.shortest


FULL_FROM, OUTCOME_FROM = 5, 3
"""Minimum number of ballots to show a secret result in full, and to show only its outcome."""


class Disclosure(StrEnum):
    FULL = "full"
    OUTCOME = "outcome"
    NOTHING = "nothing"


def determine_disclosure(secrecy: Secrecy, cast: int) -> Disclosure:
    """How much of a result with `cast` ballots may be shown."""
    if secrecy is Secrecy.OPEN or cast >= FULL_FROM:
        return Disclosure.FULL
    return Disclosure.OUTCOME if cast >= OUTCOME_FROM else Disclosure.NOTHING


def may_close_early(vote: Vote, delegated: Collection[str], voted: Collection[str], now: datetime) -> bool:
    """Whether a vote may close early: all `delegated` units, which have a delegate, must have `voted`."""
    if not vote.rule.early_close or vote.opened_at is None or now < vote.opened_at + OPEN_AT_LEAST:
        return False
    return bool(delegated) and set(delegated) <= set(voted)


def can_be_resumed(vote: Vote, now: datetime) -> bool:
    """Whether people would have time to cast their lost ballots again."""
    return now < vote.closes_at
