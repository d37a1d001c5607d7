"""Writes the log as lines of JSON, or as plain lines for a terminal, without secrets."""

from __future__ import annotations

import json
import logging
import re
import sys
from datetime import UTC, datetime
from typing import TextIO

FIELDS = ("reference", "command", "duty", "timer", "reason", "setting", "address", "version")
_SECRET = re.compile(
    r"xox[a-z]-[\w-]+|xapp-[\w-]+|Bearer\s+\S+|eyJ[\w-]+\.[\w-]+\.[\w-]*"
    r"|(?<=://)[^\s/@]*:[^\s/@]+(?=@)|(?<=secret=)[^\s&\"]+|(?<=password=)[^\s&\"]+"
    r"|(?<=/pictures/)[0-9a-f]{16,}",
    re.IGNORECASE,
)
"""Tokens of the platforms, passwords in addresses, forms and connection strings, and secrets of pictures."""
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")
"""With these characters, somebody's text could imitate a line or control the terminal."""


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


class PlainLines(logging.Formatter):
    """Formats each log record for a person. Warnings and errors have their level and local time."""

    def format(self, record: logging.LogRecord) -> str:
        line = record.getMessage()
        if record.levelno >= logging.WARNING:
            line = f"{self.formatTime(record, '%H:%M:%S')} {record.levelname.capitalize()}: {line}"
        line += "".join(f" ({name}: {getattr(record, name)})" for name in FIELDS if hasattr(record, name))
        lines = [line, *(self.formatException(record.exc_info).splitlines() if record.exc_info else ())]
        return _SECRET.sub("[redacted]", "\n".join(_CONTROL.sub(" ", line) for line in lines))


class DiskTrouble(logging.Filter):
    """Replaces the failures that a full disk causes every second by one line per minute.

    Each failed request keeps a line, because its sender may quote the reference.
    """

    def __init__(self) -> None:
        super().__init__()
        self._quiet_until = 0.0

    def filter(self, record: logging.LogRecord) -> bool:
        is_quiet = record.created < self._quiet_until
        values = (*(record.exc_info or ()), *(record.args or ()))
        cause = next(filter(None, map(_find_disk_error, values)), None)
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


def configure_logging(
    level: int = logging.INFO, *, is_plain: bool = False, stream: TextIO | None = None
) -> None:
    """Logs to `stream` or standard output. Plain lines are only warnings, errors and the program's own."""
    handler = logging.StreamHandler(stream or sys.stdout)
    handler.setFormatter(PlainLines() if is_plain else JsonLines())
    if is_plain:
        handler.addFilter(lambda record: record.levelno >= logging.WARNING or record.name == "plenary")
    handler.addFilter(DiskTrouble())
    logging.basicConfig(level=level, handlers=[handler], force=True)
    # At level INFO these libraries log the content of requests.
    for noisy in ("slack_bolt", "slack_sdk", "aiohttp", "uvicorn.access", "msal", "msrest", "alembic"):
        logging.getLogger(noisy).setLevel(logging.ERROR)
