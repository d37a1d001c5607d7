"""Reads the roll of a vote: the list of units that may vote, which is frozen when the vote opens."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Select, bindparam, func, select

from bot.domain.spelling import fold_text
from bot.domain.votes.votes import Unit
from store.schema.votes import rolls
from store.statements.subject import Subject


class Rolls(Subject):
    def of_vote(self, vote_id: int) -> Sequence[Unit]:
        """Returns the units on a vote's roll, sorted by name."""
        rows = self._sql.execute(select(rolls.c.unit, rolls.c.name).where(rolls.c.vote_id == vote_id))
        # Sort in Python, because the databases' collations differ.
        return sorted(
            (Unit(row.unit, row.name) for row in rows), key=lambda unit: (fold_text(unit.name), unit.id)
        )

    def count(self, vote_id: int) -> int:
        """Returns the number of units on a vote's roll; 0 before the vote opens."""
        size: int = self._sql.row(_select_size, vote=vote_id).size
        return size

    def get_unit(self, vote_id: int, unit: str) -> Unit | None:
        """Returns the unit with this id, or None if it is not on the roll."""
        row = self._sql.row(_select_unit, vote=vote_id, unit=unit)
        return None if row is None else Unit(unit, row.name)


def _select_unit() -> Select[Any]:
    return select(rolls.c.name).where(rolls.c.vote_id == bindparam("vote"), rolls.c.unit == bindparam("unit"))


def _select_size() -> Select[Any]:
    return select(func.count().label("size")).select_from(rolls).where(rolls.c.vote_id == bindparam("vote"))
