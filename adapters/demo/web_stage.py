"""The stage of the web demo, which survives a restart and moves the clock in the background.

A `Stage` plays the scripted story of the fictional community and moves its clock. This one also holds the
simulated Slack and Teams chats, and can rewind to the point in the story at which the visitor arrives.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import asynccontextmanager
from datetime import datetime
from typing import Any, Protocol

from adapters.clock import Clock
from adapters.demo.chats import Chats
from adapters.demo.stage import ONE_SECOND, YEAR, Stage
from adapters.demo.story import Story
from adapters.web import session
from bot.phrases import Localizers
from bot.ports import Store
from bot.service.dispatch import Dispatch

MOVE_WAIT_SECONDS = 0.5
"""How long a page waits for the clock to stop before it says that the clock is still moving."""
_STATE_KEY = "demonstration"
"""The key under which the stage's time and messages are saved.

They are in `tx.codes`, which is otherwise for sign-in codes and sessions. It stores a JSON value under a code
and a kind until an expiry time, and this key serves as both code and kind. `issue` writes the value, and
`peek` reads it.
"""


class RewindingStore(Store, Protocol):
    """A store that `rewind` returns to the state that it had at `save_beginning`."""

    def save_beginning(self) -> None: ...

    def rewind(self) -> None: ...


class WebStage(Stage):
    """A stage whose messages look as they do in Slack and Teams."""

    has_tour = True

    def __init__(
        self, story: Story, store: RewindingStore, dispatch: Dispatch, localizers: Localizers, clock: Clock
    ) -> None:
        self.chats = Chats(story, dispatch, localizers, clock.now)
        super().__init__(story, store, dispatch, clock, self.chats)
        self._rewinding_store = store
        self._moving: asyncio.Task[None] | None = None
        self.move_lock = asyncio.Lock()
        """Held by anything that may move the clock, so that no scene is played twice."""

    @asynccontextmanager
    async def running(self, jobs: Callable[[], Awaitable[None]]) -> AsyncIterator[None]:
        """Plays the story up to the visitor's arrival, or resumes a saved demo. Saves the state on exit.

        `jobs` runs everything that is due, once.
        """
        if await self._resume():
            self._jobs = jobs
        else:
            # `open` plays the story. It ends with `move_clock`, so the state is saved in the store too.
            await self.open(jobs)
            self._rewinding_store.save_beginning()
        try:
            yield
        finally:
            if self._moving:
                self._moving.cancel()
                await asyncio.wait({self._moving})
            await self.save_state()

    async def save_state(self) -> None:
        """Saves the time and the messages, so that the demo continues from there after a restart."""
        state = {
            "at": self.now.isoformat(),
            "played": self._played_until.isoformat(),
            "chats": self.chats.dump(),
        }
        await self.store.run(lambda tx: tx.codes.issue(_STATE_KEY, _STATE_KEY, state, tx.now + 10 * YEAR))

    async def _resume(self) -> bool:
        """Restores the saved time and messages. Returns False if nothing was saved."""
        if state := await self.store.read(lambda tx: tx.codes.peek(_STATE_KEY, _STATE_KEY)):
            self._clock.offset += datetime.fromisoformat(state["at"]) - self.now
            self._played_until = datetime.fromisoformat(state["played"])
            self.chats.load(state["chats"])
        return bool(state)

    async def rewind(self) -> None:
        """Undoes everything that has happened since the visitor arrived.

        The rewound store contains the time and the messages of that moment, which `_resume` then loads. No
        scheduled job runs while `tick_lock` is held.
        """
        async with self.tick_lock:
            self._rewinding_store.rewind()
            self._clock.offset += self.story.visitor_arrives_at - self.now
            await self._resume()

    async def move_clock(self, end: datetime, should_stop: Callable[[], bool] = lambda: False) -> None:
        """Moves the clock to `end` or until `should_stop` returns True, and saves the state.

        It first postpones the expiry of the browsers' sessions, so that visitors stay signed in.
        """
        await self.store.run(
            lambda tx: tx.codes.extend_all(session.BROWSER_CODE_KINDS, max(end - tx.now, ONE_SECOND))
        )
        await super().move_clock(end, should_stop)
        await self.save_state()

    def start_moving(self, work: Callable[[], Coroutine[Any, Any, None]]) -> None:
        """Runs `work`, which moves the clock, in the background.

        Does nothing if the clock is already moving.
        """
        if not self.is_moving:
            self._moving = asyncio.create_task(self._move(work))

    async def _move(self, work: Callable[[], Coroutine[Any, Any, None]]) -> None:
        async with self.move_lock:
            await work()

    @property
    def is_moving(self) -> bool:
        return self._moving is not None and not self._moving.done()

    async def wait_until_stopped(self) -> None:
        if self._moving:
            await asyncio.wait({self._moving})

    async def has_stopped(self) -> bool:
        """Whether the clock has stopped moving, after a short wait.

        If the move has failed, this raises its error.
        """
        if moving := self._moving:
            await asyncio.wait({moving}, timeout=MOVE_WAIT_SECONDS)
            if not moving.done():
                return False
            self._moving = None
            moving.result()
        return True
