"""Sends requests to the program's application without a network, and undoes what they have changed."""

import asyncio
import html
import io
import json
import secrets
import sqlite3
import zipfile
from collections.abc import Iterator, Mapping, MutableMapping
from dataclasses import dataclass, field, replace
from http import HTTPStatus
from typing import Any, cast
from unittest.mock import Mock
from urllib.parse import quote, urlencode

from starlette.applications import Starlette
from starlette.routing import BaseRoute, Mount, Route

from adapters.chat.installing import InstallationManager, Installer
from adapters.chat.rate_limits import RateLimits
from adapters.demo.pages import Demo
from adapters.encryption.vault import Vault
from adapters.program.readiness import Readiness
from adapters.program.server import RootApp
from adapters.uploads.storage import DatabaseFiles
from adapters.web import session
from adapters.web.app import WebApp
from adapters.web.site import BoardVisibility
from bot.domain.people.people import Platform
from bot.files.downloads import FileDownloader
from bot.sending.buckets import Rate
from bot.service.dispatch import Dispatcher
from store.engine.inline import InlineStore
from tests.adapters.web.uploading import QUOTA
from tests.rights.readers import BOARDS
from tests.rights.web_world import Credentials
from tests.rigs.office import REGISTRY, WORDS, Office

URL = "http://x.test"
UNLIMITED = Rate(burst=10**9, per_second=10**9)
HEARTBEAT = b"data:\n\n"
"""Ends the first round of live updates."""


@dataclass(frozen=True)
class Request:
    method: str
    address: str
    fields: Mapping[str, str] = field(default_factory=dict)
    upload: str = ""
    """the content of a file that is sent with the fields"""
    is_json: bool = False


@dataclass
class Response:
    address: str
    status: int = 0
    location: str = ""
    body: bytes = b""


@dataclass(frozen=True)
class Outcome:
    """What a request has led to."""

    statuses: tuple[int, ...]
    """of the answer and of its redirects"""
    address: str
    """of the last answer"""
    text: str
    """of the last answer"""
    changed: frozenset[str]
    """the names of the tables that are different afterwards"""


def build_web(office: Office, board: BoardVisibility, demo: Demo | None = None) -> WebApp:
    """The web with files and all optional routes: for links by mail, and for installing the app in Slack."""
    storage = DatabaseFiles(office.store, QUOTA)
    downloader = FileDownloader(office.store, storage, lambda _: None)
    dispatch = Dispatcher(
        office.store, office.seals, REGISTRY, WORDS, URL, lambda: None, mails=True, downloader=downloader
    )
    slack = Mock(Installer)
    slack.build_consent_url.return_value = "https://slack.example.org/agree"
    installing = InstallationManager(office.store, Vault(["secret"]), WORDS, {Platform.SLACK: slack}, {})
    return WebApp(
        office.store,
        dispatch,
        WORDS,
        URL,
        board,
        demo,
        RateLimits(UNLIMITED, UNLIMITED),
        can_send_email=True,
        installs=installing,
        signer=office.seals.signer,
        find_refused=office.find_refused,
        storage=storage,
        stores_files=True,
    )


def list_routes(web: WebApp) -> list[Route]:
    """All routes with their whole paths, in the order in which they are tried."""
    application: Any = web.asgi
    while not isinstance(application, Starlette):
        application = application._app
    return list(_flatten(application.routes, ""))


def _flatten(routes: list[BaseRoute], prefix: str) -> Iterator[Route]:
    for route in routes:
        if isinstance(route, Mount):
            assert route.routes, f"the routes below {route.path} are unknown"
            yield from _flatten(route.routes, prefix + route.path)
        else:
            assert isinstance(route, Route), route
            yield Route(prefix + route.path, route.endpoint, methods=route.methods)


class WebReader:
    """Serves one community with each setting of the board, on either database."""

    def __init__(self, office: Office) -> None:
        self._runner = asyncio.Runner()
        self.webs = {board: build_web(office, board) for board in BOARDS}
        self._fronts = {
            board: RootApp({}, web.asgi, Readiness(office.store)) for board, web in self.webs.items()
        }

    def close(self) -> None:
        self._runner.close()

    def send(self, request: Request, reader: Credentials, board: BoardVisibility) -> Outcome:
        """Follows redirects, except to the page for signing in."""
        responses = self._runner.run(self._follow(request, reader, board))
        last = responses[-1]
        statuses = tuple(response.status for response in responses)
        return Outcome(statuses, last.address, _read_text(last.body), frozenset())

    async def _follow(self, request: Request, reader: Credentials, board: BoardVisibility) -> list[Response]:
        responses = [await self._exchange(request, reader, board)]
        while (location := responses[-1].location) and not location.startswith("/sign-in"):
            responses.append(await self._exchange(Request("GET", location), reader, board))
        return responses

    async def _exchange(self, request: Request, reader: Credentials, board: BoardVisibility) -> Response:
        content_type, body = _write_body(request, reader)
        incoming = [{"type": "http.request", "body": body}]
        response = Response(request.address)
        is_complete = asyncio.Event()

        async def receive() -> MutableMapping[str, Any]:
            if incoming:
                return incoming.pop()
            await is_complete.wait()
            return {"type": "http.disconnect"}

        async def send(message: MutableMapping[str, Any]) -> None:
            if message["type"] == "http.response.start":
                response.status = message["status"]
                if response.status != HTTPStatus.CREATED:
                    response.location = dict(message["headers"]).get(b"location", b"").decode()
                return
            response.body += message.get("body", b"")
            if not message.get("more_body") or response.body.endswith(HEARTBEAT):
                is_complete.set()

        await self._fronts[board](_build_scope(request, reader, content_type), receive, send)
        return response


class WebClient(WebReader):
    """Also finds the tables that each request has changed, and undoes that. It needs SQLite."""

    def __init__(self, office: Office) -> None:
        super().__init__(office)
        self._store = cast("InlineStore", office.store)
        self._database = cast("sqlite3.Connection", self._store._connection.connection.driver_connection)
        self._store.save_beginning()
        self._beginning = self._read_tables()

    def send(self, request: Request, reader: Credentials, board: BoardVisibility) -> Outcome:
        changes_before = self._database.total_changes
        try:
            outcome = super().send(request, reader, board)
        finally:
            has_written = self._database.total_changes != changes_before
            changed = self._undo_changes() if has_written else frozenset()
        return replace(outcome, changed=changed)

    def _undo_changes(self) -> frozenset[str]:
        tables = self._read_tables()
        self._store.rewind()
        return frozenset(name for name, rows in tables.items() if rows != self._beginning[name])

    def _read_tables(self) -> dict[str, list[Any]]:
        """All rows, except the stored answers to forms, because a refusal is stored as an answer too."""
        names = self._database.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall()
        tables = {name: self._database.execute(f'SELECT * FROM "{name}"').fetchall() for (name,) in names}
        tables["codes"] = self._database.execute("SELECT * FROM codes WHERE kind != 'answer'").fetchall()
        return tables


def _build_scope(request: Request, reader: Credentials, content_type: str) -> dict[str, Any]:
    path, _, query = request.address.partition("?")
    headers = {
        "host": "x.test",
        "accept": "text/html",
        "content-type": content_type,
        "cookie": f"plenary={reader.cookie}" if reader.cookie else "",
        "authorization": f"Bearer {reader.token}" if reader.token else "",
    }
    return {
        "type": "http",
        "scheme": "http",
        "method": request.method,
        "path": path,
        "query_string": quote(query, safe="=&%").encode(),
        "headers": [(name.encode(), value.encode()) for name, value in headers.items() if value],
        "client": ("127.0.0.1", 1),
    }


def _write_body(request: Request, reader: Credentials) -> tuple[str, bytes]:
    """The type and content of a form, with the hidden fields that the reader's own pages would have."""
    if request.method == "GET":
        return "", b""
    if request.is_json:
        return "application/json", json.dumps(request.fields).encode()
    fields = {**request.fields, "token": session.make_csrf_token(reader.cookie), "once": secrets.token_hex(8)}
    if not request.upload:
        return "application/x-www-form-urlencoded", urlencode(fields).encode()
    parts = [f'name="{name}"\r\n\r\n{value}' for name, value in fields.items()]
    parts.append(f'name="list"; filename="list.csv"\r\n\r\n{request.upload}')
    body = "".join(f"--part\r\nContent-Disposition: form-data; {part}\r\n" for part in parts)
    return "multipart/form-data; boundary=part", f"{body}--part--\r\n".encode()


def _read_text(body: bytes) -> str:
    """The text of an answer, also if it is an archive, a Word file or a calendar with folded lines."""
    if body.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(body)) as archive:
            body = b"\n".join(archive.read(name) for name in archive.namelist())
    return html.unescape(body.decode(errors="replace").replace("\r\n ", ""))
