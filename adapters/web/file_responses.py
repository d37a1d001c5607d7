"""Sends a member's file in pieces. A client can continue a download that was interrupted."""

from __future__ import annotations

import logging
import re

from starlette.requests import Request as HttpRequest
from starlette.responses import Response, StreamingResponse
from starlette.types import Send

from adapters.uploads.storage import DatabaseFiles, FileGone
from adapters.web.downloads import write_disposition
from bot.domain.files import FileState, StoredFile
from bot.ports import Overloaded

log = logging.getLogger("plenary.web")

STATUSES = {FileState.KEPT: 200, FileState.WAITING: 409, FileState.NOT_KEPT: 404, FileState.REMOVED: 410}
"""Only a kept file has a status of success, so that no program saves an explanation as the file."""
_HEADERS = {
    "accept-ranges": "bytes",
    # Browsers may keep a copy, but must ask before each use, because the right to read it can end.
    "cache-control": "private, no-cache",
    # Browsers centre a picture with inline styles.
    "content-security-policy": (
        "sandbox; default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"
    ),
    # Browsers may refuse to open a sandboxed answer that has any other policy.
    "cross-origin-opener-policy": "unsafe-none",
    "x-robots-tag": "noindex",
}
_RANGE = re.compile(r"bytes=(?:([0-9]{1,18})-([0-9]{0,18})|-([0-9]{1,18}))")


class _Download(StreamingResponse):
    """If the content ends early, the connection closes. The client notices that by the length."""

    async def stream_response(self, send: Send) -> None:
        try:
            await super().stream_response(send)
        except (FileGone, Overloaded) as error:
            log.warning("a download ends early: %s", error)


def send_file(request: HttpRequest, storage: DatabaseFiles, file: StoredFile) -> Response:
    """A kept file with its name. Browsers only show pictures, because Plenary has rewritten those."""
    disposition = write_disposition(file.name, "inline" if file.is_picture else "attachment")
    return _send_content(request, storage, file, {"content-disposition": disposition})


def send_picture(request: HttpRequest, storage: DatabaseFiles, file: StoredFile) -> Response:
    """A picture without its name, which the pages of a chat platform may embed."""
    return _send_content(request, storage, file, {"cross-origin-resource-policy": "cross-origin"})


def _send_content(
    request: HttpRequest, storage: DatabaseFiles, file: StoredFile, more_headers: dict[str, str]
) -> Response:
    tag = f'"{file.sha256}"'
    headers = {**_HEADERS, "etag": tag}
    known = {sent.strip().removeprefix("W/") for sent in request.headers.get("if-none-match", "").split(",")}
    if known & {tag, "*"}:
        return Response(status_code=304, headers=headers | more_headers)

    is_same_file = request.headers.get("if-range", tag) == tag
    asked = _parse_range(request.headers.get("range", ""), file.size) if is_same_file else None
    if asked is not None and not asked:
        return Response(status_code=416, headers={**headers, "content-range": f"bytes */{file.size}"})

    part = asked or range(file.size)
    status = 206 if asked else 200
    headers |= {**more_headers, "content-type": file.media_type, "content-length": str(len(part))}
    if asked:
        headers["content-range"] = f"bytes {part.start}-{part.stop - 1}/{file.size}"
    if request.method == "HEAD":
        return Response(status_code=status, headers=headers)
    return _Download(storage.read(file, part), status, headers)


def _parse_range(header: str, size: int) -> range | None:
    """The bytes that a client asks for; empty if the file has none of them.

    Several ranges and malformed ones give None. The client then gets the whole file (RFC 9110, 14.2).
    """
    found = _RANGE.fullmatch(header)
    if found is None:
        return None
    first, last, from_end = found.groups()
    if from_end:
        return range(max(size - int(from_end), 0), size)
    if last and int(last) < int(first):
        return None
    return range(int(first), min(int(last) + 1, size) if last else size)
