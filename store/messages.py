"""The private messages that were sent. Each contains one or more prompts."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from itertools import groupby
from typing import Any

from sqlalchemy import ColumnElement, Integer, Select, bindparam, func, select

from bot.domain.people.people import Platform
from bot.domain.prompts.prompts import Prompt
from bot.ports.messenger import EMAIL_CONNECTION
from bot.ports.outgoing import INVITATION_ONLY_REASON, SentMessage
from store.deliveries import read_prompt
from store.schema.meetings import meeting_moves, meetings
from store.schema.outgoing import SENT, deliveries
from store.statements.queries import among
from store.statements.subject import Subject

NUMBER: ColumnElement[int] = func.coalesce(deliveries.c.message, deliveries.c.id)
"""The number of the message that contains a prompt."""


class Messages(Subject):
    def list_readers(self, kinds: Collection[str], subject_id: int) -> Sequence[int]:
        """The members who got a message of these kinds about a subject."""
        return [row.sent_to for row in self._sql.rows(_readers, kinds=tuple(kinds), subject=subject_id)]

    def find_mail_times(self, kinds: Collection[str], subject_id: int) -> Mapping[int, datetime]:
        """The members who got an email of these kinds about a subject, each with the time of the latest.

        An email that still waits does not count, and neither does the short one for invited people.
        """
        row = deliveries.c
        platform, tenant = EMAIL_CONNECTION
        about = row.kind.in_(kinds), row.subject_id == subject_id, row.sent_to.is_not(None)
        by_mail = row.platform == platform.value, row.tenant == tenant, row.reason != INVITATION_ONLY_REASON
        query = select(row.sent_to, row.sent_at).where(*about, *by_mail).order_by(row.sent_at)
        return {sent.sent_to: sent.sent_at for sent in self._sql.execute(query)}

    def get(self, number: int, reader_id: int) -> SentMessage | None:
        return next(
            iter(_group_by_message(self._sql.rows(_message_to, message_number=number, reader=reader_id))),
            None,
        )

    def find(self, reference: str, reader_id: int) -> SentMessage | None:
        """The private message with this reference of its platform."""
        messages = self._list_messages(deliveries.c.sent_to == reader_id, deliveries.c.reference == reference)
        return next(iter(messages), None)

    def sending_times(
        self, kinds: Collection[str], subject_id: int, deadline: datetime, since: datetime | None = None
    ) -> Mapping[int, Sequence[datetime]]:
        """When each member got prompts of these kinds about a subject and its deadline, oldest first.

        If a meeting has moved to this deadline, the prompts for its earlier dates count from `since` on.
        """
        about = {"subject": subject_id, "deadline": deadline, **({"since": since} if since else {})}
        query = _sent_for_any_date if since else _sent_deliveries
        return _group_by_reader([row for kind in kinds for row in self._sql.rows(query, kind=kind, **about)])

    def find_times_since(
        self, kinds: Collection[str], subject_id: int, since: datetime
    ) -> Mapping[int, Sequence[datetime]]:
        """The same for all deadlines of a subject, from an instant on."""
        about = {"subject": subject_id, "since": since}
        sent = [row for kind in kinds for row in self._sql.rows(_sent_since, kind=kind, **about)]
        return _group_by_reader(sent)

    def list_sent_to(
        self, member_id: int, limit: int, kinds: Collection[str] = ()
    ) -> Sequence[tuple[Prompt, datetime]]:
        """Prompts sent to a member and when, newest first; only of `kinds`, if given."""
        chosen = {"reader": member_id, "limit": limit}
        rows = (
            self._sql.rows(_sent_of_kinds, kinds=tuple(kinds), **chosen)
            if kinds
            else self._sql.rows(_sent_to, **chosen)
        )
        return [(read_prompt(row), row.sent_at) for row in rows]

    def _list_messages(self, *which: ColumnElement[bool]) -> Sequence[SentMessage]:
        return _group_by_message(self._sql.execute(_select_messages(*which)).all())


def _readers() -> Select[Any]:
    row = deliveries.c
    about = among(row.kind, "kinds"), row.subject_id == bindparam("subject"), row.sent_to.is_not(None)
    return select(row.sent_to).where(*about).distinct()


def _sent_to() -> Select[Any]:
    """The latest prompts to a member, the newest first."""
    return (
        select(deliveries)
        .where(deliveries.c.sent_to == bindparam("reader"))
        .order_by(deliveries.c.sent_at.desc(), deliveries.c.id.desc())
        .limit(bindparam("limit", type_=Integer))
    )


def _sent_of_kinds() -> Select[Any]:
    return _sent_to().where(among(deliveries.c.kind, "kinds"))


def _select_messages(*which: ColumnElement[bool]) -> Select[Any]:
    """Sent prompts with the number of their message, in the order in which it shows them."""
    sent = (
        SENT,
        deliveries.c.reference != "",
        deliveries.c.platform.is_not(None),
    )
    number = NUMBER.label("number")
    return (
        select(deliveries, number).where(*sent, *which).order_by(number, deliveries.c.due_at, deliveries.c.id)
    )


def _message_to() -> Select[Any]:
    return _select_messages(
        bindparam("message_number") == NUMBER, deliveries.c.sent_to == bindparam("reader")
    )


def _group_by_message(rows: Sequence[Any]) -> Sequence[SentMessage]:
    messages = []
    for number, together in groupby(rows, key=lambda row: row.number):
        first, *others = together
        connection, prompts = (Platform(first.platform), first.tenant), map(read_prompt, (first, *others))
        messages.append(
            SentMessage(number, first.sent_to or first.member_id, first.reference, connection, tuple(prompts))
        )
    return messages


def _group_by_reader(rows: Sequence[Any]) -> Mapping[int, Sequence[datetime]]:
    times: dict[int, list[datetime]] = {}
    for row in sorted(rows, key=lambda row: row.sent_at):
        times.setdefault(row.sent_to, []).append(row.sent_at)
    return times


def _select_sent(*which: ColumnElement[bool]) -> Select[Any]:
    return select(deliveries.c.sent_to, deliveries.c.sent_at).where(
        deliveries.c.kind == bindparam("kind"),
        deliveries.c.subject_id == bindparam("subject"),
        deliveries.c.sent_to.is_not(None),
        *which,
    )


def _sent_deliveries() -> Select[Any]:
    return _select_sent(deliveries.c.deadline == bindparam("deadline"))


def _sent_since() -> Select[Any]:
    return _select_sent(deliveries.c.sent_at >= bindparam("since"))


def _sent_for_any_date() -> Select[Any]:
    earlier_dates = select(meeting_moves.c.was).where(
        meeting_moves.c.meeting_id == meetings.c.id,
        meetings.c.starts_at == bindparam("deadline"),
        meetings.c.dropped_at.is_(None),
    )
    before_move = deliveries.c.deadline.in_(earlier_dates) & (deliveries.c.sent_at >= bindparam("since"))
    return _select_sent((deliveries.c.deadline == bindparam("deadline")) | before_move)
