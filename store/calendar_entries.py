"""What people's calendars have got by mail."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import asdict
from datetime import datetime
from functools import partial

from sqlalchemy import or_, select

from bot.domain.calendar_events import CalendarEntry
from store.schema.outgoing import deliveries
from store.schema.people import calendar_entries, identities, members
from store.statements.queries import read_row
from store.statements.subject import Subject


class CalendarEntries(Subject):
    def list_current(self, uids: Collection[str], member_id: int | None = None) -> Sequence[CalendarEntry]:
        """The entries with these UIDs and all others that are not over; of everybody by default."""
        row = calendar_entries.c
        query = select(calendar_entries).where(or_(row.ends_at > self._sql.now, row.uid.in_(uids)))
        if member_id is not None:
            query = query.where(row.member_id == member_id)
        return self._list(partial(read_row, CalendarEntry), query)

    def save(self, entry: CalendarEntry) -> None:
        """Stores an entry, unless its member was merged with another while the mail was on its way."""
        if self._has(select(members.c.id).where(members.c.id == entry.member_id)):
            self._sql.upsert(calendar_entries, ["member_id", "uid"], **asdict(entry))

    def list_subscribers(self) -> set[int]:
        """The members who have asked for invitations."""
        asked = select(members.c.id).where(members.c.wants_invitations == 1)
        return {*self._sql.execute(asked).scalars()}

    def list_awake(self, since: datetime) -> set[int]:
        """The members who have used an account since an instant."""
        used = select(identities.c.member_id).where(identities.c.last_used_at >= since)
        return {*self._sql.execute(used).scalars()}

    def list_unsent(self, kind: str) -> set[tuple[int, str]]:
        """The reader and the `unit` of every prompt of a kind that still waits or was refused."""
        row = deliveries.c
        unsent = select(row.member_id, row.unit).where(row.kind == kind, row.state.in_(("new", "parked")))
        return {(row.member_id, row.unit) for row in self._sql.execute(unsent)}
