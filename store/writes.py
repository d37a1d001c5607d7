"""The write log: which tables each transaction has changed. Reminders and sent messages follow it.

A transaction only appends a row, so it waits for no other. The background work processes the rows later.
"""

from __future__ import annotations

from sqlalchemy import delete

from bot.ports.timers import TimerKind
from store.drawings import Renderings, join_names
from store.reminder_sources import affects_reminders, has_unplanned_writes
from store.schema.outgoing import writes
from store.statements.sql import Sql
from store.statements.subject import Subject
from store.timers import Timers

_BOOKKEEPING = frozenset({"deliveries", "drawings", "questions", "requests", "slots", "writes"})
"""Changes of these tables are not logged."""
_TAKE_WRITES = delete(writes).returning(writes)


def note_writes(sql: Sql) -> None:
    """Stores in one row what a transaction has changed."""
    if sql.written and (sources := sql.written - _BOOKKEEPING):
        sql.insert_prepared(writes, sources=join_names(sources), subjects=join_names(sql.subjects))


class Writes(Subject):
    def has_unplanned(self) -> bool:
        """Whether `process` would make the planning timer due."""
        return has_unplanned_writes(self._sql)

    def process(self) -> None:
        """Empties the log. Marks affected messages for redrawing, and makes planning due if necessary."""
        entries = self._sql.execute(_TAKE_WRITES).all()
        tables = {name for entry in entries for name in entry.sources.split()}
        subjects = {key for entry in entries for key in entry.subjects.split()}
        if affects_reminders(tables):
            with self._sql.unnoticed():  # otherwise emptying the log would add an entry to it
                Timers(self._sql).hasten(TimerKind.PROMPTS, TimerKind.PROMPTS, 0, self._sql.now)
        if tables:
            Renderings(self._sql).mark_outdated(tables, subjects)
