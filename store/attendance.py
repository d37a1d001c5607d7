"""Attendance: which organisations were present in a session."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Select, bindparam, delete, select

from bot.domain.meetings.attendance import Mark, Presence
from store.schema.meetings import marks, sessions
from store.statements.queries import read_row
from store.statements.subject import Subject


class Attendance(Subject):
    def mark(
        self,
        session_id: int,
        organisation_id: int,
        presence: Presence,
        said_by: int,
        *,
        member_id: int | None = None,
        has_left: bool = False,
    ) -> None:
        """Stores whether an organisation was present: reported by `member_id`, or in a roll-call if None."""
        mark = {"presence": presence, "member_id": member_id, "said_by": said_by, "at": self._sql.now}
        self._sql.insert_prepared(
            marks, session_id=session_id, organisation_id=organisation_id, has_left=has_left, **mark
        )

    def of_meeting(self, meeting_id: int, before: datetime | None = None) -> Sequence[Mark]:
        """Attendance entries in order; with `before`, only those made by then."""
        rows = self._sql.rows(_marks, meeting=meeting_id)
        return [read_row(Mark, row) for row in rows if before is None or row.at < before]

    def keep_first(self, meeting_id: int, count: int) -> None:
        """Deletes a meeting's later entries."""
        later = [row.id for row in self._sql.rows(_marks, meeting=meeting_id)[count:]]
        self._sql.execute(delete(marks).where(marks.c.id.in_(later)))

    def of_organisation(self, meeting_id: int, organisation_id: int) -> Sequence[Mark]:
        """The attendance entries of one organisation, in order."""
        rows = self._sql.rows(_marks_of, meeting=meeting_id, organisation=organisation_id)
        return [read_row(Mark, row) for row in rows]


def _marks() -> Select[Any]:
    return (
        select(marks)
        .join(sessions, sessions.c.id == marks.c.session_id)
        .where(sessions.c.meeting_id == bindparam("meeting"), sessions.c.dropped_at.is_(None))
        .order_by(marks.c.id)
    )


def _marks_of() -> Select[Any]:
    return _marks().where(marks.c.organisation_id == bindparam("organisation"))
