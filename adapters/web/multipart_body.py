"""Parses a multipart form while it arrives. Starlette's parser would first copy every file to the disk."""

import asyncio
from collections import deque
from dataclasses import dataclass

from python_multipart.exceptions import FormParserError
from python_multipart.multipart import MultipartParser, parse_options_header
from starlette.requests import Request as HttpRequest

from adapters.chat.asgi import Disconnected, RequestRejected
from bot.ports.files import ByteStream

STALL_SECONDS = 120.0
"""An upload is aborted if nothing arrives for this long. Its total time is not limited."""
MAX_PARTS = 100
MAX_FIELD_BYTES = 2000
"""The usual limit for a part that is not a file."""
_MALFORMED = "not a form with files"


@dataclass(frozen=True, slots=True)
class Part:
    """The header of one field or file in the form."""

    name: str
    filename: str | None
    """None if the part is not a file, and empty if no file was chosen."""


def is_multipart(request: HttpRequest) -> bool:
    media_type, _ = parse_options_header(request.headers.get("content-type", ""))
    return media_type == b"multipart/form-data"


class MultipartBody:
    """Reads the parts of a request in order, and refuses a body of more than `max_bytes`.

    Call `read_part`, then `read_content` or `read_text` for that part, and repeat.
    """

    def __init__(self, request: HttpRequest, max_bytes: int) -> None:
        self._receive = request.receive
        self._bytes_left = max_bytes
        self._parser = self._make_parser(request.headers.get("content-type", ""))
        self._events: deque[Part | bytes | None] = deque()
        """The parser's unread output. For each part: a `Part`, the chunks of its content, and None."""
        self._header_name = b""
        self._disposition = b""
        self._part_count = 0
        self._is_in_part = False
        self._is_complete = False

    async def read_part(self) -> Part | None:
        """Skips the rest of the current part, and begins the next one. Returns None after the last."""
        async for _ in self.read_content():
            pass
        event = await self._read_event()
        if not isinstance(event, Part):
            return None
        self._is_in_part = True
        return event

    async def read_content(self) -> ByteStream:
        """Yields the rest of the current part in chunks."""
        while self._is_in_part:
            event = await self._read_event()
            if isinstance(event, bytes):
                yield event
            else:
                self._is_in_part = False

    async def read_text(self, max_bytes: int = MAX_FIELD_BYTES) -> str:
        """Returns the value of the current part, which is a field and not a file."""
        value = b""
        async for chunk in self.read_content():
            value += chunk
            if len(value) > max_bytes:
                raise RequestRejected(400, "a field is too long")
        return value.decode(errors="replace")

    async def _read_event(self) -> Part | bytes | None:
        while not self._events and not self._is_complete:
            await self._parse_next_chunk()
        return self._events.popleft() if self._events else None

    async def _parse_next_chunk(self) -> None:
        try:
            async with asyncio.timeout(STALL_SECONDS):
                message = await self._receive()
        except TimeoutError:
            raise RequestRejected(408, "the upload has stalled") from None
        if message["type"] == "http.disconnect":
            raise Disconnected
        chunk = message.get("body", b"")
        self._bytes_left -= len(chunk)
        if self._bytes_left < 0:
            raise RequestRejected(413, "too large")
        try:
            self._parser.write(chunk)
        except FormParserError:
            raise RequestRejected(400, _MALFORMED) from None
        if not (message.get("more_body") or self._is_complete):
            raise RequestRejected(400, "the end of the form is missing")

    def _make_parser(self, content_type: str) -> MultipartParser:
        media_type, options = parse_options_header(content_type)
        if media_type != b"multipart/form-data" or not options.get(b"boundary"):
            raise RequestRejected(415, _MALFORMED)
        try:
            return MultipartParser(
                options[b"boundary"],
                {
                    "on_header_field": self._add_header_name,
                    "on_header_value": self._add_header_value,
                    "on_header_end": self._end_header,
                    "on_headers_finished": self._begin_part,
                    "on_part_data": lambda data, start, end: self._events.append(bytes(data[start:end])),
                    "on_part_end": lambda: self._events.append(None),
                    "on_end": self._end_body,
                },
            )
        except FormParserError:
            raise RequestRejected(400, _MALFORMED) from None

    def _add_header_name(self, data: bytes, start: int, end: int) -> None:
        self._header_name += data[start:end]

    def _add_header_value(self, data: bytes, start: int, end: int) -> None:
        if self._header_name.lower() == b"content-disposition":
            self._disposition += data[start:end]

    def _end_header(self) -> None:
        self._header_name = b""

    def _begin_part(self) -> None:
        self._part_count += 1
        if self._part_count > MAX_PARTS:
            raise RequestRejected(400, "too many parts")
        _, options = parse_options_header(self._disposition)
        self._disposition = b""
        filename = _decode_name(options[b"filename"]) if b"filename" in options else None
        self._events.append(Part(_decode_name(options.get(b"name", b"")), filename))

    def _end_body(self) -> None:
        self._is_complete = True


def _decode_name(name: bytes) -> str:
    """Decodes the name of a field or file. Browsers send UTF-8, and escape only quotes and line breaks."""
    return name.decode(errors="replace").replace("%22", '"').replace("%0D", " ").replace("%0A", " ")
