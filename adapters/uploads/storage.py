"""Stores the content of members' files in the database, and reads it from there."""

from __future__ import annotations

import asyncio
import errno
import logging
import math
import os
import secrets
import shutil
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import aclosing, contextmanager
from functools import partial
from io import BufferedRandom
from pathlib import Path
from tempfile import TemporaryFile

from adapters.uploads.inspection import inspect
from adapters.uploads.recognition import HEAD, check_head
from bot.domain.files import KILOBYTE, MAX_FILE_BYTES, MEGABYTE, FileProblem, StoredFile
from bot.ports import CommitUnknown, Overloaded, Store, Transaction
from bot.ports.files import ByteStream, FileNotKept
from bot.sending import RetryingStore

CHUNK = 256 * KILOBYTE
"""Reading a part of a file relies on this size, so it cannot change without a migration."""
LEAST_FREE = 500 * MEGABYTE
"""Disk space that files leave for ballots and everything else."""
DISCARD_EVERY = 10.0
"""Seconds between two calls of `discard_abandoned`."""

_log = logging.getLogger(__name__)


class FileGone(Exception):
    """A file was removed or deleted while somebody was reading it."""


class _NoLongerWaiting(Exception):
    """The file was kept, refused, removed or deleted in the meantime."""


class DatabaseFiles:
    """Implements `bot.ports.files.FileStorage`.

    `quota` is in bytes. The disk of `folder` must keep `LEAST_FREE`, and holds each file until it is stored.
    The system's temporary folder may be in memory, so it is only used without a folder that can be written.
    """

    def __init__(self, store: Store, quota: int, folder: Path | None = None) -> None:
        self._store = store
        self._retrying = RetryingStore(store)
        self._quota = quota
        self._folder = folder
        self._spool_folder = folder if folder and os.access(folder, os.W_OK) else None
        self._inspector = ThreadPoolExecutor(1, "file-inspector")  # one decoded picture in memory
        self._writing = asyncio.Lock()  # a ballot waits for one chunk at most
        self._reading = asyncio.Semaphore(2)  # downloads leave the store's other readers free

    async def find_problem(self, size: int) -> FileProblem | None:
        """Why there is no room for this many bytes, so that they need not be transferred."""
        if not self._has_disk_space(size):
            return FileProblem.DISK_FULL
        has_room = await self._store.read(partial(self._fits_quota, size=max(size, 1)))
        return None if has_room else FileProblem.QUOTA

    async def save(self, file: StoredFile, content: ByteStream) -> None:
        """See `FileStorage.save`. A later attempt for the same file makes this one raise `Overloaded`."""
        async with aclosing(content):
            self._require_disk_space(file.size)
            with _refusing_on_full_disk(), TemporaryFile(dir=self._spool_folder) as spool:
                await self._receive(file.name, content, spool)
                inspected = await asyncio.wrap_future(self._inspector.submit(inspect, file, spool))
                async with self._writing:
                    await self._write(inspected, spool)

    async def read(self, file: StoredFile, part: range | None = None) -> ByteStream:
        """The content of a kept file, or a part of it. Raises `FileGone` if it is removed on the way."""
        part = range(file.size) if part is None else part
        for number in range(part.start // CHUNK, math.ceil(part.stop / CHUNK)):
            async with self._reading:
                chunk = await self._retrying.read(partial(_read_chunk, file=file, number=number))
            offset = number * CHUNK
            yield chunk[max(part.start - offset, 0) : part.stop - offset]

    async def discard_abandoned(self) -> None:
        """Deletes the chunks that a killed process has left, and the rest of deleted large files."""
        for file_id, attempt in await self._store.read(lambda tx: tx.file_contents.list_expired()):
            await self._store.run(partial(_discard, file_id=file_id, attempt=attempt))
        while await self._store.read(lambda tx: tx.file_contents.find_leftover()):
            async with self._writing:
                await self._store.run(_delete_leftover)

    def _has_disk_space(self, size: int) -> bool:
        return self._folder is None or shutil.disk_usage(self._folder).free - size >= LEAST_FREE

    def _require_disk_space(self, size: int) -> None:
        if not self._has_disk_space(size):
            raise FileNotKept(FileProblem.DISK_FULL)

    def _fits_quota(self, tx: Transaction, size: int) -> bool:
        return tx.file_contents.count_bytes() + size <= self._quota

    async def _receive(self, name: str, content: ByteStream, spool: BufferedRandom) -> None:
        """Copies the content, and stops as soon as its size or its first bytes show a problem."""
        head = b""
        async for piece in content:
            if spool.tell() + len(piece) > MAX_FILE_BYTES:
                raise FileNotKept(FileProblem.TOO_LARGE)
            if len(head) < HEAD:
                head += piece[: HEAD - len(head)]
                if len(head) == HEAD:
                    check_head(name, head)
            self._require_disk_space(len(piece))  # other files may be arriving too
            spool.write(piece)

    async def _write(self, file: StoredFile, spool: BufferedRandom) -> None:
        """Each step is a short transaction that may be repeated."""
        self._require_disk_space(file.size)
        attempt = secrets.token_hex(8)
        try:
            await self._retrying.run(partial(self._reserve, file=file, attempt=attempt))
            spool.seek(0)
            for number, chunk in enumerate(iter(partial(spool.read, CHUNK), b"")):
                await self._retrying.run(partial(_add_chunk, file.id, attempt, number, chunk))
            await self._retrying.run(partial(_keep, file=file, attempt=attempt))
        except _NoLongerWaiting:
            return
        except BaseException:
            await asyncio.shield(self._abandon(file.id, attempt))
            raise

    def _reserve(self, tx: Transaction, file: StoredFile, attempt: str) -> None:
        tx.file_contents.lock_quota()
        _lock_waiting(tx, file.id)
        tx.file_contents.discard(file.id)
        if not self._fits_quota(tx, file.size):
            raise FileNotKept(FileProblem.QUOTA)
        tx.file_contents.reserve(file.id, attempt, file.size)

    async def _abandon(self, file_id: int, attempt: str) -> None:
        try:
            await self._store.run(partial(_discard, file_id=file_id, attempt=attempt))
        except (Overloaded, CommitUnknown) as error:
            _log.warning("the chunks of file %d stay until its reservation expires: %s", file_id, error)


@contextmanager
def _refusing_on_full_disk() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        if error.errno not in (errno.ENOSPC, errno.EDQUOT):
            raise
        raise FileNotKept(FileProblem.DISK_FULL) from error


def _lock_waiting(tx: Transaction, file_id: int) -> None:
    file = tx.files.lock(file_id)
    if file is None or not file.is_waiting:
        raise _NoLongerWaiting


def _renew(tx: Transaction, file_id: int, attempt: str) -> None:
    _lock_waiting(tx, file_id)
    if not tx.file_contents.renew(file_id, attempt):
        raise Overloaded("the file's reservation has expired, or another attempt has taken it")


def _add_chunk(file_id: int, attempt: str, number: int, chunk: bytes, tx: Transaction) -> None:
    _renew(tx, file_id, attempt)
    tx.file_contents.add_chunk(file_id, number, chunk)


def _keep(tx: Transaction, file: StoredFile, attempt: str) -> None:
    _renew(tx, file.id, attempt)
    tx.file_contents.mark_kept(file)


def _discard(tx: Transaction, file_id: int, attempt: str) -> None:
    tx.files.lock(file_id)
    if tx.file_contents.find_attempt(file_id) == attempt:
        tx.file_contents.discard(file_id)


def _delete_leftover(tx: Transaction) -> None:
    if file_id := tx.file_contents.find_leftover():
        tx.file_contents.delete_first_chunks(file_id)


def _read_chunk(tx: Transaction, file: StoredFile, number: int) -> bytes:
    chunk = tx.file_contents.read_chunk(file.id, number)
    if chunk is None:
        raise FileGone(f"file {file.id} is no longer stored")
    return chunk
