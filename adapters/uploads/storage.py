"""Stores the content of members' files in the database, and reads it from there.

A file is received into a temporary file (the *spool*) and inspected. It is then written in chunks, each in
its own transaction, so that it does not hold up ballots. Each *attempt* at writing has a random id, and first
*reserves* the file's size in the quota. Every chunk renews that reservation, so it expires if the process
dies.

A `StoredFile` is the file's row, without its content, and exists before `save` is called. The file is pending
(`is_waiting`) until the last transaction marks it as stored (`mark_kept`).
"""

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

from adapters.uploads.inspection import inspect_file
from adapters.uploads.recognition import HEAD_BYTES, check_head
from bot.domain.files import KILOBYTE, MAX_FILE_BYTES, MEGABYTE, FileProblem, StoredFile
from bot.ports import CommitUnknown, Overloaded, Store, Transaction
from bot.ports.files import ByteStream, FileNotKept
from bot.ports.viewed_store import ViewedStore
from bot.ports.viewers import EVERYTHING
from bot.sending import RetryingStore

CHUNK_BYTES = 256 * KILOBYTE
"""Reading a part of a file relies on this size, so it cannot change without a migration."""
MIN_FREE_DISK_BYTES = 500 * MEGABYTE
"""The disk space that files must leave free for ballots and all other data."""
DISCARD_INTERVAL_SECONDS = 10.0
"""The time between two calls of `discard_abandoned`."""

_log = logging.getLogger(__name__)


class FileGone(Exception):
    """A file was removed or deleted while somebody was reading it."""


class _NoLongerPending(Exception):
    """The file was stored, refused, removed or deleted in the meantime."""


class DatabaseFiles:
    """Implements `bot.ports.files.FileStorage`.

    `quota` is the limit for all files together, in bytes. `folder` holds each file until it is stored, and
    its disk must keep `MIN_FREE_DISK_BYTES` free. The system's temporary folder may be in memory, so it is
    used only if `folder` is missing or not writable.
    """

    def __init__(self, store: Store, quota: int, folder: Path | None = None) -> None:
        # The callers check who may read a file. A hidden file counts for the quota, and is no leftover.
        self._store = ViewedStore(store, EVERYTHING)
        self._retrying_store = RetryingStore(self._store)
        self._quota = quota
        self._folder = folder
        self._spool_folder = folder if folder and os.access(folder, os.W_OK) else None
        self._inspector = ThreadPoolExecutor(1, "file-inspector")  # one decoded picture in memory
        self._write_lock = asyncio.Lock()  # a ballot waits for one chunk at most
        self._read_slots = asyncio.Semaphore(2)  # downloads leave the store's other readers free

    async def find_space_problem(self, size: int) -> FileProblem | None:
        """Returns why there is no room for `size` bytes, or None if there is.

        Callers ask first, so that a file that does not fit need not be transferred.
        """
        if not self._has_disk_space(size):
            return FileProblem.DISK_FULL
        has_room = await self._store.read(partial(self._fits_quota, size=max(size, 1)))
        return None if has_room else FileProblem.QUOTA

    async def save(self, file: StoredFile, content: ByteStream) -> None:
        """Checks and stores the content of a pending file, or raises `FileNotKept`. It closes `content`.

        If a later attempt for the same file takes over, this one raises `Overloaded`.
        """
        async with aclosing(content):
            self._require_disk_space(file.size)
            with _refusing_on_full_disk(), TemporaryFile(dir=self._spool_folder) as spool:
                await self._receive(file.name, content, spool)
                inspected = await asyncio.wrap_future(self._inspector.submit(inspect_file, file, spool))
                async with self._write_lock:
                    await self._write(inspected, spool)

    async def read(self, file: StoredFile, part: range | None = None) -> ByteStream:
        """Yields the content of a stored file, or only the bytes in the range `part`.

        Raises `FileGone` if the file is removed during the reading.
        """
        part = range(file.size) if part is None else part
        for number in range(part.start // CHUNK_BYTES, math.ceil(part.stop / CHUNK_BYTES)):
            async with self._read_slots:
                chunk = await self._retrying_store.read(partial(_read_chunk, file=file, number=number))
            offset = number * CHUNK_BYTES
            yield chunk[max(part.start - offset, 0) : part.stop - offset]

    async def discard_abandoned(self) -> None:
        """Deletes the chunks that no file needs.

        These are the chunks of attempts whose reservation has expired, for example because the process was
        killed, and the *leftovers* of files that were deleted, removed or refused.
        """
        for file_id, attempt in await self._store.read(lambda tx: tx.file_contents.list_expired()):
            await self._store.run(partial(_discard_attempt, file_id=file_id, attempt=attempt))
        while await self._store.read(lambda tx: tx.file_contents.find_leftover()):
            async with self._write_lock:
                await self._store.run(_delete_leftover)

    def _has_disk_space(self, size: int) -> bool:
        return self._folder is None or shutil.disk_usage(self._folder).free - size >= MIN_FREE_DISK_BYTES

    def _require_disk_space(self, size: int) -> None:
        if not self._has_disk_space(size):
            raise FileNotKept(FileProblem.DISK_FULL)

    def _fits_quota(self, tx: Transaction, size: int) -> bool:
        return tx.file_contents.count_bytes() + size <= self._quota

    async def _receive(self, name: str, content: ByteStream, spool: BufferedRandom) -> None:
        """Copies the content into `spool`.

        Raises `FileNotKept` as soon as its size or its first bytes show a problem.
        """
        head = b""
        async for piece in content:
            if spool.tell() + len(piece) > MAX_FILE_BYTES:
                raise FileNotKept(FileProblem.TOO_LARGE)
            if len(head) < HEAD_BYTES:
                head += piece[: HEAD_BYTES - len(head)]
                if len(head) == HEAD_BYTES:
                    check_head(name, head)
            self._require_disk_space(len(piece))  # other files may be arriving too
            spool.write(piece)

    async def _write(self, file: StoredFile, spool: BufferedRandom) -> None:
        """Reserves the quota, writes the chunks, and marks the file as stored.

        Each step is a short transaction that is safe to retry. If the file is no longer pending, it stops
        silently.
        """
        self._require_disk_space(file.stored_bytes)
        attempt = secrets.token_hex(8)
        try:
            await self._retrying_store.run(partial(self._reserve, file=file, attempt=attempt))
            spool.seek(0)
            for number, chunk in enumerate(iter(partial(spool.read, CHUNK_BYTES), b"")):
                await self._retrying_store.run(partial(_add_chunk, file.id, attempt, number, chunk))
            await self._retrying_store.run(partial(_mark_stored, file=file, attempt=attempt))
        except _NoLongerPending:
            return
        except BaseException:
            await asyncio.shield(self._abandon(file.id, attempt))
            raise

    def _reserve(self, tx: Transaction, file: StoredFile, attempt: str) -> None:
        """Reserves the file's size in the quota, after discarding what an earlier attempt has written."""
        tx.file_contents.lock_quota()
        _lock_pending_file(tx, file.id)
        tx.file_contents.discard(file.id)
        if not self._fits_quota(tx, file.stored_bytes):
            raise FileNotKept(FileProblem.QUOTA)
        tx.file_contents.reserve(file.id, attempt, file.stored_bytes)

    async def _abandon(self, file_id: int, attempt: str) -> None:
        """Deletes the reservation and the chunks of a failed attempt, if the database allows it."""
        try:
            await self._store.run(partial(_discard_attempt, file_id=file_id, attempt=attempt))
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


def _lock_pending_file(tx: Transaction, file_id: int) -> None:
    file = tx.files.lock(file_id)
    if file is None or not file.is_waiting:
        raise _NoLongerPending


def _renew_reservation(tx: Transaction, file_id: int, attempt: str) -> None:
    _lock_pending_file(tx, file_id)
    if not tx.file_contents.renew(file_id, attempt):
        raise Overloaded("the file's reservation has expired, or another attempt has taken it")


def _add_chunk(file_id: int, attempt: str, number: int, chunk: bytes, tx: Transaction) -> None:
    _renew_reservation(tx, file_id, attempt)
    tx.file_contents.add_chunk(file_id, number, chunk)


def _mark_stored(tx: Transaction, file: StoredFile, attempt: str) -> None:
    _renew_reservation(tx, file.id, attempt)
    tx.file_contents.mark_kept(file)


def _discard_attempt(tx: Transaction, file_id: int, attempt: str) -> None:
    """Deletes the file's reservation and chunks, unless another attempt has taken over."""
    tx.files.lock(file_id)
    if tx.file_contents.find_attempt(file_id) == attempt:
        tx.file_contents.discard(file_id)


def _delete_leftover(tx: Transaction) -> None:
    """Deletes a few chunks of one file that was deleted, removed or refused."""
    if file_id := tx.file_contents.find_leftover():
        tx.file_contents.delete_first_chunks(file_id)


def _read_chunk(tx: Transaction, file: StoredFile, number: int) -> bytes:
    chunk = tx.file_contents.read_chunk(file.id, number)
    if chunk is None:
        raise FileGone(f"file {file.id} is no longer stored")
    return chunk
