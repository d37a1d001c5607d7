"""Rate limits for people and tenants, and a cache for answers from platforms."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Hashable
from datetime import datetime, timedelta
from typing import Generic, TypeVar

from bot.ports import Undelivered
from bot.requests import Hints
from bot.sending.bounded_dict import Latest
from bot.sending.buckets import Bucket, Rate

REMEMBERED = 20_000

T = TypeVar("T")

PERSON = Rate(burst=30, per_second=2)
TENANT = Rate(burst=10_000, per_second=1000)
"""All members of a large community may press at the same moment."""


class Limiter:
    """A token bucket for each key.

    `clock` returns monotonic seconds. Only the `remembered` keys used last are kept; other buckets are full.
    """

    def __init__(
        self, rate: Rate, clock: Callable[[], float] = time.monotonic, remembered: int = REMEMBERED
    ) -> None:
        self._rate = rate
        self._clock = clock
        self._buckets = Latest[Hashable, Bucket](remembered)

    def take(self, key: Hashable) -> float:
        """Takes a token and returns 0; if there is none, returns the seconds until the next."""
        now = self._clock()
        bucket = self._buckets[key] = self._buckets.get(key) or Bucket(self._rate)
        if not (wait := bucket.find_wait(now)):
            bucket.take(now)
        return wait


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
LONGEST_LOOKUP = 1.5  # seconds; Slack wants our answer within three
MOST = 10_000


class AnswerCache(Generic[T]):
    """Caches what a platform answers, each answer for the time `kept`. `now` returns aware UTC."""

    def __init__(self, now: Callable[[], datetime], nothing: T, kept: timedelta) -> None:
        self._now = now
        self._nothing = nothing
        self._kept = kept
        self._known = Latest[str, tuple[datetime, T]](MOST)

    async def get(self, what: str, ask: Callable[[], Awaitable[T]]) -> T:
        """Returns the cached answer, or asks again. If the platform is slow, returns the old answer."""
        now = self._now()
        until, answer = self._known.get(what, (now, self._nothing))
        if until > now:
            return answer
        try:
            async with asyncio.timeout(LONGEST_LOOKUP):
                answer, kept = await ask(), self._kept
        except (Undelivered, TimeoutError):
            kept = PAUSE  # the old answer is better than none
        self._known[what] = (now + kept, answer)
        return answer

    def forget(self) -> None:
        self._known.clear()


class Profiles(AnswerCache[Hints]):
    """Hints about people by user id, fetched again after a day."""

    def __init__(self, now: Callable[[], datetime]) -> None:
        super().__init__(now, Hints(), timedelta(days=1))
