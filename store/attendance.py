"""Attendance: which organisations were present in the sessions of a meeting.

Each check-in or roll-call entry is a `Mark`. Marks are appended and never changed: a later one overrides an
earlier one. The marks of cancelled sessions are not returned.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Column, Select, bindparam, delete, exists, select

from bot.domain.meetings.attendance import Mark, Presence
from store.schema.meetings import marks, sessions
from store.statements.queries import read_row
from store.statements.sql import Sql
from store.statements.subject import Subject, cached_read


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
        """Stores whether an organisation is present.

        `member_id` is the person who checked in, or None in a roll-call. `said_by` is the member who entered
        the mark. `has_left` says that they have left early, and `presence` is then where they were before.
        """
        mark = {"presence": presence, "member_id": member_id, "said_by": said_by, "at": self._sql.now}
        self._sql.insert_prepared(
            marks, session_id=session_id, organisation_id=organisation_id, has_left=has_left, **mark
        )

    def of_meeting(self, meeting_id: int, before: datetime | None = None) -> Sequence[Mark]:
        """Returns a meeting's marks, oldest first.

        With `before`, it returns only those made before that time.
        """
        return [mark for mark in self._list_marks(meeting_id) if before is None or mark.at < before]

    @cached_read
    def _list_marks(self, meeting_id: int) -> Sequence[Mark]:
        return [read_row(Mark, row) for row in self._sql.rows(_select_marks, meeting=meeting_id)]

    def delete_after_first(self, meeting_id: int, count: int) -> None:
        """Deletes all of a meeting's marks except the first `count`.

        This undoes corrections of the meeting's attendance.
        """
        later_ids = [row.id for row in self._sql.rows(_select_marks, meeting=meeting_id)[count:]]
        self._sql.execute(delete(marks).where(marks.c.id.in_(later_ids)))

    def of_organisation(self, meeting_id: int, organisation_id: int) -> Sequence[Mark]:
        """Returns the marks of one organisation in a meeting, oldest first."""
        rows = self._sql.rows(_select_marks_of_organisation, meeting=meeting_id, organisation=organisation_id)
        return [read_row(Mark, row) for row in rows]


def keep_presences(sql: Sql, column: Column[Any], one_id: int, other_id: int) -> None:
    """Keeps a person present at each session that one of their two profiles attended. Call it before a merge.

    A secretary who sees somebody twice marks one of the two as absent, and after the merge that mark would
    override the other. It is changed in place, because a new mark would count as a correction of the minutes.
    `column` is the column of `marks` that has the two ids.
    """
    later = marks.alias("later")
    is_overridden = exists().where(
        later.c.session_id == marks.c.session_id,
        later.c.organisation_id == marks.c.organisation_id,
        later.c.id > marks.c.id,
        (later.c[column.name] == column)
        | (later.c.member_id.is_(None) & (later.c.presence == Presence.ABSENT)),
    )
    last_marks = select(marks).where(column.in_((one_id, other_id)), ~is_overridden).order_by(marks.c.id)
    first_by_session: dict[int, Any] = {}
    for mark in sql.execute(last_marks).all():
        first = first_by_session.setdefault(mark.session_id, mark)
        if mark.presence is Presence.ABSENT and first.presence is not Presence.ABSENT:
            sql.update(marks, mark.id, presence=first.presence, has_left=first.has_left)


def _select_marks() -> Select[Any]:
    return (
        select(marks)
        .join(sessions, sessions.c.id == marks.c.session_id)
        .where(sessions.c.meeting_id == bindparam("meeting"), sessions.c.dropped_at.is_(None))
        .order_by(marks.c.id)
    )


def _select_marks_of_organisation() -> Select[Any]:
    return _select_marks().where(marks.c.organisation_id == bindparam("organisation"))
