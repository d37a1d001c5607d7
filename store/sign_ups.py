"""Sign-ups for meetings: each person's answer, and the registration of their organisation."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from functools import partial
from typing import Any

from sqlalchemy import (
    ColumnElement,
    CompoundSelect,
    Delete,
    Select,
    bindparam,
    delete,
    literal,
    select,
    union_all,
)

from bot.domain.meetings.meetings import Attendance, Meeting, Registration
from store.schema.meetings import registrations, sign_ups
from store.schema.people import members
from store.statements.queries import read_row
from store.statements.subject import Subject, remembered


class SignUps(Subject):
    def register(self, meeting_id: int, organisation_id: int, attendance: Attendance, member_id: int) -> None:
        """Registers an organisation and replaces its earlier registration."""
        registration = Registration(meeting_id, organisation_id, attendance, member_id, self._sql.now)
        self._sql.upsert(registrations, ["meeting_id", "organisation_id"], **asdict(registration))

    def drop(self, meeting_id: int, organisation_id: int) -> None:
        """Deletes a registration, and the answers that belong to it."""
        for table in (registrations, sign_ups):
            self._sql.execute(delete(table).filter_by(meeting_id=meeting_id, organisation_id=organisation_id))

    @remembered
    def registrations(self, meeting_id: int) -> Sequence[Registration]:
        """The latest registration of each organisation."""
        query = select(registrations).where(registrations.c.meeting_id == meeting_id)
        return self._list(_read_registration, query.order_by(registrations.c.organisation_id))

    def registration(self, meeting_id: int, organisation_id: int) -> Registration | None:
        """The latest registration of an organisation."""
        row = self._sql.row(_registered, meeting=meeting_id, organisation_id=organisation_id)
        return None if row is None else _read_registration(row)

    def answer(self, meeting_id: int, organisation_id: int, attendance: Attendance, member_id: int) -> None:
        """Stores whether one person comes, and replaces their earlier answer."""
        self._sql.run(_delete_answer, meeting=meeting_id, member=member_id)
        answer = Registration(meeting_id, organisation_id, attendance, member_id, self._sql.now)
        self._sql.insert(sign_ups, **asdict(answer))

    def follow_mark(
        self, meeting_id: int, organisation_id: int, attendance: Attendance, member_id: int
    ) -> None:
        """Stores the answer that follows from a mark of attendance. The person's own answer is kept."""
        self._sql.execute(
            delete(sign_ups).filter_by(meeting_id=meeting_id, member_id=member_id, is_from_mark=True)
        )
        answer = Registration(meeting_id, organisation_id, attendance, member_id, self._sql.now)
        self._sql.insert(sign_ups, **asdict(answer), is_from_mark=True)

    def add_late_apology(self, meeting_id: int, organisation_id: int, member_id: int) -> None:
        """Stores an apology after the meeting. The earlier answer is kept, so that this can be undone."""
        apology = Registration(meeting_id, organisation_id, Attendance.NO, member_id, self._sql.now)
        self._sql.insert(sign_ups, **asdict(apology))

    def list_late_apologies(self, meeting: Meeting) -> Mapping[int, Registration]:
        """The apologies that were entered after the meeting's end, by their id."""
        own = select(sign_ups).filter_by(meeting_id=meeting.id, attendance=Attendance.NO, is_from_mark=False)
        rows = self._sql.execute(own.where(sign_ups.c.at >= meeting.ends_at))
        return {row.id: _read_registration(row) for row in rows}

    def drop_late_apology(self, apology_id: int) -> None:
        self._sql.execute(delete(sign_ups).filter_by(id=apology_id))

    @remembered
    def list_stated(self, meeting_id: int) -> Sequence[Registration]:
        """Each person's latest sign-up or apology, without the answers that follow from marks.

        Unlike `answers`, it includes those for an organisation that the person does not work for today.
        """
        stated = {(one.member_id, one.organisation_id): one for one in self.registrations(meeting_id)}
        own = select(sign_ups).filter_by(meeting_id=meeting_id)
        for row in self._sql.execute(
            own.order_by(sign_ups.c.is_from_mark.desc(), sign_ups.c.at, sign_ups.c.id)
        ):
            if row.is_from_mark:
                stated.pop((row.member_id, row.organisation_id), None)
            else:
                stated[row.member_id, row.organisation_id] = _read_registration(row)
        return list(stated.values())

    @remembered
    def answers(self, meeting_id: int, organisation_id: int | None = None) -> Mapping[int, Attendance]:
        """Each person's own answer, by member, as long as they work for the same organisation.

        Earlier versions stored only registrations. Such a registration is also the answer of who made it.
        """
        if organisation_id is None:
            rows = self._sql.rows(_select_answers, meeting=meeting_id)
        else:
            rows = self._sql.rows(_answers_of, meeting=meeting_id, organisation=organisation_id)
        rows = sorted(rows, key=lambda row: (row.is_own, row.at, row.is_from_mark))
        return {row.member_id: row.attendance for row in rows}


def _registered() -> Select[Any]:
    return select(registrations).where(
        registrations.c.meeting_id == bindparam("meeting"),
        registrations.c.organisation_id == bindparam("organisation_id"),
    )


def _delete_answer() -> Delete:
    return delete(sign_ups).filter_by(meeting_id=bindparam("meeting"), member_id=bindparam("member"))


def _select_answers(*conditions: ColumnElement[bool]) -> CompoundSelect[Any]:
    return union_all(
        *(
            select(
                table.c.member_id,
                table.c.attendance,
                table.c.at,
                literal(table is sign_ups).label("is_own"),
                table.c.get("is_from_mark", literal(0)).label("is_from_mark"),
            )
            .join(members, members.c.id == table.c.member_id)
            .where(table.c.meeting_id == bindparam("meeting"), *conditions)
            .where(table.c.organisation_id == members.c.organisation_id)
            for table in (registrations, sign_ups)
        )
    )


def _answers_of() -> CompoundSelect[Any]:
    return _select_answers(members.c.organisation_id == bindparam("organisation"))


_read_registration = partial(read_row, Registration)
