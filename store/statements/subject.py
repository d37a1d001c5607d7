"""What all subjects of the store share."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any, Concatenate, ParamSpec, TypeVar

from sqlalchemy import Column, Executable, Select

from bot.domain.community import Community
from bot.ports.messenger import Connection
from store.statements.sql import Sql

T = TypeVar("T")
S = TypeVar("S", bound="Subject")
P = ParamSpec("P")

Read = Callable[[Any], T]
"""Turns a row into a value."""


def name_connection(connection: Connection) -> dict[str, str]:
    """The parameters for `via_parameters`."""
    platform, tenant = connection
    return {"platform": platform.value, "tenant": tenant}


class Subject:
    """What a transaction can do about one subject."""

    def __init__(self, sql: Sql) -> None:
        self._sql = sql

    def _list(self, read: Read[T], query: Executable) -> list[T]:
        return [read(row) for row in self._sql.execute(query)]

    def _list_by(self, read: Read[T], column: Column[Any], value: object) -> list[T]:
        """Reads the rows that have a value in a column, in the order of their key."""
        return list(map(read, self._sql.rows_by(column, value)))

    def _first(self, read: Read[T], query: Executable) -> T | None:
        row = self._sql.execute(query).first()
        return None if row is None else read(row)

    def _has(self, query: Select[Any]) -> bool:
        """Whether a query finds a row."""
        return self._sql.execute(query.limit(1)).first() is not None


def remembered(read: Callable[Concatenate[S, P], T]) -> Callable[Concatenate[S, P], T]:
    """For what many cards read in one transaction; see `Sql.remember`. Callers must not change the result."""

    @wraps(read)
    def recall(subject: S, /, *args: P.args, **named: P.kwargs) -> T:
        key = (read, *args, *named.items())
        return subject._sql.remember(key, lambda: read(subject, *args, **named))  # noqa: SLF001 - its method

    return recall


class NamedSubject(Subject):
    """A subject with names from the community's file."""

    def __init__(self, sql: Sql, community: Callable[[], Community]) -> None:
        super().__init__(sql)
        self._community = community
