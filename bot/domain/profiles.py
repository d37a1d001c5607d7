"""Vote profiles: the rules for each kind of vote, from the community's file (RULES §4)."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from fractions import Fraction

from bot.domain.spelling import fold_text


class Body(StrEnum):
    """Who votes."""

    PLENARY = "plenary"
    GROUP = "group"
    SEATS = "seats"
    PERSONS = "persons"
    """each representative votes for themselves"""


class Roll(StrEnum):
    """Which members are on the roll of a vote of the plenary."""

    SIGNED_UP = "signed-up"
    """those who have signed up for its meeting"""
    EVERYBODY = "everybody"
    PRESENT = "present"
    """those who are at the meeting when it opens; everybody if nobody is known to be there"""


class BallotForm(StrEnum):
    """What a ballot says about the options."""

    ONE = "one"
    ANY = "any"
    """all options that it approves"""
    ORDER = "order"
    NOTHING = "nothing"
    """there are no ballots"""


class Kind(StrEnum):
    """A kind of vote. Only `domain.counting` knows more about each."""

    MOTION = "motion"
    """yes, no or abstain"""
    PLURALITY = "plurality"
    """one of several options; with several seats, those with the most votes win"""
    APPROVAL = "approval"
    """any number of options"""
    IRV = "irv"
    SCHULZE = "schulze"
    STV = "stv"
    STV_SCOTTISH = "stv-scottish"
    CONSENSUS = "consensus"
    """agreed if nobody objects"""

    @property
    def ballot_form(self) -> BallotForm:
        """What its ballots say."""
        match self:
            case Kind.MOTION | Kind.PLURALITY:
                return BallotForm.ONE
            case Kind.APPROVAL:
                return BallotForm.ANY
            case Kind.CONSENSUS:
                return BallotForm.NOTHING
            case _:
                return BallotForm.ORDER

    @property
    def draws_lots(self) -> bool:
        """Whether the count may need a drawn lot (RULES §5)."""
        return self in (Kind.IRV, Kind.STV, Kind.STV_SCOTTISH)


class QuorumOf(StrEnum):
    NONE = "none"
    CAST = "cast"
    """units with any ballot, abstentions included"""
    DECIDED = "decided"
    """units with a yes or no"""
    NUMBER = "number"
    """a fixed number of units with any ballot"""
    PRESENT = "present"
    """units that are at the meeting, in the room or online"""


class Base(StrEnum):
    """What a threshold is a share of."""

    DECIDED = "decided"
    CAST = "cast"
    """yes, no and abstentions"""
    PRESENT = "present"
    ELIGIBLE = "eligible"


class Secrecy(StrEnum):
    """Who can see a ballot. The ballot shows a sentence for each level."""

    OPEN = "open"
    CONFIDENTIAL = "confidential"
    SEALED = "sealed"


@dataclass(frozen=True, slots=True)
class Share:
    """A share that must be reached (`at_least`) or exceeded. It is exact, so 2/3 is never 0.66."""

    of: Fraction
    at_least: bool

    def is_met(self, part: int, whole: int) -> bool:
        """Whether `part` of `whole` is enough. Nothing is enough if `whole` is 0."""
        if whole == 0:
            return False
        share = Fraction(part, whole)
        return share >= self.of if self.at_least else share > self.of

    def count_needed(self, whole: int) -> int:
        """The smallest part of `whole` that is enough. It may be larger than `whole`."""
        exact = self.of * whole
        if self.at_least:
            return -(-exact.numerator // exact.denominator)
        return exact.numerator // exact.denominator + 1


@dataclass(frozen=True, slots=True)
class Quorum:
    """How many units must vote for a valid result."""

    of: QuorumOf
    share: Share | None = None
    number: int = 0


@dataclass(frozen=True, slots=True)
class Threshold:
    """When a motion passes: a share of a base, and optional further conditions."""

    share: Share
    base: Base = Base.DECIDED
    unanimous: bool = False
    at_most_against: Share | None = None
    """the largest share of eligible units that may vote no"""
    minimum_for: int = 0
    veto: bool = False


MAJORITY = Threshold(Share(Fraction(1, 2), at_least=False))
"""More votes for than against, and no other condition."""


class Unopposed(StrEnum):
    """What happens if there are no more candidates than seats."""

    DECLARED = "declared"
    """they are elected without a vote"""
    CONFIRMED = "confirmed"
    """each needs a vote for or against"""


class Electorate(StrEnum):
    ALL = "all"
    CONSTITUENCY = "constituency"
    """those in the constituency of the seat"""


@dataclass(frozen=True, slots=True)
class ElectionRules:
    """Further rules for an election of seats (RULES §5)."""

    seconders: int = 0
    """how many other organisations must second a candidate"""
    cap: int = 0
    """most elected seats for one organisation; zero for no limit"""
    unopposed: Unopposed = Unopposed.DECLARED
    voters: Electorate = Electorate.ALL


@dataclass(frozen=True, slots=True)
class Profile:
    """The rules for one kind of vote, under a name that the community chose."""

    slug: str
    names: tuple[tuple[str, str], ...]
    """(language, name)"""
    body: Body
    group_kinds: tuple[str, ...]
    kind: Kind
    quorum: Quorum
    threshold: Threshold
    secrecy: Secrecy
    window: timedelta
    """from opening to close"""
    shortest: timedelta
    """the shortest window that a mover can choose"""
    from_meeting: bool = False
    """whether it waits for the meeting's first session if somebody opens it earlier"""
    challenge: timedelta = timedelta(0)
    """time for challenges after the close; zero if the result is final"""
    certified: bool = False
    tie_break: bool = False
    early_close: bool = False
    recorded: bool = False
    entered_in_room: bool = False
    """whether a club's secretary can enter ballots during a meeting, unless it is secret or `recorded`"""
    endorses: bool = False
    joined_for: timedelta = timedelta(days=14)
    """how long a unit must be represented in the group before it is on the roll"""
    seats: int = 1
    """how many options win, unless the mover says otherwise"""
    straw: bool = False
    """whether it is a straw poll: no decision, and interim results are shown"""
    recusal: bool = True
    election: ElectionRules | None = None
    """for elections of seats"""
    people: bool = False
    """whether the members who vote are people, and not organisations"""
    roll: Roll = Roll.SIGNED_UP
    """only for the plenary"""
    closes_when_all_voted: bool = False
    binds_meeting: bool = True
    """whether `shortest` also holds at an item of a meeting. In a club it does only if the file sets it"""

    @property
    def needs_meeting(self) -> bool:
        return self.body is Body.PLENARY and (self.roll is not Roll.EVERYBODY or self.from_meeting)

    def is_called(self, words: str) -> bool:
        return fold_text(words) in map(fold_text, (self.slug, *dict(self.names).values()))
