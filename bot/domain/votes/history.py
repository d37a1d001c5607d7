"""The life of a vote: who did what and why, and what follows from it."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from itertools import chain

from bot.domain.refusal import phrase
from bot.domain.text_limits import check_length
from bot.domain.votes.votes import Result, Vote, VoteState

LONGEST_REASON = 1000
"""For a step such as a veto, an objection or an extension. The reason for a ballot is in remarks.py."""


class StepKind(StrEnum):
    DRAFTED = "drafted"
    SCHEDULED = "scheduled"
    OPENED = "opened"
    RECUSED = "recused"
    RECORDED = "recorded"
    """the secretary recorded a unit's ballot; the reason refers to the written instruction"""
    VETOED = "vetoed"
    """a unit voted against, which is a veto under this rule"""
    OBJECTED = "objected"
    WITHDREW = "withdrew"
    """without a member, the objection has lapsed"""
    ANSWERED = "answered"
    """a secretary has said that her corrections to the minutes answer the unit's objection"""
    ASKED = "asked"
    """the question whether they settle it was delivered"""
    KEPT = "kept"
    """the unit still objects after those corrections"""
    MOVED = "moved"
    """a motion was drafted after an objection to a consensus call; the reason is its number"""
    SUSPENDED = "suspended"
    RESUMED = "resumed"
    EXTENDED = "extended"
    SHORTENED = "shortened"
    CLOSED = "closed"
    TIE_BROKEN = "tie-broken"
    LOT_DRAWN = "lot-drawn"
    STRUCK = "struck"
    """candidates were struck from the ballots before the winners were announced; `unit` lists their keys"""
    RECOUNTED = "recounted"
    """the same after the announcement"""
    CHALLENGED = "challenged"
    UPHELD = "upheld"
    DISMISSED = "dismissed"
    CERTIFIED = "certified"
    VOIDED = "voided"
    RUN_AGAIN = "run-again"


@dataclass(frozen=True, slots=True)
class Step:
    """One step. `member_id` is None if it happened automatically, `unit` is empty if it concerns no unit."""

    kind: StepKind
    at: datetime
    member_id: int | None = None
    unit: str = ""
    reason: str = ""


def check_reason(words: str) -> str:
    """The reason as it will be stored. Refuses one that is too long."""
    too_long = phrase("Your reason is too long ({length} characters). The limit is {limit}.")
    return check_length(
        words, LONGEST_REASON, too_long, phrase("Shorten the text, and link to a document for the details.")
    )


RULINGS = (StepKind.UPHELD, StepKind.DISMISSED)
VOIDING = (StepKind.VOIDED, StepKind.UPHELD)
"""Steps that make a vote void. If the key of sealed ballots was lost, no member did it."""


def find_last_step(steps: Sequence[Step], kinds: Container[StepKind]) -> Step | None:
    return next((step for step in reversed(steps) if step.kind in kinds), None)


@dataclass(frozen=True, slots=True)
class Withdrawals:
    """The keys of the candidates who were struck from the ballots of a vote."""

    before: tuple[str, ...] = ()
    """before the winners were announced"""
    after: tuple[tuple[str, ...], ...] = ()
    """for each recount since then"""

    @property
    def keys(self) -> tuple[str, ...]:
        return tuple(chain(self.before, *self.after))


def read_withdrawals(steps: Sequence[Step]) -> Withdrawals:
    before = (key for step in steps if step.kind is StepKind.STRUCK for key in step.unit.split(","))
    after = (tuple(step.unit.split(",")) for step in steps if step.kind is StepKind.RECOUNTED)
    return Withdrawals(tuple(before), tuple(after))


def list_vetoes(steps: Iterable[Step], against: Mapping[str, int]) -> dict[str, str]:
    """The reasons of current vetoes by unit. `against` has the unit and member of each ballot against."""
    return {
        step.unit: step.reason
        for step in steps
        if step.kind is StepKind.VETOED and against.get(step.unit) == step.member_id
    }


def list_open_challenges(steps: Iterable[Step]) -> tuple[Step, ...]:
    """The challenges without a decision, oldest first."""
    waiting: list[Step] = []
    for step in steps:
        if step.kind is StepKind.CHALLENGED:
            waiting.append(step)
        elif step.kind in RULINGS:
            waiting.clear()
    return tuple(waiting)


CHAIR_DECIDES = timedelta(hours=72)
"""Time for a chair to break a tie or to enter a number for a lot."""

_SETTLING = (StepKind.CLOSED, StepKind.TIE_BROKEN, StepKind.LOT_DRAWN)


def awaits_lot(vote: Vote) -> bool:
    """Whether the vote is closed and its result depends on a lot that is still to be drawn."""
    return vote.state is VoteState.CLOSED and vote.result is Result.TIED and vote.rule.kind.draws_lots


def awaits_chair(vote: Vote) -> bool:
    """Whether the vote is closed with a tie that the chair may break."""
    return vote.state is VoteState.CLOSED and vote.result is Result.TIED and vote.rule.tie_break


def find_chair_deadline(vote: Vote) -> datetime | None:
    """The deadline for the chair's tie-break or number; None if neither is needed."""
    if vote.closed_at is None or not (awaits_lot(vote) or awaits_chair(vote)):
        return None
    return vote.closed_at + CHAIR_DECIDES


WITHOUT_RESULT = frozenset({Result.NO_QUORUM, Result.VOID})
"""Results that decide nothing: no quorum, or too few ballots to keep them secret."""


def is_final(vote: Vote) -> bool:
    """Whether the result can no longer change."""
    if vote.state is VoteState.CLOSED:
        waits = awaits_lot(vote) or awaits_chair(vote)
        return not waits and (not vote.rule.certified or vote.result in WITHOUT_RESULT)
    return vote.state in (VoteState.CERTIFIED, VoteState.VOID)


def may_run_again(vote: Vote, *, is_rerun: bool) -> bool:
    """Whether a vote may be run again. After a missed quorum that is possible only once."""
    if vote.opened_at is None:
        return False
    if vote.state is VoteState.VOID:
        return True
    return vote.state is VoteState.CLOSED and vote.result in WITHOUT_RESULT and not is_rerun


def find_challenge_deadline(vote: Vote, steps: Iterable[Step]) -> datetime | None:
    """The deadline for challenges, counted from the settled result; None without one, or once it is final."""
    if vote.state is not VoteState.CLOSED or find_chair_deadline(vote) or is_final(vote):
        return None
    settled = [step.at for step in steps if step.kind in _SETTLING]
    return max(settled) + vote.rule.challenge if settled else None


class Certificate(StrEnum):
    """Whether a result can be certified, or why not."""

    READY = "ready"
    NOT_NEEDED = "not-needed"
    """the rule needs none, there is no result, or it is already certified"""
    UNSETTLED = "unsettled"
    """waits for a chair or a lot"""
    CHALLENGED = "challenged"
    CHALLENGEABLE = "challengeable"


def determine_certificate(vote: Vote, steps: Sequence[Step], now: datetime) -> Certificate:
    if vote.state is not VoteState.CLOSED or is_final(vote):
        return Certificate.NOT_NEEDED
    until = find_challenge_deadline(vote, steps)
    if until is None:
        return Certificate.UNSETTLED
    if list_open_challenges(steps):
        return Certificate.CHALLENGED
    return Certificate.READY if now >= until else Certificate.CHALLENGEABLE
