"""A consensus call: its objections, and how they stop its clock."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.votes.history import Step, StepKind
from bot.domain.votes.votes import Result

SETTLING = timedelta(days=7)
"""Time to withdraw an objection or draft a motion; after that the call is not agreed."""
LEFT = timedelta(hours=48)
"""Minimum time left after the last objection is withdrawn, and after an outage."""
OUTAGE_REASON = "Plenary was out of service at the deadline."
"""The reason of the extension that Plenary makes by itself. Cards say it in the reader's language."""


@dataclass(frozen=True, slots=True)
class ConsensusCall:
    closes_at: datetime
    """when the call closes if nobody objects"""
    objections: tuple[Step, ...] = ()
    """current objections, oldest first"""
    stopped_at: datetime | None = None
    returned_at: datetime | None = None
    """when Plenary came back after it had missed the deadline"""

    @property
    def ends_at(self) -> datetime:
        """When the call ends by itself; an objection replaces the close by its own deadline."""
        if not self.objections:
            return self.closes_at
        deadline = self.objections[0].at + SETTLING
        return max(deadline, self.returned_at + LEFT) if self.returned_at else deadline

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
    return ConsensusCall(closes_at, list_objections(steps), stopped_at, returned_at)
