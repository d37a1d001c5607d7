"""The SQLite store of the demo: one connection, which runs all work at once in the caller's thread.

It waits for no threads and never syncs the disk, so half a year can be simulated in seconds. The demo can
also start again: `save_beginning` copies the database, and `rewind` restores that copy.
"""

import sqlite3
from collections.abc import Callable, Hashable
from contextlib import ExitStack, closing
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from tempfile import mkdtemp
from typing import cast

from bot.ports import Transaction
from bot.ports.community import ReadCommunity
from store.engine.sqlite import connect_without_sync, migrate_file
from store.engine.sqlite_file import ProcessLock, make_file_private
from store.statements.sql import Clock
from store.transaction import TransactionFactory

BEGINNING_FILE_NAME = "beginning.sqlite"
"""The copy that `rewind` restores. It is in the same folder as the database."""


def move_aside_if_not_rewindable(path: Path) -> None:
    """Renames the folder of a database that has no copy to rewind to.

    Such a database is from an older version, or is unfinished.
    """
    if path.exists() and not path.with_name(BEGINNING_FILE_NAME).exists():
        # Raises `StoreInUse` if another process is using the database.
        ProcessLock(path).release()
        path.parent.rename(mkdtemp(prefix=f"{path.parent.name}-", dir=path.parent.parent))


class InlineStore:
    """Implements `bot.ports.Store` for one event loop. After a power failure its file may be damaged.

    `parse` reads the community file, and `clock` converts the real time to the demo's time. Each transaction
    gets the real time as `reading`, because SQLite has no clock of its own.
    """

    def __init__(self, path: Path, parse: ReadCommunity, clock: Clock) -> None:
        with ExitStack() as cleanup:
            path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            cleanup.callback(ProcessLock(path).release)
            self._beginning_file = path.with_name(BEGINNING_FILE_NAME)
            make_file_private(path)
            for file in filter(Path.exists, (path, self._beginning_file)):
                migrate_file(file)
            self._connection = connect_without_sync(path)
            cleanup.callback(self._connection.close)
            # A `TransactionFactory` creates each `tx`, and holds the caches that they share, such as the
            # parsed community file. So a new factory means empty caches.
            self._make_transactions = partial(TransactionFactory, self._connection.dialect, parse, clock)
            self._transactions = self._make_transactions()
            self._cleanup = cleanup.pop_all()

    async def run[T](self, work: Callable[[Transaction], T], *, batched: bool = False) -> T:  # noqa: ARG002
        with self._connection.begin():
            return self._transactions.create(self._connection, reading=datetime.now(UTC)).perform(work)

    async def read[T](self, work: Callable[[Transaction], T]) -> T:
        with self._connection.begin() as transaction:
            try:
                return work(
                    self._transactions.create(self._connection, reading=datetime.now(UTC), snapshot=True)
                )
            finally:
                transaction.rollback()

    def save_beginning(self) -> None:
        """Saves a copy of the database for `rewind`."""
        make_file_private(self._beginning_file)
        with closing(sqlite3.connect(self._beginning_file)) as copy:
            self._connection.connection.backup(copy)

    def rewind(self) -> None:
        """Restores the copy that `save_beginning` made, and empties the caches."""
        with closing(sqlite3.connect(self._beginning_file)) as copy:
            copy.backup(cast("sqlite3.Connection", self._connection.connection.driver_connection))
        self._transactions = self._make_transactions()

    async def read_version(self) -> Hashable:
        """Returns a value that changes with every write and every `rewind`.

        SQLite's `total_changes` does not count a rewind. So the value also includes the transaction factory,
        which `rewind` replaces.
        """
        driver = cast("sqlite3.Connection", self._connection.connection.driver_connection)
        return self._transactions, driver.total_changes

    def listen(self, on_event: Callable[[], None]) -> None:
        """Does nothing, because no other process writes to this file."""

    async def healthy(self) -> bool:
        return True

    async def close(self) -> None:
        self._cleanup.close()
