"""SQLite for a demonstration: one connection, which runs all work immediately in the caller's thread.

It waits for no threads and never syncs the disk, so half a year passes in seconds.
"""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Hashable
from contextlib import ExitStack, closing
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from tempfile import mkdtemp
from typing import TypeVar, cast

from bot.ports import Transaction
from bot.ports.community import ReadCommunity
from store.engine.sqlite import connect_carelessly, migrate
from store.engine.sqlite_file import ProcessLock, keep_private
from store.statements.sql import Clock
from store.transaction import Transactions

T = TypeVar("T")
BEGINNING = "beginning.sqlite"


def set_aside(path: Path) -> None:
    """Renames the folder of a database that cannot be rewound: an older version's, or an unfinished one."""
    if path.exists() and not path.with_name(BEGINNING).exists():
        ProcessLock(path).release()
        path.parent.rename(mkdtemp(prefix=f"{path.parent.name}-", dir=path.parent.parent))


class InlineStore:
    """Implements `bot.ports.Store` for one event loop. After a power failure its file may be damaged."""

    def __init__(self, path: Path, parse: ReadCommunity, clock: Clock) -> None:
        with ExitStack() as opened:
            path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            opened.callback(ProcessLock(path).release)
            self._beginning = path.with_name(BEGINNING)
            keep_private(path)
            for file in filter(Path.exists, (path, self._beginning)):
                migrate(file)
            self._connection = connect_carelessly(path)
            opened.callback(self._connection.close)
            self._make_transactions = partial(Transactions, self._connection.dialect, parse, clock)
            self._transactions = self._make_transactions()
            self._open = opened.pop_all()

    async def run(self, work: Callable[[Transaction], T], *, batched: bool = False) -> T:  # noqa: ARG002
        with self._connection.begin():
            return self._transactions.on(self._connection, reading=datetime.now(UTC)).perform(work)

    async def read(self, work: Callable[[Transaction], T]) -> T:
        with self._connection.begin() as transaction:
            try:
                return work(self._transactions.on(self._connection, reading=datetime.now(UTC), snapshot=True))
            finally:
                transaction.rollback()

    def save_beginning(self) -> None:
        """Keeps a copy of the database for `rewind`."""
        keep_private(self._beginning)
        with closing(sqlite3.connect(self._beginning)) as copy:
            self._connection.connection.backup(copy)

    def rewind(self) -> None:
        """Puts the copy back, and empties the caches."""
        with closing(sqlite3.connect(self._beginning)) as copy:
            copy.backup(cast("sqlite3.Connection", self._connection.connection.driver_connection))
        self._transactions = self._make_transactions()

    async def read_version(self) -> Hashable:
        """`rewind` counts no changes, but it replaces the caches."""
        driver = cast("sqlite3.Connection", self._connection.connection.driver_connection)
        return self._transactions, driver.total_changes

    def listen(self, heard: Callable[[], None]) -> None:
        """Does nothing, because no other process writes to this file."""

    async def healthy(self) -> bool:
        return True

    async def close(self) -> None:
        self._open.close()
