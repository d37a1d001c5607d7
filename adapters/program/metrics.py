"""Metrics, logs and connection checks for operators. Metrics contain no names and no results of votes."""

from __future__ import annotations

import json
import logging
import re
import sys
import time
from collections.abc import Awaitable, Iterator, Mapping
from datetime import UTC, datetime, timedelta
from functools import cache
from typing import TypeVar

from prometheus_client import Counter, Gauge, Histogram, start_http_server

from adapters.chat.platform import new_session, real_now, trace_clocks
from adapters.mail import MICROSOFT, OAUTH_URL
from adapters.mail.messenger import MailMessenger
from adapters.program.chat_platforms import PLATFORMS
from adapters.program.settings import Settings, SettingsErrors
from adapters.text.catalogues import load_speeches
from bot.domain.people.people import Platform
from bot.ports import Address, Messenger, Overloaded, Store, Undelivered
from bot.ports.messenger import Connection
from bot.requests import Reply, Request
from bot.sending import Messengers
from bot.service.diagnosis import Problem
from bot.service.dispatch import Dispatch
from bot.views import Card

T = TypeVar("T")

REQUESTS = Counter("plenary_requests_total", "Requests by platform and outcome", ["platform", "outcome"])
SECONDS = Histogram("plenary_request_seconds", "From the gate to the answer, in seconds", ["platform"])
CALLS = Counter(
    "plenary_messages_total", "Messages by platform and what came of them", ["platform", "outcome"]
)
ERRORS = Counter("plenary_errors_total", "Errors in the log, by the part that logged them", ["part"])
ROUND = Gauge("plenary_last_round_timestamp_seconds", "When the duties were last done")
OLDEST = Gauge("plenary_oldest_due_seconds", "For how long the oldest of each kind is due", ["what"])
PARKED = Gauge("plenary_parked_messages", "Messages that cannot be delivered; doctor lists them")
EPOCH = Gauge("plenary_epoch", "The epoch of the database: one more after each restored backup")
READY = Gauge("plenary_ready", "1 if /readyz last answered that the process is ready")

CLOCKS_APART = timedelta(seconds=30)
"""Largest difference between our clock and a platform's. An answer can be some seconds old."""
BACKLOG_EVERY = 15.0
"""Seconds between two checks for overdue work."""


def serve_metrics(address: str) -> None:
    """Serves /metrics at HOST:PORT in a separate thread; raises SettingsErrors if this is impossible."""
    host, _, port = address.rpartition(":")
    logging.getLogger().addHandler(_Errors(logging.ERROR))
    try:
        start_http_server(int(port), host)
    except OSError as error:
        problem = f"PLENARY_METRICS: {address} cannot be used ({error.strerror}). Set another address."
        raise SettingsErrors([problem]) from None


def measure_dispatch(dispatch: Dispatch) -> Dispatch:

    async def dispatch_measured(request: Request) -> Reply:
        platform = request.identity.platform.value
        started = time.perf_counter()
        outcome = "busy"
        try:
            reply = await dispatch(request)
            outcome = "refused" if reply.refused else "done"
            return reply
        finally:
            _requests(platform, outcome).inc()
            _seconds(platform).observe(time.perf_counter() - started)

    return dispatch_measured


@cache
def _requests(platform: str, outcome: str) -> Counter:
    return REQUESTS.labels(platform, outcome)


@cache
def _seconds(platform: str) -> Histogram:
    return SECONDS.labels(platform)


def count_messages(messengers: Messengers) -> Messengers:
    """Wraps messengers and counts their calls, including messengers added later."""
    return _Watching(messengers)


async def measure_backlog(store: Store) -> None:
    """Measures how much work is overdue."""
    try:
        waits, parked, epoch = await store.read(
            lambda tx: (tx.backlog.waiting_times(tx.now), tx.backlog.parked, tx.epochs.current().number)
        )
    except Overloaded:
        return  # the next check is soon enough
    for what, wait in waits.items():
        OLDEST.labels(what).set(wait.total_seconds())
    PARKED.set(parked)
    EPOCH.set(epoch)


class _Watching(Mapping[Connection, Messenger]):
    def __init__(self, messengers: Messengers) -> None:
        self._messengers = messengers

    def __getitem__(self, connection: Connection) -> Messenger:
        return _Counted(self._messengers[connection], connection[0])

    def __iter__(self) -> Iterator[Connection]:
        return iter(self._messengers)

    def __len__(self) -> int:
        return len(self._messengers)


class _Counted:
    def __init__(self, messenger: Messenger, platform: Platform) -> None:
        self._messenger = messenger
        self._platform = platform.value

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:
        return await self._count(self._messenger.post(address, card, mark, repeat=repeat))

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        await self._count(self._messenger.edit(address, reference, card))

    async def find(self, address: Address, mark: str) -> str | None:
        return await self._messenger.find(address, mark)

    async def _count(self, call: Awaitable[T]) -> T:
        outcome = "failed"
        try:
            done = await call
            outcome = "sent"
            return done
        except Undelivered as error:
            outcome = type(error).__name__.lower()
            raise
        finally:
            CALLS.labels(self._platform, outcome).inc()


class _Errors(logging.Handler):
    """Counts logged errors by the first two parts of the logger's name."""

    def emit(self, record: logging.LogRecord) -> None:
        ERRORS.labels(".".join(record.name.split(".")[:2])).inc()


FIELDS = ("reference", "command", "duty", "timer", "reason", "setting", "address", "version")
_SECRET = re.compile(
    r"xox[a-z]-[\w-]+|xapp-[\w-]+|Bearer\s+\S+|eyJ[\w-]+\.[\w-]+\.[\w-]*"
    r"|(?<=://)[^\s/@]*:[^\s/@]+(?=@)|(?<=secret=)[^\s&\"]+|(?<=password=)[^\s&\"]+",
    re.IGNORECASE,
)
"""Tokens of the platforms, and passwords in addresses, forms and connection strings."""


class JsonLines(logging.Formatter):
    """Formats each log record as a JSON object on one line. Only the fields in `FIELDS` are added."""

    def format(self, record: logging.LogRecord) -> str:
        """Formats a record. JSON escapes line breaks, so that no message can imitate another record."""
        line = {
            "at": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname.lower(),
            "logger": record.name,
            "message": record.getMessage(),
            **{name: getattr(record, name) for name in FIELDS if hasattr(record, name)},
        }
        if record.exc_info:
            line["traceback"] = self.formatException(record.exc_info)
        return _SECRET.sub("[redacted]", json.dumps(line, default=str))


class DiskTrouble(logging.Filter):
    """Replaces the failures that a full disk causes every second by one line per minute.

    Each failed request keeps a line, because its sender may quote the reference.
    """

    def __init__(self) -> None:
        super().__init__()
        self._quiet_until = 0.0

    def filter(self, record: logging.LogRecord) -> bool:
        is_quiet = record.created < self._quiet_until
        given = (*(record.exc_info or ()), *(record.args or ()))
        cause = next(filter(None, map(_find_disk_error, given)), None)
        if cause is None:  # SQLite connects again after each failure, and logs that
            return not (is_quiet and (record.name, record.levelno) == ("store.engine.sqlite", logging.INFO))
        if not hasattr(record, "reference"):
            if is_quiet:
                return False
            self._quiet_until = record.created + 60
        record.msg = "nothing can be saved, because the database's disk is full or fails (%s)"
        record.args, record.exc_info = (cause,), None
        return True


def _find_disk_error(error: object) -> BaseException | None:
    """The cause of an error, if SQLite or PostgreSQL blames the disk."""
    while isinstance(error, BaseException):
        code = getattr(error, "sqlite_errorname", "")
        if code.startswith(("SQLITE_FULL", "SQLITE_IOERR")) or getattr(error, "sqlstate", "") == "53100":
            return error
        error = error.__cause__
    return None


def configure_logging(level: int = logging.INFO) -> None:
    """Writes all logs to standard output as JSON lines."""
    handler = logging.StreamHandler(sys.stdout)
    handler.setFormatter(JsonLines())
    handler.addFilter(DiskTrouble())
    logging.basicConfig(level=level, handlers=[handler], force=True)
    # At level INFO these libraries log the content of requests.
    for noisy in ("slack_bolt", "slack_sdk", "aiohttp", "uvicorn.access", "msal", "msrest", "alembic"):
        logging.getLogger(noisy).setLevel(logging.ERROR)


async def check_connections(settings: Settings) -> list[Problem]:
    ahead: dict[str, timedelta] = {}
    async with new_session(trace_clocks(ahead)) as session:
        troubles = [
            await chat.trouble(ours, session) for chat in PLATFORMS for ours in settings.connections(chat)
        ]
    others = _check_clock(ahead), _check_sealing(settings), await _check_mail(settings)
    return [problem for problem in (*troubles, *others) if problem]


def _check_clock(ahead: Mapping[str, timedelta]) -> Problem | None:
    """Compares our clock with the platforms', which take our requests for forged if it is wrong."""
    host, apart = max(ahead.items(), key=lambda entry: abs(entry[1]), default=("", timedelta(0)))
    if abs(apart) < CLOCKS_APART:
        return None
    side = "ahead of" if apart > timedelta(0) else "behind"
    what = f"This machine's clock is {abs(apart).total_seconds():.0f} s {side} that of {host}."
    return Problem("clock", "machine", what, "Set it by NTP. Until then votes close at the wrong time.")


def _check_sealing(settings: Settings) -> Problem | None:
    """Reports a missing key if other workspaces can install the app, because their tokens need it."""
    wanted = any(chat.installable(ours) for chat in PLATFORMS for ours in settings.connections(chat))
    if not wanted or settings.secret_keys:
        return None
    what = "Other workspaces cannot install the app: nothing would seal their tokens."
    return Problem("connection", "installing", what, "Set PLENARY_SECRET_KEY to a long random text.")


async def _check_mail(settings: Settings) -> Problem | None:
    server = settings.mail_server
    if server is None:
        return None
    wrong = await MailMessenger(server, load_speeches(), settings.url, "", real_now).check()
    what = f"The mail server cannot be used: {wrong}."
    if server.host in MICROSOFT and not server.app:
        ending = "Microsoft 365 switches passwords for SMTP off by default at the end of 2026."
        remedy = f"Register an app (see “Mail” in docs/settings.md) and set PLENARY_SMTP_URL to {OAUTH_URL}"
        return Problem("connection", "mail", f"{what} {ending}" if wrong else ending, remedy)
    return Problem("connection", "mail", what, "Check PLENARY_SMTP_URL.") if wrong else None
