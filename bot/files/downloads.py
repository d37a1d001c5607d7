"""Downloads members' files from Slack and Teams into the store.

A request starts the downloads of its files with `fetch`, and waits for them. The queue is in the database, so
`round`, which the scheduler calls, finishes what a failed attempt or a killed process has left.
"""

import asyncio
import logging
from collections.abc import Callable, Collection
from datetime import timedelta

from bot.domain.files import FileProblem
from bot.files.notices import notify_of_unsaved_file
from bot.ports import Store, Transaction, Undelivered
from bot.ports.files import DueDownload, FileNotKept, FileSource, FileStorage
from bot.ports.messenger import Connection
from bot.ports.viewed_store import ViewedStore
from bot.ports.viewers import EVERYTHING
from bot.sending import RetryingStore, log_failure

log = logging.getLogger("plenary.files")

ROUND_INTERVAL_SECONDS = 5.0
REQUEST_WAIT_SECONDS = 20.0
"""How long a request waits for its files. After that, its reply says that they are still downloading."""
DOWNLOAD_TIMEOUT_SECONDS = 150.0
LEASE_DURATION = timedelta(seconds=DOWNLOAD_TIMEOUT_SECONDS + 30)
"""How long a download is reserved for one attempt. After that, any process can try again."""
FIRST_RETRY_DELAY = timedelta(seconds=10)
"""The pause after the first failed attempt. It doubles each time."""
MAX_ATTEMPTS = 4
MAX_PARALLEL_DOWNLOADS = 6


class FileDownloader:
    def __init__(
        self, store: Store, storage: FileStorage, find_messenger: Callable[[Connection], object]
    ) -> None:
        self._store = RetryingStore(ViewedStore(store, EVERYTHING))
        self._storage = storage
        self._find_messenger = find_messenger
        self._slots = asyncio.Semaphore(MAX_PARALLEL_DOWNLOADS)
        self._running: dict[int, asyncio.Task[None]] = {}
        self._awaited: set[int] = set()
        """The files whose sender still waits for a reply, and learns the outcome from it."""

    async def fetch(self, file_ids: Collection[int], *, has_receipt: bool = True) -> None:
        """Downloads those of the files that are queued, and waits for them.

        After `REQUEST_WAIT_SECONDS` it returns, and the downloads continue in the background. A sender who
        gets no receipt gets a message about each failure.
        """
        awaited_ids = set(file_ids) if has_receipt else set()
        self._awaited |= awaited_ids
        try:
            if tasks := [self._start(file_id) for file_id in sorted(file_ids)]:
                await asyncio.wait(tasks, timeout=REQUEST_WAIT_SECONDS)
        finally:
            self._awaited -= awaited_ids

    async def round(self) -> None:
        """Starts the downloads that are due."""
        for file_id in await self._store.read(lambda tx: tx.file_downloads.list_due()):
            self._start(file_id)

    async def finish(self) -> None:
        """Waits for the running downloads."""
        await asyncio.gather(*self._running.values())

    async def stop(self) -> None:
        """Cancels the running downloads. The next process continues when their leases have expired."""
        for task in self._running.values():
            task.cancel()
        await asyncio.gather(*self._running.values(), return_exceptions=True)

    def _start(self, file_id: int) -> asyncio.Task[None]:
        if file_id not in self._running:
            self._running[file_id] = asyncio.create_task(self._run(file_id))
        return self._running[file_id]

    async def _run(self, file_id: int) -> None:
        try:
            async with self._slots:
                due = await self._store.run(
                    lambda tx: tx.file_downloads.lease(file_id, tx.now + LEASE_DURATION)
                )
                if due:
                    await self._attempt(due)
        except Exception as error:  # noqa: BLE001 - it is tried again when its lease has expired
            log_failure(log, "download failed", error, file=str(file_id))
        finally:
            del self._running[file_id]

    async def _attempt(self, due: DueDownload) -> None:
        try:
            await self._download(due)
        except FileNotKept as refusal:
            await self._give_up(due, refusal.problem)
        except (Undelivered, TimeoutError) as error:
            log.warning("download failed", extra={"file": due.file.id, "reason": type(error).__name__})
            await self._retry_later(due)

    async def _download(self, due: DueDownload) -> None:
        """Streams the file into the storage. Raises `FileNotKept` if trying again would not help.

        A messenger is the client for a chat platform, and a `FileSource` is one that can download files. It
        raises `Undelivered` if a later attempt may succeed.
        """
        messenger = self._find_messenger(due.connection)
        if due.attempts > MAX_ATTEMPTS or not isinstance(messenger, FileSource):
            raise FileNotKept(FileProblem.DOWNLOAD_FAILED)
        async with asyncio.timeout(DOWNLOAD_TIMEOUT_SECONDS):
            await self._storage.save(due.file, messenger.download(due.connection, due.source))

    async def _retry_later(self, due: DueDownload) -> None:
        if due.attempts >= MAX_ATTEMPTS:
            await self._give_up(due, FileProblem.DOWNLOAD_FAILED)
            return
        pause = FIRST_RETRY_DELAY * 2 ** (due.attempts - 1)
        await self._store.run(lambda tx: tx.file_downloads.retry(due.file.id, tx.now + pause))

    async def _give_up(self, due: DueDownload, problem: FileProblem) -> None:
        """Marks the file as not stored, and tells its sender unless their reply will say so."""

        def refuse(tx: Transaction) -> None:
            file = tx.files.lock(due.file.id)
            if file is None or not file.is_waiting:
                return
            tx.files.refuse(file.id, problem)
            if file.id not in self._awaited:
                notify_of_unsaved_file(tx, file)

        await self._store.run(refuse)
