"""A consensus call: its objections, and how they stop its clock."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import Enum, auto

from bot.domain.votes.history import Step, StepKind
from bot.domain.votes.votes import Result

SETTLING = timedelta(days=7)
"""Time to withdraw an objection or draft a motion; after that the call is not agreed."""
LEFT = timedelta(hours=48)
"""Minimum time left after the last objection is withdrawn, and after an outage."""
ANSWERING = timedelta(days=5)
"""Time for an objector to react to corrections, from the delivery of the question."""
OUTAGE_REASON = "Plenary was out of service at the deadline."
"""The reason of the extension that Plenary makes by itself. Cards say it in the reader's language."""


class Reaction(Enum):
    """What became of an objection after the corrections that should settle it."""

    KEPT = auto()
    WITHDRAWN = auto()
    LAPSED = auto()


@dataclass(frozen=True, slots=True)
class AnsweredObjection:
    """An objection to minutes that a secretary has answered with corrections."""

    objection: Step
    step: Step
    """the secretary's step"""
    step_number: int
    """its place in the history of the vote, from 1"""
    holds_until: datetime
    """the call does not fail before this time"""
    delivered_at: datetime | None = None
    """when the question reached somebody who may withdraw the objection"""
    reaction: Reaction | None = None

    @property
    def lapses_at(self) -> datetime | None:
        """When silence settles it. The silence of somebody who was never asked does not count."""
        return self.delivered_at + ANSWERING if self.delivered_at and self.reaction is None else None

    def follow(self, step: Step) -> AnsweredObjection:
        """Its state after a later step about the same unit."""
        if self.reaction is not None:
            return self
        if step.kind is StepKind.ASKED and self.delivered_at is None:
            return replace(self, delivered_at=step.at, holds_until=step.at + ANSWERING)
        if step.kind is StepKind.KEPT:  # the secretariat needs time to put the minutes to a vote
            return replace(self, reaction=Reaction.KEPT, holds_until=step.at + LEFT)
        if step.kind is StepKind.WITHDREW:
            return replace(self, reaction=Reaction.LAPSED if is_lapse(step) else Reaction.WITHDRAWN)
        return self


@dataclass(frozen=True, slots=True)
class ConsensusCall:
    closes_at: datetime
    """when the call closes if nobody objects"""
    objections: tuple[Step, ...] = ()
    """current objections, oldest first"""
    stopped_at: datetime | None = None
    returned_at: datetime | None = None
    """when Plenary came back after it had missed the deadline"""
    answers: tuple[AnsweredObjection, ...] = ()
    """all objections that corrections have answered, including those that have ended"""

    @property
    def ends_at(self) -> datetime:
        """When the call ends by itself; an objection replaces the close by its own deadline."""
        if not self.objections:
            return self.closes_at
        deadline = max([self.objections[0].at + SETTLING, *(answer.holds_until for answer in self.answers)])
        return max(deadline, self.returned_at + LEFT) if self.returned_at else deadline

    @property
    def awaited(self) -> tuple[AnsweredObjection, ...]:
        """The answered objections whose authors have not reacted yet."""
        return tuple(answer for answer in self.answers if answer.reaction is None)

    @property
    def unanswered(self) -> tuple[Step, ...]:
        """The objections that corrections can still answer. Each can be answered once."""
        answered = {answer.objection for answer in self.answers}
        return tuple(objection for objection in self.objections if objection not in answered)

    @property
    def blocking(self) -> tuple[Step, ...]:
        """The objections that make the call fail if nobody acts."""
        lapsing = {answer.objection for answer in self.answers if answer.lapses_at}
        return tuple(objection for objection in self.objections if objection not in lapsing)

    @property
    def answers_due_at(self) -> datetime | None:
        """When the last objection lapses; None if one will not."""
        deadlines = [answer.lapses_at for answer in self.answers if answer.lapses_at]
        return max(deadlines) if deadlines and not self.blocking else None

    @property
    def lapsed(self) -> tuple[Step, ...]:
        """The objections that silence has settled."""
        return tuple(answer.objection for answer in self.answers if answer.reaction is Reaction.LAPSED)

    @property
    def result(self) -> Result:
        """The result if the call ended now."""
        return Result.NOT_AGREED if self.objections else Result.AGREED

    def close_if_resumed(self, now: datetime) -> datetime:
        """The new close if the last objection is withdrawn now."""
        left = self.closes_at - (self.stopped_at or now)
        return now + max(left, LEFT)


def list_objections(steps: Iterable[Step]) -> tuple[Step, ...]:
    """The current objections to a consensus call, oldest first; at most one per unit."""
    standing: dict[str, Step] = {}
    for step in steps:
        if step.kind is StepKind.OBJECTED:
            standing.setdefault(step.unit, step)
        elif step.kind is StepKind.WITHDREW:
            standing.pop(step.unit, None)
    return tuple(standing.values())


def is_lapse(step: Step) -> bool:
    return step.kind is StepKind.WITHDREW and step.member_id is None


def _list_answers(steps: Sequence[Step]) -> tuple[AnsweredObjection, ...]:
    objections: dict[str, Step] = {}
    answers: list[AnsweredObjection] = []
    for number, step in enumerate(steps, 1):
        if step.kind is StepKind.OBJECTED:
            objections[step.unit] = step
        elif step.kind is StepKind.ANSWERED:
            answers.append(AnsweredObjection(objections[step.unit], step, number, step.at + SETTLING))
        else:
            answers = [one.follow(step) if one.objection.unit == step.unit else one for one in answers]
    return tuple(answers)


def follows_outage(step: Step) -> bool:
    return step.kind is StepKind.EXTENDED and step.member_id is None and step.reason == OUTAGE_REASON


def replay_call(closes_at: datetime, steps: Sequence[Step]) -> ConsensusCall:
    """The state of a call after these steps, oldest first."""
    stopped_at: datetime | None = None
    for number, step in enumerate(steps, 1):
        if not list_objections(steps[:number]):
            stopped_at = None
        elif stopped_at is None:
            stopped_at = step.at
    returned_at = next((step.at for step in steps if follows_outage(step)), None)
    return ConsensusCall(closes_at, list_objections(steps), stopped_at, returned_at, _list_answers(steps))
