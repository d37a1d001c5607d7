"""Saving and reading the content of files, within the quota and the disk."""

import asyncio
import errno
import hashlib
import shutil
import tracemalloc
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from sqlalchemy import func, select

from adapters.uploads.storage import CHUNK_BYTES, MIN_FREE_DISK_BYTES, DatabaseFiles, FileGone
from bot.domain.files import MAX_FILE_BYTES, MEGABYTE, FileProblem, FileState, StoredFile
from bot.domain.people.people import Member
from bot.ports import CommitUnknown, Overloaded, Store, Transaction
from bot.ports.files import ByteStream, FileNotKept
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.sending import retrying_store
from store.engine.sqlite import MAX_IDLE_WAL_BYTES
from store.file_contents import MAX_CHUNKS_PER_DELETE, RESERVATION_TIMEOUT
from store.schema.files import file_chunks
from store.schema.outgoing import writes
from tests.rigs.sample_files import make_jpeg, make_pdf, stream
from tests.store.scene import START, Database, connect, on_both, person

GUIDE = make_pdf(size=3 * CHUNK_BYTES + 1)
OTHER = make_pdf("Other guide", size=len(GUIDE))


@dataclass
class InterruptedStore:
    """Calls `interrupt` after the third transaction, which stores the second chunk."""

    store: Store
    interrupt: Callable[[], Awaitable[object]]
    transactions: int = 0

    async def run(self, work: Callable[[Transaction], Any], *, batched: bool = False) -> Any:
        result = await self.store.run(work, batched=batched)
        self.transactions += 1
        if self.transactions == 3:
            await self.interrupt()
        return result


@pytest.fixture(autouse=True)
def no_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(retrying_store, "RETRY_DELAYS", (0,))


@pytest.fixture
def file(database: Database, ann: Member) -> StoredFile:
    return database.run(lambda tx: tx.files.add(ann.id, "guide"))


@pytest.fixture
def files(database: Database) -> DatabaseFiles:
    """The quota has room for one guide."""
    return DatabaseFiles(database.store, len(GUIDE))


def save_interrupted(
    database: Database, file: StoredFile, interrupt: Callable[[], Awaitable[object]]
) -> None:
    files = DatabaseFiles(InterruptedStore(database.store, interrupt), len(GUIDE))
    asyncio.run(files.save(file, stream(GUIDE)))


def reload(database: Database, file: StoredFile) -> StoredFile:
    return database.read(lambda tx: tx.files.get(file.id))


def read_content(database: Database, file: StoredFile) -> bytes:
    async def join_chunks(kept: StoredFile) -> bytes:
        return b"".join([chunk async for chunk in DatabaseFiles(database.store, 0).read(kept)])

    return asyncio.run(join_chunks(reload(database, file)))


def count_use(database: Database) -> tuple[int, int]:
    """Chunks, and bytes of the quota."""
    with connect(database.url) as connection:
        chunks = connection.scalar(select(func.count()).select_from(file_chunks))
    return chunks, database.read(lambda tx: tx.file_contents.count_bytes())


def find_refusal(files: DatabaseFiles, file: StoredFile, content: ByteStream) -> FileProblem:
    with pytest.raises(FileNotKept) as refused:
        asyncio.run(files.save(file, content))
    return refused.value.problem


@on_both
def test_a_saved_file_is_read_with_the_same_bytes_even_without_a_quota(
    database: Database, files: DatabaseFiles, file: StoredFile
) -> None:
    asyncio.run(files.save(file, stream(GUIDE, 1000)))

    kept = reload(database, file)
    assert (kept.state, kept.name, kept.media_type) == (FileState.KEPT, "guide.pdf", "application/pdf")
    assert (kept.size, kept.sha256, kept.secret) == (len(GUIDE), hashlib.sha256(GUIDE).hexdigest(), "")
    assert read_content(database, file) == GUIDE
    assert count_use(database) == (4, len(GUIDE))


def test_size_and_hash_of_a_picture_are_those_of_the_shrunk_one(
    database: Database, files: DatabaseFiles, file: StoredFile
) -> None:
    photo = make_jpeg() + bytes(len(GUIDE))

    asyncio.run(files.save(file, stream(photo)))

    kept = reload(database, file)
    content = read_content(database, file)
    assert (kept.name, kept.size, kept.sha256) == (
        "guide.jpg",
        len(content),
        hashlib.sha256(content).hexdigest(),
    )
    assert (len(kept.secret), kept.secret[-4:], content[-2:]) == (36, ".jpg", b"\xff\xd9")


@pytest.mark.parametrize(
    ("start", "problem", "most"),
    [
        (b"%PDF-", FileProblem.TOO_LARGE, MAX_FILE_BYTES + CHUNK_BYTES),
        (b"MZ\0", FileProblem.OTHER_TYPE, CHUNK_BYTES),
    ],
)
def test_a_refused_file_is_not_read_to_its_end(
    files: DatabaseFiles, file: StoredFile, start: bytes, problem: FileProblem, most: int
) -> None:
    sent = []

    async def send_endlessly() -> ByteStream:
        while True:
            sent.append(CHUNK_BYTES)
            yield start.ljust(CHUNK_BYTES)

    content = send_endlessly()

    assert find_refusal(files, file, content) is problem
    assert sum(sent) == most
    assert content.ag_frame is None


def test_the_largest_file_is_never_in_memory(database: Database, file: StoredFile) -> None:
    content = make_pdf(size=MAX_FILE_BYTES)

    tracemalloc.start()
    try:
        asyncio.run(DatabaseFiles(database.store, MAX_FILE_BYTES).save(file, stream(content)))
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert reload(database, file).size == MAX_FILE_BYTES
    assert peak < 5 * MEGABYTE


@on_both
def test_replicas_that_save_at_once_stay_within_the_quota(database: Database, ann: Member) -> None:
    waiting = database.run(lambda tx: [tx.files.add(ann.id, "guide") for _ in range(8)])

    async def save_all() -> list[Any]:
        saves = (DatabaseFiles(database.store, 2 * len(GUIDE)).save(file, stream(GUIDE)) for file in waiting)
        return await asyncio.gather(*saves, return_exceptions=True)

    assert [error.problem for error in asyncio.run(save_all()) if error] == [FileProblem.QUOTA] * 6
    assert count_use(database) == (8, 2 * len(GUIDE))


def test_a_removed_file_frees_its_part_of_the_quota(
    database: Database, files: DatabaseFiles, file: StoredFile
) -> None:
    assert asyncio.run(files.find_space_problem(len(GUIDE) + 1)) is FileProblem.QUOTA
    asyncio.run(files.save(file, stream(GUIDE)))
    assert asyncio.run(files.find_space_problem(0)) is FileProblem.QUOTA

    database.run(lambda tx: tx.files.remove(file.id, "Wrong file"))

    assert asyncio.run(files.find_space_problem(len(GUIDE))) is None


def test_new_files_use_the_space_of_deleted_ones(sqlite: Database, tmp_path: Path) -> None:
    member = sqlite.run(lambda tx: person(tx, "Ann"))
    content = make_pdf("Removed guide", size=MAX_FILE_BYTES)

    for _ in range(3):
        file = sqlite.run(lambda tx: tx.files.add(member.id, "guide"))
        asyncio.run(DatabaseFiles(sqlite.store, MAX_FILE_BYTES).save(file, stream(content)))
        sqlite.run(lambda tx, file=file: tx.files.delete(file.id))
        asyncio.run(DatabaseFiles(sqlite.store, 0).discard_abandoned())
    sqlite.run(lambda tx: person(tx, "Ben"))

    stored = (tmp_path / "plenary.db").read_bytes()
    assert len(stored) < 1.2 * MAX_FILE_BYTES
    assert b"Removed guide" not in stored


def test_the_wal_shrinks_after_a_backup_has_made_it_grow(sqlite: Database, tmp_path: Path) -> None:
    file = sqlite.run(lambda tx: tx.files.add(person(tx, "Ann").id, "guide"))
    wal = tmp_path / "plenary.db-wal"
    with connect(sqlite.url) as backup:
        backup.exec_driver_sql("BEGIN")
        backup.scalar(select(func.count()).select_from(file_chunks))
        asyncio.run(
            DatabaseFiles(sqlite.store, MAX_FILE_BYTES).save(file, stream(make_pdf(size=MAX_FILE_BYTES)))
        )
        assert wal.stat().st_size > MAX_IDLE_WAL_BYTES

    sqlite.run(lambda tx: person(tx, "Ben"))
    sqlite.run(lambda tx: person(tx, "Cy"))

    assert wal.stat().st_size <= MAX_IDLE_WAL_BYTES


def test_files_leave_room_on_the_disk(
    database: Database, file: StoredFile, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    files = DatabaseFiles(database.store, MEGABYTE, tmp_path)
    disk = SimpleNamespace(free=MIN_FREE_DISK_BYTES + len(GUIDE) - 1)
    monkeypatch.setattr(shutil, "disk_usage", lambda _: disk)

    async def fill_disk() -> ByteStream:
        yield GUIDE[:CHUNK_BYTES]
        disk.free = MIN_FREE_DISK_BYTES
        yield GUIDE[CHUNK_BYTES:]
        pytest.fail("the transfer has gone on")

    assert asyncio.run(files.find_space_problem(len(GUIDE) - 1)) is None
    assert asyncio.run(files.find_space_problem(len(GUIDE))) is FileProblem.DISK_FULL
    assert find_refusal(files, file, stream(GUIDE)) is FileProblem.DISK_FULL
    assert find_refusal(files, file, fill_disk()) is FileProblem.DISK_FULL


def test_a_full_temporary_folder_is_a_full_disk(
    files: DatabaseFiles, file: StoredFile, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(**_: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr("adapters.uploads.storage.TemporaryFile", refuse)

    assert find_refusal(files, file, stream(GUIDE)) is FileProblem.DISK_FULL


CHANGES = {
    FileState.REMOVED: lambda tx, file: tx.files.remove(file.id, "Wrong file"),
    FileState.NOT_KEPT: lambda tx, file: tx.files.refuse(file.id, FileProblem.EXPIRED),
    None: lambda tx, file: tx.files.delete(file.id),
}


@on_both
@pytest.mark.parametrize("state", CHANGES)
def test_a_file_that_stops_waiting_gets_no_content(
    database: Database, file: StoredFile, state: FileState | None
) -> None:
    save_interrupted(
        database, file, lambda: database.store.run(viewed_by(EVERYTHING, lambda tx: CHANGES[state](tx, file)))
    )

    assert getattr(reload(database, file), "state", None) is state
    assert count_use(database) == (0, 0)


@on_both
@pytest.mark.parametrize("state", CHANGES)
def test_the_rest_of_a_large_file_cannot_be_read_and_is_deleted_in_the_background(
    database: Database, ann: Member, file: StoredFile, state: FileState | None
) -> None:
    files = DatabaseFiles(database.store, MAX_FILE_BYTES)
    other = database.run(lambda tx: tx.files.add(ann.id, "other"))
    size = (2 * MAX_CHUNKS_PER_DELETE + 1) * CHUNK_BYTES
    asyncio.run(files.save(other, stream(OTHER)))
    asyncio.run(files.save(file, stream(make_pdf(size=size))))
    rest = files.read(reload(database, file), range(size - 1, size))

    database.run(lambda tx: CHANGES[state](tx, file))

    assert count_use(database) == (4 + MAX_CHUNKS_PER_DELETE + 1, len(OTHER))
    with pytest.raises(FileGone):
        asyncio.run(anext(rest))
    asyncio.run(files.discard_abandoned())
    assert count_use(database) == (4, len(OTHER))


@pytest.mark.parametrize("error", [RuntimeError, asyncio.CancelledError])
def test_a_failed_attempt_leaves_nothing(
    database: Database, file: StoredFile, error: type[Exception]
) -> None:
    async def fail() -> None:
        raise error

    with pytest.raises(error):
        save_interrupted(database, file, fail)

    assert reload(database, file).is_waiting
    assert count_use(database) == (0, 0)


def test_a_chunk_is_written_again_after_an_unknown_commit(database: Database, file: StoredFile) -> None:
    async def lose_answer() -> None:
        raise CommitUnknown

    save_interrupted(database, file, lose_answer)

    assert read_content(database, file) == GUIDE


@on_both
def test_of_two_attempts_the_later_one_is_kept(
    database: Database, files: DatabaseFiles, file: StoredFile
) -> None:
    save_interrupted(database, file, lambda: files.save(file, stream(OTHER)))
    asyncio.run(files.save(file, stream(GUIDE)))

    assert read_content(database, file) == OTHER


def leave_chunk(tx: Transaction, file: StoredFile) -> None:
    """What another process has written so far."""
    tx.file_contents.discard(file.id)
    tx.file_contents.reserve(file.id, "other", len(GUIDE))
    tx.file_contents.add_chunk(file.id, 0, OTHER[:CHUNK_BYTES])


@on_both
def test_an_earlier_attempt_leaves_the_chunks_of_a_later_one_alone(
    database: Database, file: StoredFile
) -> None:
    with pytest.raises(Overloaded):
        save_interrupted(
            database,
            file,
            lambda: database.store.run(viewed_by(EVERYTHING, lambda tx: leave_chunk(tx, file))),
        )

    assert count_use(database) == (1, len(GUIDE))


@on_both
def test_what_a_killed_process_has_left_expires(
    database: Database, files: DatabaseFiles, file: StoredFile
) -> None:
    database.run(lambda tx: leave_chunk(tx, file))
    asyncio.run(files.discard_abandoned())
    assert count_use(database) == (1, len(GUIDE))

    database.now = START + RESERVATION_TIMEOUT
    assert count_use(database) == (1, 0)
    asyncio.run(files.discard_abandoned())
    assert count_use(database) == (0, 0)


def test_an_attempt_ends_if_its_reservation_has_expired(database: Database, file: StoredFile) -> None:
    async def stall() -> None:
        database.now = START + RESERVATION_TIMEOUT

    with pytest.raises(Overloaded):
        save_interrupted(database, file, stall)

    assert count_use(database) == (0, 0)


def test_chunks_cause_no_redrawing_or_planning(
    database: Database, files: DatabaseFiles, file: StoredFile
) -> None:
    database.run(lambda tx: tx.writes.process())

    asyncio.run(files.save(file, stream(GUIDE)))

    with connect(database.url) as connection:
        (sources,) = connection.scalars(select(writes.c.sources))
    assert "files" in sources.split()


def test_reading_fails_if_the_file_is_removed_before_its_end(
    database: Database, files: DatabaseFiles, file: StoredFile
) -> None:
    asyncio.run(files.save(file, stream(GUIDE)))

    async def remove_while_reading(kept: StoredFile) -> None:
        async for _ in files.read(kept):
            await database.store.run(viewed_by(EVERYTHING, lambda tx: tx.files.remove(file.id, "Wrong file")))

    with pytest.raises(FileGone):
        asyncio.run(remove_while_reading(reload(database, file)))
