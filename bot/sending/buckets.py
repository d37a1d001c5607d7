"""The token bucket that limits both the requests that we take and the messages that we send."""

from __future__ import annotations

import math
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Rate:
    """Allows `burst` calls at once, and then `per_second`."""

    burst: float
    per_second: float


@dataclass(slots=True)
class Bucket:
    """Had `tokens` at the time `since`; by default it is full. Times are seconds of a monotonic clock."""

    rate: Rate
    tokens: float = 0.0
    since: float = -math.inf

    def count_tokens(self, now: float) -> float:
        return min(self.rate.burst, self.tokens + (now - self.since) * self.rate.per_second)

    def find_wait(self, now: float, needed: int = 1) -> float:
        """Seconds until it has the `needed` tokens."""
        return max(0.0, (needed - self.count_tokens(now)) / self.rate.per_second)

    def take(self, now: float) -> None:
        """Takes a token. If there is none, later calls wait longer."""
        self.tokens, self.since = self.count_tokens(now) - 1, now
