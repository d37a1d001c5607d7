"""How far a message has come, for one reader and for several."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import Enum

from bot.domain.people.people import Unreachable


class Stage(Enum):
    DELIVERED = "delivered"
    UNDER_WAY = "under way"
    WAITS = "waits"
    """until its reader's hours begin or their pause ends"""
    UNREACHED = "unreached"


@dataclass(frozen=True, slots=True)
class Arrival:
    """How far a message has come. `at` is when it was sent, will be sent or failed."""

    stage: Stage
    at: datetime
    why: Unreachable | None = None
    """why its reader cannot be reached; None if only this message failed"""


@dataclass(frozen=True, slots=True)
class SendingProgress:
    """How far messages to several people have come. Each person counts once."""

    people: int = 0
    sent: int = 0
    waiting: int = 0
    """wait for their daytime"""
    unreached: int = 0

    @property
    def under_way(self) -> bool:
        return self.sent + self.waiting + self.unreached < self.people


def count_arrivals(arrivals: Iterable[Arrival]) -> SendingProgress:
    stages = Counter(arrival.stage for arrival in arrivals)
    return SendingProgress(
        stages.total(), stages[Stage.DELIVERED], stages[Stage.WAITS], stages[Stage.UNREACHED]
    )
