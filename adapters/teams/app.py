"""The Teams application. It connects the gate and the messengers, and loads the SDK in the background."""

from __future__ import annotations

import asyncio
import importlib
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime

import aiohttp

from adapters.chat.changes import PlatformChanges
from adapters.chat.lookup_cache import ProfileCache
from adapters.chat.rate_limits import RateLimits
from adapters.chat.render_check import check_rendering
from adapters.microsoft import MicrosoftLogin
from adapters.teams import TeamsConnection
from adapters.teams.api import Connector
from adapters.teams.gate import Gate, Turns
from adapters.teams.handlers import Handlers
from adapters.teams.messenger import Bots, TeamsMessenger
from adapters.teams.render import render_view
from adapters.teams.spans import Reader
from adapters.teams.tokens import Tokens
from bot.phrases import Localizers
from bot.ports import Messenger
from bot.service.dispatch import Dispatch

DRAIN_SECONDS = 5.0


class TeamsApp:
    """Serves POST /api/messages with `asgi`, and sends to every tenant with `shared`.

    `now` must be the real time in UTC, because tokens expire by it. `clock` decides when profiles and
    rosters are read again, and which year a date leaves out. `session` must stay open until `close`.
    """

    def __init__(
        self,
        connections: Sequence[TeamsConnection],
        dispatch: Dispatch,
        now: Callable[[], datetime],
        words: Localizers,
        session: aiohttp.ClientSession,
        limits: RateLimits,
        clock: Callable[[], datetime] | None = None,
        changes: PlatformChanges | None = None,
    ) -> None:
        _require_distinct(connections)
        clock = clock or now
        self._tokens = Tokens(connections, session, now)
        self.logins = {bot.key: MicrosoftLogin(bot.registration, now, session) for bot in connections}
        bots = {
            bot.app_id: TeamsMessenger(Connector(bot, session, self.logins[bot.key], now), words, clock)
            for bot in connections
        }
        self.shared_messenger: Messenger = Bots(bots)
        self.messengers: Mapping[str, Messenger] = {bot.key: self.shared_messenger for bot in connections}
        checked = check_rendering(
            dispatch, lambda view, _: render_view(view, Reader("UTC", ""), words), words
        )
        self._handlers = Handlers(checked, now, words, bots, ProfileCache(clock), changes)
        self._loading: asyncio.Task[Turns] | None = None
        self._starting: asyncio.Task[None] | None = None
        self.installer = None
        self.asgi = Gate(self._tokens, limits, self._handlers, self._turns)

    async def warm_up(self) -> None:
        """Starts to prepare what the first requests need, and returns at once."""
        self._starting = asyncio.create_task(self._prepare())

    async def _prepare(self) -> None:
        # The keys come first, because loading the SDK blocks the interpreter for longer than a fetch may
        # take.
        await self._tokens.start()
        await self._turns()

    async def close(self) -> None:
        """Ends what is under way."""
        await self._handlers.replies.close(DRAIN_SECONDS)
        await self._tokens.close()
        under_way = [task for task in (self._starting, self._loading) if task is not None]
        await asyncio.gather(*under_way, return_exceptions=True)

    async def _turns(self) -> Turns:
        if self._loading is None:
            self._loading = asyncio.create_task(asyncio.to_thread(self._load))
        return await asyncio.shield(self._loading)

    def _load(self) -> Turns:
        # By name, because an import statement would load the SDK together with this module.
        turns: Turns = importlib.import_module("adapters.teams.botframework").SdkTurns(self._handlers)
        return turns


def _require_distinct(connections: Sequence[TeamsConnection]) -> None:
    for names in ([bot.app_id for bot in connections], [bot.key for bot in connections]):
        if len(set(names)) < len(names):
            raise ValueError("two Teams connections have the same app id or the same tenant")
