"""Runs our Teams adapter on a loopback port, with a core that only stores requests."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import AbstractContextManager, asynccontextmanager
from dataclasses import dataclass
from datetime import datetime
from typing import Any, TypeVar

import aiohttp

from adapters.chat.changes import Changes
from adapters.chat.rate_limits import Limits
from adapters.teams import TeamsConnection
from adapters.teams.app import TeamsApp
from bot.requests import Reply
from bot.views import Card, Text
from tests.adapters.slack.rig import Core, now, speeches
from tests.rigs.background import in_background, run_on, serve_asgi
from tests.standins.teams import App, FakeTeams

T = TypeVar("T")


def connection(fake: FakeTeams, app: App | None = None, **changes: Any) -> TeamsConnection:
    """The settings of a bot for the stand-in."""
    app = app or fake.app
    told: dict[str, Any] = {
        "app_id": app.id,
        "app_password": app.password,
        "tenant": app.tenant,
        "openid_url": fake.openid_url,
        "login_url": fake.login_url,
        "service_hosts": ("127.0.0.1",),
    }
    return TeamsConnection(**told | changes)


def said(text: str, **reply: Any) -> Reply:
    """A reply with one sentence."""
    return Reply(Card("Plenary", (Text((text,), "en"),), "en"), **reply)


@dataclass(slots=True)
class Bot:
    """The running adapter."""

    url: str
    core: Core
    app: TeamsApp
    loop: asyncio.AbstractEventLoop

    def run(self, work: Coroutine[Any, Any, T]) -> T:
        """Runs a coroutine on the adapter's event loop."""
        return run_on(self.loop, work)


def teams_bot(
    *connections: TeamsConnection,
    now: Callable[[], datetime] = now,
    limits: Limits | None = None,
    changes: Changes | None = None,
) -> AbstractContextManager[Bot]:
    """Serves the adapter until the block ends."""

    @asynccontextmanager
    async def serve(core: Core) -> AsyncIterator[Bot]:
        async with aiohttp.ClientSession() as session:
            app = TeamsApp(connections, core, now, speeches, session, limits or Limits(), changes=changes)
            await app.warm()
            async with serve_asgi(app.asgi) as url:
                yield Bot(url, core, app, asyncio.get_running_loop())
            await app.close()

    return in_background(
        serve(Core(answer=lambda request: said(f"You asked for {request.command or 'the start'}.")))
    )
