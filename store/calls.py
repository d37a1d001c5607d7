"""Calls of groups, and who was there."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import asdict, replace
from datetime import datetime
from functools import partial
from typing import Any

from sqlalchemy import ColumnElement, Select, bindparam, select

from bot.domain.groups.calls import Call
from bot.domain.meetings.search import PieceKind
from store.archive import Archive
from store.schema.groups import call_presences, calls
from store.statements.queries import read_row
from store.statements.subject import Subject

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
            member_id=member_id,
            planned_at=now,
            changed_at=now,
            revision=0,
        )
        return self._store_in_archive(read_row(Call, row))

    def change(self, call: Call) -> Call:
        """Stores the times, link and topic of a call, or that it is cancelled, as its next revision."""
        changed = replace(call, revision=call.revision + 1, changed_at=self._sql.now)
        self._sql.update(calls, call.id, **asdict(changed))
        return self._store_in_archive(changed)

    def get(self, call_id: int) -> Call | None:
        return self._sql.find(calls, call_id, partial(read_row, Call))

    def get_next(self, group_id: int) -> Call | None:
        """The call of a group that is under way or comes next, without cancelled ones."""
        return next(iter(self.list_coming([group_id])), None)

    def list_coming(self, group_ids: Collection[int]) -> Sequence[Call]:
        """The calls of these groups that are neither over nor cancelled, the earliest first."""
        return self._read(calls.c.group_id.in_(group_ids), calls.c.ends_at > self._sql.now, _TAKES_PLACE)

    def list_held(self, group_id: int, since: datetime) -> Sequence[Call]:
        """The calls of a group that have taken place since an instant, the earliest first."""
        rows = self._sql.rows(_held, group=group_id, since=since, now=self._sql.now)
        return [read_row(Call, row) for row in rows]

    def list_recent(self, group_ids: Collection[int], since: datetime) -> Sequence[Call]:
        """The calls of these groups that end after an instant, also cancelled ones."""
        return self._read(calls.c.group_id.in_(group_ids), calls.c.ends_at > since)

    def add_presence(self, call_id: int, member_id: int, organisation_id: int) -> None:
        """Stores that a member is in a call. Repeating this changes nothing."""
        presence = {"call_id": call_id, "member_id": member_id}
        if self._sql.row(_presence, **presence) is None:
            self._sql.insert_prepared(
                call_presences, **presence, organisation_id=organisation_id, at=self._sql.now
            )

    def _store_in_archive(self, call: Call) -> Call:
        words = f"call {call.topic}"  # the archive keeps nothing without words
        Archive(self._sql).add_or_update(PieceKind.CALL, call.id, words, call.starts_at, call.group_id)
        return call

    def _read(self, *conditions: ColumnElement[bool]) -> list[Call]:
        query = select(calls).where(*conditions).order_by(calls.c.starts_at, calls.c.id)
        return self._list(partial(read_row, Call), query)


def _presence() -> Select[Any]:
    return select(call_presences.c.id).filter_by(
        call_id=bindparam("call_id"), member_id=bindparam("member_id")
    )


def _held() -> Select[Any]:
    ended = calls.c.ends_at > bindparam("since"), calls.c.ends_at <= bindparam("now")
    query = select(calls).where(calls.c.group_id == bindparam("group"), *ended, _TAKES_PLACE)
    return query.order_by(calls.c.starts_at, calls.c.id)
