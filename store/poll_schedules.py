"""Stores the schedules of recurring polls, and which members have turned off their messages."""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import timedelta
from typing import Any

from sqlalchemy import delete, select, update

from bot.domain.high_water import Removal, RemovalKind
from bot.domain.votes.poll_schedules import PollSchedule
from bot.domain.votes.quick_polls import PollSettings
from store.news_schedules import read_timetable, write_timetable
from store.removals import Removals
from store.schema.votes import muted_polls, poll_schedules
from store.statements.queries import insert_into, read_row
from store.statements.subject import Subject

_MINUTE = timedelta(minutes=1)


class PollSchedules(Subject):
    def add(self, schedule: PollSchedule) -> PollSchedule:
        """Stores a new schedule, and returns it with its id."""
        return _read_schedule(self._sql.insert_returning(poll_schedules, **_write_schedule(schedule)))

    def change(self, schedule: PollSchedule) -> None:
        """Call `lock` first."""
        self._sql.update(poll_schedules, schedule.id, **_write_schedule(schedule))

    def delete(self, schedule_id: int) -> None:
        self._sql.execute(delete(muted_polls).filter_by(schedule_id=schedule_id))
        self._sql.execute(delete(poll_schedules).filter_by(id=schedule_id))
        Removals(self._sql).note(Removal(RemovalKind.POLL_SCHEDULE, schedule_id))

    def get(self, schedule_id: int) -> PollSchedule | None:
        return self._sql.find(poll_schedules, schedule_id, _read_schedule)

    def lock(self, schedule_id: int) -> PollSchedule | None:
        self._sql.lock_rows(select(poll_schedules.c.id).filter_by(id=schedule_id))
        return self.get(schedule_id)

    def list_running(self) -> Sequence[PollSchedule]:
        running = select(poll_schedules).where(poll_schedules.c.stopped_at.is_(None))
        return self._list(_read_schedule, running.order_by(poll_schedules.c.id))

    def rewind(self) -> None:
        """Lets the schedules go on from now, after the clock was ahead."""
        ahead = update(poll_schedules).where(poll_schedules.c.posted_until > self._sql.now)
        self._sql.execute(ahead.values(posted_until=self._sql.now))

    def set_muted(self, schedule_id: int, member_id: int, *, is_muted: bool) -> None:
        key = {"schedule_id": schedule_id, "member_id": member_id}
        if is_muted:
            self._sql.execute(insert_into(muted_polls).values(key).on_conflict_do_nothing())
        else:
            self._sql.execute(delete(muted_polls).filter_by(**key))

    def list_muted_member_ids(self, schedule_id: int) -> set[int]:
        return {row.member_id for row in self._sql.rows_by(muted_polls.c.schedule_id, schedule_id)}


def _write_schedule(schedule: PollSchedule) -> dict[str, Any]:
    return {
        "conversation_id": schedule.conversation_id,
        "member_id": schedule.asker_id,
        "group_id": schedule.group_id,
        "question": schedule.question,
        "options": list(schedule.options),
        **asdict(schedule.settings),
        **write_timetable(schedule.timetable),
        "zone": schedule.zone,
        "minutes_open": schedule.duration // _MINUTE if schedule.duration else None,
        "sends_messages": schedule.sends_messages,
        "set_at": schedule.set_at,
        "posted_until": schedule.posted_until,
        "stopped_at": schedule.stopped_at,
    }


def _read_schedule(row: Any) -> PollSchedule:  # noqa: ANN401 - a row
    return read_row(
        PollSchedule,
        row,
        asker_id=row.member_id,
        options=tuple(row.options),
        settings=read_row(PollSettings, row),
        timetable=read_timetable(row),
        duration=row.minutes_open * _MINUTE if row.minutes_open else None,
    )
