"""Decides which writes can change the reminders. Every table can, unless it is listed here.

So a new table needs no entry. If a busy table is missing, Plenary only plans more often than it has to.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from sqlalchemy import Select, select

from store.schema.outgoing import writes
from store.statements.sql import Sql

_BALLOTS = frozenset({"ballots", "clicks", "superseded", "events"})
"""A ballot can only make a reminder unnecessary, and the outbox checks that before it sends one."""

_SENDING = frozenset({"calendar_entries", "inbox", "senders", "timers"})
"""Planning and sending write these themselves, so each planning would cause the next one."""

NEVER_READ = frozenset(
    {
        "archive",
        "codes",
        "file_chunks",
        "file_downloads",
        "file_reservations",
        "looks",
        "minute_texts",
        "quick_answers",
        "quick_counts",
        "quotes",
        "reads",
        "tokens",
        "tree",
        "update_drafts",
        "webhooks",
    }
)
"""Busy tables that planning does not read."""

_IGNORED = _BALLOTS | _SENDING | NEVER_READ


def affects_reminders(tables: Iterable[str]) -> bool:
    return not _IGNORED.issuperset(tables)


def has_unplanned_writes(sql: Sql) -> bool:
    """Whether the write log has an entry that can change the reminders."""
    return any(affects_reminders(row.sources.split()) for row in sql.rows(_written_tables))


def _written_tables() -> Select[Any]:
    return select(writes.c.sources).distinct()
