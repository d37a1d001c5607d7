"""What the gates of all platforms share: reading a bounded body, and sending an answer or a refusal."""

from __future__ import annotations

import asyncio
import logging
import math
import re
import secrets
import traceback
from collections.abc import Awaitable, Callable, MutableMapping
from dataclasses import dataclass
from itertools import chain
from typing import Any

import orjson
from yarl import query_to_pairs

READ_SECONDS = 10.0
_BROKEN_ESCAPE = re.compile(rb"%(?![0-9A-Fa-f]{2})")
_REPLACEMENT = "\ufffd"
"""The character that replaces invalid UTF-8."""
_TYPED_REPLACEMENT = re.compile(rb"%EF%BF%BD", re.IGNORECASE)

Scope = MutableMapping[str, Any]
Receive = Callable[[], Awaitable[MutableMapping[str, Any]]]
Send = Callable[[MutableMapping[str, Any]], Awaitable[None]]
App = Callable[[Scope, Receive, Send], Awaitable[None]]
Headers = tuple[tuple[bytes, bytes], ...]
JSON_HEADERS: Headers = ((b"content-type", b"application/json"),)


@dataclass(frozen=True, slots=True)
class Answer:
    status: int = 200
    body: bytes = b""
    headers: Headers = ()

    @classmethod
    def json(cls, content: Any, status: int = 200, headers: Headers = ()) -> Answer:  # noqa: ANN401
        return cls(status, orjson.dumps(content), (*JSON_HEADERS, *headers))

    async def send(self, send: Send) -> None:
        headers = [*self.headers, (b"content-length", b"%d" % len(self.body))]
        await send({"type": "http.response.start", "status": self.status, "headers": headers})
        await send({"type": "http.response.body", "body": self.body})


ACKNOWLEDGED = Answer()


class Refused(Exception):
    """A rejected request. `reason` goes to the client and the log, so it never quotes the request."""

    def __init__(self, status: int, reason: str, wait: float = 0, headers: Headers = ()) -> None:
        super().__init__(reason)
        self.status = status
        self.reason = reason
        self.wait = wait
        self.headers = headers

    def answer(self, log: logging.Logger) -> Answer:
        """Logs the refusal and returns the response. `wait` (in seconds) becomes Retry-After."""
        reference = secrets.token_hex(4)
        log.warning("refused with %d: %s, reference %s", self.status, self.reason, reference)
        later = ((b"retry-after", b"%d" % math.ceil(self.wait)),) if self.wait else ()
        return Answer.json(
            {"error": self.reason, "reference": reference}, self.status, (*later, *self.headers)
        )


class Disconnected(Exception):
    """The platform closed the connection before the whole body had arrived."""


async def read_body(scope: Scope, receive: Receive, most: int) -> bytes:
    """Reads the body; refuses more than `most` bytes.

    It counts the bytes on arrival, because Content-Length may be missing or wrong.
    """
    length = dict(scope["headers"]).get(b"content-length", b"0")
    if length.isdigit() and int(length[:16]) > most:
        raise Refused(413, "too large")
    try:
        async with asyncio.timeout(READ_SECONDS):
            return await _read_chunks(receive, most)
    except TimeoutError:
        raise Refused(408, "too slow") from None


async def _read_chunks(receive: Receive, most: int) -> bytes:
    chunks, size, more = [], 0, True
    while more:
        message = await receive()
        if message["type"] == "http.disconnect":
            raise Disconnected
        chunk, more = message.get("body", b""), message.get("more_body", False)
        size += len(chunk)
        if size > most:
            raise Refused(413, "too large")
        chunks.append(chunk)
    return b"".join(chunks)


def internal_error(error: Exception, log: logging.Logger) -> Answer:
    """Logs an unexpected error and returns a response with status 500.

    The log contains no message of the exception, because that may quote a member.
    """
    reference = secrets.token_hex(4)
    places = " < ".join(
        f"{frame.filename}:{frame.lineno}" for frame in reversed(traceback.extract_tb(error.__traceback__))
    )
    log.error("failed with %s at %s, reference %s", type(error).__name__, places, reference)
    return Answer.json({"error": "something went wrong here", "reference": reference}, 500)


async def send_answer(answering: Awaitable[Answer], send: Send, log: logging.Logger) -> None:
    try:
        answer = await answering
    except Refused as refusal:
        answer = refusal.answer(log)
    except Disconnected:
        return
    except Exception as error:  # noqa: BLE001 - platforms always get an answer
        answer = internal_error(error, log)
    await answer.send(send)


def parse_object(text: bytes | str) -> dict[str, Any]:
    """Parses a JSON object in UTF-8. orjson limits the depth, so that no body exhausts the stack."""
    try:
        parsed = orjson.loads(text)
    except orjson.JSONDecodeError:
        raise Refused(400, "not JSON") from None
    if not isinstance(parsed, dict):
        raise Refused(400, "no JSON object")
    return parsed


def decode_form(body: bytes, most_fields: int) -> list[tuple[str, str]]:
    """The names and values of a URL-encoded form. `urllib` would be too slow for a large one."""
    try:
        pairs = query_to_pairs(body.decode("ascii"), max_fields=most_fields)
    except ValueError:
        raise Refused(400, "not a form") from None
    decoded = "".join(chain.from_iterable(pairs))
    if "%" in decoded and _BROKEN_ESCAPE.search(body):
        raise Refused(400, "a broken escape in a form")
    if _REPLACEMENT in decoded and not _TYPED_REPLACEMENT.search(body):
        raise Refused(400, "not UTF-8")
    return pairs


def is_deeper_than(value: object, levels: int) -> bool:
    """Whether JSON has more levels of objects and lists. Check this before any recursion."""
    layer = [value]
    for _ in range(levels):
        inner = [child for node in layer for child in _children(node)]
        layer = [child for child in inner if isinstance(child, dict | list)]
        if not layer:
            return False
    return True


def _children(node: object) -> list[object]:
    if isinstance(node, dict):
        return list(node.values())
    return node if isinstance(node, list) else []
