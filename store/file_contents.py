"""The content of members' files, stored in chunks, and how much of the storage quota they use.

An upload reserves its size, adds its chunks one at a time, and finally calls `mark_kept`. That changes the
file's state from `WAITING` to `KEPT`, which means completely stored. `attempt` is a token for one try at
writing a file. Lock a file with `tx.files.lock` before changing its content.
"""

from datetime import timedelta

from sqlalchemy import delete, exists, func, select, union_all, update

from bot.domain.files import FileState, StoredFile
from bot.domain.meetings.search import PieceKind, spell_out_file_name
from store.archive import Archive
from store.schema.files import file_chunks, file_downloads, file_reservations, files
from store.statements.subject import Subject

QUOTA_LOCK_KEY = 0x66696C65  # the key of PostgreSQL's advisory lock for reservations
RESERVATION_TIMEOUT = timedelta(minutes=1)
"""Each chunk renews a reservation. After this time without one, its process counts as dead."""
MAX_CHUNKS_PER_DELETE = 16
"""How many chunks one transaction deletes. SQLite overwrites them, and ballots have to wait for that."""

_IS_IN_USE = exists().where(
    files.c.id == file_chunks.c.file_id, files.c.state.in_((FileState.KEPT, FileState.WAITING))
)


class FileContents(Subject):
    def count_bytes(self) -> int:
        """Returns the total size of all kept files, and of those that are being written."""
        stored_bytes = (files.c.size + files.c.thumbnail_size).label("size")
        kept_sizes = select(stored_bytes).where(files.c.state == FileState.KEPT)
        reserved_sizes = select(file_reservations.c.size).where(
            file_reservations.c.expires_at > self._sql.now
        )
        # With two statements, a file that is finished between them could be missed.
        sizes = union_all(kept_sizes, reserved_sizes).subquery()
        return int(self._sql.execute(select(func.sum(sizes.c.size))).scalar() or 0)

    def lock_quota(self) -> None:
        """Waits for others who reserve a part of the quota. Call this before locking a file."""
        if self._sql.is_postgres:
            self._sql.execute(select(func.pg_advisory_xact_lock(QUOTA_LOCK_KEY)))

    def reserve(self, file_id: int, attempt: str, size: int) -> None:
        """Reserves `size` bytes of the quota for an attempt to write a file."""
        expires_at = self._sql.now + RESERVATION_TIMEOUT
        with self._sql.without_write_log():
            self._sql.insert(
                file_reservations, file_id=file_id, attempt=attempt, size=size, expires_at=expires_at
            )

    def renew(self, file_id: int, attempt: str) -> bool:
        """Extends a reservation. Returns False if it has expired, or another attempt has replaced it."""
        own_reservation = update(file_reservations).filter_by(file_id=file_id, attempt=attempt)
        statement = own_reservation.where(file_reservations.c.expires_at > self._sql.now)
        with self._sql.without_write_log():
            return bool(
                self._sql.execute_write(statement.values(expires_at=self._sql.now + RESERVATION_TIMEOUT))
            )

    def list_expired(self) -> list[tuple[int, str]]:
        """Returns (file id, attempt) for each reservation that has expired."""
        query = select(file_reservations).where(file_reservations.c.expires_at <= self._sql.now)
        return self._list(lambda row: (row.file_id, row.attempt), query)

    def find_attempt(self, file_id: int) -> str | None:
        """Returns the attempt that has a reservation for a file, even an expired one."""
        return self._first(lambda row: row.attempt, select(file_reservations).filter_by(file_id=file_id))

    def add_chunk(self, file_id: int, number: int, content: bytes) -> None:
        """Stores a chunk, unless one with this number is already stored."""
        with self._sql.without_write_log():
            self._sql.insert_if_new(file_chunks, file_id=file_id, number=number, content=content)

    def read_chunk(self, file_id: int, number: int) -> bytes | None:
        chunk = select(file_chunks.c.content).filter_by(file_id=file_id, number=number)
        return self._first(lambda row: row.content, chunk.where(_IS_IN_USE))

    def delete_first_chunks(self, file_id: int) -> None:
        """Deletes up to `MAX_CHUNKS_PER_DELETE` of a file's chunks.

        If chunks remain, `find_leftover` later returns the file, so that the rest can be deleted.
        """
        is_of_file = file_chunks.c.file_id == file_id
        query = (
            select(file_chunks.c.number)
            .where(is_of_file)
            .order_by(file_chunks.c.number)
            .limit(MAX_CHUNKS_PER_DELETE)
        )
        if numbers := self._sql.execute(query).scalars().all():
            with self._sql.without_write_log():
                self._sql.execute(delete(file_chunks).where(is_of_file, file_chunks.c.number.in_(numbers)))

    def find_leftover(self) -> int | None:
        """Returns the id of a file that was deleted, removed or refused but still has chunks, if any."""
        return self._first(lambda row: row.file_id, select(file_chunks.c.file_id).where(~_IS_IN_USE).limit(1))

    def discard(self, file_id: int) -> None:
        """Deletes the reservation and the chunks of a file that is not complete."""
        with self._sql.without_write_log():
            for table in (file_reservations, file_chunks):
                self._sql.execute(delete(table).filter_by(file_id=file_id))

    def mark_kept(self, file: StoredFile) -> None:
        """Marks a file as kept once all its chunks are stored.

        It also stores the file's final name, size, type and hash.
        """
        details = {"name": file.name, "size": file.size, "media_type": file.media_type, "sha256": file.sha256}
        picture = {
            "secret": file.secret or None,
            "thumbnail_size": file.thumbnail_size,
            "is_scaled_down": file.is_scaled_down,
        }
        self._sql.update(files, file.id, state=FileState.KEPT, **details, **picture)
        Archive(self._sql).add_or_update(
            PieceKind.FILE, file.id, spell_out_file_name(file.name), file.created_at
        )
        for table in (file_reservations, file_downloads):
            self._sql.execute(delete(table).filter_by(file_id=file.id))
