"""The periods in which members are away."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import partial

from sqlalchemy import delete, select, update

from bot.domain.groups.groups import Role
from bot.domain.groups.standing import Absence
from store.schema.groups import absences, memberships
from store.statements.queries import read_row
from store.statements.subject import Subject


class Absences(Subject):
    def set(self, member_id: int, until: datetime) -> None:
        """Sets an absence from now on, or changes the end of the current one."""
        now, own = self._sql.now, absences.c.member_id == member_id
        running = update(absences).where(own, absences.c.since <= now, absences.c.until > now)
        if not self._sql.change(running.values(until=until)) and until > now:
            self.add(member_id, now, until)

    def add(self, member_id: int, since: datetime, until: datetime) -> None:
        self._sql.insert(absences, member_id=member_id, since=since, until=until)

    def drop_planned(self, member_id: int) -> None:
        own = absences.c.member_id == member_id
        self._sql.execute(delete(absences).where(own, absences.c.since > self._sql.now))

    def list_ahead(self, member_id: int) -> Sequence[Absence]:
        """A member's absences that have not ended."""
        own = self._list_by(partial(read_row, Absence), absences.c.member_id, member_id)
        return sorted((one for one in own if one.until > self._sql.now), key=lambda one: one.since)

    def of_group(self, group_id: int) -> Sequence[Absence]:
        """Absences of the group's current representatives."""
        representatives = select(memberships.c.member_id).where(
            memberships.c.group_id == group_id,
            memberships.c.role == Role.REPRESENTATIVE,
            memberships.c.until.is_(None),
        )
        query = select(absences).where(absences.c.member_id.in_(representatives))
        return self._list(partial(read_row, Absence), query.order_by(absences.c.since, absences.c.id))
