"""The content of members' files, and their use of the quota. Lock a file before changing its content."""

from __future__ import annotations

from datetime import timedelta

from sqlalchemy import delete, exists, func, select, union_all, update

from bot.domain.files import FileState, StoredFile
from store.schema.files import file_chunks, file_downloads, file_reservations, files
from store.statements.subject import Subject

QUOTA = 0x66696C65  # the advisory lock for reservations
RESERVED_FOR = timedelta(minutes=1)
"""Each chunk renews a reservation. After this time without one, its process counts as dead."""
DELETED_AT_ONCE = 16
"""Chunks of a file that one transaction deletes. SQLite overwrites them, and ballots wait for that."""

_IS_IN_USE = exists().where(
    files.c.id == file_chunks.c.file_id, files.c.state.in_((FileState.KEPT, FileState.WAITING))
)


class FileContents(Subject):
    def count_bytes(self) -> int:
        """The size of all kept files, and of those that are being written."""
        kept = select(files.c.size).where(files.c.state == FileState.KEPT)
        reserved = select(file_reservations.c.size).where(file_reservations.c.expires_at > self._sql.now)
        sizes = union_all(kept, reserved).subquery()  # one statement, so that no file is missed between two
        return int(self._sql.execute(select(func.sum(sizes.c.size))).scalar() or 0)

    def lock_quota(self) -> None:
        """Waits for others who reserve a part of the quota. Call this before locking a file."""
        if self._sql.is_postgres:
            self._sql.execute(select(func.pg_advisory_xact_lock(QUOTA)))

    def reserve(self, file_id: int, attempt: str, size: int) -> None:
        expires_at = self._sql.now + RESERVED_FOR
        with self._sql.unnoticed():
            self._sql.insert(
                file_reservations, file_id=file_id, attempt=attempt, size=size, expires_at=expires_at
            )

    def renew(self, file_id: int, attempt: str) -> bool:
        """Extends a reservation. Returns False if it has expired, or another attempt has replaced it."""
        own = update(file_reservations).filter_by(file_id=file_id, attempt=attempt)
        valid = own.where(file_reservations.c.expires_at > self._sql.now)
        with self._sql.unnoticed():
            return bool(self._sql.change(valid.values(expires_at=self._sql.now + RESERVED_FOR)))

    def list_expired(self) -> list[tuple[int, str]]:
        """The file and the attempt of each reservation that has expired."""
        expired = select(file_reservations).where(file_reservations.c.expires_at <= self._sql.now)
        return self._list(lambda row: (row.file_id, row.attempt), expired)

    def find_attempt(self, file_id: int) -> str | None:
        """The attempt that has a reservation for a file, even an expired one."""
        return self._first(lambda row: row.attempt, select(file_reservations).filter_by(file_id=file_id))

    def add_chunk(self, file_id: int, number: int, content: bytes) -> None:
        """Repeating this is harmless."""
        with self._sql.unnoticed():
            self._sql.insert_if_new(file_chunks, file_id=file_id, number=number, content=content)

    def read_chunk(self, file_id: int, number: int) -> bytes | None:
        chunk = select(file_chunks.c.content).filter_by(file_id=file_id, number=number)
        return self._first(lambda row: row.content, chunk.where(_IS_IN_USE))

    def delete_first_chunks(self, file_id: int) -> None:
        """Deletes all chunks of a small file. Of a large one, `find_leftover` finds the rest."""
        own = file_chunks.c.file_id == file_id
        first = select(file_chunks.c.number).where(own).order_by(file_chunks.c.number).limit(DELETED_AT_ONCE)
        if numbers := self._sql.execute(first).scalars().all():
            with self._sql.unnoticed():
                self._sql.execute(delete(file_chunks).where(own, file_chunks.c.number.in_(numbers)))

    def find_leftover(self) -> int | None:
        """A file that was deleted, removed or refused, and still has chunks."""
        return self._first(lambda row: row.file_id, select(file_chunks.c.file_id).where(~_IS_IN_USE).limit(1))

    def discard(self, file_id: int) -> None:
        """Deletes the reservation and the chunks of a waiting file."""
        with self._sql.unnoticed():
            for table in (file_reservations, file_chunks):
                self._sql.execute(delete(table).filter_by(file_id=file_id))

    def keep(self, file: StoredFile) -> None:
        """Marks a file as kept once all its chunks are stored, and stores what its content has shown."""
        found = {"name": file.name, "size": file.size, "media_type": file.media_type, "sha256": file.sha256}
        self._sql.update(files, file.id, state=FileState.KEPT, secret=file.secret or None, **found)
        for table in (file_reservations, file_downloads):
            self._sql.execute(delete(table).filter_by(file_id=file.id))
