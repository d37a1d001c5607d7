"""Column types that mean the same on SQLite and PostgreSQL, and short forms for tables and columns."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from typing import Any

from sqlalchemy import (
    BigInteger,
    Column,
    ColumnElement,
    Dialect,
    Index,
    Integer,
    MetaData,
    Table,
    Text,
    TextClause,
    TypeDecorator,
)
from sqlalchemy.schema import SchemaItem
from sqlalchemy.types import NullType

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
MICROSECOND = timedelta(microseconds=1)

Id = BigInteger().with_variant(Integer, "sqlite")
"""A numeric key. SQLite only numbers rows by itself if the column is INTEGER, which also has 64 bits."""


class Instant(TypeDecorator[datetime]):
    """An aware instant in UTC, stored as integer microseconds since the epoch."""

    impl = BigInteger().with_variant(Integer, "sqlite")
    cache_ok = True

    def bind_processor(self, dialect: Dialect) -> Callable[[datetime | None], int | None]:  # noqa: ARG002
        return _microseconds

    def result_processor(self, dialect: Dialect, coltype: object) -> Callable[[int | None], datetime | None]:  # noqa: ARG002
        return _instant


def _microseconds(value: datetime | None) -> int | None:
    """Converts an instant, and refuses one without a time zone."""
    if value is None:
        return None
    if value.tzinfo is None:
        raise ValueError(f"an instant without a zone: {value}")
    return (value - EPOCH) // MICROSECOND


def _instant(value: int | None) -> datetime | None:
    """Converts back without floating point, so that the time stays exact."""
    return None if value is None else EPOCH + value * MICROSECOND


class Flag(TypeDecorator[bool]):
    """True or false, stored as 1 or 0."""

    impl = Integer
    cache_ok = True

    def bind_processor(self, dialect: Dialect) -> Callable[[bool | None], int | None]:  # noqa: ARG002
        return lambda value: None if value is None else int(value)

    def result_processor(self, dialect: Dialect, coltype: object) -> Callable[[int | None], bool | None]:  # noqa: ARG002
        return lambda value: None if value is None else bool(value)


class Choice(TypeDecorator[StrEnum]):
    """One word of an enumeration, stored as text."""

    impl = Text
    cache_ok = True

    def __init__(self, words: type[StrEnum]) -> None:
        super().__init__()
        self.words = words

    def process_bind_param(self, value: str | None, dialect: Dialect) -> str | None:  # noqa: ARG002
        return None if value is None else str(value)

    def process_result_value(self, value: str | None, dialect: Dialect) -> StrEnum | None:  # noqa: ARG002
        return None if value is None else self.words(value)


class Json(TypeDecorator[Any]):
    """JSON as canonical text: the same value is the same bytes on both databases."""

    impl = Text
    cache_ok = True

    def bind_processor(self, dialect: Dialect) -> Callable[[Any], str]:  # noqa: ARG002
        return canonical

    def result_processor(self, dialect: Dialect, coltype: object) -> Callable[[str | None], Any]:  # noqa: ARG002
        return _read_json


def _read_json(text: str | None) -> object:
    return None if text is None else json.loads(text)


class Several(TypeDecorator[Collection[Any]]):
    """All values of a parameter of `among`."""

    impl = NullType
    cache_ok = True

    def bind_processor(self, dialect: Dialect) -> Callable[[Any], Any]:
        return list if dialect.name == "postgresql" else lambda values: json.dumps(list(values))


_encoder = json.JSONEncoder(
    sort_keys=True, separators=(",", ":"), ensure_ascii=False, allow_nan=False, check_circular=False
)


def canonical(value: Any) -> str:  # noqa: ANN401 - whatever JSON can say
    """Canonical JSON: sorted keys, no spaces, only necessary escapes."""
    return _encoder.encode(value)


metadata = MetaData(
    naming_convention={
        "pk": "pk_%(table_name)s",
        "fk": "fk_%(table_name)s_%(column_0_N_name)s",
        "uq": "uq_%(table_name)s_%(column_0_N_name)s",
        "ix": "ix_%(table_name)s_%(column_0_N_name)s",
        "ck": "ck_%(table_name)s_%(constraint_name)s",
    }
)


def table(name: str, *items: SchemaItem, keyed: bool = False, numbered: bool = False) -> Table:
    """A table, strict on SQLite.

    SQLite stores `keyed` rows in the index of their key. This suits few or short rows that are always found
    by the whole key. Messages contain the numbers of a `numbered` table, so SQLite never uses a number again:
    otherwise an old button could mean a new row.
    """
    return Table(
        name,
        metadata,
        *items,
        sqlite_strict=True,
        sqlite_with_rowid=not keyed,
        sqlite_autoincrement=numbered,
    )


def partial_index(name: str, *columns: ColumnElement[Any], where: TextClause, unique: bool = False) -> None:
    """Adds an index of the rows that match a condition."""
    Index(name, *columns, unique=unique, sqlite_where=where, postgresql_where=where)


def number() -> Column[int]:
    return Column("id", Id, primary_key=True)


def words(name: str, among: type[StrEnum] | None = None) -> Column[Any]:
    """A text that is never NULL, but may be empty; or a word `among` those of an enumeration."""
    return Column(name, Choice(among) if among else Text, nullable=False)


def instant(name: str) -> Column[datetime]:
    """A time that is never NULL."""
    return Column(name, Instant, nullable=False)


def instant_if_any(name: str) -> Column[datetime | None]:
    """A time that may be NULL."""
    return Column(name, Instant)
