"""The changes of meetings that are announced in their channels.

A change is pending for a while, so that corrections end up in the same announcement.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Row, select

from bot.domain.meetings.meetings import AnnouncedChange
from store.schema.meetings import meeting_changes
from store.statements.queries import read_row
from store.statements.subject import Subject


class MeetingChanges(Subject):
    def add_to_pending(self, meeting_id: int, old_facts: Mapping[str, str]) -> None:
        """Adds the earlier values of changed facts to the meeting's pending change, or starts one.

        If a fact changes twice, the value from before the first change stays.
        """
        if pending := self._lock_pending(meeting_id):
            self._sql.update(meeting_changes, pending.id, heard={**old_facts, **pending.old_facts})
        else:
            self._sql.insert(meeting_changes, meeting_id=meeting_id, heard=dict(old_facts))

    def take_pending(self, meeting_id: int) -> AnnouncedChange | None:
        """Marks the pending change as announced and returns it, if any. Later facts start a new change."""
        pending = self._lock_pending(meeting_id)
        if pending:
            self._sql.update(meeting_changes, pending.id, shown_at=self._sql.now)
        return pending

    def get(self, change_id: int) -> AnnouncedChange | None:
        return self._sql.find(meeting_changes, change_id, _read_change)

    def of_meeting(self, meeting_id: int) -> Sequence[AnnouncedChange]:
        query = select(meeting_changes).where(meeting_changes.c.meeting_id == meeting_id)
        return self._list(_read_change, query)

    def _lock_pending(self, meeting_id: int) -> AnnouncedChange | None:
        columns = meeting_changes.c
        query = select(meeting_changes).where(columns.meeting_id == meeting_id, columns.shown_at.is_(None))
        row = self._sql.lock_rows(query.order_by(columns.id)).first()
        return None if row is None else _read_change(row)


def _read_change(row: Row[Any]) -> AnnouncedChange:
    return read_row(AnnouncedChange, row, old_facts=row.heard)
