"""Running statements in a transaction, and its clock."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime, timedelta
from typing import Any, Protocol, TypeVar

from sqlalchemy import (
    Column,
    Connection,
    CursorResult,
    Executable,
    FunctionElement,
    Result,
    Select,
    Table,
    select,
)
from sqlalchemy.ext.compiler import compiles

from bot.ports import WouldWrite
from store.schema.types import Instant
from store.statements.prepared import Build, Statements, list_tables
from store.statements.queries import (
    build_insert,
    build_insert_if_new,
    build_returning_insert,
    build_upsert,
    prepare_find,
    prepare_insert,
    prepare_lease,
    prepare_list,
    update_row,
)
from store.statements.watched_time import unwatch_time, watch_time

T = TypeVar("T")

Clock = Callable[[datetime], datetime]
"""Returns the current time for a clock's reading in UTC. Only the demo and tests change it."""


Source = str | timedelta | None
"""A table that was read, or the time after which the clock changes the result; None if that is unknown."""


class Strand(Protocol):
    """A job in a batch that shares one transaction; see `store.engine.batch`."""

    wrote: bool

    def execute(self, text: str, parameters: Any) -> Any: ...  # noqa: ANN401 - as the driver's
    def claim(self, key: Hashable) -> None: ...


class Sql:
    """Runs statements in one transaction: prepared ones on the driver's cursor, all others with SQLAlchemy.

    `reading` is this machine's time, for SQLite, which has no clock. In a batch, prepared statements run
    through the `strand`.
    """

    def __init__(
        self,
        connection: Connection,
        statements: Statements,
        clock: Clock,
        *,
        reading: datetime | None = None,
        snapshot: bool = False,
        strand: Strand | None = None,
    ) -> None:
        self._connection = connection
        self._strand = strand
        self._cursor: Any = strand or connection.connection.cursor()
        self._statements = statements
        self._clock = clock
        self.is_postgres = connection.dialect.name == "postgresql"
        """whether other transactions may write at the same time"""
        self._fixed = reading is not None
        self._now = clock(reading) if reading else None
        self.snapshot = snapshot
        """whether this transaction only reads"""
        self.may_write = True
        self.takes_locks = not snapshot
        self.changes = 0
        """how many statements have tried to change something"""
        self.sources: set[Source] = set()
        """what it has read; with the clock only after `watch_clock`"""
        self.written: set[str] = set()
        """the tables that it has changed"""
        self.subjects: set[str] = set()
        """the keys of the things and people that its changes are about"""
        self._read: dict[Hashable, tuple[Any, set[Source]]] = {}
        """what `remember` has read, and from which sources"""
        self._whole: dict[Build, Mapping[Any, list[Any]]] = {}
        """rows that `read_all` has read, by value"""

    @property
    def now(self) -> datetime:
        """The time of this transaction, read at the first use and again after `reset_now`."""
        if self._now is None:
            self._now = self._clock(self.rows(_reading)[0].now)
        return self._now

    def watch_clock(self) -> datetime:
        """Makes each use of `now` a source. Returns the plain time."""
        now = self.now
        self._now = watch_time(now, lambda lasts: self.sources.add(lasts))  # noqa: PLW0108 - `trace` replaces the set
        self._read.clear()
        return now

    def reset_now(self, reading: datetime | None = None) -> None:
        """Resets the time after waiting for a lock; `reading` is the database's time since then, if known."""
        if not self._fixed:
            self._now = self._clock(reading) if reading else None

    def rows(self, build: Build, **values: Any) -> list[Any]:  # noqa: ANN401 - columns of any type
        """Runs a prepared query, and remembers its rows."""
        if whole := self._whole.get(build):
            (value,) = values.values()
            self.sources.update(self._statements[build].tables)
            return whole.get(value, [])
        return self.remember((build, *values.items()), lambda: self._query(build, values))

    def row(self, build: Build, **values: Any) -> Any:  # noqa: ANN401 - a row, or None
        """The first row of a prepared query, if there is one."""
        rows = self.rows(build, **values)
        return rows[0] if rows else None

    def rows_by(self, column: Column[Any], value: object) -> list[Any]:
        """The rows that have a value in a column, in the order of their key."""
        return self.rows(prepare_list(column), value=value)

    def rows_since(self, build: Build, column: str, since: datetime, **values: Any) -> list[Any]:  # noqa: ANN401
        """Runs a prepared query that leaves out the rows whose `column` is before its parameter “since”.

        The comparison here tells a sent card when a row drops out, which the one in SQL cannot.
        """
        rows = self.rows(build, since=unwatch_time(since), **values)
        return [row for row in rows if getattr(row, column) >= since]

    def _query(self, build: Build, values: Mapping[str, Any]) -> list[Any]:
        prepared = self._statements[build]
        self.sources.update(prepared.tables)
        return prepared.rows(self._cursor.execute(prepared.text, prepared.parameters(values)).fetchall())

    def read_all(self, build: Build, everything: Select[Any], column: str) -> None:
        """On a snapshot, reads the rows of a prepared query for all values at once.

        The query has one parameter. `everything` is the same query without it, and `column` has its value.
        """
        if self.snapshot and build not in self._whole:
            rows: dict[Any, list[Any]] = defaultdict(list)
            for row in self.execute(everything):
                rows[getattr(row, column)].append(row)
            self._whole[build] = rows

    def remember(self, key: Hashable, read: Callable[[], T]) -> T:
        """What `read` returns. It is read once, and again after a change in this transaction.

        PostgreSQL also shows what others have committed since, unless this is a snapshot.
        """
        if self.is_postgres and not self.snapshot:
            return read()
        if key not in self._read:
            self._read[key] = self.trace(read)
        value: T
        value, sources = self._read[key]
        self.sources |= sources
        return value

    def trace(self, read: Callable[[], T]) -> tuple[T, set[Source]]:
        """What `read` returns, and the sources that it has read."""
        outer = self.sources
        inner: set[Source] = set()
        self.sources = inner
        try:
            return read(), inner
        finally:
            outer |= inner
            self.sources = outer

    @contextmanager
    def unnoticed(self) -> Iterator[None]:
        """For frequent changes of a column that no card or reminder depends on. They are not logged."""
        before = {*self.written}
        yield
        self.written = before

    @contextmanager
    def within(self, table: Table, part: str | int) -> Iterator[None]:
        """Declares that a block reads or writes only one part of a table, which is noted as "table:part".

        A card that reads one part is not drawn again when another part is written.
        """
        sources = self.sources
        written = self.written
        self.sources, self.written = set(), set()
        try:
            yield
        finally:
            narrow = f"{table.name}:{part}"
            sources.update(narrow if source == table.name else source for source in self.sources)
            written.update(narrow if name == table.name else name for name in self.written)
            self.sources, self.written = sources, written

    def claim(self, *key: Hashable) -> None:
        """Keeps other jobs of the same batch from using `key`. Call this before locking its row.

        Locks only stop other transactions, and a batch shares one.
        """
        if self._strand:
            self._strand.claim(key)

    def lock(self, build: Build, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        """Runs a prepared query for its locks. SQLite needs none, because it has one writer."""
        if self.is_postgres and self.takes_locks:
            self.rows(build, **values)

    def lock_rows(self, query: Select[Any], *, key_share: bool = False) -> Result[Any]:
        """Runs a query and locks its rows. A snapshot takes no lock, so a command can be tried out on it."""
        return self.execute(query.with_for_update(key_share=key_share) if self.takes_locks else query)

    def _begin_change(self) -> None:
        if not self.may_write:
            raise WouldWrite
        self.changes += 1
        self._read.clear()

    def run(self, build: Build, /, **values: Any) -> int:  # noqa: ANN401 - columns of any type
        """Runs a prepared change and returns the number of rows."""
        self._begin_change()
        prepared = self._statements[build]
        touched: int = self._cursor.execute(prepared.text, prepared.parameters(values)).rowcount
        if touched:
            self.written.add(prepared.tables[0])
        return touched

    def run_each(self, build: Build, several: Sequence[Mapping[str, Any]]) -> None:
        """Runs a prepared change for each set of values. This does not work in a batch."""
        self._begin_change()
        prepared = self._statements[build]
        cursor = self._connection.connection.cursor()
        cursor.executemany(prepared.text, [prepared.parameters(values) for values in several])
        if several:
            self.written.add(prepared.tables[0])

    def execute(self, statement: Executable, parameters: Any = None) -> Result[Any]:  # noqa: ANN401 - Core's own
        """Runs a statement with SQLAlchemy."""
        if not statement.is_select:
            self._begin_change()
            if self._strand:
                self._strand.wrote = True
        result = self._connection.execute(statement, parameters)
        tables = list_tables(str(result.context.compiled))
        if statement.is_select:
            self.sources.update(tables)
        elif result.returns_rows or result.rowcount:
            self.written.update(tables[:1])
        return result

    def find(self, table: Table, row_id: int, read: Callable[[Any], T]) -> T | None:
        """Reads the row with this number, if there is one."""
        row = self.row(prepare_find(table), id=row_id)
        return None if row is None else read(row)

    def insert(self, table: Table, /, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        """Adds a row of plain values."""
        self.execute(build_insert(table, *values), values)

    def insert_prepared(self, table: Table, /, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        """The same for a row that a whole hall adds at once."""
        self.run(prepare_insert(table, *values), **values)

    def add(self, table: Table, /, **values: Any) -> Any:  # noqa: ANN401 - columns of any type, and a row
        """Adds a row and returns it, with its number."""
        return self.execute(build_returning_insert(table, *values), values).one()

    def insert_if_new(self, table: Table, /, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        """Adds a row, unless there is one with the same key."""
        self.execute(build_insert_if_new(table, *values), values)

    def upsert(self, table: Table, key: Sequence[str], /, **values: Any) -> None:  # noqa: ANN401 - see above
        """Adds a row, or replaces the values of the one with the same key."""
        self.execute(build_upsert(table, tuple(key), *values), values)

    def update(self, table: Table, row_id: int, /, **values: Any) -> None:  # noqa: ANN401 - see above
        """Changes the row with this number."""
        self.execute(update_row(table, row_id).values(values))

    def lease(self, table: Table, rows: Sequence[Any], time: timedelta) -> datetime:
        """Keeps other senders from these rows until the returned instant, and counts the attempt."""
        until = self.now + time
        if rows:
            self.run(prepare_lease(table), leased=[row.id for row in rows], until=until)
        return until

    def change(self, statement: Executable, parameters: Any = None) -> int:  # noqa: ANN401 - Core's own
        """Runs an INSERT, UPDATE or DELETE with SQLAlchemy and returns the number of rows."""
        result = self.execute(statement, parameters)
        if not isinstance(result, CursorResult):
            raise TypeError("not a change")
        return result.rowcount


class DatabaseNow(FunctionElement[datetime]):
    """The database's clock at this row, not at the start of the transaction; NULL on SQLite."""

    name = "database_now"
    type = Instant()
    inherit_cache = True


@compiles(DatabaseNow, "postgresql")
def _clock_timestamp(element: object, compiler: object, **options: object) -> str:  # noqa: ARG001 - SQLAlchemy's signature
    return "CAST(EXTRACT(EPOCH FROM clock_timestamp()) * 1000000 AS BIGINT)"


@compiles(DatabaseNow, "sqlite")
def _none(element: object, compiler: object, **options: object) -> str:  # noqa: ARG001 - SQLAlchemy's signature
    return "NULL"


def _reading() -> Select[Any]:
    return select(DatabaseNow().label("now"))
