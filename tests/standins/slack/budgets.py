"""Slack's rate limits, and faults that a test requests."""

import math
from collections.abc import Callable
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Tier:
    """Allowed calls per minute for a method and workspace, and how many at once."""

    per_minute: float
    burst: int


TIER_1, TIER_2, TIER_3, TIER_4 = Tier(1, 5), Tier(20, 20), Tier(50, 50), Tier(100, 100)
SPECIAL = Tier(600, 600)
PER_CHANNEL = Tier(60, 5)  # chat.postMessage: one per second and channel, with short bursts
PER_WORKSPACE = Tier(300, 300)  # the unpublished limit for a workspace, "several hundred a minute"


class Budgets:
    """Token buckets for any keys. `clock` returns seconds and may be a test's own."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._buckets: dict[tuple[str, ...], tuple[float, float]] = {}
        self._own: dict[str, Tier] = {}

    def set(self, method: str, tier: Tier) -> None:
        """Changes a limit, for example for apps outside the Marketplace."""
        self._own[method] = tier

    def take(self, tier: Tier, *key: str) -> int:
        """Returns 0 if the call is allowed, otherwise the full seconds to wait."""
        tier, now = self._own.get(key[0], tier), self._clock()
        left, since = self._buckets.get(key, (float(tier.burst), now))
        left = min(float(tier.burst), left + max(0.0, now - since) * tier.per_minute / 60)
        if left < 1:
            self._buckets[key] = (left, now)
            return max(1, math.ceil((1 - left) * 60 / tier.per_minute - 1e-6))
        self._buckets[key] = (left - 1, now)
        return 0


@dataclass(slots=True)
class Fault:
    """An HTTP status, an error or no answer for some calls. With `accept` the work is done anyway."""

    method: str
    times: int
    team: str | None = None
    status: int | None = None
    retry_after: int = 1
    error: str | None = None
    hang: float | None = None
    accept: bool = False


class Faults:
    def __init__(self) -> None:
        self._ordered: list[Fault] = []

    def order(self, fault: Fault) -> None:
        self._ordered.append(fault)

    def clear(self) -> None:
        self._ordered.clear()

    def next(self, method: str, team: str) -> Fault | None:
        """Returns the next fault for this call, and counts it."""
        for fault in self._ordered:
            if fault.method == method and fault.team in (None, team) and fault.times > 0:
                fault.times -= 1
                return fault
        return None
