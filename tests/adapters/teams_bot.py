"""Runs our Teams adapter on a loopback port, with a core that only stores requests."""

from __future__ import annotations

import asyncio
import gettext
import threading
from collections.abc import Callable, Coroutine, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, TypeVar

import aiohttp
import uvicorn

from adapters.chat.limits import Limits
from adapters.chat.platform import Changes
from adapters.teams import TeamsConnection, answering
from adapters.teams.app import TeamsApp
from bot.phrases import Speech
from bot.requests import Reply, Request
from bot.views import Card, Text
from tests.rigs.waiting import PATIENCE, comes
from tests.standins.teams import App, FakeTeams

T = TypeVar("T")

answering.WAITS = 60.0  # a busy machine stands still


def speech(language: str) -> Speech:
    """Uses English for every language."""
    return Speech(language, gettext.NullTranslations())


def real_time() -> datetime:
    return datetime.now(UTC)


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
class Core:
    """Replaces the core: stores each request and gives a prepared answer."""

    answer: Callable[[Request], Reply] = lambda request: said(
        f"You asked for {request.command or 'the start'}."
    )
    requests: list[Request] = field(default_factory=list)
    waits: bool = False
    """whether it is still busy with what it was asked"""

    async def dispatch(self, request: Request) -> Reply:
        self.requests.append(request)
        while self.waits:  # noqa: ASYNC110 - another thread changes it
            await asyncio.sleep(0.01)
        return self.answer(request)


@dataclass(slots=True)
class Bot:
    """The running adapter."""

    url: str
    core: Core
    app: TeamsApp
    loop: asyncio.AbstractEventLoop

    def run(self, work: Coroutine[Any, Any, T]) -> T:
        """Runs a coroutine on the adapter's event loop."""
        return asyncio.run_coroutine_threadsafe(work, self.loop).result(PATIENCE)


@contextmanager
def teams_bot(
    *connections: TeamsConnection,
    now: Callable[[], datetime] = real_time,
    limits: Limits | None = None,
    changes: Changes | None = None,
) -> Iterator[Bot]:
    """Serves the adapter until the block ends."""
    loop = asyncio.new_event_loop()
    thread = threading.Thread(target=loop.run_forever, daemon=True)
    thread.start()
    core = Core()

    async def start() -> tuple[TeamsApp, aiohttp.ClientSession, uvicorn.Server, asyncio.Task[None]]:
        session = aiohttp.ClientSession()
        app = TeamsApp(connections, core.dispatch, now, speech, session, limits or Limits(), changes=changes)
        await app.warm()
        config = uvicorn.Config(app.asgi, port=0, lifespan="off", log_config=None, access_log=False)
        server = uvicorn.Server(config)
        serving = asyncio.create_task(server._serve())  # serve() would replace the process's signal handlers
        await comes(lambda: server.started)
        return app, session, server, serving

    async def stop() -> None:
        server.should_exit = True
        await serving
        await app.close()
        await session.close()

    app, session, server, serving = asyncio.run_coroutine_threadsafe(start(), loop).result(PATIENCE)
    try:
        port = server.servers[0].sockets[0].getsockname()[1]
        yield Bot(f"http://127.0.0.1:{port}", core, app, loop)
    finally:
        asyncio.run_coroutine_threadsafe(stop(), loop).result(PATIENCE)
        loop.call_soon_threadsafe(loop.stop)
        thread.join(PATIENCE)
        loop.close()
