"""Remembers what a platform has answered about people and conversations."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from datetime import datetime, timedelta
from typing import Generic, TypeVar

from bot.ports import Undelivered
from bot.requests import NO_PROFILE, Hints
from bot.sending.bounded_dict import BoundedDict

T = TypeVar("T")
PAUSE = timedelta(minutes=1)  # after a failure, so that an outage of a platform does not slow every command
LONGEST_LOOKUP = 1.5  # seconds; Slack wants our answer within three
MOST = 10_000
FIRST_PRESSES = frozenset({"attend", "join", "organisation"})
"""The commands of buttons with which newcomers begin. We look up their name, and whether they are guests."""


class AnswerCache(Generic[T]):
    """Caches what a platform answers, each answer for the time `kept`. `now` returns aware UTC."""

    def __init__(self, now: Callable[[], datetime], nothing: T, kept: timedelta) -> None:
        self._now = now
        self._nothing = nothing
        self._kept = kept
        self._known = BoundedDict[str, tuple[datetime, T]](MOST)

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
        super().__init__(now, NO_PROFILE, timedelta(days=1))
