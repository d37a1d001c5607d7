"""Caches the results of lookups at a chat platform, such as people's profiles."""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import datetime, timedelta

from cachetools import FIFOCache

from bot.ports import Undelivered
from bot.requests import NO_PROFILE, Hints

RETRY_DELAY = timedelta(minutes=1)
"""The delay after a failed lookup, so that a platform's outage does not slow down every command."""
LOOKUP_TIMEOUT_SECONDS = 1.5  # Slack expects a response within three seconds
MAX_CACHE_ENTRIES = 10_000
NEWCOMER_COMMANDS = frozenset({"attend", "join", "organisation"})
"""The commands of the buttons that newcomers press first.

For these, the adapter looks up the sender's name and whether they are a guest.
"""


class LookupCache[T]:
    """Caches each result for `lifetime`.

    `default` is the result if a lookup fails and nothing is cached. `now` returns an aware time in UTC.
    """

    def __init__(self, now: Callable[[], datetime], default: T, lifetime: timedelta) -> None:
        self._now = now
        self._default = default
        self._lifetime = lifetime
        self._entries = FIFOCache[str, tuple[datetime, T]](MAX_CACHE_ENTRIES)

    async def get(self, key: str, fetch: Callable[[], Awaitable[T]]) -> T:
        """Returns the cached result for `key`, and calls `fetch` if it is missing or has expired.

        If the platform is slow or fails, it returns the expired result or the default.
        """
        now = self._now()
        expires_at, result = self._entries.get(key, (now, self._default))
        if expires_at > now:
            return result
        try:
            async with asyncio.timeout(LOOKUP_TIMEOUT_SECONDS):
                result, lifetime = await fetch(), self._lifetime
        except Undelivered, TimeoutError:
            lifetime = RETRY_DELAY  # the old result is better than none
        self._entries[key] = (now + lifetime, result)
        return result

    def clear(self) -> None:
        self._entries.clear()


class ProfileCache(LookupCache[Hints]):
    """People's profiles by user id. Each is fetched again after a day.

    `Hints` holds what the platform says about a person, such as their name, language and time zone.
    """

    def __init__(self, now: Callable[[], datetime]) -> None:
        super().__init__(now, NO_PROFILE, timedelta(days=1))
