"""Stores each group's schedule of recurring update requests, and which members have turned them off."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import delete, select

from bot.domain.groups.news_schedules import NewsSchedule
from bot.domain.schedules import Timetable
from store.schema.groups import muted_news, news_schedules
from store.statements.queries import read_row
from store.statements.subject import Subject


class NewsSchedules(Subject):
    def save(self, schedule: NewsSchedule) -> None:
        self._sql.upsert(
            news_schedules,
            ("group_id",),
            group_id=schedule.group_id,
            question=schedule.question,
            member_id=schedule.member_id,
            set_at=schedule.set_at,
            **write_timetable(schedule.timetable),
        )

    def delete(self, group_id: int) -> None:
        self._sql.execute(delete(news_schedules).filter_by(group_id=group_id))

    def get(self, group_id: int) -> NewsSchedule | None:
        return next(iter(self._list_by(_read_schedule, news_schedules.c.group_id, group_id)), None)

    def list_all(self) -> Sequence[NewsSchedule]:
        return self._list(_read_schedule, select(news_schedules).order_by(news_schedules.c.group_id))

    def set_muted(self, group_id: int, member_id: int, *, is_muted: bool) -> None:
        self._sql.execute(delete(muted_news).filter_by(group_id=group_id, member_id=member_id))
        if is_muted:
            self._sql.insert(muted_news, group_id=group_id, member_id=member_id)

    def list_muted_member_ids(self, group_id: int) -> set[int]:
        """Returns the ids of the members who have turned off a group's update requests."""
        return {row.member_id for row in self._sql.rows_by(muted_news.c.group_id, group_id)}


def write_timetable(timetable: Timetable) -> dict[str, Any]:
    """Returns the values of the columns `rhythm` and `begins`."""
    return {"rhythm": timetable.rhythm, "begins": timetable.begins.isoformat()}


def read_timetable(row: Any) -> Timetable:  # noqa: ANN401 - a row
    return Timetable(row.rhythm, datetime.fromisoformat(row.begins))


def _read_schedule(row: Any) -> NewsSchedule:  # noqa: ANN401 - a row
    return read_row(NewsSchedule, row, timetable=read_timetable(row))
