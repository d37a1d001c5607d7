"""The routine steps that Plenary takes by itself if the community file says `runs_itself: yes`."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

NOTICE = timedelta(days=1)
"""How long the secretaries can stop a step that makes something final or public."""
TOGETHER = timedelta(hours=12)
"""A notice also names the steps whose own notice would follow within this time."""


class Routine(StrEnum):
    """The subject of the first two is a vote, and that of the others a meeting."""

    OPEN = "open"
    FINAL = "final"
    DRAFT = "draft"
    PUBLISH = "publish"

    @property
    def needs_notice(self) -> bool:
        return self in (Routine.FINAL, Routine.PUBLISH)


@dataclass(frozen=True, slots=True)
class RoutineStep:
    """A step that Plenary will take."""

    routine: Routine
    subject_id: int
    at: datetime
    """the earliest time that the rules allow; a notice can make it later"""


@dataclass(frozen=True, slots=True)
class Notice:
    """The message that has announced a step."""

    routine: Routine
    subject_id: int
    message_id: int
    """the subject of the message, which is that of its first step"""
    announced_at: datetime
