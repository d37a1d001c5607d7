"""Vote profiles: the rules for each kind of vote, from the community's file (RULES §4).

“Seat” has two meanings here. In `Body.SEATS` and in elections it is a place on a board, council or committee.
In `Kind` and `Profile.seats`, the number of seats is the number of options that win.
"""

from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from fractions import Fraction

from bot.domain.spelling import fold_text


class Body(StrEnum):
    """Who votes."""

    PLENARY = "plenary"
    GROUP = "group"
    """The organisations that have a representative in the group."""
    SEATS = "seats"
    """The holders of the seats on a board, council or committee."""
    PERSONS = "persons"
    """The representatives in the group, each for themselves."""


class Roll(StrEnum):
    """Which members are on the roll of a vote of the plenary."""

    SIGNED_UP = "signed-up"
    """Those who have signed up for the vote's meeting."""
    EVERYBODY = "everybody"
    PRESENT = "present"
    """Those who are present when the vote opens, or everybody if nobody is known to be present."""


class BallotForm(StrEnum):
    """How a voter chooses among the options."""

    ONE = "one"
    """The ballot names one option."""
    ANY = "any"
    """The ballot names all options that the voter approves."""
    ORDER = "order"
    """The ballot ranks the options."""
    NOTHING = "nothing"
    """There are no ballots, as in a consensus call."""


class Kind(StrEnum):
    """A kind of vote. The details of each are in `bot.domain.counting`, and nowhere else."""

    MOTION = "motion"
    """Voters answer yes or no, or abstain."""
    PLURALITY = "plurality"
    """Voters choose one option. With several seats, the options with the most votes win."""
    APPROVAL = "approval"
    """Voters choose any number of options."""
    IRV = "irv"
    """Instant-runoff voting: a ranking for one seat."""
    SCHULZE = "schulze"
    STV = "stv"
    """Single transferable vote: a ranking for several seats."""
    STV_SCOTTISH = "stv-scottish"
    CONSENSUS = "consensus"
    """The proposal is agreed if nobody objects."""

    @property
    def ballot_form(self) -> BallotForm:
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
    def may_need_draw(self) -> bool:
        """Whether the count may need a random draw to settle a tie (RULES §5)."""
        return self in (Kind.IRV, Kind.STV, Kind.STV_SCOTTISH)


class QuorumOf(StrEnum):
    """Which units count towards the quorum."""

    NONE = "none"
    CAST = "cast"
    """Units with any ballot, including abstentions."""
    DECIDED = "decided"
    """Units that voted yes or no."""
    NUMBER = "number"
    """Units with any ballot, of which a fixed number is needed."""
    PRESENT = "present"
    """Units that are at the meeting, in the room or online."""


class Base(StrEnum):
    """What a threshold is a share of."""

    DECIDED = "decided"
    """The yes and no votes."""
    CAST = "cast"
    """The yes and no votes, and the abstentions."""
    PRESENT = "present"
    """The units at the meeting."""
    ELIGIBLE = "eligible"
    """The units that may vote."""


class Secrecy(StrEnum):
    """Who can see how somebody has voted. The ballot explains the level to the voter."""

    OPEN = "open"
    """Members see each choice after the vote closes."""
    CONFIDENTIAL = "confidential"
    """No member sees a choice, but the people who run the server could."""
    SEALED = "sealed"
    """Choices are encrypted until the vote closes, and are then kept without names."""


@dataclass(frozen=True, slots=True)
class Share:
    """A share that must be reached (`at_least`) or exceeded. It is exact, so 2/3 is never 0.66."""

    of: Fraction
    """The fraction itself, such as 2/3."""
    at_least: bool

    def is_met(self, part: int, whole: int) -> bool:
        """Whether `part` of `whole` is enough. Nothing is enough if `whole` is 0."""
        if whole == 0:
            return False
        share = Fraction(part, whole)
        return share >= self.of if self.at_least else share > self.of

    def count_needed(self, whole: int) -> int:
        """Returns the smallest part of `whole` that is enough. It may be larger than `whole`."""
        exact = self.of * whole
        if self.at_least:
            # Division that rounds up.
            return -(-exact.numerator // exact.denominator)
        return exact.numerator // exact.denominator + 1


@dataclass(frozen=True, slots=True)
class Quorum:
    """How many units must take part for a valid result: a `share` of them, or a fixed `number`."""

    of: QuorumOf
    share: Share | None = None
    number: int = 0


@dataclass(frozen=True, slots=True)
class Threshold:
    """When a motion passes: a share of a base, and optional further conditions."""

    share: Share
    base: Base = Base.DECIDED
    unanimous: bool = False
    """Whether everybody in the base must vote yes."""
    at_most_against: Share | None = None
    """The largest share of the eligible units that may vote no."""
    minimum_for: int = 0
    """The minimum number of yes votes."""
    veto: bool = False
    """Whether a single no rejects the motion."""


MAJORITY = Threshold(Share(Fraction(1, 2), at_least=False))
"""More votes for than against, and no other condition."""


class Unopposed(StrEnum):
    """What happens if there are no more candidates than seats."""

    DECLARED = "declared"
    """The candidates are elected without a vote."""
    CONFIRMED = "confirmed"
    """Each candidate must be confirmed in a yes-or-no vote."""


class Electorate(StrEnum):
    """Who votes in the election for a seat."""

    ALL = "all"
    CONSTITUENCY = "constituency"
    """Only those in the seat's constituency."""


@dataclass(frozen=True, slots=True)
class ElectionRules:
    """Further rules for an election of seats (RULES §5)."""

    seconders: int = 0
    """How many other organisations must second a candidate."""
    cap: int = 0
    """The most elected seats that one organisation may hold. 0 means no limit."""
    unopposed: Unopposed = Unopposed.DECLARED
    voters: Electorate = Electorate.ALL


@dataclass(frozen=True, slots=True)
class Profile:
    """A named set of voting rules from the community file, such as "plenary-motion".

    It says who votes, for how long, and which quorum and majority apply. A `Rule` is one vote's copy of it.
    """

    slug: str
    names: tuple[tuple[str, str], ...]
    """The profile's name, as (language, name) pairs."""
    body: Body
    group_kinds: tuple[str, ...]
    """The kinds of group that can use this profile."""
    kind: Kind
    quorum: Quorum
    threshold: Threshold
    secrecy: Secrecy
    window: timedelta
    """How long a vote is open by default."""
    shortest: timedelta
    """The shortest `window` that the vote's proposer can choose."""
    from_meeting: bool = False
    """Whether voting only begins with the meeting's first session, even if the vote is opened earlier."""
    challenge: timedelta = timedelta(0)
    """How long the result can be challenged after the vote closes. Zero if it is final at once."""
    certified: bool = False
    """Whether the secretariat has to make the result final."""
    tie_break: bool = False
    """Whether the chair decides a tie."""
    early_close: bool = False
    """Whether a vote can be closed early once everybody has voted."""
    recorded: bool = False
    """Whether the secretariat can enter a ballot for an organisation that has sent a written instruction."""
    entered_in_room: bool = False
    """Whether a club's secretary can enter the ballots of members who are present at a meeting.

    It has no effect on secret votes, group votes, or if `recorded` is set.
    """
    endorses: bool = False
    """Whether a vote that passes endorses a group's output."""
    joined_for: timedelta = timedelta(days=14)
    """How long a unit must be represented in the group before it is on the roll."""
    seats: int = 1
    """How many options win, unless the vote's proposer says otherwise."""
    straw: bool = False
    """Whether it is a straw poll, which decides nothing and shows interim results."""
    recusal: bool = True
    """Whether voters can recuse themselves because of a conflict of interest."""
    election: ElectionRules | None = None
    """Further rules, if the vote fills seats."""
    people: bool = False
    """Whether the members who vote are people, and not organisations."""
    roll: Roll = Roll.SIGNED_UP
    """Who is on the roll. It applies only to votes of the plenary."""
    closes_when_all_voted: bool = False
    binds_meeting: bool = True
    """Whether `shortest` also applies to a vote on a meeting's agenda item.

    It is false only for votes of a club's plenary, if the community file does not state `shortest`.
    """

    @property
    def needs_meeting(self) -> bool:
        """Whether a vote must belong to a meeting, because its roll or its start depends on one."""
        return self.body is Body.PLENARY and (self.roll is not Roll.EVERYBODY or self.from_meeting)

    def has_name(self, text: str) -> bool:
        """Whether `text` is the profile's slug or one of its names, ignoring case and accents."""
        return fold_text(text) in map(fold_text, (self.slug, *dict(self.names).values()))
