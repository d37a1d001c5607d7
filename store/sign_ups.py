"""Stores who is coming to a meeting: each person's answer, and each organisation's registration.

Both are `Registration` values. The table `registrations` has one row per organisation. `sign_ups` has the
personal answers, of which the latest counts. There, `is_from_mark` means that the person did not give the
answer: it was derived when their attendance was marked.
"""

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
from store.statements.sql import Sql
from store.statements.subject import Subject, cached_read


class SignUps(Subject):
    def register(self, meeting_id: int, organisation_id: int, attendance: Attendance, member_id: int) -> None:
        """Registers an organisation and replaces its earlier registration."""
        registration = Registration(meeting_id, organisation_id, attendance, member_id, self._sql.now)
        self._sql.upsert(registrations, ["meeting_id", "organisation_id"], **asdict(registration))

    def delete_registration(self, meeting_id: int, organisation_id: int) -> None:
        """Deletes a registration, and the answers that belong to it."""
        for table in (registrations, sign_ups):
            self._sql.execute(delete(table).filter_by(meeting_id=meeting_id, organisation_id=organisation_id))

    @cached_read
    def registrations(self, meeting_id: int) -> Sequence[Registration]:
        """Returns the latest registration of each organisation."""
        query = select(registrations).where(registrations.c.meeting_id == meeting_id)
        return self._list(_read_registration, query.order_by(registrations.c.organisation_id))

    def registration(self, meeting_id: int, organisation_id: int) -> Registration | None:
        """Returns an organisation's latest registration, or None if it has none."""
        row = self._sql.row(_select_registration, meeting=meeting_id, organisation_id=organisation_id)
        return None if row is None else _read_registration(row)

    def set_answer(
        self, meeting_id: int, organisation_id: int, attendance: Attendance, member_id: int
    ) -> None:
        """Stores whether one person is coming, and replaces their earlier answers."""
        self._sql.run_prepared(_delete_answer, meeting=meeting_id, member=member_id)
        answer = Registration(meeting_id, organisation_id, attendance, member_id, self._sql.now)
        self._sql.insert(sign_ups, **asdict(answer))

    def keep_as_answer(self, registration: Registration) -> None:
        """Stores a registration as the answer of the member who made it, unless they have an answer."""
        answers = select(sign_ups).filter_by(
            meeting_id=registration.meeting_id,
            organisation_id=registration.organisation_id,
            member_id=registration.member_id,
        )
        if not self._has(answers):
            self._sql.insert(sign_ups, **asdict(registration))

    def set_answer_from_attendance(
        self, meeting_id: int, organisation_id: int, attendance: Attendance, member_id: int
    ) -> None:
        """Stores the answer that follows from a person's marked attendance. Their own answer stays stored."""
        self._sql.execute(
            delete(sign_ups).filter_by(meeting_id=meeting_id, member_id=member_id, is_from_mark=True)
        )
        answer = Registration(meeting_id, organisation_id, attendance, member_id, self._sql.now)
        self._sql.insert(sign_ups, **asdict(answer), is_from_mark=True)

    def add_late_apology(self, meeting_id: int, organisation_id: int, member_id: int) -> None:
        """Stores an apology (the answer “not coming”) after the meeting.

        The earlier answer is kept, so that this can be undone.
        """
        apology = Registration(meeting_id, organisation_id, Attendance.NO, member_id, self._sql.now)
        self._sql.insert(sign_ups, **asdict(apology))

    def list_late_apologies(self, meeting: Meeting) -> Mapping[int, Registration]:
        """Returns the apologies that were entered after the meeting's end, by their row id."""
        apologies = select(sign_ups).filter_by(
            meeting_id=meeting.id, attendance=Attendance.NO, is_from_mark=False
        )
        rows = self._sql.execute(apologies.where(sign_ups.c.at >= meeting.ends_at))
        return {row.id: _read_registration(row) for row in rows}

    def delete_late_apology(self, apology_id: int) -> None:
        self._sql.execute(delete(sign_ups).filter_by(id=apology_id))

    @cached_read
    def list_explicit_answers(self, meeting_id: int) -> Sequence[Registration]:
        """Returns each person's latest sign-up or apology, without the answers derived from attendance.

        It begins with the registrations, each as the answer of the member who made it, and lets the personal
        answers replace them. Unlike `answers`, it includes answers for an organisation that the person no
        longer works for.
        """
        latest = {
            (registration.member_id, registration.organisation_id): registration
            for registration in self.registrations(meeting_id)
        }
        query = select(sign_ups).filter_by(meeting_id=meeting_id)
        derived_first = query.order_by(sign_ups.c.is_from_mark.desc(), sign_ups.c.at, sign_ups.c.id)
        for row in self._sql.execute(derived_first):
            if row.is_from_mark:
                # Marking the attendance has also written the registration, so that is not explicit either.
                latest.pop((row.member_id, row.organisation_id), None)
            else:
                # The person's own answers come last, oldest first, so their latest one stays.
                latest[row.member_id, row.organisation_id] = _read_registration(row)
        return list(latest.values())

    @cached_read
    def answers(self, meeting_id: int, organisation_id: int | None = None) -> Mapping[int, Attendance]:
        """Returns each person's latest answer by member id, if they still work for the same organisation.

        Earlier releases stored only registrations, so a registration also counts as the answer of the member
        who made it.
        """
        if organisation_id is None:
            rows = self._sql.rows(_select_answers, meeting=meeting_id)
        else:
            rows = self._sql.rows(
                _select_answers_of_organisation, meeting=meeting_id, organisation=organisation_id
            )
        # A member's last row wins: a personal answer beats a registration, and a later answer beats an
        # earlier one.
        rows = sorted(rows, key=lambda row: (row.is_own, row.at, row.is_from_mark, row.id))
        return {row.member_id: row.attendance for row in rows}


def delete_older_registrations(sql: Sql, one_id: int, other_id: int) -> None:
    """Deletes the older registration for each meeting for which both personal memberships have one.

    A repeated answer leaves the registration as it is, so the time of the person's last answer counts too.
    """
    organisation_ids = (one_id, other_id)
    answers = sql.execute(select(sign_ups).where(sign_ups.c.organisation_id.in_(organisation_ids))).all()
    rows = sql.execute(
        select(registrations).where(registrations.c.organisation_id.in_(organisation_ids))
    ).all()
    # The id orders answers of the same time.
    latest = {(row.meeting_id, row.organisation_id): (row.at, 0) for row in rows}
    for answer in answers:
        key = (answer.meeting_id, answer.organisation_id)
        if key in latest:
            latest[key] = max(latest[key], (answer.at, answer.id))
    for meeting_id in {row.meeting_id for row in rows}:
        if (meeting_id, one_id) in latest and (meeting_id, other_id) in latest:
            older_id = one_id if latest[meeting_id, one_id] <= latest[meeting_id, other_id] else other_id
            sql.execute(delete(registrations).filter_by(meeting_id=meeting_id, organisation_id=older_id))


def _select_registration() -> Select[Any]:
    return select(registrations).where(
        registrations.c.meeting_id == bindparam("meeting"),
        registrations.c.organisation_id == bindparam("organisation_id"),
    )


def _delete_answer() -> Delete:
    return delete(sign_ups).filter_by(meeting_id=bindparam("meeting"), member_id=bindparam("member"))


def _select_answers(*conditions: ColumnElement[bool]) -> CompoundSelect[Any]:
    """Selects registrations and personal answers together. `is_own` is true for the personal ones."""
    return union_all(
        *(
            select(
                table.c.member_id,
                table.c.attendance,
                table.c.at,
                literal(table is sign_ups).label("is_own"),
                table.c.get("is_from_mark", literal(0)).label("is_from_mark"),  # only `sign_ups` has it
                table.c.get("id", literal(0)).label("id"),
            )
            .join(members, members.c.id == table.c.member_id)
            .where(table.c.meeting_id == bindparam("meeting"), *conditions)
            .where(table.c.organisation_id == members.c.organisation_id)
            for table in (registrations, sign_ups)
        )
    )


def _select_answers_of_organisation() -> CompoundSelect[Any]:
    return _select_answers(members.c.organisation_id == bindparam("organisation"))


_read_registration = partial(read_row, Registration)
