"""The history of a vote as a list of steps, and whether its result is final.

After a vote closes, its result may still need a tie to be broken, by the chair or by a random draw (a “lot”).
If its rule requires it, the result can then be challenged for a while, and is certified, which makes it final
(RULES §4).
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from itertools import chain

from bot.domain.refusal import phrase
from bot.domain.text_limits import check_length
from bot.domain.votes.votes import Result, Vote, VoteState

MAX_STEP_REASON_LENGTH = 1000
"""For a step such as a veto, an objection or an extension.

The limit for a ballot's reason is in `remarks.py`.
"""


class StepKind(StrEnum):
    DRAFTED = "drafted"
    SCHEDULED = "scheduled"
    OPENED = "opened"
    LEFT_OUT = "left-out"
    """The step's member was left off the roll, because they may be the same person as another voter."""
    MARKED_ABSENT = "marked-absent"
    """The step's member was left off the roll, because a secretary had overruled their check-in."""
    LOST_VOTE = "lost-vote"
    """The step's member was left off the roll, because their vote had lately been removed without consent."""
    REPRESENTED = "represented"
    """The step's member holds the unit's proxy in this vote."""
    PROXY_NOT_COUNTED = "proxy-not-counted"
    """The step's member had an entered proxy, which was beyond the limit for those."""
    RECUSED = "recused"
    MERGED = "merged"
    """A unit was removed from the roll, because it was a second profile of another voter."""
    INHERITED = "inherited"
    """After a merge of profiles, the step's member votes for the unit instead of their own."""
    RECORDED = "recorded"
    """A secretary recorded a unit's ballot. The reason refers to the written instruction."""
    VETOED = "vetoed"
    """A unit voted against, which is a veto under this vote's rule."""
    OBJECTED = "objected"
    WITHDREW = "withdrew"
    """An objection was withdrawn. If the step has no member, the objection has lapsed."""
    ANSWERED = "answered"
    """A secretary stated that corrections to the minutes answer the unit's objection."""
    ASKED = "asked"
    """The objector received the question whether those corrections settle the objection."""
    KEPT = "kept"
    """The unit still objects after those corrections."""
    MOVED = "moved"
    """A motion was drafted after an objection to a consensus call. The reason is the motion's number."""
    SUSPENDED = "suspended"
    RESUMED = "resumed"
    EXTENDED = "extended"
    SHORTENED = "shortened"
    CLOSED = "closed"
    TIE_BROKEN = "tie-broken"
    LOT_DRAWN = "lot-drawn"
    STRUCK = "struck"
    """Candidates were struck from the ballots before the winners were announced.

    This step concerns no voter. Its `unit` has the candidates' option keys instead, separated by commas.
    """
    RECOUNTED = "recounted"
    """Like `STRUCK`, but after the winners were announced."""
    CHALLENGED = "challenged"
    UPHELD = "upheld"
    """A challenge succeeded, so the vote is void."""
    DISMISSED = "dismissed"
    """A challenge failed."""
    CERTIFIED = "certified"
    VOIDED = "voided"
    RUN_AGAIN = "run-again"


@dataclass(frozen=True, slots=True)
class Step:
    """An event in a vote's history.

    `member_id` is None if it happened automatically, and `unit` is empty if it concerns no unit.
    """

    kind: StepKind
    at: datetime
    member_id: int | None = None
    unit: str = ""
    reason: str = ""


def check_reason(text: str) -> str:
    """Returns the reason as it will be stored. Refuses one that is too long."""
    too_long = phrase("Your reason is too long ({length} characters). The limit is {limit}.")
    return check_length(
        text,
        MAX_STEP_REASON_LENGTH,
        too_long,
        phrase("Shorten the text, and link to a document for the details."),
    )


RULING_STEPS = (StepKind.UPHELD, StepKind.DISMISSED)
"""The steps that decide the open challenges."""
VOIDING_STEPS = (StepKind.VOIDED, StepKind.UPHELD)
"""The steps that make a vote void.

Plenary voids a vote by itself if the key of the encrypted ballots was lost. That step has no member.
"""


def find_last_step(steps: Sequence[Step], kinds: Container[StepKind]) -> Step | None:
    return next((step for step in reversed(steps) if step.kind in kinds), None)


@dataclass(frozen=True, slots=True)
class Withdrawals:
    """The keys of the candidates who were struck from the ballots of a vote."""

    before: tuple[str, ...] = ()
    """Those who were struck before the winners were announced."""
    after: tuple[tuple[str, ...], ...] = ()
    """Those who were struck later, with one tuple for each recount."""

    @property
    def keys(self) -> tuple[str, ...]:
        return tuple(chain(self.before, *self.after))


def read_withdrawals(steps: Sequence[Step]) -> Withdrawals:
    before = (key for step in steps if step.kind is StepKind.STRUCK for key in step.unit.split(","))
    after = (tuple(step.unit.split(",")) for step in steps if step.kind is StepKind.RECOUNTED)
    return Withdrawals(tuple(before), tuple(after))


def list_vetoes(steps: Iterable[Step], against: Mapping[str, int]) -> dict[str, str]:
    """Returns the reasons of the current vetoes, by unit.

    `against` maps each unit whose current ballot is a no to the member who cast it.
    """
    return {
        step.unit: step.reason
        for step in steps
        if step.kind is StepKind.VETOED and against.get(step.unit) == step.member_id
    }


def list_open_challenges(steps: Iterable[Step]) -> tuple[Step, ...]:
    """Returns the challenges that have no ruling yet, oldest first."""
    pending: list[Step] = []
    for step in steps:
        if step.kind is StepKind.CHALLENGED:
            pending.append(step)
        elif step.kind in RULING_STEPS:
            pending.clear()
    return tuple(pending)


CHAIR_DECISION_PERIOD = timedelta(hours=72)
"""The time for a chair to break a tie, or to enter the number for a random draw."""

_SETTLING_STEPS = (StepKind.CLOSED, StepKind.TIE_BROKEN, StepKind.LOT_DRAWN)
"""The steps that determine a result. The time for challenges starts with the last of them."""


def awaits_random_draw(vote: Vote) -> bool:
    """Whether the vote is closed and its result depends on a random draw that is still to be made."""
    return vote.state is VoteState.CLOSED and vote.result is Result.TIED and vote.rule.kind.may_need_draw


def awaits_chair(vote: Vote) -> bool:
    """Whether the vote is closed with a tie that the chair may break."""
    return vote.state is VoteState.CLOSED and vote.result is Result.TIED and vote.rule.tie_break


def find_chair_deadline(vote: Vote) -> datetime | None:
    """Returns by when the chair must break the tie, or enter the number for the random draw.

    Returns None if neither is needed.
    """
    if vote.closed_at is None or not (awaits_random_draw(vote) or awaits_chair(vote)):
        return None
    return vote.closed_at + CHAIR_DECISION_PERIOD


INCONCLUSIVE_RESULTS = frozenset({Result.NO_QUORUM, Result.VOID})
"""Results that decide nothing: no quorum, or too few ballots to keep them secret."""


def is_final(vote: Vote) -> bool:
    """Whether the result can no longer change."""
    if vote.state is VoteState.CLOSED:
        is_tie_pending = awaits_random_draw(vote) or awaits_chair(vote)
        needs_certification = vote.rule.certified and vote.result not in INCONCLUSIVE_RESULTS
        return not is_tie_pending and not needs_certification
    return vote.state in (VoteState.CERTIFIED, VoteState.VOID)


def may_run_again(vote: Vote, *, is_rerun: bool) -> bool:
    """Whether a vote may be run again. `is_rerun` says that it already repeats an earlier vote.

    A vote that was made void may always run again. After an inconclusive result that is possible only once.
    """
    if vote.opened_at is None:
        return False
    if vote.state is VoteState.VOID:
        return True
    return vote.state is VoteState.CLOSED and vote.result in INCONCLUSIVE_RESULTS and not is_rerun


def find_challenge_deadline(vote: Vote, steps: Iterable[Step]) -> datetime | None:
    """Returns until when the result can be challenged.

    Returns None if there is no result yet, if a tie is pending, or if the result is already final.
    """
    if vote.state is not VoteState.CLOSED or find_chair_deadline(vote) or is_final(vote):
        return None
    settled_times = [step.at for step in steps if step.kind in _SETTLING_STEPS]
    return max(settled_times) + vote.rule.challenge if settled_times else None


class CertificationState(StrEnum):
    """Whether a result can be certified, or why not."""

    READY = "ready"
    NOT_NEEDED = "not-needed"
    """The rule requires no certification, there is no result, or it is already certified."""
    UNSETTLED = "unsettled"
    """The chair's tie-break or a random draw is pending."""
    CHALLENGED = "challenged"
    """A challenge has no ruling yet."""
    CHALLENGEABLE = "challengeable"
    """The time for challenges has not ended."""


def determine_certification_state(vote: Vote, steps: Sequence[Step], now: datetime) -> CertificationState:
    if vote.state is not VoteState.CLOSED or is_final(vote):
        return CertificationState.NOT_NEEDED
    deadline = find_challenge_deadline(vote, steps)
    if deadline is None:
        return CertificationState.UNSETTLED
    if list_open_challenges(steps):
        return CertificationState.CHALLENGED
    return CertificationState.READY if now >= deadline else CertificationState.CHALLENGEABLE
