"""Checks for `plenary doctor` that the libraries work which Plenary imports only on first use.

Plenary starts even if one of them is broken, so a member would otherwise be the first to notice.
"""

# ruff: noqa: PLC0415 - each import is part of its probe
from base64 import b64decode
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from io import BytesIO, StringIO

from adapters.formats.documents import Document, write_document
from adapters.formats.spreadsheets.writer import write_xlsx
from adapters.text.prose import parse_runs, split_at_urls
from adapters.uploads.file_types import PNG
from adapters.web.pages.screen import render_qr_code
from bot.domain.calendar_events import Event
from bot.service.diagnosis.findings import Problem
from bot.views import Card, Text
from store.engine.probes import load_postgres_driver, run_first_migration, switch_greenlet

_SAMPLE_URL = "https://example.org/guide"
_SAMPLE_TIME = datetime(2027, 1, 1, tzinfo=UTC)
_ONE_PIXEL_PNG = b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg=="
)


@dataclass(frozen=True, slots=True)
class Library:
    name: str
    """The name under which pip installs it."""
    needed_for: str
    """Completes the sentence “Plenary needs it for …”."""
    probe: Callable[[], object]
    """Uses the library once, and raises an exception if it is broken."""


def check_libraries() -> Problem | None:
    """Uses each library once. Reports only the first that fails, because later ones may depend on it."""
    for library in LAZY_LIBRARIES:
        try:
            library.probe()
        except Exception as error:  # noqa: BLE001 - a broken library can raise anything
            return Problem(
                "library",
                library.name,
                f"The library {library.name} does not work ({type(error).__name__}: {error}). "
                f"Plenary needs it for {library.needed_for}.",
                "Stop Plenary and reinstall it, for example with “pipx reinstall plenary-bot”. "
                "Then run “plenary doctor” for the other checks, and start Plenary.",
            )
    return None


def _write_document(extension: str) -> None:
    card = Card("Minutes", (Text(("We met.",), "en"),), "en")
    write_document(Document(card, "UTC", _SAMPLE_TIME, author="Plenary", footer="Plenary"), extension)


def _write_calendar() -> None:
    from adapters.calendar_files import write_calendar

    event = Event(uid="1", revision=0, changed_at=_SAMPLE_TIME, title="Meeting", starts_at=_SAMPLE_TIME)
    write_calendar("Meetings", [event])


def _shrink_picture() -> None:
    from adapters.uploads.pictures import rewrite_picture

    rewrite_picture(BytesIO(_ONE_PIXEL_PNG), PNG)


def _parse_activity() -> None:
    from adapters.teams.botframework import parse_activity

    parse_activity({"type": "message", "from": {"id": "1"}})


def _complete_line() -> None:
    from adapters.terminal.screen import complete_line

    complete_line({":help": ""}, ":h")


def _track_progress() -> None:
    from adapters.terminal.progress import ProgressBar

    with ProgressBar(StringIO(), lambda: _SAMPLE_TIME).track("Waiting", _SAMPLE_TIME):
        pass


LAZY_LIBRARIES = (
    Library("linkify-it-py", "texts with links or emphasis", lambda: list(split_at_urls(_SAMPLE_URL))),
    Library("markdown-it-py", "texts with links or emphasis", partial(parse_runs, f"**Read** {_SAMPLE_URL}")),
    Library("typst", "PDF files", partial(_write_document, "pdf")),
    Library("python-docx", "Word files", partial(_write_document, "docx")),
    Library("xlsxwriter", "Excel files", partial(write_xlsx, ("name",), ())),
    Library("icalendar", "calendar files", _write_calendar),
    Library("segno", "the QR code on the room display", partial(render_qr_code, _SAMPLE_URL)),
    Library("pillow", "members' pictures", _shrink_picture),
    Library("botbuilder-core", "messages from Teams", _parse_activity),
    Library("prompt_toolkit", "plenary chat", _complete_line),
    Library("rich", "plenary chat", _track_progress),
    Library("alembic", "database upgrades", run_first_migration),
    Library("psycopg", "PostgreSQL", load_postgres_driver),
    Library("greenlet", "PostgreSQL", switch_greenlet),
)
