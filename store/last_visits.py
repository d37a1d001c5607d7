"""When members last looked at what is new."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, func, select

from store.schema.people import looks
from store.statements.subject import Subject


class LastVisits(Subject):
    def last_at(self, member_id: int) -> datetime | None:
        return self._sql.execute(select(func.max(looks.c.at)).where(looks.c.member_id == member_id)).scalar()

    def set_now(self, member_id: int) -> None:
        self._sql.execute(delete(looks).where(looks.c.member_id == member_id))
        self._sql.insert(looks, member_id=member_id, at=self._sql.now)
