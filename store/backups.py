"""Stores the state of the hourly backups, and lets one replica at a time write them."""

from dataclasses import asdict
from datetime import datetime, timedelta
from functools import partial

from sqlalchemy import ColumnElement, delete, select, update

from bot.domain.backups import BackupStatus
from store.schema.record import backup_status
from store.statements.queries import read_row
from store.statements.subject import Subject

MAX_WAIT = timedelta(hours=2)
"""If the next backup is further away, the clock was set back."""


class Backups(Subject):
    def get_status(self) -> BackupStatus:
        return self._first(partial(read_row, BackupStatus), select(backup_status)) or BackupStatus()

    def is_due(self) -> bool:
        return not self._has(select(backup_status).where(~self._match_due()))

    def claim(self, duration: timedelta) -> bool:
        """Keeps other replicas from writing a backup for this long. Returns False if none is due."""
        self._sql.insert_if_new(backup_status, id=1, next_at=self._sql.now)
        due = update(backup_status).where(self._match_due())
        with self._sql.without_write_log():
            return self._sql.execute_write(due.values(next_at=self._sql.now + duration)) > 0

    def save_status(self, status: BackupStatus, next_at: datetime) -> None:
        self._sql.execute(update(backup_status).values(next_at=next_at, **asdict(status)))

    def delete_status(self) -> None:
        self._sql.execute(delete(backup_status))

    def _match_due(self) -> ColumnElement[bool]:
        now = self._sql.now
        return (backup_status.c.next_at <= now) | (backup_status.c.next_at > now + MAX_WAIT)
