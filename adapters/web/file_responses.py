"""Streams a file that a member has uploaded, with ETags and byte ranges so that downloads can resume."""

import logging
import re
from dataclasses import dataclass

from starlette.requests import Request as HttpRequest
from starlette.responses import Response, StreamingResponse
from starlette.types import Send

from adapters.uploads.file_types import JPEG, PNG
from adapters.uploads.storage import DatabaseFiles, FileGone
from adapters.web.downloads import format_content_disposition
from bot.domain.files import FileState, StoredFile, split_extension
from bot.ports import Overloaded

log = logging.getLogger("plenary.web")

HTTP_STATUS_BY_FILE_STATE = {
    FileState.KEPT: 200,
    FileState.WAITING: 409,
    FileState.NOT_KEPT: 404,
    FileState.REMOVED: 410,
}
"""Only a stored (`KEPT`) file gets a success status, so that no program saves an explanation as the file.

The content of a `WAITING` file is not stored yet, and that of a `NOT_KEPT` file could not be stored.
"""
_HEADERS = {
    "accept-ranges": "bytes",
    # Browsers may keep a copy, but must ask before each use, because the right to read it can end.
    "cache-control": "private, no-cache",
    # Browsers centre a picture with inline styles.
    "content-security-policy": (
        "sandbox; default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"
    ),
    # Browsers may refuse to open a sandboxed response that has any other policy.
    "cross-origin-opener-policy": "unsafe-none",
    "x-robots-tag": "noindex",
}
_RANGE = re.compile(r"bytes=(?:([0-9]{1,18})-([0-9]{0,18})|-([0-9]{1,18}))")
"""Matches one byte range: "bytes=0-99", "bytes=100-" (to the end) or "bytes=-50" (the last 50)."""


@dataclass(frozen=True, slots=True)
class _Content:
    """A file's content, or its thumbnail."""

    file: StoredFile
    positions: range
    """Where it is among the file's stored bytes."""
    media_type: str
    version: str
    """The value of its ETag."""


class _Download(StreamingResponse):
    """A response that closes the connection if the content cannot be read to its end.

    The client notices that, because it gets fewer bytes than Content-Length announced.
    """

    async def stream_response(self, send: Send) -> None:
        try:
            await super().stream_response(send)
        except (FileGone, Overloaded) as error:
            log.warning("a download ends early: %s", error)


def send_file(request: HttpRequest, storage: DatabaseFiles, file: StoredFile) -> Response:
    """Sends a stored file with its name.

    Only pictures are displayed in the browser, because Plenary has rewritten them before storing them. Other
    files are downloaded.
    """
    disposition = format_content_disposition(file.name, "inline" if file.is_picture else "attachment")
    headers = {"content-disposition": disposition}
    return _send_content(
        request, storage, _Content(file, range(file.size), file.media_type, file.sha256), headers
    )


def send_thumbnail(request: HttpRequest, storage: DatabaseFiles, file: StoredFile) -> Response:
    """Sends a picture's thumbnail without its name, and allows the pages of a chat platform to embed it."""
    kind = PNG if split_extension(file.secret)[1] in PNG.extensions else JPEG
    content = _Content(file, file.thumbnail_range, kind.media_type, f"{file.sha256}-thumbnail")
    return _send_content(request, storage, content, {"cross-origin-resource-policy": "cross-origin"})


def _send_content(
    request: HttpRequest, storage: DatabaseFiles, content: _Content, extra_headers: dict[str, str]
) -> Response:
    size = len(content.positions)
    etag = f'"{content.version}"'
    headers = {**_HEADERS, "etag": etag}
    client_etags = {
        value.strip().removeprefix("W/") for value in request.headers.get("if-none-match", "").split(",")
    }
    if client_etags & {etag, "*"}:
        return Response(status_code=304, headers=headers | extra_headers)

    is_same_file = request.headers.get("if-range", etag) == etag
    requested_range = _parse_range(request.headers.get("range", ""), size) if is_same_file else None
    # An empty range means that the file has none of the requested bytes.
    if requested_range is not None and not requested_range:
        return Response(status_code=416, headers={**headers, "content-range": f"bytes */{size}"})

    byte_range = requested_range or range(size)
    status = 206 if requested_range else 200
    headers |= {**extra_headers, "content-type": content.media_type, "content-length": str(len(byte_range))}
    if requested_range:
        headers["content-range"] = f"bytes {byte_range.start}-{byte_range.stop - 1}/{size}"
    if request.method == "HEAD":
        return Response(status_code=status, headers=headers)
    positions = content.positions[byte_range.start : byte_range.stop]
    return _Download(storage.read(content.file, positions), status, headers)


def _parse_range(header: str, size: int) -> range | None:
    """Returns the bytes that a Range header requests. The range is empty if the file has none of them.

    Returns None for several ranges or a malformed one. The client then gets the whole file (RFC 9110, 14.2).
    """
    match = _RANGE.fullmatch(header)
    if match is None:
        return None
    first, last, suffix_length = match.groups()
    if suffix_length:
        return range(max(size - int(suffix_length), 0), size)
    if last and int(last) < int(first):
        return None
    return range(int(first), min(int(last) + 1, size) if last else size)
