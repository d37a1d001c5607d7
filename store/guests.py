"""The guests of meetings."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from sqlalchemy import delete

from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.guests import Guest
from store.schema.meetings import guests
from store.statements.queries import read_row
from store.statements.subject import Subject, remembered


class Guests(Subject):
    def add(self, meeting_id: int, name: str, presence: Presence | None = None) -> Guest:
        return _read_guest(self._sql.add(guests, meeting_id=meeting_id, name=name, presence=presence))

    def mark(self, guest_id: int, presence: Presence | None) -> None:
        self._sql.update(guests, guest_id, presence=presence)

    def erase_name(self, guest_id: int) -> None:
        """Keeps the row, because minutes refer to it and still count the guest."""
        self._sql.update(guests, guest_id, name="")

    def remove(self, guest_id: int) -> None:
        self._sql.execute(delete(guests).filter_by(id=guest_id))

    @remembered
    def of_meeting(self, meeting_id: int) -> Sequence[Guest]:
        return self._list_by(_read_guest, guests.c.meeting_id, meeting_id)


_read_guest = partial(read_row, Guest)
