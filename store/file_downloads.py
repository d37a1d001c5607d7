"""The queue of files that must be downloaded from Slack or Teams."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import select, update

from bot.domain.expecting import expect
from bot.domain.people.people import Platform
from bot.ports.files import DueDownload
from bot.ports.messenger import Connection
from store.files import Files
from store.schema.files import file_downloads
from store.statements.subject import Subject, name_connection

_row = file_downloads.c


class FileDownloads(Subject):
    def add(self, file_id: int, connection: Connection, source: str) -> None:
        """Notes where a file is. Nothing is downloaded until `schedule` is called."""
        self._sql.insert(
            file_downloads, file_id=file_id, source=source, attempts=0, **name_connection(connection)
        )

    def schedule(self, file_id: int, due_at: datetime) -> None:
        """Allows a download. Repeating this is harmless."""
        unscheduled = update(file_downloads).where(_row.file_id == file_id, _row.due_at.is_(None))
        self._sql.execute(unscheduled.values(due_at=due_at))

    def list_due(self) -> list[int]:
        due = select(_row.file_id).where(_row.due_at <= self._sql.now).order_by(_row.due_at)
        return list(self._sql.execute(due).scalars())

    def lease(self, file_id: int, until: datetime) -> DueDownload | None:
        """Takes a download that is due, or that is allowed and has not been tried yet."""
        is_untried = (_row.attempts == 0) & _row.due_at.is_not(None)
        free = update(file_downloads).where(
            _row.file_id == file_id, is_untried | (_row.due_at <= self._sql.now)
        )
        leased = free.values(due_at=until, attempts=_row.attempts + 1).returning(file_downloads)
        row = self._sql.execute(leased).first()
        if row is None:
            return None
        file = expect(Files(self._sql).get(file_id))
        return DueDownload(file, (Platform(row.platform), row.tenant), row.source, row.attempts)

    def retry(self, file_id: int, due_at: datetime) -> None:
        self._sql.execute(update(file_downloads).where(_row.file_id == file_id).values(due_at=due_at))
