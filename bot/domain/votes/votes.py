"""Votes, their states and results, the units that vote in them, and ballots (RULES §4).

A unit's delegate and alternate can each cast a ballot, and its `Rank` says which of them did. The record is
the verifiable log in which ballots are entered.
"""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.people.delegations import Rank
from bot.domain.profiles import Kind, Profile, Secrecy
from bot.domain.votes.rule import Rule

MIN_TIME_BEFORE_EARLY_CLOSE = timedelta(hours=72)
MAX_OPEN_VOTES = 1000
"""A query limit that is higher than the number of votes that are ever open at once."""
MAX_RECENT_VOTES = 50
"""How many of the latest votes are read for news, menus and typed sentences."""


class VoteState(StrEnum):
    DRAFT = "draft"
    SCHEDULED = "scheduled"
    OPEN = "open"
    SUSPENDED = "suspended"
    """The vote was open in a backup that has been restored, so ballots may be missing."""
    CLOSED = "closed"
    CERTIFIED = "certified"
    """The secretariat, or Plenary on its behalf, has made the result final."""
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
    """One or more options have won."""
    AGREED = "agreed"
    """A consensus call ended without an objection."""
    NOT_AGREED = "not-agreed"
    PUT_TO_VOTE = "put-to-vote"
    """A consensus call had an objection, and was followed by a motion."""
    POLLED = "polled"
    """A straw poll has ended, which decides nothing."""
    VOID = "void"
    """A secret vote had too few ballots to show a result."""


@dataclass(frozen=True, slots=True)
class Unit:
    """Whatever has one vote: an organisation, a seat or a person.

    An organisation forms one unit with all those below it, and the topmost one's delegate votes for them. A
    vote's *roll* is the list of its units, which is fixed when the vote opens.
    """

    id: str
    """It never changes: "o12" is an organisation, "s3" a seat and "m7" a person."""
    name: str


OUTAGE_THRESHOLD = timedelta(minutes=5)
"""If a vote is counted more than this after its deadline, there was an outage."""


@dataclass(frozen=True, slots=True)
class Vote:
    """A vote as stored. Its `rule` gets the roll when the vote opens, and neither changes after that."""

    id: int
    group_id: int
    mover_id: int
    """The member who proposed it."""
    state: VoteState
    rule: Rule
    code: str
    """The verification code of its rule."""
    drafted_at: datetime
    opens_at: datetime | None
    """When it is scheduled to open, if it is."""
    closes_at: datetime
    """The deadline."""
    opened_at: datetime | None = None
    closed_at: datetime | None = None
    meeting_id: int | None = None
    result: Result | None = None
    root: str = ""
    """The size and root hash of the voting record at the opening, as "size:hash". Members are shown it."""
    stamp: str = ""
    """A random code on its buttons and forms, to distinguish it from an earlier vote with the same number.

    Empty for votes that opened before there were stamps.
    """
    is_deadline_chosen: bool | None = None
    """Whether the mover chose the deadline. None for drafts of release 0.1.0, which did not store this."""
    item_id: int | None = None
    """The agenda item during which it opened. None if the vote has an agenda item of its own."""
    has_erased_name: bool = False
    """Whether its question or options have changed because a person's name was erased."""

    @property
    def ended_at(self) -> datetime:
        """The time until which ballots counted. After an outage, `closed_at` is later."""
        # An objection can keep a consensus call open beyond `closes_at`.
        if self.closed_at is None or self.rule.kind is Kind.CONSENSUS:
            return self.closed_at or self.closes_at
        return min(self.closed_at, self.closes_at)

    @property
    def was_counted_late(self) -> bool:
        """Whether an outage delayed the count and may have kept members from voting."""
        return self.closed_at is not None and self.closed_at - self.ended_at > OUTAGE_THRESHOLD


@dataclass(frozen=True, slots=True)
class Ballot:
    """A current or superseded ballot. Each unit has at most one current ballot per rank."""

    unit: str
    rank: Rank
    choice: str
    identity_id: int
    """The account from which it was cast."""
    member_id: int
    cast_at: datetime
    """When it arrived."""
    clicked_at: datetime | None = None
    """When the button was pressed, according to the platform. None for typed ballots and forms."""
    nonce: str = ""
    """Identifies its entry in the record, for the receipt. Empty for the oldest ballots."""

    @property
    def pressed_at(self) -> datetime | None:
        """The time that orders presses: the click time, but never later than the arrival."""
        return None if self.clicked_at is None else min(self.clicked_at, self.cast_at)

    @property
    def is_recorded(self) -> bool:
        """Whether a secretary recorded it, from a letter or in the room. It is then nobody's own vote."""
        return self.member_id == NO_VOTER_ID


NO_VOTER_ID = 0
"""The `member_id` and `identity_id` of a ballot that a secretary recorded."""


def is_open_long_enough(profile: Profile, opens_at: datetime, closes_at: datetime) -> bool:
    """Whether the vote is open at least as long as the profile requires."""
    return closes_at - opens_at >= profile.shortest


MIN_BALLOTS_FOR_FULL_RESULT, MIN_BALLOTS_FOR_OUTCOME = 5, 3
"""How many ballots a secret vote needs to show its result in full, and to show only its outcome."""


class Disclosure(StrEnum):
    """How much of a result is shown: all numbers, only the outcome such as “passed”, or nothing."""

    FULL = "full"
    OUTCOME = "outcome"
    NOTHING = "nothing"


def determine_disclosure(secrecy: Secrecy, ballot_count: int) -> Disclosure:
    """Returns how much of a result may be shown, so that a few ballots do not reveal secret choices."""
    if secrecy is Secrecy.OPEN or ballot_count >= MIN_BALLOTS_FOR_FULL_RESULT:
        return Disclosure.FULL
    return Disclosure.OUTCOME if ballot_count >= MIN_BALLOTS_FOR_OUTCOME else Disclosure.NOTHING


def may_close_early(
    vote: Vote, units_with_delegate: Collection[str], voted_units: Collection[str], now: datetime
) -> bool:
    """Whether a vote may close early. Every unit that has a delegate must have voted."""
    if not vote.rule.early_close or vote.opened_at is None:
        return False
    if now < vote.opened_at + MIN_TIME_BEFORE_EARLY_CLOSE:
        return False
    return bool(units_with_delegate) and set(units_with_delegate) <= set(voted_units)


def can_be_resumed(vote: Vote, now: datetime) -> bool:
    """Whether a suspended vote still has time for people to cast their lost ballots again."""
    return now < vote.closes_at
