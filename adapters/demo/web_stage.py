"""The stage of the demonstration's web pages. It survives a restart, and moves time in the background."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import asynccontextmanager
from datetime import datetime
from typing import Any, Protocol

from adapters.clock import Clock
from adapters.demo.chats import Chats
from adapters.demo.stage import MOMENT, YEAR, Stage
from adapters.demo.story import PRESENT
from adapters.web import session
from bot.phrases import Localizers
from bot.ports import Store
from bot.service.dispatch import Dispatch

AT_ONCE = 0.5
"""Seconds to wait for the clock before a page says that it takes longer."""
_KEPT = "demonstration"


class RewindingStore(Store, Protocol):
    """A store that can return to an earlier state."""

    def save_beginning(self) -> None: ...

    def rewind(self) -> None: ...


class WebStage(Stage):
    """A stage whose messages look as they do in Slack and Teams."""

    store: RewindingStore

    def __init__(
        self, store: RewindingStore, dispatch: Dispatch, localizers: Localizers, clock: Clock
    ) -> None:
        self.chats = Chats(dispatch, localizers, clock.now)
        super().__init__(store, dispatch, clock, self.chats)
        self._moving: asyncio.Task[None] | None = None

    @asynccontextmanager
    async def perform(self, jobs: Callable[[], Awaitable[None]]) -> AsyncIterator[None]:
        """Opens the stage, or continues where it stopped. Saves its state at the end."""
        if await self._resume():
            self._jobs = jobs
        else:
            await self.open(jobs)
            self.store.save_beginning()
        try:
            yield
        finally:
            if self._moving:
                self._moving.cancel()
                await asyncio.wait({self._moving})
            await self.keep()

    async def keep(self) -> None:
        """Saves the time and the messages, so that the demonstration continues there after a restart."""
        state = {"at": self.now.isoformat(), "chats": self.chats.dump()}
        await self.store.run(lambda tx: tx.codes.issue(_KEPT, _KEPT, state, tx.now + 10 * YEAR))

    async def _resume(self) -> bool:
        """Takes up the saved time and messages. Returns whether there are any."""
        if state := await self.store.read(lambda tx: tx.codes.peek(_KEPT, _KEPT)):
            self._clock.offset += datetime.fromisoformat(state["at"]) - self.now
            self.chats.load(state["chats"])
        return bool(state)

    async def rewind(self) -> None:
        """Forgets everything that has happened since the visitor arrived."""
        async with self.ticking:
            self.store.rewind()
            self._clock.offset += PRESENT - self.now
            await self._resume()

    async def move(self, to: datetime, is_enough: Callable[[], bool] = lambda: False) -> None:
        """Visitors stay signed in, however far the clock moves."""
        await self.store.run(
            lambda tx: tx.codes.extend_all(session.BROWSER_CODE_KINDS, max(to - tx.now, MOMENT))
        )
        await super().move(to, is_enough)
        await self.keep()

    def begin(self, work: Callable[[], Coroutine[Any, Any, None]]) -> None:
        """Starts work that moves the clock, unless it is already moving."""
        if not self.is_moving:
            self._moving = asyncio.create_task(work())

    @property
    def is_moving(self) -> bool:
        return self._moving is not None and not self._moving.done()

    async def wait_for_arrival(self) -> None:
        if self._moving:
            await asyncio.wait({self._moving})

    async def has_arrived(self) -> bool:
        """Whether the clock has stopped moving; waits a moment for that."""
        if moving := self._moving:
            await asyncio.wait({moving}, timeout=AT_ONCE)
            if not moving.done():
                return False
            self._moving = None
            moving.result()
        return True
