"""Downloads members' files from Slack and Teams into the store.

A request starts the downloads of its files and waits for them. The queue is in the database, so `round`
finishes what a failed attempt or a killed process has left.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Iterable
from datetime import timedelta

from bot.domain.files import FileProblem
from bot.domain.keys import join_key
from bot.files.notices import FileNotStored
from bot.ports import Store, Transaction, Undelivered
from bot.ports.files import DueDownload, FileNotKept, FileSource, FileStorage
from bot.ports.messenger import Connection
from bot.sending import RetryingStore, log_failure

log = logging.getLogger("plenary.files")

EVERY = 5.0
"""Seconds between two rounds."""
WAIT_SECONDS = 20.0
"""How long a request waits for its files. After that, its reply says that they are still downloading."""
DOWNLOAD_SECONDS = 150.0
LEASE = timedelta(seconds=DOWNLOAD_SECONDS + 30)
RETRY = timedelta(seconds=10)
"""The pause after the first failed attempt. It doubles each time."""
MOST_ATTEMPTS = 4
AT_ONCE = 6


class FileDownloader:
    def __init__(
        self, store: Store, storage: FileStorage, find_messenger: Callable[[Connection], object]
    ) -> None:
        self._store = RetryingStore(store)
        self._storage = storage
        self._find_messenger = find_messenger
        self._slots = asyncio.Semaphore(AT_ONCE)
        self._running: dict[int, asyncio.Task[None]] = {}
        self._awaited: set[int] = set()
        """the files whose sender still waits for a reply, and learns the outcome from it"""

    async def fetch(self, file_ids: Iterable[int]) -> None:
        """Downloads the files, if that is allowed. It continues in the background after `WAIT_SECONDS`."""
        awaited = set(file_ids)
        self._awaited |= awaited
        try:
            if tasks := [self._start(file_id) for file_id in sorted(awaited)]:
                await asyncio.wait(tasks, timeout=WAIT_SECONDS)
        finally:
            self._awaited -= awaited

    async def round(self) -> None:
        """Starts the downloads that are due."""
        for file_id in await self._store.read(lambda tx: tx.file_downloads.list_due()):
            self._start(file_id)

    async def finish(self) -> None:
        await asyncio.gather(*self._running.values())

    async def stop(self) -> None:
        """The next process continues when the leases have expired."""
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
                if due := await self._store.run(lambda tx: tx.file_downloads.lease(file_id, tx.now + LEASE)):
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
        messenger = self._find_messenger(due.connection)
        if due.attempts > MOST_ATTEMPTS or not isinstance(messenger, FileSource):
            raise FileNotKept(FileProblem.DOWNLOAD_FAILED)
        async with asyncio.timeout(DOWNLOAD_SECONDS):
            await self._storage.save(due.file, messenger.download(due.connection, due.source))

    async def _retry_later(self, due: DueDownload) -> None:
        if due.attempts >= MOST_ATTEMPTS:
            await self._give_up(due, FileProblem.DOWNLOAD_FAILED)
            return
        pause = RETRY * 2 ** (due.attempts - 1)
        await self._store.run(lambda tx: tx.file_downloads.retry(due.file.id, tx.now + pause))

    async def _give_up(self, due: DueDownload, problem: FileProblem) -> None:
        def refuse(tx: Transaction) -> None:
            file = tx.files.lock(due.file.id)
            if file is None or not file.is_waiting:
                return
            tx.files.refuse(file.id, problem)
            if file.id not in self._awaited:
                FileNotStored(file.id).send(tx, [file.member_id], key=join_key(FileNotStored.name, file.id))

        await self._store.run(refuse)
