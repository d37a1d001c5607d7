"""Limits how many requests one person and one tenant (a Slack workspace or Teams tenant) can send."""

import time
from collections.abc import Callable, Hashable

from cachetools import LRUCache

from bot.sending.buckets import Rate, TokenBucket

MAX_BUCKETS = 20_000


PERSON_RATE = Rate(burst=30, per_second=2)
TENANT_RATE = Rate(burst=10_000, per_second=1000)
"""It is this high because all members of a large community may press a button at the same moment."""


class RateLimiter:
    """A token bucket for each key.

    `clock` returns monotonic seconds. Only the `max_buckets` most recently used buckets are kept; any other
    key starts with a full bucket.
    """

    def __init__(
        self, rate: Rate, clock: Callable[[], float] = time.monotonic, max_buckets: int = MAX_BUCKETS
    ) -> None:
        self._rate = rate
        self._clock = clock
        self._buckets = LRUCache[Hashable, TokenBucket](max_buckets)

    def take(self, key: Hashable) -> float:
        """Takes a token and returns 0; if there is none, returns the seconds until the next."""
        now = self._clock()
        try:
            bucket = self._buckets[key]
        except KeyError:
            bucket = self._buckets[key] = TokenBucket(self._rate)
        if not (wait := bucket.find_wait(now)):
            bucket.take(now)
        return wait


class RateLimits:
    """The rate limits of one platform, for each person and each tenant. They are kept in memory."""

    def __init__(
        self,
        person: Rate = PERSON_RATE,
        tenant: Rate = TENANT_RATE,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._persons = RateLimiter(person, clock)
        self._tenants = RateLimiter(tenant, clock)

    def count_request(self, person: Hashable, tenant: Hashable) -> float:
        """Counts a request and returns 0. If it must be refused, returns the seconds to wait instead.

        Requests over a person's limit do not count for their tenant.
        """
        return self._persons.take(person) or self._tenants.take(tenant)
