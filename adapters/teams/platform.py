"""Defines Teams as a chat platform."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from datetime import datetime

from aiohttp import ClientSession

from adapters.chat.changes import Changes
from adapters.chat.http_client import new_session
from adapters.chat.platform import ChatPlatform, real_now
from adapters.chat.rate_limits import Limits
from adapters.microsoft import Login
from adapters.teams import TeamsConnection
from adapters.teams.app import TeamsApp
from bot.domain.people.people import Platform
from bot.phrases import Speeches
from bot.ports import Undelivered
from bot.service.diagnosis import Problem
from bot.service.dispatch import Dispatch


@asynccontextmanager
async def _serve(
    bots: Sequence[TeamsConnection],
    dispatch: Dispatch,
    words: Speeches,
    limits: Limits,
    clock: Callable[[], datetime],
    changes: Changes,
) -> AsyncIterator[TeamsApp]:
    async with new_session() as session:
        app = TeamsApp(bots, dispatch, real_now, words, session, limits, clock, changes)
        try:
            yield app
        finally:
            await app.close()


async def _check(bot: TeamsConnection, session: ClientSession) -> Problem | None:
    try:
        await Login(bot.registration, real_now, session).token()
    except Undelivered as error:
        remedy = "Check MICROSOFT_APP_ID and MICROSOFT_APP_PASSWORD."
        return Problem(
            "connection", f"teams:{bot.app_id}", f"Microsoft gives the bot no token: {error}.", remedy
        )
    return None


TEAMS = ChatPlatform(
    Platform.TEAMS,
    tuple[TeamsConnection, ...],
    {
        "MICROSOFT_APP_ID": "app_id",
        "MICROSOFT_APP_PASSWORD": "app_password",
        "MICROSOFT_APP_PASSWORD_EXPIRES": "app_password_expires",
        "MICROSOFT_APP_TENANT_ID": "tenant",
        "MICROSOFT_APP_TYPE": "app_type",
        "MICROSOFT_OPENID_METADATA_URL": "openid_url",
        "MICROSOFT_LOGIN_URL": "login_url",
        "MICROSOFT_SERVICE_HOSTS": "service_hosts",
        "MICROSOFT_APP_NAME": "name",
        "MICROSOFT_CLOUD": "cloud",
    },
    "/api/messages",
    _serve,
    _check,
)
