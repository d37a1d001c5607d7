"""Delivers the messages of each connection, independent of other connections and other work."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection, Sequence
from typing import Protocol

from bot.ports.messenger import Connection
from bot.sending.retrying_store import log_failure

log = logging.getLogger("plenary.sending")

CONCURRENT = 12
"""Most messages of one connection under way at once, and in memory."""
LOOKS_EVERY = 1.0
"""Seconds between two looks for new messages."""

SendTask = Callable[[], Awaitable[None]]


class Claims(Protocol):
    """The source of a worker's messages."""

    async def claim(self, connection: Connection, room: int) -> Sequence[SendTask]:
        """Leases up to `room` posts and some edits, and returns a job for each."""

    async def begin(self) -> None:
        """Called before the first claim."""

    async def release(self) -> None:
        """Called when the sender stops."""

    def find_wait(self, connection: Connection) -> float:
        """Seconds until the connection's budget allows a message."""


class Worker:
    """Delivers for one connection, up to `CONCURRENT` messages at once."""

    def __init__(self, claims: Claims, connection: Connection) -> None:
        self._claims = claims
        self._connection = connection
        self._woken = asyncio.Event()
        self._stopping = False
        self._under_way: set[asyncio.Task[None]] = set()

    def wake(self) -> None:
        self._woken.set()

    async def round(self) -> None:
        """Delivers everything that can go now, once."""
        await asyncio.gather(*(job() for job in await self._claims.claim(self._connection, CONCURRENT)))

    async def run(self) -> None:
        """Delivers until it is stopped, then waits for messages under way, so that their outcome is known."""
        while not self._stopping:
            if not await self._begin():
                await self._pause()
        if self._under_way:
            await asyncio.wait(self._under_way)

    def stop(self) -> None:
        self._stopping = True
        self.wake()

    async def _begin(self) -> bool:
        """Starts as many messages as there is room for. Returns whether there may be more."""
        self._under_way = {task for task in self._under_way if not task.done()}
        room = CONCURRENT - len(self._under_way)
        try:
            # Posts and edits are counted separately, so a claim can return more than `room` jobs.
            jobs = await self._claims.claim(self._connection, room) if room > 0 else ()
        except Exception as error:  # noqa: BLE001 - the worker looks again in a moment
            log_failure(log, "claiming failed", error, connection=":".join(self._connection))
            return False
        self._under_way |= {asyncio.create_task(self._run_job(job)) for job in jobs}
        return bool(jobs)

    async def _pause(self) -> None:
        """Waits for a finished task, a wake-up or a short timeout."""
        woken = asyncio.create_task(self._woken.wait())
        pause = min(self._claims.find_wait(self._connection) or LOOKS_EVERY, LOOKS_EVERY)
        await asyncio.wait({woken, *self._under_way}, timeout=pause, return_when=asyncio.FIRST_COMPLETED)
        woken.cancel()
        self._woken.clear()

    async def _run_job(self, job: SendTask) -> None:
        try:
            await job()
        except Exception as error:  # noqa: BLE001 - the message is sent again when its lease ends
            log_failure(log, "delivering failed", error, connection=":".join(self._connection))


class Workers:
    """The workers of all connections, so that no tenant waits for another. Connections may be added."""

    def __init__(self, claims: Claims, connections: Collection[Connection]) -> None:
        self._claims = claims
        self._connections = connections
        self._workers: dict[Connection, Worker] = {}
        self._running: list[asyncio.Task[None]] | None = None

    async def start(self) -> None:
        await self._claims.begin()
        self._running = []
        self.wake()

    def wake(self) -> None:
        if self._running is None:
            return
        for connection in self._connections:
            if connection not in self._workers:
                self._workers[connection] = worker = Worker(self._claims, connection)
                self._running.append(asyncio.create_task(worker.run()))
        for worker in self._workers.values():
            worker.wake()

    async def round(self) -> None:
        """Delivers everything that can go now on all connections, once."""
        for failed in await asyncio.gather(
            *(Worker(self._claims, connection).round() for connection in self._connections),
            return_exceptions=True,
        ):
            if failed:
                log_failure(log, "delivering failed", failed)

    async def stop(self) -> None:
        """Stops all workers and waits for messages under way, so that their outcome is known."""
        running, self._running = self._running, None
        for worker in self._workers.values():
            worker.stop()
        await asyncio.gather(*(running or ()))
        await self._claims.release()
