"""Parts of statements that several subjects use."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import cache
from typing import Any, Self, TypeVar

from sqlalchemy import (
    Boolean,
    Column,
    ColumnElement,
    Executable,
    FunctionElement,
    Grouping,
    Table,
    UnaryExpression,
    Update,
    bindparam,
    or_,
    select,
    text,
    update,
)
from sqlalchemy.dialects.postgresql import Insert, insert
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql import operators
from sqlalchemy.sql.compiler import SQLCompiler

from bot.ports.messenger import Connection
from store.schema.types import Several
from store.statements.prepared import Build

T = TypeVar("T")


def is_free(now: Any, table: Table) -> Any:  # noqa: ANN401 - an instant, or SQL
    """Rows without a lease at an instant."""
    return or_(table.c.lease_until.is_(None), table.c.lease_until <= now)


class _Among(FunctionElement[bool]):
    type = Boolean()
    inherit_cache = True

    def self_group(self, against: object = None) -> Self:  # noqa: ARG002 - SQLAlchemy's
        """Keeps SQLAlchemy from adding “= 1” for SQLite, which would then use no index."""
        return self

    def _negate(self) -> ColumnElement[bool]:
        return UnaryExpression(Grouping(self), operator=operators.inv, type_=Boolean())


@compiles(_Among, "postgresql")
def _any(element: _Among, compiler: SQLCompiler, **options: Any) -> str:  # noqa: ANN401 - SQLAlchemy's
    column, values = (compiler.process(part, **options) for part in element.clauses)
    return f"{column} = ANY({values})"


@compiles(_Among, "sqlite")
def _each(element: _Among, compiler: SQLCompiler, **options: Any) -> str:  # noqa: ANN401 - SQLAlchemy's
    column, values = (compiler.process(part, **options) for part in element.clauses)
    return f"{column} IN (SELECT value FROM json_each({values}))"  # noqa: S608 - texts from SQLAlchemy


def among(column: ColumnElement[Any], name: str) -> ColumnElement[bool]:
    """Whether a column has one of the values of a parameter. Unlike `in_`, this can be prepared."""
    return _Among(column, bindparam(name, type_=Several()))


@cache
def prepare_lease(table: Table) -> Build:
    until = bindparam("until", type_=table.c.lease_until.type)
    leased = update(table).where(among(table.c.id, "leased"))
    return lambda: leased.values(lease_until=until, attempts=table.c.attempts + 1)


@cache
def prepare_find(table: Table) -> Build:
    return lambda: select(table).where(table.c.id == bindparam("id"))


@cache
def prepare_list(column: Column[Any]) -> Build:
    table = column.table
    return lambda: select(table).where(column == bindparam("value")).order_by(*table.primary_key)


@cache
def prepare_insert(table: Table, *columns: str) -> Build:
    return lambda: build_insert(table, *columns)


@cache
def build_insert(table: Table, *columns: str) -> Insert:
    """Has a parameter for each column. Building it for each row would take longer than running it."""
    return insert_or(table).values({name: bindparam(name) for name in columns})


@cache
def build_insert_if_new(table: Table, *columns: str) -> Insert:
    return build_insert(table, *columns).on_conflict_do_nothing()


@cache
def build_returning_insert(table: Table, *columns: str) -> Executable:
    return build_insert(table, *columns).returning(table)


@cache
def build_upsert(table: Table, key: tuple[str, ...], *columns: str) -> Insert:
    return upsert(table, key, **{name: bindparam(name) for name in columns})


def update_row(table: Table, row_id: int) -> Update:
    return update(table).where(table.c.id == row_id)


def update_leased(table: Table, row_id: int, lease_until: datetime) -> Update:
    """An update of one row that has an effect only while the caller holds the lease."""
    return update_row(table, row_id).where(table.c.lease_until == lease_until)


def via_connection(table: Table, connection: Connection) -> Any:  # noqa: ANN401 - SQL
    """Rows that belong to a connection."""
    platform, tenant = connection
    return (table.c.platform == platform.value) & (table.c.tenant == tenant)


def via_parameters(table: Table) -> Any:  # noqa: ANN401 - SQL
    """Rows that belong to the connection in the parameters of a prepared statement."""
    return (table.c.platform == bindparam("platform")) & (table.c.tenant == bindparam("tenant"))


def insert_or(table: Table) -> Insert:
    """An INSERT with support for ON CONFLICT. PostgreSQL's version of it also compiles for SQLite."""
    return insert(table).inline()


def upsert(table: Table, key: Sequence[str], /, **values: Any) -> Insert:  # noqa: ANN401 - columns of any type
    """Inserts a row, or replaces the values of the one with the same key."""
    # SQLAlchemy's own `excluded` takes longer to build than the statement takes to run.
    new = {name: text(f'excluded."{name}"') for name in values if name not in key}
    return insert_or(table).values(**values).on_conflict_do_update(index_elements=list(key), set_=new)


def read_row(kind: type[T], row: Any, /, **changed: Any) -> T:  # noqa: ANN401 - a row, and any fields
    """A value whose fields are the columns with the same names, except those in `changed`."""
    values = {**row._asdict(), **changed}
    return kind(**{name: values[name] for name in kind.__match_args__ if name in values})  # type: ignore[attr-defined]
