"""A queue that builds expensive pages one at a time, so that threads stay free for ballots and commands.

Minutes and briefings are such pages. Readers who wait for the same value share one read, so its store
must have the common viewer.
"""

import asyncio
from collections.abc import Callable, Hashable
from datetime import datetime
from functools import cached_property
from typing import Any, Concatenate

from cachetools import FIFOCache

from adapters.web.retrying import RetryingPageStore
from bot.ports import Overloaded, Transaction

MAX_WAIT_SECONDS = 45.0
"""How long a job waits for its turn before `Overloaded` is raised."""
MAX_CACHED_VALUES = 8


class SlowLane:
    """Runs one job at a time, in the order of arrival.

    A lane with a `parent` passes its reads on one by one. It therefore has only one read in the parent's
    queue, however many are waiting.
    """

    def __init__(self, store: RetryingPageStore, parent: SlowLane | None = None) -> None:
        self._store = store
        self._parent = parent
        self._lock = asyncio.Lock()
        self._waiting_reads: dict[Hashable, asyncio.Task[Any]] = {}
        self._cache_version: Hashable = None
        self._cache = FIFOCache[Hashable, Any](MAX_CACHED_VALUES)

    @cached_property
    def for_files(self) -> SlowLane:
        """A second lane for generated documents, such as PDFs, with this lane as its parent.

        Only one of them is in this lane's queue at a time, so a page does not wait for all earlier downloads.
        """
        return SlowLane(self._store, parent=self)

    async def read_cached[T](self, now: datetime, build: Callable[..., T], *args: Hashable) -> T:
        """Like `read`, but reuses the value until the store changes or the next minute begins."""
        # The store's version is a value that changes when data is written.
        store_version = await self._store.store.read_version()
        minute = now.replace(second=0, microsecond=0)
        version = (store_version, minute)
        if version != self._cache_version:
            self._cache_version = version
            self._cache = FIFOCache(MAX_CACHED_VALUES)
        cache = self._cache  # another request may replace `_cache` while this one waits for its read
        key = (build, args)
        if key not in cache:
            cache[key] = await self.read(build, *args)
        value: T = cache[key]
        return value

    async def read[**P, T](
        self, build: Callable[Concatenate[Transaction, P], T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Returns `build(tx, …)`. Callers who wait with equal arguments share the value, so do not mutate it.

        A caller only shares a read that is still waiting for its turn, so the value is never older than the
        request.
        """
        key = (build, args, *kwargs.items())
        if key not in self._waiting_reads:
            self._waiting_reads[key] = asyncio.create_task(
                self._read(key, lambda tx: build(tx, *args, **kwargs))
            )
        # If one caller is cancelled, the read goes on for the others.
        value: T = await asyncio.shield(self._waiting_reads[key])
        return value

    async def _read[T](self, key: Hashable, work: Callable[[Transaction], T]) -> T:
        try:
            await self._wait_for_turn()
        finally:
            del self._waiting_reads[key]
        try:
            if self._parent:
                return await self._parent.read(work)
            return await self._store.read(work)
        finally:
            self._lock.release()

    async def run[T](self, work: Callable[[], T]) -> T:
        """Waits for its turn, and then runs `work` in a thread. This is for work that needs no store."""
        await self._wait_for_turn()
        try:
            return await asyncio.to_thread(work)
        finally:
            self._lock.release()

    async def _wait_for_turn(self) -> None:
        try:
            async with asyncio.timeout(MAX_WAIT_SECONDS):
                await self._lock.acquire()
        except TimeoutError:
            raise Overloaded("too many long pages") from None
