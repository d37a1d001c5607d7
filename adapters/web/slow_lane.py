"""The lane in which long pages take turns, so that the other threads stay free for ballots and commands."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Hashable
from datetime import datetime
from functools import cached_property
from typing import Any, Concatenate, ParamSpec, TypeVar

from adapters.web.retrying import RetryingPageStore
from bot.ports import Overloaded, Transaction

P = ParamSpec("P")
T = TypeVar("T")

LONGEST_WAIT = 45.0
"""Seconds that a step waits for its turn."""
MOST_KEPT = 8
"""Values that `recall` keeps."""


class SlowLane:
    """Runs one step at a time, in the order of arrival.

    A lane that `joins` another has only one read in that lane's queue, however many are waiting.
    """

    def __init__(self, store: RetryingPageStore, joins: SlowLane | None = None) -> None:
        self._store = store
        self._joins = joins
        self._turn = asyncio.Lock()
        self._waiting: dict[Hashable, asyncio.Task[Any]] = {}
        self._version: Hashable = None
        self._kept: dict[Hashable, Any] = {}

    @cached_property
    def for_files(self) -> SlowLane:
        """The lane for the contents of files, so that a page does not wait for every download before it."""
        return SlowLane(self._store, joins=self)

    async def recall(self, now: datetime, build: Callable[..., T], *args: Hashable) -> T:
        """Like `read`, but builds the value only once per version of the store and minute."""
        version = (await self._store.store.read_version(), now.replace(second=0, microsecond=0))
        if version != self._version:
            self._version = version
            self._kept = {}
        kept = self._kept
        key = (build, args)
        if key not in kept:
            kept[key] = await self.read(build, *args)
        value: T = kept[key]
        if len(kept) > MOST_KEPT:
            del kept[next(iter(kept))]
        return value

    async def read(
        self, build: Callable[Concatenate[Transaction, P], T], *args: P.args, **named: P.kwargs
    ) -> T:
        """Returns `build(tx, …)`. Everybody who waits with equal arguments gets the same value.

        Nobody joins a read that has begun, so the value is never older than the request. Do not change it.
        """
        key = (build, args, *named.items())
        if key not in self._waiting:
            self._waiting[key] = asyncio.create_task(self._read(key, lambda tx: build(tx, *args, **named)))
        value: T = await asyncio.shield(self._waiting[key])
        return value

    async def _read(self, key: Hashable, work: Callable[[Transaction], T]) -> T:
        try:
            await self._wait_for_turn()
        finally:
            del self._waiting[key]
        try:
            if self._joins:
                return await self._joins.read(work)
            return await self._store.read(work)
        finally:
            self._turn.release()

    async def run(self, work: Callable[[], T]) -> T:
        """Runs work that needs no store in a thread."""
        await self._wait_for_turn()
        try:
            return await asyncio.to_thread(work)
        finally:
            self._turn.release()

    async def _wait_for_turn(self) -> None:
        try:
            async with asyncio.timeout(LONGEST_WAIT):
                await self._turn.acquire()
        except TimeoutError:
            raise Overloaded("too many long pages") from None
