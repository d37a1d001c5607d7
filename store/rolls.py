"""The rolls of votes: the units that may vote, frozen at the opening."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Select, bindparam, func, select

from bot.domain.spelling import fold_text
from bot.domain.votes.votes import Unit
from store.schema.votes import rolls
from store.statements.subject import Subject


class Rolls(Subject):
    def of_vote(self, vote_id: int) -> Sequence[Unit]:
        """The frozen roll, by name."""
        rows = self._sql.execute(select(rolls.c.unit, rolls.c.name).where(rolls.c.vote_id == vote_id))
        # Sorted here, because the databases order letters differently.
        return sorted(
            (Unit(row.unit, row.name) for row in rows), key=lambda unit: (fold_text(unit.name), unit.id)
        )

    def count(self, vote_id: int) -> int:
        """The size of the frozen roll; 0 before the vote opens."""
        size: int = self._sql.row(_size, vote=vote_id).size
        return size

    def get_unit(self, vote_id: int, unit: str) -> Unit | None:
        """One unit of the frozen roll."""
        row = self._sql.row(_unit, vote=vote_id, unit=unit)
        return None if row is None else Unit(unit, row.name)


def _unit() -> Select[Any]:
    return select(rolls.c.name).where(rolls.c.vote_id == bindparam("vote"), rolls.c.unit == bindparam("unit"))


def _size() -> Select[Any]:
    return select(func.count().label("size")).select_from(rolls).where(rolls.c.vote_id == bindparam("vote"))
