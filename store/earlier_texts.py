"""The earlier texts of updates and decisions that have been edited."""

from collections.abc import Sequence

from sqlalchemy import Column, ScalarSelect, func, select

from bot.domain.text_limits import TextVersion
from store.statements.sql import Sql
from store.statements.subject import Subject


class EarlierTexts(Subject):
    """The earlier texts in one table of versions.

    `parent_column` is that table's column which refers to the edited row, such as
    `minute_versions.c.minute_id`.
    """

    def __init__(self, sql: Sql, parent_column: Column[int]) -> None:
        super().__init__(sql)
        self._table = parent_column.table
        self._parent_column = parent_column

    def add(
        self, parent_id: int, version: int, text: str, member_id: int, **other_columns: str | bool | None
    ) -> None:
        """Stores a text that `member_id` is replacing. `other_columns` are further values for the row."""
        values = {"version": version, "text": text, "member_id": member_id, "at": self._sql.now}
        self._sql.insert(self._table, **{self._parent_column.name: parent_id}, **values, **other_columns)

    def list_earlier(self, parent_id: int) -> Sequence[TextVersion]:
        """Returns the earlier texts of a row, oldest first."""
        query = select(self._table).where(self._parent_column == parent_id).order_by(self._table.c.version)
        return self._list(lambda row: TextVersion(row.version, row.text, row.member_id, row.at), query)


def select_current_version(parent_column: Column[int], id_column: Column[int]) -> ScalarSelect[int]:
    """Returns a subquery for the version number of each row's current text.

    It adds 1 to the highest earlier version instead of counting them, because the oldest may have expired.
    """
    latest = func.coalesce(func.max(parent_column.table.c.version), 0)
    return select(latest + 1).where(parent_column == id_column).scalar_subquery()
