"""Limits for incoming requests that do not depend on the machine's speed.

The product counts requests by the real time. A test sends them as fast as the machine allows, so the real
limits would refuse some of them on a fast machine and none on a slow one.
"""

from adapters.chat.rate_limits import RateLimits
from bot.sending.buckets import Rate
from tests.rigs.hand import Hand

UNLIMITED = Rate(burst=10**9, per_second=10**9)


def allow_all() -> RateLimits:
    return RateLimits(UNLIMITED, UNLIMITED)


def allow_each_person(requests: int) -> RateLimits:
    """Refuses everything after these requests, because its clock stands still."""
    return RateLimits(Rate(burst=requests, per_second=1), UNLIMITED, Hand())
