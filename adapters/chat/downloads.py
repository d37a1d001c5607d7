"""Downloads the files of chat messages. Their URLs may be secrets, so no error and no log has them."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace

from aiohttp import ClientError, ClientResponse, ClientSession, ClientTimeout
from yarl import URL

from adapters.chat.http_client import explain_outage
from bot.domain.files import KILOBYTE, MAX_FILE_BYTES, FileProblem
from bot.domain.prose import Run
from bot.ports import Deferred, Uncertain
from bot.ports.files import ByteStream, FileNotKept
from bot.requests import Download, Written

log = logging.getLogger("plenary.downloads")

LONGEST_DOWNLOAD = 90.0
"""Seconds for one attempt, with all its redirects."""
LONGEST_SILENCE = 15.0
"""Seconds to wait for a connection, or for the next bytes."""
MOST_REDIRECTS = 5
PAUSE_SECONDS = 5.0
PIECE = 64 * KILOBYTE
REDIRECTS = frozenset({301, 302, 303, 307, 308})
TEMPORARY = frozenset({408, 429})
"""Statuses below 500 after which another attempt may succeed."""


@dataclass(frozen=True, slots=True)
class FileHosts:
    """Where a platform keeps its files."""

    is_allowed: Callable[[URL], bool]
    gets_token: Callable[[URL], bool] = lambda _: False
    token: str = field(default="", repr=False)
    temporary: frozenset[int] = TEMPORARY


def add_attached(written: Written, attached: Iterable[Run | Download]) -> Written:
    """The message with these files, of which some can be downloaded."""
    parts = list(attached)
    files = tuple(part.file if isinstance(part, Download) else part for part in parts)
    downloads = tuple(part for part in parts if isinstance(part, Download))
    return replace(written, files=files, downloads=downloads)


def is_in_domains(url: URL, domains: Iterable[str]) -> bool:
    """Whether it is an ordinary https URL in one of these domains."""
    host = f".{url.raw_host}"
    return url.scheme == "https" and url.port == 443 and any(host.endswith(f".{name}") for name in domains)


def refuse_download(reason: str) -> FileNotKept:
    """Members only learn that the download has failed, so the log has the reason."""
    log.warning("a file was not downloaded", extra={"reason": reason})
    return FileNotKept(FileProblem.DOWNLOAD_FAILED)


async def stream_file(session: ClientSession, source: str, hosts: FileHosts) -> ByteStream:
    """The content at a URL. Raises the exceptions of a `FileSource`."""
    try:
        async with await _follow_redirects(session, source, hosts) as response:
            _check_response(response, hosts)
            size = 0
            async for piece in response.content.iter_chunked(PIECE):
                size += len(piece)
                if size > MAX_FILE_BYTES:
                    raise FileNotKept(FileProblem.TOO_LARGE)
                yield piece
    except (ClientError, TimeoutError) as error:  # also for a body that ends too early
        raise explain_outage(error) from None
    except ValueError:
        raise refuse_download("its URL is not valid") from None


async def _follow_redirects(session: ClientSession, source: str, hosts: FileHosts) -> ClientResponse:
    deadline = time.monotonic() + LONGEST_DOWNLOAD
    url = _parse_url(source)
    for _ in range(MOST_REDIRECTS + 1):
        response = await _request_file(session, url, hosts, deadline - time.monotonic())
        if response.status not in REDIRECTS:
            return response
        response.close()
        url = url.join(_parse_url(response.headers.get("Location", "")))
    raise refuse_download("too many redirects")


def _parse_url(text: str) -> URL:
    """A signed URL must stay as it is, so only a URL with unescaped characters is escaped."""
    return URL(text, encoded=text.isascii() and text.isprintable() and " " not in text)


async def _request_file(session: ClientSession, url: URL, hosts: FileHosts, seconds: float) -> ClientResponse:
    if not url.absolute or url.raw_user or url.raw_password or not hosts.is_allowed(url):
        raise refuse_download(f"{url.raw_host} is not a host of the platform")
    if seconds <= 0:
        raise TimeoutError
    headers = {"Accept-Encoding": "identity"}
    if hosts.gets_token(url):
        headers["Authorization"] = f"Bearer {hosts.token}"
    timeout = ClientTimeout(total=seconds, sock_connect=LONGEST_SILENCE, sock_read=LONGEST_SILENCE)
    return await session.get(url, headers=headers, timeout=timeout, allow_redirects=False)


def _check_response(response: ClientResponse, hosts: FileHosts) -> None:
    status = response.status
    if status >= 500 or status in hosts.temporary:
        raise Deferred(PAUSE_SECONDS, f"status {status}")
    if status != 200:
        raise refuse_download(f"status {status}")
    is_attachment = response.headers.get("Content-Disposition", "").lower().startswith("attachment")
    if response.content_type == "text/html" and not is_attachment:
        raise refuse_download("the answer is a sign-in page")
    if (response.content_length or 0) > MAX_FILE_BYTES:
        raise FileNotKept(FileProblem.TOO_LARGE)
    is_chunked = "chunked" in response.headers.get("Transfer-Encoding", "").lower()
    if response.content_length is None and not is_chunked:
        raise Uncertain("the answer does not say where it ends")
