"""Our tokens from Microsoft's login, for Teams and for mail through Microsoft 365."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Annotated, Any

import aiohttp
import orjson
from pydantic import BeforeValidator

from bot.ports import ConnectionBroken, Throttled

TIMEOUT = aiohttp.ClientTimeout(total=5, sock_connect=2)
EARLY = timedelta(minutes=5)
PAUSE = 10.0  # seconds before the next attempt if we get no token
REFUSED = "the app id or the client secret is refused"
"""The beginning of the reason when the secret has expired, is wrong, or its app was deleted."""
LONGEST_REASON = 200


def _parse_day(value: object) -> date:
    """Stricter than pydantic, which takes a number for seconds since 1970."""
    with suppress(ValueError):
        if (day := date.fromisoformat(str(value))).year >= 2000:
            return day
    raise ValueError("use the format year-month-day, such as 2028-12-31")


Day = Annotated[date, BeforeValidator(_parse_day)]
"""The setting for the day on which a secret expires."""

log = logging.getLogger("plenary.microsoft")


@dataclass(frozen=True, slots=True)
class Registration:
    """An app in Microsoft Entra, the address that issues its tokens, and what they are for."""

    token_url: str
    app: str
    secret: str = field(repr=False)
    scope: str


class Login:
    """Keeps a token. It is renewed early and never requested twice at the same time."""

    def __init__(
        self,
        registration: Registration,
        now: Callable[[], datetime],
        session: aiohttp.ClientSession | None = None,
    ) -> None:
        self._registration = registration
        self._now = now
        self._session = session
        self._lock = asyncio.Lock()
        self._token = ""
        self._renew_at: datetime | None = None
        self._expires_at: datetime | None = None

    async def token(self) -> str:
        """Returns a token valid for some minutes; raises `Throttled`, or `ConnectionBroken` if refused."""
        if self._is_before(self._renew_at):
            return self._token
        async with self._lock:
            if not self._is_before(self._renew_at):
                await self._renew()
        return self._token

    def forget(self, token: str) -> None:
        """Drops a refused token, unless it was renewed in the meantime."""
        if token == self._token:
            self._renew_at = self._expires_at = None

    def _is_before(self, instant: datetime | None) -> bool:
        return instant is not None and self._now() < instant

    async def _renew(self) -> None:
        try:
            granted = await self._request_token()
            token, lifetime = str(granted["access_token"]), timedelta(seconds=int(granted["expires_in"]))
        except (
            aiohttp.ClientError,
            TimeoutError,
            ValueError,
            KeyError,
            TypeError,
            ConnectionBroken,
        ) as error:
            log.warning("no token from Microsoft: %s", type(error).__name__)
            if self._is_before(self._expires_at):
                return  # the old one is still valid
            if isinstance(error, ConnectionBroken):
                raise
            raise Throttled(PAUSE, "Microsoft’s login does not answer") from error
        self._token = token
        self._expires_at = self._now() + lifetime
        self._renew_at = self._expires_at - min(EARLY, lifetime / 2)

    async def _request_token(self) -> dict[str, Any]:
        ours = self._registration
        form = {
            "grant_type": "client_credentials",
            "client_id": ours.app,
            "client_secret": ours.secret,
            "scope": ours.scope,
        }
        request = self._session.request if self._session else aiohttp.request
        async with request(
            "POST", ours.token_url, data=form, timeout=TIMEOUT, allow_redirects=False
        ) as response:
            body = await response.read()
        if response.status in (400, 401, 403):
            raise ConnectionBroken(_explain_refusal(body))
        if response.status != 200:
            raise ValueError(f"status {response.status}")
        granted: dict[str, Any] = orjson.loads(body)
        return granted


def _explain_refusal(body: bytes) -> str:
    """Adds the first sentence of Microsoft's description, which tells an expired secret from a wrong one."""
    try:
        sentence = orjson.loads(body)["error_description"].partition(". ")[0]
    except (ValueError, KeyError, TypeError, AttributeError):
        return REFUSED
    return f"{REFUSED} ({' '.join(sentence.split())[:LONGEST_REASON]})"
