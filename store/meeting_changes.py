"""The changes of meetings, as their channels hear of them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from sqlalchemy import select

from bot.domain.meetings.meetings import AnnouncedChange
from store.schema.meetings import meeting_changes
from store.statements.queries import read_row
from store.statements.subject import Subject

_read_change = partial(read_row, AnnouncedChange)


class MeetingChanges(Subject):
    def collect(self, meeting_id: int, heard: Mapping[str, str]) -> None:
        """Adds facts to the change that still waits for corrections. Each fact keeps its earliest value."""
        if waiting := self._lock_waiting(meeting_id):
            self._sql.update(meeting_changes, waiting.id, heard={**heard, **waiting.heard})
        else:
            self._sql.insert(meeting_changes, meeting_id=meeting_id, heard=dict(heard))

    def take_collected(self, meeting_id: int) -> AnnouncedChange | None:
        """Returns the change that has waited for corrections. Later ones make a new change."""
        waiting = self._lock_waiting(meeting_id)
        if waiting:
            self._sql.update(meeting_changes, waiting.id, shown_at=self._sql.now)
        return waiting

    def get(self, change_id: int) -> AnnouncedChange | None:
        return self._sql.find(meeting_changes, change_id, _read_change)

    def of_meeting(self, meeting_id: int) -> Sequence[AnnouncedChange]:
        query = select(meeting_changes).where(meeting_changes.c.meeting_id == meeting_id)
        return self._list(_read_change, query)

    def _lock_waiting(self, meeting_id: int) -> AnnouncedChange | None:
        row = meeting_changes.c
        waiting = select(meeting_changes).where(row.meeting_id == meeting_id, row.shown_at.is_(None))
        found = self._sql.lock_rows(waiting.order_by(row.id)).first()
        return None if found is None else _read_change(found)
