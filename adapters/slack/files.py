"""The files of a workspace: whether we may read them, and their content."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import aclosing, suppress
from dataclasses import replace
from datetime import datetime, timedelta

from aiohttp import ClientSession
from slack_sdk.web.async_client import AsyncWebClient
from yarl import URL

from adapters.chat.downloads import FileHosts, is_in_domains, refuse_download, stream_file
from adapters.chat.json_fields import value_at
from adapters.chat.lookup_cache import LOOKUP_TIMEOUT_SECONDS, LookupCache
from adapters.slack import SlackConnection
from adapters.slack.api import call_slack
from adapters.slack.message_text import is_stub, read_file
from adapters.slack.tokens import inspect_token
from bot.domain.files import MAX_ATTACHED_FILES
from bot.domain.prose import Run
from bot.ports import ConnectionBroken, ContentRejected, Gone, Undelivered
from bot.ports.files import ByteStream
from bot.requests import Download, Request

FILES_SCOPE = "files:read"
SLACK_DOMAINS = ("slack.com", "slack-gov.com")
CDN_DOMAINS = ("slack-edge.com", "slack-files.com")
"""Slack may redirect there. These hosts get no token."""
SCOPES_KEPT = timedelta(minutes=5)
"""A workspace that installs the app again keeps its token, which then has other scopes."""


class Files:
    """`now` decides when the token's scopes are read again."""

    def __init__(
        self,
        connection: SlackConnection,
        session: ClientSession,
        client: AsyncWebClient,
        now: Callable[[], datetime],
    ) -> None:
        self._connection = connection
        self._session = session
        self._client = client
        self._api_origin = URL(connection.api_url).origin()
        # If Slack does not tell us, we try: a file whose download fails still stays a link.
        self._has_scope = LookupCache(now, default=True, lifetime=SCOPES_KEPT)

    async def check_downloads(self, request: Request) -> Request:
        """Without the scope, all files stay links. With it, the stubs of Slack Connect get their names."""
        written = request.written
        if written is None or not written.downloads:
            return request
        if not await self._has_scope.get(FILES_SCOPE, self._fetch_has_scope):
            return replace(request, written=replace(written, downloads=()))
        stubs = [download for download in written.downloads if is_stub(download)][:MAX_ATTACHED_FILES]
        files = list(written.files)
        downloads = list(written.downloads)
        for stub, found in zip(stubs, await asyncio.gather(*map(self._look_up, stubs)), strict=True):
            place = downloads.index(stub)
            downloads[place : place + 1] = [found] if isinstance(found, Download) else []
            files[files.index(stub.file)] = found.file if isinstance(found, Download) else found
        return replace(request, written=replace(written, files=tuple(files), downloads=tuple(downloads)))

    async def download(self, source: str) -> ByteStream:
        """`source` is a URL, or the id of a stub. Raises the exceptions of a `FileSource`."""
        url = source if "://" in source else await self._find_url(source)
        hosts = FileHosts(self._is_allowed, self._gets_token, self._connection.bot_token)
        async with aclosing(stream_file(self._session, url, hosts)) as content:
            async for piece in content:
                yield piece

    async def _fetch_has_scope(self) -> bool:
        ours = self._connection
        token = await inspect_token(self._session, ours.api_url, ours.bot_token)
        return FILES_SCOPE not in (token.missing or ())

    async def _look_up(self, stub: Download) -> Run | Download:
        """If Slack is slow, the stub stays, and the download asks again."""
        with suppress(Undelivered, TimeoutError):
            async with asyncio.timeout(LOOKUP_TIMEOUT_SECONDS):
                return await self._fetch_file(stub.id)
        return stub

    async def _find_url(self, file_id: str) -> str:
        try:
            file = await self._fetch_file(file_id)
        except (ConnectionBroken, ContentRejected, Gone) as refused:
            raise refuse_download(str(refused)) from None
        if not isinstance(file, Download) or is_stub(file):
            raise refuse_download("Slack does not have its content")
        return file.source

    async def _fetch_file(self, file_id: str) -> Run | Download:
        answer = await call_slack(self._client.files_info(file=file_id))
        return read_file(value_at(answer.data, "file"))

    def _gets_token(self, url: URL) -> bool:
        return is_in_domains(url, SLACK_DOMAINS) or url.origin() == self._api_origin

    def _is_allowed(self, url: URL) -> bool:
        return self._gets_token(url) or is_in_domains(url, CDN_DOMAINS)
