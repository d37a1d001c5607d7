"""Documents on SharePoint, and pasted pictures at the Bot Connector."""

import secrets
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from urllib.parse import quote

from aiohttp import web

from tests.standins.downloads import Downloads

from .login import Login
from .messages import Log
from .people import Json
from .refusal import Refused

DOCUMENT = "application/vnd.microsoft.teams.file.download.info"
URL_LASTS = timedelta(hours=1)
PICTURE = "pasted picture"
"""The name of every picture in `Downloads`."""


@dataclass
class Document:
    name: str
    content: bytes = field(repr=False)
    signature: str
    expires_at: datetime


class Files:
    def __init__(
        self, login: Login, log: Log, clock: Callable[[], datetime], get_url: Callable[[], str]
    ) -> None:
        self._login = login
        self._log = log
        self._clock = clock
        self._get_url = get_url
        self._documents: dict[str, Document] = {}
        self._pictures: dict[str, bytes] = {}
        self.downloads = Downloads()

    def attach(self, name: str | None, content: bytes) -> Json:
        """The attachment for a document in the private chat."""
        unique_id = str(uuid.uuid4())
        signature = f"v1.{secrets.token_hex(16)}%2F%3d"
        self._documents[unique_id] = Document(name or "", content, signature, self._clock() + URL_LASTS)
        query = f"UniqueId={unique_id}&Translate=false&tempauth={signature}&ApiVersion=2.0"
        folder = "https://contoso-my.sharepoint.com/personal/ann/Documents/Microsoft Teams Chat Files"
        return {
            "contentType": DOCUMENT,
            "name": name,
            "contentUrl": f"{folder}/{quote(name or unique_id)}",
            "content": {
                "downloadUrl": f"{self._get_url()}/personal/ann/_layouts/15/download.aspx?{query}",
                "uniqueId": unique_id,
                "fileType": (name or "").rpartition(".")[2],
            },
        }

    def paste(self, content: bytes) -> Json:
        """The attachment for a pasted picture, which has no name, type or size."""
        picture_id = f"0-weu-d1-{secrets.token_hex(16)}"
        self._pictures[picture_id] = content
        url = f"{self._get_url()}/emea/v3/attachments/{picture_id}/views/original"
        return {"contentType": "image/*", "contentUrl": url}

    def expire_urls(self) -> None:
        for document in self._documents.values():
            document.expires_at = self._clock()

    async def send_document(self, request: web.Request) -> web.StreamResponse:
        if "Authorization" in request.headers:
            self._log.violation("SharePoint has got a token of the bot")
            raise web.HTTPUnauthorized
        document = self._documents.get(request.query.get("UniqueId", ""))
        if document is None:
            raise web.HTTPNotFound
        if f"tempauth={document.signature}&" not in request.raw_path or document.expires_at <= self._clock():
            raise web.HTTPUnauthorized
        headers = {"Content-Type": "application/octet-stream", "Content-Disposition": "attachment"}
        return await self.downloads.send(request, document.name, document.content, headers)

    async def send_picture(self, request: web.Request) -> web.StreamResponse:
        try:
            self._login.app(request.headers.get("Authorization"))
        except Refused:
            raise web.HTTPUnauthorized from None
        content = self._pictures.get(request.match_info["picture"])
        if content is None:
            raise web.HTTPNotFound
        headers = {"Content-Type": "application/octet-stream"}
        return await self.downloads.send(request, PICTURE, content, headers)
