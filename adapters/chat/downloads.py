"""Downloads the files that are attached to chat messages.

Redirects are followed one at a time, so that every URL is checked against the platform's `FileHosts`. A
file's URL may be a secret, so it never appears in an error or in the log.
"""

import logging
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace

from aiohttp import ClientError, ClientResponse, ClientSession, ClientTimeout
from yarl import URL

from adapters.chat.http_client import classify_network_error
from bot.domain.files import KILOBYTE, MAX_FILE_BYTES, FileProblem
from bot.domain.prose import Run
from bot.ports import Deferred, Uncertain
from bot.ports.files import ByteStream, FileNotKept
from bot.requests import Download, Written

log = logging.getLogger("plenary.downloads")

DOWNLOAD_TIMEOUT_SECONDS = 90.0
"""The limit for one attempt, including all its redirects."""
IDLE_TIMEOUT_SECONDS = 15.0
"""How long to wait for a connection, or for the next bytes."""
MAX_REDIRECTS = 5
RETRY_DELAY_SECONDS = 5.0
CHUNK_BYTES = 64 * KILOBYTE
REDIRECT_STATUSES = frozenset({301, 302, 303, 307, 308})
RETRYABLE_STATUSES = frozenset({408, 429})
"""Statuses below 500 after which another attempt may succeed."""


@dataclass(frozen=True, slots=True)
class FileHosts:
    """The URLs from which a platform's files may be downloaded, and how to authenticate there."""

    is_allowed: Callable[[URL], bool]
    gets_token: Callable[[URL], bool] = lambda _: False
    """Whether a request to this URL carries `token` as its bearer token."""
    token: str = field(default="", repr=False)
    retryable_statuses: frozenset[int] = RETRYABLE_STATUSES
    unauthorised_problem: FileProblem = FileProblem.DOWNLOAD_FAILED
    """What the status 401 means here."""


def add_attachments(message: Written, attachments: Iterable[Run | Download]) -> Written:
    """Returns the message with these attachments.

    An attachment is a `Download` if Plenary can fetch its content, and otherwise a `Run`, which is only the
    file's name and perhaps a link. The message's `files` gets such a `Run` for every attachment of either
    kind.
    """
    parts = list(attachments)
    files = tuple(part.file if isinstance(part, Download) else part for part in parts)
    downloads = tuple(part for part in parts if isinstance(part, Download))
    return replace(message, files=files, downloads=downloads)


def is_in_domains(url: URL, domains: Iterable[str]) -> bool:
    """Whether it is an https URL on the standard port, in one of these domains or their subdomains."""
    host = f".{url.raw_host}"
    return url.scheme == "https" and url.port == 443 and any(host.endswith(f".{name}") for name in domains)


def refuse_download(reason: str, problem: FileProblem = FileProblem.DOWNLOAD_FAILED) -> FileNotKept:
    """Logs the reason and returns the exception to raise. Members only learn the `problem`."""
    log.warning("a file was not downloaded", extra={"reason": reason})
    return FileNotKept(problem)


async def stream_file(session: ClientSession, source: str, hosts: FileHosts) -> ByteStream:
    """Yields the content of the URL `source` in chunks.

    Raises an `Undelivered` error, such as `Deferred` or `Uncertain`, if another attempt may succeed. Raises
    `FileNotKept`, which is final, if the file is too large or cannot be downloaded.
    """
    try:
        async with await _follow_redirects(session, source, hosts) as response:
            _check_response(response, hosts)
            size = 0
            async for chunk in response.content.iter_chunked(CHUNK_BYTES):
                size += len(chunk)
                if size > MAX_FILE_BYTES:
                    raise FileNotKept(FileProblem.TOO_LARGE)
                yield chunk
    except (ClientError, TimeoutError) as error:  # also for a body that ends too early
        raise classify_network_error(error) from None
    except ValueError:
        raise refuse_download("its URL is not valid") from None


async def _follow_redirects(session: ClientSession, source: str, hosts: FileHosts) -> ClientResponse:
    deadline = time.monotonic() + DOWNLOAD_TIMEOUT_SECONDS
    url = _parse_url(source)
    for _ in range(MAX_REDIRECTS + 1):
        response = await _request_file(session, url, hosts, deadline - time.monotonic())
        if response.status not in REDIRECT_STATUSES:
            return response
        response.close()
        url = url.join(_parse_url(response.headers.get("Location", "")))
    raise refuse_download("too many redirects")


def _parse_url(text: str) -> URL:
    """Parses a URL. A signed URL must stay as it is, so it is only escaped if it has unescaped characters."""
    return URL(text, encoded=text.isascii() and text.isprintable() and " " not in text)


async def _request_file(session: ClientSession, url: URL, hosts: FileHosts, seconds: float) -> ClientResponse:
    if not url.absolute or url.raw_user or url.raw_password or not hosts.is_allowed(url):
        raise refuse_download(f"{url.raw_host} is not a host of the platform")
    if seconds <= 0:
        raise TimeoutError
    headers = {"Accept-Encoding": "identity"}
    if hosts.gets_token(url):
        headers["Authorization"] = f"Bearer {hosts.token}"
    timeout = ClientTimeout(total=seconds, sock_connect=IDLE_TIMEOUT_SECONDS, sock_read=IDLE_TIMEOUT_SECONDS)
    return await session.get(url, headers=headers, timeout=timeout, allow_redirects=False)


def _check_response(response: ClientResponse, hosts: FileHosts) -> None:
    """Raises unless the response is a file of an allowed size whose end can be recognised."""
    status = response.status
    if status >= 500 or status in hosts.retryable_statuses:
        raise Deferred(RETRY_DELAY_SECONDS, f"status {status}")
    if status == 401:
        raise refuse_download("status 401", hosts.unauthorised_problem)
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
