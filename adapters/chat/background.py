"""Work that goes on after a platform has its answer."""

from __future__ import annotations

import asyncio
import logging
import time
from collections import deque
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any, TypeVar

from bot.ports import Deferred, Overloaded, Throttled, Uncertain, Undelivered

T = TypeVar("T")

LONGEST_TRY = 60.0
"""Seconds in which a request that its platform no longer waits for is tried again."""
PAUSE = 0.5
TEMPORARY_ERRORS = (Deferred, Throttled, Uncertain)
"""Failures after which the same message may get through: a platform's limit, an outage, a lost answer."""
ATTEMPTS = 6
LONGEST_PAUSE = 60.0

log = logging.getLogger("plenary.errands")


async def is_late(work: asyncio.Future[T], seconds: float) -> bool:
    """Waits for `work`; returns whether it takes longer than this."""
    await asyncio.wait({work}, timeout=seconds)
    return not work.done()


async def retry_while_busy(
    work: Awaitable[T], again: Callable[[], Awaitable[T]], seconds: float | None = None
) -> T:
    """The outcome of `work`. While the store is busy it is done `again`, for `seconds` or for a minute."""
    end = time.monotonic() + (LONGEST_TRY if seconds is None else seconds)
    while True:
        try:
            return await work
        except Overloaded:
            if time.monotonic() > end:
                raise
            await asyncio.sleep(PAUSE)
            work = again()


async def send_with_retries(message: Callable[[], Awaitable[T]], failed: Undelivered | None = None) -> T:
    """Sends an answer that somebody waits for, again after each failure that may pass.

    `failed` says how a first attempt ended. After a lost answer the message may appear twice.
    """
    for attempt in range(ATTEMPTS):
        if failed is not None:
            await asyncio.sleep(_find_pause(failed, attempt))
        try:
            return await message()
        except TEMPORARY_ERRORS as error:
            failed = error
            log.info("an answer is sent again: %s", type(error).__name__)
    raise failed or AssertionError("no attempt")


def _find_pause(failed: Undelivered, attempt: int) -> float:
    asked = failed.seconds if isinstance(failed, Deferred | Throttled) else PAUSE * 2**attempt
    return min(asked, LONGEST_PAUSE)


class Errands:
    """Runs coroutines, `at_once` of them at a time; if `most` are waiting, it drops new ones."""

    def __init__(self, at_once: int, most: int) -> None:
        self._at_once = at_once
        self._most = most
        self._waiting: deque[Coroutine[Any, Any, None]] = deque()
        self._runners: set[asyncio.Task[None]] = set()

    def run(self, work: Coroutine[Any, Any, None]) -> None:
        """Starts `work` soon. The task is kept here, because asyncio would let it be collected."""
        if len(self._waiting) >= self._most:
            work.close()
            log.error("dropped an errand: %d are waiting", self._most)
            return
        self._waiting.append(work)
        if len(self._runners) < self._at_once:
            runner = asyncio.create_task(self._run_waiting())
            self._runners.add(runner)
            runner.add_done_callback(self._runners.discard)

    async def drain(self, seconds: float) -> None:
        """Waits for what is under way, at most `seconds`, and cancels the rest."""
        if not self._runners:
            return
        _, late = await asyncio.wait(self._runners, timeout=seconds)
        if late:
            log.error("gave up %d errands", len(late) + len(self._waiting))
        while self._waiting:
            self._waiting.popleft().close()
        for runner in late:
            runner.cancel()
        if late:
            await asyncio.wait(late)

    async def _run_waiting(self) -> None:
        while self._waiting:
            try:
                await self._waiting.popleft()
            except Exception as error:  # noqa: BLE001 - its request has been answered; nobody is left to tell
                # No traceback: an SDK's error says what was sent.
                log.error("an errand failed with %s", type(error).__name__)  # noqa: TRY400
