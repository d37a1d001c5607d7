"""Calls of groups, their series, and who was there or cannot come."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, replace
from datetime import datetime
from functools import partial
from typing import Any

from sqlalchemy import ColumnElement, Select, bindparam, delete, exists, select

from bot.domain.groups.call_series import Series
from bot.domain.groups.calls import Call
from bot.domain.meetings.search import PieceKind
from store.archive import Archive
from store.schema.groups import call_absences, call_presences, call_series, calls, muted_calls
from store.statements.queries import among, read_row
from store.statements.subject import Subject, remembered

_TAKES_PLACE = calls.c.cancelled_at.is_(None)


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
        now = self._sql.now
        row = self._sql.add(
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
        self._store_in_archive(call, "" if series_id else topic)  # a search finds a series only once
        return call

    def change(self, call: Call) -> Call:
        """Stores the times and details of a call, or that it is cancelled, as its next revision."""
        changed = replace(call, revision=call.revision + 1, changed_at=self._sql.now)
        self._sql.update(calls, call.id, **asdict(changed))
        self._store_in_archive(changed, changed.topic)
        return changed

    @remembered
    def get(self, call_id: int) -> Call | None:
        return self._sql.find(calls, call_id, partial(read_row, Call))

    def get_next(self, group_id: int) -> Call | None:
        """The call of a group that is under way or comes next, without cancelled ones."""
        return next(iter(self.list_coming([group_id])), None)

    def list_coming(self, group_ids: Collection[int]) -> Sequence[Call]:
        """The calls of these groups that are neither over nor cancelled, the earliest first."""
        return [call for call in self.list_recent(group_ids, self._sql.now) if call.cancelled_at is None]

    def list_held(self, group_id: int, since: datetime) -> Sequence[Call]:
        """The calls of a group that have taken place since an instant, the earliest first."""
        rows = self._sql.rows_since(_held, "ends_at", since, group=group_id)
        return [read_row(Call, row) for row in rows if row.ends_at <= self._sql.now]

    def count_attended(self, group_id: int, since: datetime, until: datetime) -> int:
        """How many calls of a group have ended in a period with somebody marked as there."""
        return sum(row.ends_at <= until for row in self._sql.rows(_attended, group=group_id, since=since))

    def list_recent(self, group_ids: Collection[int], since: datetime) -> Sequence[Call]:
        """The calls of these groups that end after an instant, also cancelled ones."""
        rows = self._sql.rows_since(_recent, "ends_at", since, ids=tuple(group_ids))
        return [read_row(Call, row) for row in rows]

    @remembered
    def list_rest(self, series_id: int) -> Sequence[Call]:
        """The calls of a series that are not over, also cancelled ones, the earliest first."""
        rows = self._sql.rows_since(_rest, "ends_at", self._sql.now, series=series_id)
        return [read_row(Call, row) for row in rows]

    def set_series(self, call: Call, series_id: int | None) -> Call:
        self._sql.update(calls, call.id, series_id=series_id)
        return replace(call, series_id=series_id)

    def save_series(self, series: Series) -> None:
        self._sql.upsert(call_series, ("id",), **asdict(series))

    def get_series(self, series_id: int | None) -> Series | None:
        return self._sql.find(call_series, series_id, partial(read_row, Series)) if series_id else None

    def list_series(self, group_ids: Collection[int]) -> Sequence[Series]:
        """The series of these groups that have not been ended."""
        running = call_series.c.group_id.in_(group_ids), call_series.c.ended_at.is_(None)
        query = select(call_series).where(*running).order_by(call_series.c.id)
        return self._list(partial(read_row, Series), query)

    def add_presence(self, call_id: int, member_id: int, organisation_id: int) -> None:
        """Stores that a member is in a call. Repeating this changes nothing."""
        if not self.is_present(call_id, member_id):
            self._sql.insert_prepared(
                call_presences,
                call_id=call_id,
                member_id=member_id,
                organisation_id=organisation_id,
                at=self._sql.now,
            )

    def is_present(self, call_id: int, member_id: int) -> bool:
        return self._sql.row(_presence, call_id=call_id, member_id=member_id) is not None

    def set_absence(self, call: Call, member_id: int, *, is_absent: bool) -> None:
        """Stores whether a member cannot come to a call at its present time."""
        self._sql.execute(delete(call_absences).filter_by(call_id=call.id, member_id=member_id))
        if is_absent:
            self._sql.add(call_absences, call_id=call.id, member_id=member_id, starts_at=call.starts_at)

    def list_absent(self, call: Call) -> set[int]:
        """The members who cannot come to a call."""
        query = select(call_absences.c.member_id).filter_by(call_id=call.id, starts_at=call.starts_at)
        return {*self._sql.execute(query).scalars()}

    def list_absences(self, among: Sequence[Call]) -> Mapping[int, set[int]]:
        """The same for several calls, by their numbers."""
        starts = {call.id: call.starts_at for call in among}
        absent: dict[int, set[int]] = {number: set() for number in starts}
        for row in self._sql.execute(select(call_absences).where(call_absences.c.call_id.in_(starts))):
            if starts[row.call_id] == row.starts_at:
                absent[row.call_id].add(row.member_id)
        return absent

    def list_missed(self, member_id: int, among: Sequence[Call]) -> set[int]:
        """The numbers of those of these calls to which a member cannot come."""
        starts = {call.id: call.starts_at for call in among}
        own = select(call_absences).filter_by(member_id=member_id).where(call_absences.c.call_id.in_(starts))
        return {row.call_id for row in self._sql.execute(own) if starts[row.call_id] == row.starts_at}

    def set_muted(self, group_id: int, member_id: int, *, is_muted: bool) -> None:
        """Stores whether a member wants no reminders of a group's calls."""
        self._sql.execute(delete(muted_calls).filter_by(group_id=group_id, member_id=member_id))
        if is_muted:
            self._sql.add(muted_calls, group_id=group_id, member_id=member_id)

    def is_muted(self, group_id: int, member_id: int) -> bool:
        return self._sql.row(_muting, group_id=group_id, member_id=member_id) is not None

    def list_muting(self, group_id: int) -> set[int]:
        """The members who want no reminders of a group's calls."""
        return {*self._sql.execute(select(muted_calls.c.member_id).filter_by(group_id=group_id)).scalars()}

    def _store_in_archive(self, call: Call, topic: str) -> None:
        words = f"call {topic}"  # the archive keeps nothing without words
        Archive(self._sql).add_or_update(PieceKind.CALL, call.id, words, call.starts_at, call.group_id)


def _presence() -> Select[Any]:
    return select(call_presences.c.id).filter_by(
        call_id=bindparam("call_id"), member_id=bindparam("member_id")
    )


def _muting() -> Select[Any]:
    return select(muted_calls.c.id).filter_by(
        group_id=bindparam("group_id"), member_id=bindparam("member_id")
    )


def _attended() -> Select[Any]:
    return _held().where(exists().where(call_presences.c.call_id == calls.c.id))


def _held() -> Select[Any]:
    is_later = calls.c.ends_at > bindparam("since")
    return _select_calls(calls.c.group_id == bindparam("group"), is_later, _TAKES_PLACE)


def _select_calls(*conditions: ColumnElement[bool]) -> Select[Any]:
    return select(calls).where(*conditions).order_by(calls.c.starts_at, calls.c.id)


def _recent() -> Select[Any]:
    return _select_calls(among(calls.c.group_id, "ids"), calls.c.ends_at > bindparam("since"))


def _rest() -> Select[Any]:
    return _select_calls(calls.c.series_id == bindparam("series"), calls.c.ends_at > bindparam("since"))
