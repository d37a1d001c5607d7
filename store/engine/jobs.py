"""Jobs: work that an asynchronous caller gives to a thread, and its result."""

from __future__ import annotations

import asyncio
import threading
from collections import defaultdict
from collections.abc import Callable, Iterable
from concurrent.futures import Executor
from contextlib import suppress
from time import monotonic
from typing import Any

from bot.ports import Overloaded, Transaction

LONGEST_QUEUEING = 8.0
"""Seconds that a job may wait for its turn: 200 people may vote at the same moment on a slow machine."""


class Stopped(Overloaded):
    """The store is closed or can no longer write. The work has not begun."""


class Job:
    """One piece of work that waits for its turn. It either begins once or is given up."""

    def __init__(self, work: Callable[[Transaction], Any]) -> None:
        self.work = work
        self.value: Any = None
        self.error: BaseException | None = None
        self.loop = asyncio.get_running_loop()
        self._future: asyncio.Future[Any] = self.loop.create_future()
        self._turn = threading.Lock()
        self._asked_at = monotonic()

    def begin(self) -> bool:
        """Whether to run the work now. False if its caller has gone or has waited too long."""
        if not self._turn.acquire(blocking=False):
            return False
        if monotonic() - self._asked_at > LONGEST_QUEUEING:
            self.error = Overloaded("the store was busy")
            answer_jobs([self])
            return False
        return True

    async def outcome(self) -> Any:  # noqa: ANN401 - whatever the work returns
        """Returns or raises what the work did; raises `Overloaded` if it could not begin in time."""
        timer = self.loop.call_later(LONGEST_QUEUEING, self._give_up)
        try:
            return await self._future
        except asyncio.CancelledError:
            self._turn.acquire(blocking=False)
            raise
        finally:
            timer.cancel()

    def settle(self) -> None:
        """Gives the result to the caller. This must run in the caller's event loop."""
        if self._future.done():
            return
        if self.error is None:
            self._future.set_result(self.value)
        else:
            self._future.set_exception(_awaitable(self.error))

    def _give_up(self) -> None:
        if self._turn.acquire(blocking=False) and not self._future.done():
            self._future.set_exception(Overloaded("the store was busy"))


def probe(tx: Transaction) -> None:
    """The work of a health check: one small query."""
    tx.requests.get_answer("")


def hand_over(threads: Executor, serve: Callable[[Job], None], job: Job) -> None:
    """Queues a job for a pool of threads."""
    try:
        threads.submit(serve, job)
    except RuntimeError as error:  # the threads have been shut down
        raise Stopped("the store has been closed") from error


def answer_jobs(jobs: Iterable[Job]) -> None:
    """Gives many callers their results, and wakes each event loop only once."""
    by_loop: dict[asyncio.AbstractEventLoop, list[Job]] = defaultdict(list)
    for job in jobs:
        by_loop[job.loop].append(job)
    for loop, waiting in by_loop.items():
        with suppress(RuntimeError):
            loop.call_soon_threadsafe(_settle, waiting)


def _awaitable(error: BaseException) -> Exception:
    """The error, wrapped if an event loop would treat it as its own end."""
    if isinstance(error, Exception) and not isinstance(error, StopIteration):
        return error
    wrapped = RuntimeError(f"the work ended with {error!r}")
    wrapped.__cause__ = error
    return wrapped


def _settle(jobs: list[Job]) -> None:
    for job in jobs:
        job.settle()
