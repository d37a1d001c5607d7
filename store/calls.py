"""The calls of groups, their recurring series, and who attended or cannot come.

An absence is stored with the call's start time, so it stops applying if the call is moved.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, replace
from datetime import datetime
from functools import partial
from typing import Any

from sqlalchemy import ColumnElement, Select, bindparam, delete, exists, func, select

from bot.domain.groups.call_series import Series
from bot.domain.groups.calls import Call
from bot.domain.meetings.search import PieceKind
from store.archive import Archive
from store.schema.groups import call_absences, call_presences, call_series, calls, muted_calls
from store.statements.queries import is_in_parameter, read_row
from store.statements.subject import Subject, cached_read

_IS_NOT_CANCELLED = calls.c.cancelled_at.is_(None)


class Calls(Subject):
    def add(
        self,
        group_id: int,
        member_id: int,
        *,
        starts_at: datetime,
        ends_at: datetime,
        zone: str,
        link: str = "",
        topic: str = "",
        place: str = "",
        series_id: int | None = None,
    ) -> Call:
        """Adds a call and indexes it for search. `member_id` is the member who planned it."""
        now = self._sql.now
        row = self._sql.insert_returning(
            calls,
            group_id=group_id,
            starts_at=starts_at,
            ends_at=ends_at,
            zone=zone,
            link=link,
            topic=topic,
            place=place,
            member_id=member_id,
            planned_at=now,
            changed_at=now,
            revision=0,
            series_id=series_id,
        )
        call = read_row(Call, row)
        # The topic is left out for the calls of a series, so that a search finds the series only once.
        self._store_in_archive(call, "" if series_id else topic)
        return call

    def change(self, call: Call) -> Call:
        """Stores a call's new times, details or cancellation as its next revision, and returns that."""
        new_call = replace(call, revision=call.revision + 1, changed_at=self._sql.now)
        self._sql.update(calls, call.id, **asdict(new_call))
        self._store_in_archive(new_call, "" if call.series_id else call.topic)
        if call.series_id:
            self._index_series_topics(call.series_id)
        return new_call

    @cached_read
    def get(self, call_id: int) -> Call | None:
        return self._sql.find(calls, call_id, partial(read_row, Call))

    def get_next(self, group_id: int) -> Call | None:
        """Returns the group's call that is in progress or comes next. Cancelled calls are ignored."""
        return next(iter(self.list_upcoming([group_id])), None)

    def list_upcoming(self, group_ids: Collection[int]) -> Sequence[Call]:
        """Returns the calls of these groups that have not ended and are not cancelled, earliest first."""
        return [
            call for call in self.list_ending_after(group_ids, self._sql.now) if call.cancelled_at is None
        ]

    def list_held(self, group_id: int, since: datetime) -> Sequence[Call]:
        """Returns the group's calls that took place and ended between `since` and now, earliest first."""
        rows = self._sql.rows_since(_select_held, "ends_at", since, group=group_id)
        return [read_row(Call, row) for row in rows if row.ends_at <= self._sql.now]

    def count_attended(self, group_id: int, since: datetime, until: datetime) -> int:
        """Counts the group's calls that ended in this period and had somebody marked as present."""
        return sum(
            row.ends_at <= until for row in self._sql.rows(_select_attended, group=group_id, since=since)
        )

    def list_ending_after(self, group_ids: Collection[int], since: datetime) -> Sequence[Call]:
        """Returns the calls of these groups that end after `since`, including future and cancelled ones."""
        rows = self._sql.rows_since(_select_ending_after, "ends_at", since, ids=tuple(group_ids))
        return [read_row(Call, row) for row in rows]

    @cached_read
    def list_remaining_in_series(self, series_id: int) -> Sequence[Call]:
        """Returns the calls of a series that have not ended, including cancelled ones, earliest first."""
        rows = self._sql.rows_since(_select_remaining_in_series, "ends_at", self._sql.now, series=series_id)
        return [read_row(Call, row) for row in rows]

    def set_series(self, call: Call, series_id: int | None) -> Call:
        self._sql.update(calls, call.id, series_id=series_id)
        return replace(call, series_id=series_id)

    def save_series(self, series: Series) -> None:
        self._sql.upsert(call_series, ("id",), **asdict(series))

    def get_series(self, series_id: int | None) -> Series | None:
        return self._sql.find(call_series, series_id, partial(read_row, Series)) if series_id else None

    def list_series(self, group_ids: Collection[int]) -> Sequence[Series]:
        """Returns the series of these groups that have not been ended."""
        conditions = call_series.c.group_id.in_(group_ids), call_series.c.ended_at.is_(None)
        query = select(call_series).where(*conditions).order_by(call_series.c.id)
        return self._list(partial(read_row, Series), query)

    def add_presence(self, call_id: int, member_id: int, organisation_id: int) -> None:
        """Marks a member as present in a call. This is idempotent."""
        if not self.is_present(call_id, member_id):
            self._sql.insert_prepared(
                call_presences,
                call_id=call_id,
                member_id=member_id,
                organisation_id=organisation_id,
                at=self._sql.now,
            )

    def is_present(self, call_id: int, member_id: int) -> bool:
        return self._sql.row(_select_presence, call_id=call_id, member_id=member_id) is not None

    def list_present(self, call_id: int) -> set[int]:
        """Returns the ids of the members who have checked in to a call."""
        return {row.member_id for row in self._sql.rows_by(call_presences.c.call_id, call_id)}

    def set_absence(self, call: Call, member_id: int, *, is_absent: bool) -> None:
        """Stores whether a member cannot come to a call at its current start time."""
        self._sql.execute(delete(call_absences).filter_by(call_id=call.id, member_id=member_id))
        if is_absent:
            self._sql.insert_returning(
                call_absences, call_id=call.id, member_id=member_id, starts_at=call.starts_at
            )

    def list_absent(self, call: Call) -> set[int]:
        """Returns the ids of the members who cannot come to a call."""
        query = select(call_absences.c.member_id).filter_by(call_id=call.id, starts_at=call.starts_at)
        return {*self._sql.execute(query).scalars()}

    def map_absent_by_call(self, chosen_calls: Sequence[Call]) -> Mapping[int, set[int]]:
        """Returns the ids of the members who cannot come, by call id."""
        starts = {call.id: call.starts_at for call in chosen_calls}
        absent_ids: dict[int, set[int]] = {call_id: set() for call_id in starts}
        for row in self._sql.execute(select(call_absences).where(call_absences.c.call_id.in_(starts))):
            if starts[row.call_id] == row.starts_at:
                absent_ids[row.call_id].add(row.member_id)
        return absent_ids

    def list_declined_by(self, member_id: int, chosen_calls: Sequence[Call]) -> set[int]:
        """Returns the ids of those calls in `chosen_calls` to which the member cannot come."""
        starts = {call.id: call.starts_at for call in chosen_calls}
        query = (
            select(call_absences).filter_by(member_id=member_id).where(call_absences.c.call_id.in_(starts))
        )
        return {row.call_id for row in self._sql.execute(query) if starts[row.call_id] == row.starts_at}

    def set_muted(self, group_id: int, member_id: int, *, is_muted: bool) -> None:
        """Stores whether a member wants no reminders of a group's calls."""
        self._sql.execute(delete(muted_calls).filter_by(group_id=group_id, member_id=member_id))
        if is_muted:
            self._sql.insert_returning(muted_calls, group_id=group_id, member_id=member_id)

    def is_muted(self, group_id: int, member_id: int) -> bool:
        return self._sql.row(_select_muting, group_id=group_id, member_id=member_id) is not None

    def list_muting_members(self, group_id: int) -> set[int]:
        """Returns the ids of the members who want no reminders of a group's calls."""
        return {*self._sql.execute(select(muted_calls.c.member_id).filter_by(group_id=group_id)).scalars()}

    def _index_series_topics(self, series_id: int) -> None:
        """Indexes each topic of a series under the first call that has it, so that a search finds it once."""
        first_ids = select(func.min(calls.c.id)).where(calls.c.series_id == series_id).group_by(calls.c.topic)
        for call in self._list(partial(read_row, Call), select(calls).where(calls.c.id.in_(first_ids))):
            self._store_in_archive(call, call.topic)

    def _store_in_archive(self, call: Call, topic: str) -> None:
        words = f"call {topic}"  # the archive does not store an entry without words
        Archive(self._sql).add_or_update(PieceKind.CALL, call.id, words, call.starts_at, call.group_id)


def _select_presence() -> Select[Any]:
    return select(call_presences.c.id).filter_by(
        call_id=bindparam("call_id"), member_id=bindparam("member_id")
    )


def _select_muting() -> Select[Any]:
    return select(muted_calls.c.id).filter_by(
        group_id=bindparam("group_id"), member_id=bindparam("member_id")
    )


def _select_attended() -> Select[Any]:
    return _select_held().where(exists().where(call_presences.c.call_id == calls.c.id))


def _select_held() -> Select[Any]:
    is_later = calls.c.ends_at > bindparam("since")
    return _select_calls(calls.c.group_id == bindparam("group"), is_later, _IS_NOT_CANCELLED)


def _select_calls(*conditions: ColumnElement[bool]) -> Select[Any]:
    return select(calls).where(*conditions).order_by(calls.c.starts_at, calls.c.id)


def _select_ending_after() -> Select[Any]:
    return _select_calls(is_in_parameter(calls.c.group_id, "ids"), calls.c.ends_at > bindparam("since"))


def _select_remaining_in_series() -> Select[Any]:
    return _select_calls(calls.c.series_id == bindparam("series"), calls.c.ends_at > bindparam("since"))
