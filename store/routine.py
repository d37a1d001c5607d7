"""The routine steps that Plenary has announced, and those that it has left to people."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import partial

from sqlalchemy import delete, select

from bot.domain.meetings.routine import Routine, RoutineNotice
from store.schema.outgoing import routine_holds, routine_notices
from store.statements.queries import read_row
from store.statements.subject import Subject

_KEY = ("routine", "subject_id")


class RoutineSteps(Subject):
    def list_notices(self) -> Sequence[RoutineNotice]:
        """The notices of the steps that are still to come."""
        query = select(routine_notices).order_by(routine_notices.c.routine, routine_notices.c.subject_id)
        return self._list(partial(read_row, RoutineNotice), query)

    def announce(self, routine: Routine, subject_id: int, message_id: int) -> None:
        notice = {"message_id": message_id, "announced_at": self._sql.now}
        self._sql.upsert(routine_notices, _KEY, routine=routine, subject_id=subject_id, **notice)

    def drop_notice(self, notice: RoutineNotice) -> None:
        step = {"routine": notice.routine, "subject_id": notice.subject_id}
        self._sql.execute(delete(routine_notices).filter_by(**step))

    def hold(self, routine: Routine, subject_id: int) -> None:
        """Leaves a step to people."""
        self._sql.upsert(routine_holds, _KEY, routine=routine, subject_id=subject_id, held_at=self._sql.now)

    def find_hold(self, routine: Routine, subject_id: int) -> datetime | None:
        """Since when a step is left to people, if it is."""
        query = select(routine_holds.c.held_at).filter_by(routine=routine, subject_id=subject_id)
        return self._sql.execute(query).scalar()
