"""What all subjects of the store share."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from sqlalchemy import Executable, Select

from bot.domain.community import Community
from bot.ports.messenger import Connection
from store.statements.sql import Sql

T = TypeVar("T")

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

    def _first(self, read: Read[T], query: Executable) -> T | None:
        row = self._sql.execute(query).first()
        return None if row is None else read(row)

    def _has(self, query: Select[Any]) -> bool:
        """Whether a query finds a row."""
        return self._sql.execute(query.limit(1)).first() is not None


class NamedSubject(Subject):
    """A subject with names from the community's file."""

    def __init__(self, sql: Sql, community: Callable[[], Community]) -> None:
        super().__init__(sql)
        self._community = community
