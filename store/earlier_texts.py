"""The earlier texts of updates and decisions that somebody has edited."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import Column, ScalarSelect, func, select

from bot.domain.text_limits import TextVersion
from store.statements.sql import Sql
from store.statements.subject import Subject


class EarlierTexts(Subject):
    """The earlier texts in the table of the column `of`, which refers to the edited row."""

    def __init__(self, sql: Sql, of: Column[int]) -> None:
        super().__init__(sql)
        self._table = of.table
        self._of = of

    def keep(self, of: int, version: int, text: str, member_id: int, **more: str | None) -> None:
        """Stores the text that a member replaces. `more` are the values of further columns."""
        earlier = {"version": version, "text": text, "member_id": member_id, "at": self._sql.now}
        self._sql.insert(self._table, **{self._of.name: of}, **earlier, **more)

    def list_earlier(self, of: int) -> Sequence[TextVersion]:
        """The earlier texts, oldest first."""
        query = select(self._table).where(self._of == of).order_by(self._table.c.version)
        return self._list(lambda row: TextVersion(row.version, row.text, row.member_id, row.at), query)


def count_versions(of: Column[int], number: Column[int]) -> ScalarSelect[int]:
    """The number of each row's current text. Its oldest versions may have expired."""
    latest = func.coalesce(func.max(of.table.c.version), 0)
    return select(latest + 1).where(of == number).scalar_subquery()
