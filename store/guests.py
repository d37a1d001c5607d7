"""The guests of meetings."""

from collections.abc import Mapping, Sequence
from functools import partial

from sqlalchemy import select, union

from bot.domain.high_water import Removal, RemovalKind
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.guests import Guest
from bot.domain.people.name_spellings import NameMatcher
from store.archive import Archive
from store.mentions import find_meeting_mentions, find_mentions_in_column, replace_mention
from store.minutes import mark_erased_guest
from store.removals import Removals
from store.schema.meetings import guests
from store.schema.people import members, organisations
from store.schema.record import requests
from store.statements.queries import read_row
from store.statements.subject import Subject, cached_read


class Guests(Subject):
    def add(
        self, meeting_id: int, name: str, presence: Presence | None = None, *, may_be_namesake: bool = False
    ) -> Guest:
        return _read_guest(
            self._sql.insert_returning(
                guests, meeting_id=meeting_id, name=name, presence=presence, may_be_namesake=may_be_namesake
            )
        )

    def get(self, guest_id: int) -> Guest | None:
        return self._sql.find(guests, guest_id, _read_guest)

    def set_presence(self, guest_id: int, presence: Presence | None) -> None:
        """Stores whether a guest is present. None means that they are only expected."""
        self._sql.update(guests, guest_id, presence=presence)

    def erase_name(self, guest: Guest, label: str) -> int:
        """Erases a guest's name, and replaces it by `label` in the meeting's texts and in stored replies.

        Returns how many of the meeting's texts contained it. The row stays, because the minutes refer to it
        and still count the guest.
        """
        self._sql.update(guests, guest.id, name="")
        Removals(self._sql).note(Removal(RemovalKind.GUEST, guest.id))
        other_names = union(
            select(members.c.name),
            select(organisations.c.name),
            select(guests.c.name).filter_by(meeting_id=guest.meeting_id),
        )
        # The matcher gets the guest's name, no email addresses, and the other names to tell it apart from.
        spellings = NameMatcher((guest.name,), (), filter(None, self._sql.execute(other_names).scalars()))
        mentions = list(find_meeting_mentions(self._sql, spellings, guest.meeting_id))
        reply_mentions = list(find_mentions_in_column(self._sql, spellings, requests.c.answer))
        for mention in (*mentions, *reply_mentions):
            replace_mention(self._sql, mention, spellings, label)
        # Mark the published minutes as changed by an erasure, and remove them from the search index.
        mark_erased_guest(self._sql, guest.id)
        Archive(self._sql).erase_minutes(guest.meeting_id)
        Archive(self._sql).purge_replaced_words()
        return len(mentions)

    @cached_read
    def list_names(self) -> Mapping[int, str]:
        """Returns the names of the guests of all meetings by id, except erased ones."""
        return {row.id: row.name for row in self._sql.execute(select(guests).where(guests.c.name != ""))}

    @cached_read
    def of_meeting(self, meeting_id: int) -> Sequence[Guest]:
        return self._list_by(_read_guest, guests.c.meeting_id, meeting_id)


_read_guest = partial(read_row, Guest)
