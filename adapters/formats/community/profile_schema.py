"""The pydantic models for a vote profile in a community file, with the checks of its values.

The fields are the file's keys, which docs/community-file.md explains. A field that is None gets its default
in `build.py`. `list_faults` runs once the fields are valid, and yields the conflicts between them. A `Fault`
has a description, a remedy, and the keys that lead to the wrong value.
"""

from collections.abc import Iterator
from datetime import timedelta
from enum import StrEnum
from typing import Annotated

from pydantic import Field, PlainValidator

from adapters.formats.community import values
from adapters.formats.community.values import Duration, Entry, Fault, Name
from bot.domain.community import GroupKind
from bot.domain.profiles import (
    BallotForm,
    Base,
    Body,
    Electorate,
    Kind,
    QuorumOf,
    Roll,
    Secrecy,
    Share,
    Unopposed,
)

MIN_CONSENSUS_WINDOW = timedelta(days=5)
"""The shortest time for which a consensus call can be open."""

_ShareValue = Annotated[Share, PlainValidator(values.parse_share)]
_LimitValue = Annotated[Share, PlainValidator(values.parse_limit)]


class Voters(StrEnum):
    """The values of `who_votes`: who votes in a plenary that has seats."""

    MEMBERS = "members"
    SEATS = "seats"


class QuorumShape(Entry):
    """How many voters must take part for a valid result."""

    of: QuorumOf = QuorumOf.CAST
    """Which voters count: all who cast a ballot (`CAST`), those who vote yes or no, or those present.

    `NUMBER` requires a fixed number of ballots, and `NONE` means that there is no quorum.
    """
    share: _ShareValue | None = None
    number: int = Field(default=0, ge=0, le=100_000)

    def list_faults(self) -> Iterator[Fault]:
        if self.of in {QuorumOf.NONE, QuorumOf.NUMBER} and self.share:
            yield Fault(f"a quorum of `{self.of}` cannot have a share", "remove it", ("share",))
        if self.of is QuorumOf.NUMBER and not self.number:
            yield Fault("the number needed for the quorum is missing", "add `number: 10`", ("of",))
        if self.number and (self.of not in {QuorumOf.NUMBER, QuorumOf.PRESENT} or self.share):
            yield Fault(
                "a number requires `of: number` and cannot be combined with a share", "remove it", ("number",)
            )


class ThresholdShape(Entry):
    """What makes a motion pass."""

    share: _ShareValue = values.MORE_THAN_HALF
    base: Base = Base.DECIDED
    """What `share` is a share of. `DECIDED` means the yes and no votes."""
    unanimous: bool = False
    at_most_against: _LimitValue | None = None
    """The largest share of all eligible voters that can vote no."""
    minimum_for: int = Field(default=0, ge=0, le=100_000)
    """The smallest number of yes votes."""
    veto: bool = False
    """Whether a single no with a reason is enough to reject."""


class ElectionShape(Entry):
    """Additional rules for elections to seats."""

    seconders: int = Field(default=0, ge=0, le=99)
    """How many other organisations must support a candidate."""
    cap: int = Field(default=0, ge=0, le=99)
    """How many elected seats one organisation and its related organisations can have. 0 means no limit."""
    unopposed: Unopposed = Unopposed.DECLARED
    """What happens if there are no more candidates than seats.

    They are either declared elected, or each is confirmed by a vote.
    """
    voters: Electorate = Electorate.ALL
    """Whether everybody votes, or only the seat's constituency, such as one category of organisations."""


class ProfileShape(Entry):
    """The rules of one kind of vote."""

    name: Name
    body: Body
    """Who votes.

    This is the `PLENARY`, the organisations in a `GROUP`, their representatives individually (`PERSONS`), or
    the holders of `SEATS` on a board or council.
    """
    kinds: tuple[GroupKind, ...] = Field(default=(), alias="for")
    """The kinds of group that can use this profile."""
    roll: Roll = Roll.SIGNED_UP
    """Who votes in the plenary: those who have signed up for the meeting, everybody, or those present."""
    kind: Kind = Kind.MOTION
    """The kind of vote.

    It is a yes/no `MOTION`, a consensus call, or a method of choosing among options, such as IRV (instant
    runoff).
    """
    quorum: QuorumShape = QuorumShape()
    threshold: ThresholdShape = ThresholdShape()
    secrecy: Secrecy = Secrecy.OPEN
    """Members see each choice of an `OPEN` vote after it closes.

    The other levels are secret, and `SEALED` ballots are also encrypted.
    """
    window: Duration = timedelta(days=5)
    shortest: Duration | None = None
    """The shortest `window` that a vote's proposer can choose."""
    from_meeting: bool = False
    """Whether a vote that is opened early waits for the meeting's first session."""
    challenge: Duration | None = None
    """How long the result can be challenged before it is made final."""
    certified: bool | None = None
    """Whether the secretariat has to make the result final."""
    tie_break: bool | None = None
    """Whether the chair decides a tie."""
    early_close: bool = False
    """Whether a vote can be closed early once everybody has voted."""
    closes_when_all_voted: bool = False
    recorded: bool = False
    """Whether the secretariat can enter ballots for organisations."""
    entered_in_room: bool = False
    """Whether a club's secretary can enter the ballots of members who are present at a meeting."""
    endorses: bool = False
    """Whether a vote that passes endorses a group's output."""
    joined_for: Duration | None = None
    """How long a member must have been in the group to vote."""
    seats: int = Field(default=1, ge=1, le=99)
    """How many options win."""
    straw: bool = False
    """Whether it is a straw poll, which decides nothing."""
    recusal: bool = True
    """Whether voters can recuse themselves because of a conflict of interest."""
    election: ElectionShape | None = None

    @property
    def is_simple_majority(self) -> bool:
        """Whether it is a motion that needs more than half of yes and no. Only such a motion can tie."""
        threshold = self.threshold
        return (
            self.kind is Kind.MOTION
            and threshold.share == values.MORE_THAN_HALF
            and threshold.base is Base.DECIDED
        )

    @property
    def is_certified(self) -> bool:
        """The value of `certified`. By default, only the formal votes of the plenary are certified."""
        if self.certified is not None:
            return self.certified
        is_formal = self.kind is not Kind.CONSENSUS and not self.straw
        return self.body is Body.PLENARY and is_formal

    def list_faults(self) -> Iterator[Fault]:
        yield from self._check_groups()
        yield from self._check_times()
        yield from self._check_kind()
        yield from self._check_election()
        if self.body is not Body.PLENARY:
            yield from self._check_outside_plenary()
        is_for_plenary = self.body is Body.PLENARY or self.kinds == (GroupKind.PLENARY,)
        if self.endorses and not (is_for_plenary and self.is_certified):
            remedy = "write `for: [plenary]` and `certified: yes`, or remove it"
            yield Fault("only a certified vote of the plenary can endorse", remedy, ("endorses",))
        if self.tie_break and not (self.body is Body.SEATS and self.is_simple_majority):
            what = (
                "a chair can break a tie only in a vote of seats that needs more than 1/2 of "
                "the yes and no votes"
            )
            yield Fault(what, "remove it", ("tie_break",))

    def _check_groups(self) -> Iterator[Fault]:
        kinds = set(self.kinds)
        if GroupKind.INFORMATION in kinds:
            yield Fault("an information-sharing group has no formal votes", "remove `information`", ("for",))
        if self.body is Body.PLENARY and kinds - {GroupKind.PLENARY}:
            yield Fault(
                "`body: plenary` can be used only for the plenary", "write `for: [plenary]`", ("for",)
            )
        if self.body in (Body.GROUP, Body.PERSONS) and GroupKind.PLENARY in kinds:
            yield Fault(
                f"`body: {self.body}` cannot be used for the plenary", "write `for: [working]`", ("for",)
            )

    def _check_times(self) -> Iterator[Fault]:
        if not self.window:
            yield Fault("the vote would close as soon as it opens", "use a window such as `5d`", ("window",))
        elif self.shortest is not None and not timedelta(0) < self.shortest <= self.window:
            what = (
                f"must be longer than 0 and no longer than the window of {values.write_duration(self.window)}"
            )
            yield Fault(what, "shorten it, or lengthen the window", ("shortest",))
        if self.challenge and not self.is_certified:
            yield Fault("only a certified vote can be challenged", "write `certified: yes`", ("challenge",))

    def _check_kind(self) -> Iterator[Fault]:
        is_formal = self.kind is not Kind.CONSENSUS and not self.straw
        if not is_formal and (self.endorses or self.certified or self.secrecy is Secrecy.SEALED):
            what = (
                "a straw poll or consensus call is not a formal vote, so it cannot endorse, be "
                "certified or be sealed"
            )
            yield Fault(what, "remove `endorses`, `certified` and `secrecy: sealed`", ("kind",))
        if self.threshold.veto and self.secrecy is not Secrecy.OPEN:
            what = "a veto shows who cast it and why, so the vote cannot be secret"
            yield Fault(what, "write `secrecy: open`, or remove it", ("threshold", "veto"))
        if self.endorses and self.kind is not Kind.MOTION:
            yield Fault("an endorsement must be a yes/no vote", "write `kind: motion`", ("kind",))
        if self.seats > 1 and self.kind in (Kind.MOTION, Kind.IRV, Kind.CONSENSUS):
            yield Fault(
                f"`kind: {self.kind}` can have only one winner",
                "remove it, or choose another kind",
                ("seats",),
            )
        shortest_window = min(self.shortest or MIN_CONSENSUS_WINDOW, self.window)
        if self.kind is Kind.CONSENSUS and shortest_window < MIN_CONSENSUS_WINDOW:
            remedy = "use `window: 5d` or more, and do not set `shortest` below that"
            yield Fault("a consensus call must stay open for at least 5 days", remedy, ("window",))

    def _check_election(self) -> Iterator[Fault]:
        if self.election is None:
            return
        # `BallotForm.NOTHING` means a vote without ballots, that is, a consensus call.
        if self.kind is Kind.MOTION or self.kind.ballot_form is BallotForm.NOTHING or self.straw:
            remedy = "write `kind: stv-scottish`, or remove it"
            yield Fault("an election must be a choice between candidates", remedy, ("election",))
        if self.election.voters is Electorate.CONSTITUENCY and self.body not in (Body.PLENARY, Body.GROUP):
            what = "only organisations belong to a constituency"
            yield Fault(what, "write `voters: all`", ("election", "voters"))

    def _check_outside_plenary(self) -> Iterator[Fault]:
        """Yields a fault for each setting that this body cannot have, because it is not the plenary."""
        remedy = "write `body: plenary`, or remove it"
        if self.quorum.of is QuorumOf.PRESENT:
            yield Fault("only the plenary counts who is present", remedy, ("quorum", "of"))
        if self.threshold.base is Base.PRESENT:
            yield Fault("only the plenary counts who is present", remedy, ("threshold", "base"))
        if self.roll is not Roll.SIGNED_UP:
            yield Fault("only the plenary can choose its voter list", remedy, ("roll",))
        is_for_group = self.body in (Body.GROUP, Body.PERSONS)
        if is_for_group and self.from_meeting:
            yield Fault("a group's vote cannot be tied to the meeting", remedy, ("from_meeting",))
        if is_for_group and self.is_certified:
            yield Fault("a group's vote is final as soon as it closes", "remove it", ("certified",))
