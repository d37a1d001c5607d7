"""The guests of meetings."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from sqlalchemy import select, union

from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.guests import Guest
from bot.domain.people.name_spellings import NameMatcher
from store.archive import Archive
from store.mentions import find_in_column, find_meeting_mentions, replace_mention
from store.minutes import note_erased_guest
from store.schema.meetings import guests
from store.schema.people import members, organisations
from store.schema.record import requests
from store.statements.queries import read_row
from store.statements.subject import Subject, remembered


class Guests(Subject):
    def add(self, meeting_id: int, name: str, presence: Presence | None = None) -> Guest:
        return _read_guest(self._sql.add(guests, meeting_id=meeting_id, name=name, presence=presence))

    def mark(self, guest_id: int, presence: Presence | None) -> None:
        self._sql.update(guests, guest_id, presence=presence)

    def erase_name(self, guest: Guest, label: str) -> int:
        """Erases the name, and puts `label` in its place in the meeting's texts. Returns how many had it.

        The row stays, because the minutes refer to it and still count the guest.
        """
        self._sql.update(guests, guest.id, name="")
        others = union(
            select(members.c.name),
            select(organisations.c.name),
            select(guests.c.name).filter_by(meeting_id=guest.meeting_id),
        )
        spellings = NameMatcher((guest.name,), (), filter(None, self._sql.execute(others).scalars()))
        mentions = list(find_meeting_mentions(self._sql, spellings, guest.meeting_id))
        receipts = list(find_in_column(self._sql, spellings, requests.c.answer))
        for mention in (*mentions, *receipts):
            replace_mention(self._sql, mention, spellings, label)
        note_erased_guest(self._sql, guest.id)
        Archive(self._sql).erase_minutes(guest.meeting_id)
        Archive(self._sql).drop_old_words()
        return len(mentions)

    @remembered
    def list_names(self) -> Mapping[int, str]:
        """The names of the guests of all meetings by id, unless they are erased."""
        return {row.id: row.name for row in self._sql.execute(select(guests).where(guests.c.name != ""))}

    @remembered
    def of_meeting(self, meeting_id: int) -> Sequence[Guest]:
        return self._list_by(_read_guest, guests.c.meeting_id, meeting_id)


_read_guest = partial(read_row, Guest)
