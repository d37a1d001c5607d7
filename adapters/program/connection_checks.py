"""Checks the connections to the platforms and the mail server for `plenary doctor`."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, timedelta
from email.utils import parsedate_to_datetime

from aiohttp import ClientSession, TraceConfig, TraceRequestEndParams

from adapters.chat.http_client import new_session
from adapters.chat.platform import real_now
from adapters.mail import MICROSOFT, OAUTH_URL
from adapters.mail.messenger import MailMessenger
from adapters.program.chat_platforms import PLATFORMS
from adapters.program.settings import Settings
from adapters.text.catalogues import load_speeches
from bot.service.diagnosis import Problem

CLOCKS_APART = timedelta(seconds=30)
"""Largest difference between our clock and a platform's. An answer can be some seconds old."""


async def check_connections(settings: Settings) -> list[Problem]:
    ahead: dict[str, timedelta] = {}
    async with new_session(_trace_clocks(ahead)) as session:
        troubles = [
            await chat.check(ours, session) for chat in PLATFORMS for ours in settings.connections(chat)
        ]
    others = _check_clock(ahead), _check_sealing(settings), await _check_mail(settings)
    return [problem for problem in (*troubles, *others) if problem]


def _trace_clocks(ahead: dict[str, timedelta]) -> TraceConfig:
    """Notes in `ahead` by how much our clock is ahead of each host that answers."""

    async def compare(_: ClientSession, __: object, ended: TraceRequestEndParams) -> None:
        with suppress(ValueError):
            their_time = parsedate_to_datetime(ended.response.headers.get("Date", ""))
            ahead[ended.url.host or ""] = real_now() - their_time.replace(tzinfo=UTC)

    trace = TraceConfig()
    trace.on_request_end.append(compare)
    return trace


def _check_clock(ahead: Mapping[str, timedelta]) -> Problem | None:
    """Compares our clock with the platforms', which take our requests for forged if it is wrong."""
    host, apart = max(ahead.items(), key=lambda entry: abs(entry[1]), default=("", timedelta(0)))
    if abs(apart) < CLOCKS_APART:
        return None
    side = "ahead of" if apart > timedelta(0) else "behind"
    what = f"This machine's clock is {abs(apart).total_seconds():.0f} s {side} that of {host}."
    return Problem("clock", "machine", what, "Set it by NTP. Until then votes close at the wrong time.")


def _check_sealing(settings: Settings) -> Problem | None:
    """Reports a missing key if other workspaces can install the app, because their tokens need it."""
    wanted = any(chat.is_installable(ours) for chat in PLATFORMS for ours in settings.connections(chat))
    if not wanted or settings.secret_keys:
        return None
    what = "Other workspaces cannot install the app: nothing would seal their tokens."
    return Problem("connection", "installing", what, "Set PLENARY_SECRET_KEY to a long random text.")


async def _check_mail(settings: Settings) -> Problem | None:
    server = settings.mail_server
    if server is None:
        return None
    wrong = await MailMessenger(server, load_speeches(), settings.url, "", real_now).check()
    what = f"The mail server cannot be used: {wrong}."
    if server.host in MICROSOFT and not server.app:
        ending = "Microsoft 365 switches passwords for SMTP off by default at the end of 2026."
        remedy = f"Register an app (see “Mail” in docs/settings.md) and set PLENARY_SMTP_URL to {OAUTH_URL}"
        return Problem("connection", "mail", f"{what} {ending}" if wrong else ending, remedy)
    return Problem("connection", "mail", what, "Check PLENARY_SMTP_URL.") if wrong else None
