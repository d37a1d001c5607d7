"""Calls the Bot Connector, through which bots reach Teams."""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any
from urllib.parse import quote

import aiohttp
import orjson
from yarl import URL

from adapters.chat.http_client import classify_network_error
from adapters.microsoft import MicrosoftLogin
from adapters.teams import TeamsConnection
from adapters.teams.clouds import GCC
from adapters.teams.errors import ELSEWHERE, Pace, explain_status
from adapters.teams.files import download_file
from adapters.teams.payloads import as_object
from adapters.teams.reference import Reference
from bot.ports import Deferred, Gone
from bot.ports.files import ByteStream

TIMEOUT = aiohttp.ClientTimeout(total=10, sock_connect=2)
log = logging.getLogger("plenary.teams")


class Connector:
    """Calls the Bot Connector for one bot. It only sends our token to known hosts."""

    def __init__(
        self,
        connection: TeamsConnection,
        session: aiohttp.ClientSession,
        login: MicrosoftLogin,
        now: Callable[[], datetime],
    ) -> None:
        self.connection = connection
        self._session = session
        self._login = login
        self._pace = Pace(now)

    async def call(
        self, method: str, target: Reference, path: str, body: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        """Calls a `path` below /v3/conversations; raises the exceptions of a `Messenger`."""
        return await self._call(method, target, f"conversations{path}", body)

    async def read_team(self, target: Reference, path: str = "") -> dict[str, Any]:
        """Reads a `path` below the team of a channel; raises the exceptions of a `Messenger`."""
        return await self._call("GET", target, f"teams/{quote(target.team, safe='')}{path}", None)

    def download(self, url: str) -> ByteStream:
        """Raises the exceptions of a `FileSource`."""
        return download_file(url, self.connection, self._session, self._login)

    async def _call(
        self, method: str, target: Reference, path: str, body: dict[str, Any] | None
    ) -> dict[str, Any]:
        if not self.connection.serves(target.service_url):
            log.error("a service URL is on no known host; nothing was sent")
            raise Gone("the service URL is on no known host")
        url = f"{target.service_url.rstrip('/')}/v3/{path}"
        token = await self._login.get_token()
        status, headers, answer = await self._exchange(method, url, token, body)
        if status == 401:  # the token was withdrawn early; try once with a new one
            self._login.discard_token(token)
            status, headers, answer = await self._exchange(method, url, await self._login.get_token(), body)
        if not 200 <= status < 300:
            refusal = explain_status(status, headers.get("Retry-After", ""), answer)
            if ELSEWHERE in str(refusal) and target.service_url != GCC.service:
                return await self._call(method, replace(target, service_url=GCC.service), path, body)
            if status == 429 and isinstance(refusal, Deferred):
                refusal = self._pace.apply(target.tenant, target.conversation, refusal)
            log.warning("the Bot Connector refused", extra={"reason": str(refusal)})
            raise refusal
        try:
            return as_object(orjson.loads(answer))
        except ValueError:
            return {}

    async def _exchange(
        self, method: str, url: str, token: str, body: dict[str, Any] | None
    ) -> tuple[int, Mapping[str, str], bytes]:
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        content = None if body is None else orjson.dumps(body)
        options: dict[str, Any] = {"headers": headers, "timeout": TIMEOUT, "allow_redirects": False}
        address = URL(url, encoded=True)
        try:
            async with self._session.request(method, address, data=content, **options) as response:
                return response.status, response.headers, await response.read()
        except (aiohttp.ClientError, TimeoutError) as error:
            raise classify_network_error(error) from error
