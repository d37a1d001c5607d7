"""What every response gets: security headers, and compression where it is safe."""

from __future__ import annotations

import logging
import re
import secrets
from collections.abc import MutableMapping
from typing import Any

from starlette.middleware.gzip import GZipMiddleware

from adapters.chat.asgi import AsgiApp, HttpResponse, Receive, Scope, Send
from adapters.web.stored_answers import DONE

log = logging.getLogger("plenary.web")
_POLICY = (
    "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; "
    "form-action 'self'; frame-ancestors 'none'; base-uri 'none'"
)
HEADERS = (
    (b"content-security-policy", _POLICY.encode()),
    (b"referrer-policy", b"no-referrer"),
    (b"x-content-type-options", b"nosniff"),
    (b"cross-origin-opener-policy", b"same-origin"),
    (b"cross-origin-resource-policy", b"same-origin"),
)
_ONLY_DONE = re.compile(rf"({DONE}=[\w-]+)?".encode())
_FILE = re.compile(r"(/api/v1)?/files/[0-9]+")


class Compressed:
    """Compresses answers, because many connections are slow.

    Answers to addresses with a query stay uncompressed. Such a page can repeat words chosen by an attacker,
    and its compressed size would reveal whether they also occur elsewhere on the page (BREACH). The name of
    an answer is never repeated.

    Members' files stay uncompressed too, so that browsers know their length and can continue a download.
    """

    def __init__(self, app: AsgiApp) -> None:
        self._app = app
        self._compressing = GZipMiddleware(app, compresslevel=6)  # 9 takes much longer and saves little

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        is_safe = _ONLY_DONE.fullmatch(scope.get("query_string", b""))
        app = self._compressing if is_safe and not _FILE.fullmatch(scope.get("path", "")) else self._app
        await app(scope, receive, send)


class Guard:
    """Adds the security headers that an answer lacks, and answers if `app` fails before it sends anything."""

    def __init__(self, app: AsgiApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        begun = False

        async def guard(message: MutableMapping[str, Any]) -> None:
            nonlocal begun
            if message["type"] == "http.response.start":
                begun = True
                given = dict(message.get("headers", ()))
                missing = (header for header in HEADERS if header[0] not in given)
                message["headers"] = [*message.get("headers", ()), *missing]
            await send(message)

        try:
            await self._app(scope, receive, guard)
        except Exception:
            if not begun:  # otherwise the error is already logged and answered
                reference = secrets.token_hex(4)
                log.exception("page failed", extra={"reference": reference})
                content = {"error": "something went wrong here", "reference": reference}
                await HttpResponse.json(content, 500).send(guard)
