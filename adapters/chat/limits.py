"""Rate limits for people and tenants, and a cache for answers from platforms."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Hashable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Generic, TypeVar

from bot.ports import Undelivered
from bot.requests import Hints

REMEMBERED = 20_000


K = TypeVar("K")
T = TypeVar("T")


class Latest(dict[K, T]):
    """Keeps the `most` entries that were set last."""

    def __init__(self, most: int) -> None:
        super().__init__()
        self._most = most

    def __setitem__(self, key: K, value: T) -> None:
        self.pop(key, None)
        super().__setitem__(key, value)
        if len(self) > self._most:
            del self[next(iter(self))]


@dataclass(frozen=True, slots=True)
class Rate:
    """Allows `burst` requests at once, and then `per_second`."""

    burst: int
    per_second: float


PERSON = Rate(burst=30, per_second=2)
TENANT = Rate(burst=10_000, per_second=1000)
"""All members of a large community may press at the same moment."""


class Limiter:
    """A token bucket for each key. It only stores the time at which the bucket will be full again.

    `clock` returns monotonic seconds. Only the `remembered` keys used last are kept; other buckets are full.
    """

    def __init__(
        self, rate: Rate, clock: Callable[[], float] = time.monotonic, remembered: int = REMEMBERED
    ) -> None:
        self._interval = 1 / rate.per_second
        self._depth = (rate.burst - 1) * self._interval
        self._clock = clock
        self._full_at = Latest[Hashable, float](remembered)

    def take(self, key: Hashable) -> float:
        """Takes a token and returns 0; if there is none, returns the seconds until the next."""
        now = self._clock()
        full_at = max(now, self._full_at.get(key, now))
        wait = full_at - now - self._depth
        self._full_at[key] = full_at if wait > 0 else full_at + self._interval
        return max(wait, 0.0)


class Limits:
    """A limit for each person and one for each tenant, in memory, for one platform."""

    def __init__(
        self,
        person: Rate = PERSON,
        tenant: Rate = TENANT,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._persons = Limiter(person, clock)
        self._tenants = Limiter(tenant, clock)

    def take(self, person: Hashable, tenant: Hashable) -> float:
        """Counts a request and returns 0. If it must be refused, returns the seconds to wait instead.

        Requests over a person's limit do not count for their tenant.
        """
        return self._persons.take(person) or self._tenants.take(tenant)


PAUSE = timedelta(minutes=1)  # after a failure, so that an outage of a platform does not slow every command
PATIENCE = 1.5  # seconds; Slack wants our answer within three
MOST = 10_000


class AnswerCache(Generic[T]):
    """Caches what a platform answers, each answer for the time `kept`. `now` returns aware UTC."""

    def __init__(self, now: Callable[[], datetime], nothing: T, kept: timedelta) -> None:
        self._now = now
        self._nothing = nothing
        self._kept = kept
        self._known = Latest[str, tuple[datetime, T]](MOST)

    async def get(self, what: str, asked: Callable[[], Awaitable[T]]) -> T:
        """Returns the cached answer, or asks again. If the platform is slow, returns the old answer."""
        now = self._now()
        until, said = self._known.get(what, (now, self._nothing))
        if until > now:
            return said
        try:
            async with asyncio.timeout(PATIENCE):
                said, kept = await asked(), self._kept
        except (Undelivered, TimeoutError):
            kept = PAUSE  # the old answer is better than none
        self._known[what] = (now + kept, said)
        return said

    def forget(self) -> None:
        self._known.clear()


class Profiles(AnswerCache[Hints]):
    """Hints about people by user id, fetched again after a day."""

    def __init__(self, now: Callable[[], datetime]) -> None:
        super().__init__(now, Hints(), timedelta(days=1))
