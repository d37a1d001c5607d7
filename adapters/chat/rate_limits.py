"""Limits how many requests one person and one tenant can send."""

from __future__ import annotations

import time
from collections.abc import Callable, Hashable

from bot.sending.bounded_dict import BoundedDict
from bot.sending.buckets import Rate, TokenBucket

REMEMBERED = 20_000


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
        self._buckets = BoundedDict[Hashable, TokenBucket](remembered)

    def take(self, key: Hashable) -> float:
        """Takes a token and returns 0; if there is none, returns the seconds until the next."""
        now = self._clock()
        bucket = self._buckets[key] = self._buckets.get(key) or TokenBucket(self._rate)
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
