"""Runs the statements of one transaction, and tracks its time and the tables that it reads and writes.

Every `tx.NOUN` has this `Sql` object as `self._sql`. Methods with a `build` parameter run a prepared
statement, which is compiled once (see `store.statements.prepared`). Most others go through SQLAlchemy.

The tracking keeps sent messages up to date. The tables that a card has read are its "sources". The tables
that a transaction has written go into the write log, and the cards that have read them are rendered again.

Every query passes `_query` or `execute`, which leave out the groups that are hidden from the viewer; see
`store.statements.gate`.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime, timedelta
from typing import Any, Protocol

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
from bot.ports.viewers import COMMON, Hidden
from store.schema.types import Instant
from store.statements.gate import Gated, names_gated_table
from store.statements.prepared import StatementBuilder, StatementCache, list_tables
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
from store.statements.viewing import Viewing
from store.statements.watched_time import unwatch_time, watch_time

Clock = Callable[[datetime], datetime]
"""Converts the real time in UTC to Plenary's time. The two differ only in the demo and in tests."""


Source = str | timedelta | None
"""Something that a result depends on.

It is the name of a table, or the duration after which the clock will change the result. None means that the
result depends on the clock in an unknown way.
"""


class Strand(Protocol):
    """A job in a batch that shares one transaction; see `store.engine.batch`."""

    wrote: bool

    def execute(self, text: str, parameters: Any) -> Any: ...  # noqa: ANN401 - as the driver's
    def claim(self, key: Hashable) -> None: ...


class Sql:
    """Runs statements in one transaction: prepared ones on the driver's cursor, all others with SQLAlchemy.

    `reading` is this machine's current time, for SQLite, which has no clock of its own. Without it, the
    database is asked. `snapshot` says that the transaction is read-only. In a batch of jobs that share a
    PostgreSQL transaction, prepared statements run through the job's `strand`.
    """

    def __init__(
        self,
        connection: Connection,
        statements: StatementCache,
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
        """Whether the database is PostgreSQL, where other transactions may write at the same time."""
        self._has_fixed_time = reading is not None
        self._now = clock(reading) if reading else None
        self.snapshot = snapshot
        """Whether this transaction only reads."""
        self.may_write = True
        """If this is False, every write raises `WouldWrite`, which ends a dry run."""
        self.takes_locks = not snapshot
        """False in a snapshot and inside `tx.read_only()`, where queries do not lock their rows."""
        self.changes = 0
        """The number of statements that have tried to write something."""
        self.sources: set[Source] = set()
        """What the transaction has read. Uses of the clock are included only after `watch_clock`."""
        self.written_tables: set[str] = set()
        """The tables that the transaction has changed."""
        self.subjects: set[str] = set()
        """The keys of the things and people that its changes are about, such as "vote:12"."""
        self._cache: dict[Hashable, tuple[Any, set[Source]]] = {}
        """The results of `read_cached`, each with its sources."""
        self._preloaded: dict[StatementBuilder, Mapping[Any, list[Any]]] = {}
        """The rows that `preload` has read, by query and then by the value of its parameter."""
        self.viewing = Viewing(self._cursor, statements)
        self._gated_keys: set[Hashable] = set()
        """The keys of `read_cached` whose results depend on the viewer."""

    def find_hidden(self) -> Hidden:
        """Returns what is hidden from the viewer, or raises `NoViewer`."""
        hidden, sources = self.viewing.require_hidden()
        self.sources |= sources
        return hidden

    def list_private_groups(self) -> tuple[int, ...]:
        """Returns the ids of all private groups. Once the sender of a request is known, it needs no query."""
        hidden, sources = self.viewing.look_up(COMMON)
        self.sources |= sources
        return hidden.group_ids

    def _note_written(self, table_name: str) -> None:
        self.written_tables.add(table_name)
        self.viewing.note_written(table_name)

    @property
    def now(self) -> datetime:
        """The time of this transaction, read at the first use and again after `reset_now`."""
        if self._now is None:
            self._now = self._clock(self.rows(_select_now)[0].now)
        return self._now

    def watch_clock(self) -> datetime:
        """Starts to record each use of `now` in `sources`. Returns the time as a plain `datetime`.

        For example, if a card then evaluates `now < vote.closes_at`, the duration until that deadline becomes
        one of its sources.
        """
        now = self.now
        self._now = watch_time(now, lambda valid_for: self.sources.add(valid_for))  # noqa: PLW0108 - `trace` replaces the set
        self._cache.clear()
        return now

    def reset_now(self, reading: datetime | None = None) -> None:
        """Refreshes `now` after a wait for a lock. It does nothing on SQLite.

        `reading` is the database's time after the wait, if the caller has it. Otherwise the next use of `now`
        asks the database.
        """
        if not self._has_fixed_time:
            self._now = self._clock(reading) if reading else None

    def rows(self, build: StatementBuilder, **values: Any) -> list[Any]:  # noqa: ANN401 - columns of any type
        """Returns the rows of a prepared query, from the cache if possible."""
        if preloaded := self._preloaded.get(build):
            # A preloaded query has exactly one parameter.
            (value,) = values.values()
            self.sources.update(self._statements[build].tables)
            return preloaded.get(value, [])
        return self.read_cached((build, *values.items()), lambda: self._query(build, values))

    def row(self, build: StatementBuilder, **values: Any) -> Any:  # noqa: ANN401 - a row, or None
        """Returns the first row of a prepared query, or None."""
        rows = self.rows(build, **values)
        return rows[0] if rows else None

    def rows_by(self, column: Column[Any], value: object) -> list[Any]:
        """Returns the rows whose `column` equals `value`, ordered by primary key."""
        return self.rows(prepare_list(column), value=value)

    def rows_since(self, build: StatementBuilder, column: str, since: datetime, **values: Any) -> list[Any]:  # noqa: ANN401
        """Runs a prepared query that omits the rows whose `column` is before its parameter `since`.

        `since` may be derived from the `now` that `watch_clock` watches, which cannot see a comparison in
        SQL. So the query gets a plain copy, and the comparison is repeated in Python. That is how a sent card
        learns when a row will drop out of the result.
        """
        rows = self.rows(build, since=unwatch_time(since), **values)
        return [row for row in rows if getattr(row, column) >= since]

    def _query(self, build: StatementBuilder, values: Mapping[str, Any]) -> list[Any]:
        prepared = self._statements[build]
        self.sources.update(prepared.tables)
        if prepared.is_gated and (hidden := self.find_hidden()):
            prepared = self._statements.compile_gated(build, hidden)
        return prepared.decode_rows(
            self._cursor.execute(prepared.text, prepared.parameters(values)).fetchall()
        )

    def preload(self, build: StatementBuilder, unfiltered: Select[Any], column: str) -> None:
        """Reads the results of a prepared query for all values of its only parameter at once.

        `rows` then answers that query from memory. `unfiltered` is the same query without the parameter, and
        `column` is the column that the parameter is compared with. This does nothing outside a snapshot.
        """
        if self.snapshot and build not in self._preloaded:
            rows: dict[Any, list[Any]] = defaultdict(list)
            for row in self.execute(unfiltered):
                rows[getattr(row, column)].append(row)
            self._preloaded[build] = rows

    def read_cached[T](self, key: Hashable, read: Callable[[], T]) -> T:
        """Returns the result of `read`, and caches it under `key` until this transaction writes something.

        On PostgreSQL only a snapshot caches. A transaction that may write must see what others have committed
        in the meantime. The content of groups is shared only by viewers who see the same groups.
        """
        if self.is_postgres and not self.snapshot:
            return read()
        cache_key = (key, self.find_hidden()) if key in self._gated_keys else key
        if cache_key not in self._cache:
            use_count = self.viewing.use_count
            result = self.trace(read)
            if self.viewing.use_count != use_count:
                self._gated_keys.add(key)
                cache_key = (key, self.find_hidden())
            self._cache[cache_key] = result
        value: T
        value, sources = self._cache[cache_key]
        self.sources |= sources
        return value

    def trace[T](self, read: Callable[[], T]) -> tuple[T, set[Source]]:
        """Calls `read`, and returns its result and its sources. They also count as sources of the caller."""
        outer_sources = self.sources
        inner_sources: set[Source] = set()
        self.sources = inner_sources
        try:
            return read(), inner_sources
        finally:
            outer_sources |= inner_sources
            self.sources = outer_sources

    @contextmanager
    def without_write_log(self) -> Iterator[None]:
        """Keeps the block's writes out of the write log.

        Use it for frequent changes of a column that no card or reminder depends on.
        """
        before = {*self.written_tables}
        yield
        self.written_tables = before

    @contextmanager
    def limit_to_part(self, table: Table, part: str | int) -> Iterator[None]:
        """Declares that the block reads or writes only one part of a table, recorded as "table:part".

        A card that reads one part is not rendered again when another part is written. For example, the files
        of one update are a part of the table `attachments`.
        """
        outer_sources = self.sources
        outer_written = self.written_tables
        self.sources, self.written_tables = set(), set()
        try:
            yield
        finally:
            part_name = f"{table.name}:{part}"
            outer_sources.update(part_name if source == table.name else source for source in self.sources)
            outer_written.update(part_name if name == table.name else name for name in self.written_tables)
            self.sources = outer_sources
            self.written_tables = outer_written

    def claim(self, *key: Hashable) -> None:
        """Reserves `key` among the jobs of a batch. Call this before locking the row that the key stands for.

        Locks only stop other transactions, and the jobs of a batch share one. If another job has the key,
        this job is stopped and runs again in the next batch. Outside a batch this does nothing.
        """
        if self._strand:
            self._strand.claim(key)

    def lock(self, build: StatementBuilder, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        """Runs a prepared query for its locks. SQLite needs none, because it has one writer."""
        if self.is_postgres and self.takes_locks:
            self.rows(build, **values)

    def lock_rows(self, query: Select[Any], *, key_share: bool = False) -> Result[Any]:
        """Runs a query and locks its rows. A snapshot takes no lock, so that a dry run can use it.

        With `key_share` the lock is FOR NO KEY UPDATE, so others can still add rows that refer to the locked
        ones.
        """
        return self.execute(query.with_for_update(key_share=key_share) if self.takes_locks else query)

    def _begin_change(self) -> None:
        if not self.may_write:
            raise WouldWrite
        self.changes += 1
        self._cache.clear()

    def run_prepared(self, build: StatementBuilder, /, **values: Any) -> int:  # noqa: ANN401 - columns of any type
        """Runs a prepared INSERT, UPDATE or DELETE, and returns the number of affected rows."""
        self._begin_change()
        prepared = self._statements[build]
        row_count: int = self._cursor.execute(prepared.text, prepared.parameters(values)).rowcount
        if row_count:
            self._note_written(prepared.tables[0])
        return row_count

    def run_prepared_returning(self, build: StatementBuilder, /, **values: Any) -> Any:  # noqa: ANN401 - a row
        """Runs a prepared INSERT with RETURNING, and returns its row. This does not work in a batch."""
        self._begin_change()
        (row,) = self._query(build, values)
        self._note_written(self._statements[build].tables[0])
        return row

    def run_prepared_many(self, build: StatementBuilder, value_sets: Sequence[Mapping[str, Any]]) -> None:
        """Runs a prepared write once for each set of values. This does not work in a batch."""
        self._begin_change()
        prepared = self._statements[build]
        cursor = self._connection.connection.cursor()
        cursor.executemany(prepared.text, [prepared.parameters(values) for values in value_sets])
        if value_sets:
            self._note_written(prepared.tables[0])

    def execute(self, statement: Executable, parameters: Any = None) -> Result[Any]:  # noqa: ANN401 - Core's own
        """Runs a statement with SQLAlchemy, and records the tables that it reads or writes."""
        if statement.is_select:
            return self._execute_query(statement, parameters)
        self._begin_change()
        if self._strand:
            self._strand.wrote = True
        result = self._connection.execute(statement, parameters)
        if result.returns_rows or result.rowcount:
            # A write changes only the first table that it names.
            for table_name in list_tables(str(result.context.compiled))[:1]:
                self._note_written(table_name)
        return result

    def _execute_query(self, query: Executable, parameters: Any) -> Result[Any]:  # noqa: ANN401 - Core's own
        # Which tables a query reads is known only once it is compiled. So every query is gated, which changes
        # nothing for common tables, and a missing viewer is noticed before the rows are returned.
        hidden = self.viewing.peek_hidden()
        result = self._connection.execute(Gated(query, hidden) if hidden else query, parameters)
        if names_gated_table(result.context.compiled):
            self.find_hidden()
        self.sources.update(list_tables(str(result.context.compiled)))
        return result

    def find[T](self, table: Table, row_id: int, read: Callable[[Any], T]) -> T | None:
        """Returns the row with this id, converted by `read`, or None."""
        row = self.row(prepare_find(table), id=row_id)
        return None if row is None else read(row)

    def insert(self, table: Table, /, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        """Inserts a row. The values must be plain values, not SQL expressions."""
        self.execute(build_insert(table, *values), values)

    def insert_prepared(self, table: Table, /, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        """Like `insert`, but prepared, for rows that many people add at the same moment."""
        self.run_prepared(prepare_insert(table, *values), **values)

    def insert_returning(self, table: Table, /, **values: Any) -> Any:  # noqa: ANN401 - columns of any type, and a row
        """Inserts a row and returns it, with its new id."""
        return self.execute(build_returning_insert(table, *values), values).one()

    def insert_if_new(self, table: Table, /, **values: Any) -> None:  # noqa: ANN401 - columns of any type
        """Inserts a row, unless there is one with the same key."""
        self.execute(build_insert_if_new(table, *values), values)

    def upsert(self, table: Table, key: Sequence[str], /, **values: Any) -> None:  # noqa: ANN401 - see above
        """Inserts a row, or updates the row that has the same `key` columns."""
        self.execute(build_upsert(table, tuple(key), *values), values)

    def update(self, table: Table, row_id: int, /, **values: Any) -> None:  # noqa: ANN401 - see above
        """Updates the row with this id."""
        self.execute(update_row(table, row_id).values(values))

    def lease(self, table: Table, rows: Sequence[Any], duration: timedelta) -> datetime:
        """Reserves the rows for the caller for `duration`, and returns when that lease ends.

        It sets their column `lease_until`, and adds one to their column `attempts`.
        """
        until = self.now + duration
        if rows:
            self.run_prepared(prepare_lease(table), leased=[row.id for row in rows], until=until)
        return until

    def execute_write(self, statement: Executable, parameters: Any = None) -> int:  # noqa: ANN401 - Core's own
        """Runs an INSERT, UPDATE or DELETE with SQLAlchemy, and returns the number of affected rows."""
        result = self.execute(statement, parameters)
        if not isinstance(result, CursorResult):
            raise TypeError("not a change")
        return result.rowcount


class DatabaseNow(FunctionElement[datetime]):
    """The database's time when it evaluates this row, not when the transaction began. NULL on SQLite."""

    name = "database_now"
    type = Instant()
    inherit_cache = True


@compiles(DatabaseNow, "postgresql")
def _compile_for_postgres(element: object, compiler: object, **options: object) -> str:  # noqa: ARG001 - SQLAlchemy's signature
    return "CAST(EXTRACT(EPOCH FROM clock_timestamp()) * 1000000 AS BIGINT)"


@compiles(DatabaseNow, "sqlite")
def _compile_for_sqlite(element: object, compiler: object, **options: object) -> str:  # noqa: ARG001 - SQLAlchemy's signature
    return "NULL"


def _select_now() -> Select[Any]:
    return select(DatabaseNow().label("now"))
