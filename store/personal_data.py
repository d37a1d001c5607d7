"""Everything stored about a member, when it expires, and who exported votes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any

from sqlalchemy import ColumnElement, Table, delete, exists, false, func, or_, select, tuple_

from bot.domain.expecting import expect
from bot.domain.groups.groups import IN_CHARGE
from bot.domain.keys import Key
from bot.domain.people.retention import EVERYTHING, Kept, Periods
from bot.ports.people import StoredRow, VoteExport
from store.erasures import names_member
from store.requests import KEEP_ANSWERS
from store.schema import metadata
from store.schema.groups import absences, memberships, report_drafts, seats, update_drafts, update_versions
from store.schema.inventory import HOLDINGS, member_columns
from store.schema.meetings import minute_versions
from store.schema.outgoing import deliveries, enquiries, questions, timers
from store.schema.people import community_roles, conversations, delegations, identities, members, reads
from store.schema.record import codes, events, requests
from store.schema.votes import ballots, clicks, remarks, votes
from store.statements.queries import read_row
from store.statements.sql import Sql
from store.statements.subject import Subject


def _delete(sql: Sql, table: Table, old: ColumnElement[bool], limit: int) -> int:
    keys = list(table.primary_key.columns)
    some = select(*keys).where(old).limit(limit)
    return sql.change(delete(table).where(tuple_(*keys).in_(some)))


def _expired_rows(periods: Periods, at: datetime) -> Iterator[tuple[Table, ColumnElement[bool]]]:
    """Tables with the condition for their expired rows. Unsent messages and open votes never expire."""
    since = {kept: at - period for kept, period in periods.items()}
    sent = since[Kept.MESSAGES]
    yield (
        deliveries,
        (deliveries.c.state != "new") & (deliveries.c.due_at < sent) & (deliveries.c.deadline < sent),
    )
    yield questions, questions.c.at < sent
    yield enquiries, enquiries.c.at < sent
    yield timers, timers.c.fired_at < sent
    yield clicks, clicks.c.vote_id.in_(select(votes.c.id).where(votes.c.closed_at < sent))
    dated = (remarks.c.at, update_versions.c.at, minute_versions.c.at, absences.c.until, reads.c.at)
    for column in (*dated, update_drafts.c.at, report_drafts.c.at):
        yield column.table, column < since[expect(HOLDINGS[column.table.name].kept)]


HIDDEN = frozenset({"hash", "token", "secret", "nonce", "leaf", "canonical", "answer"})
"""Columns that members do not see: secrets, repetitions of other columns, and answers that name others."""


class Keeping(Subject):
    def list_rows(self, member_id: int) -> Iterator[StoredRow]:
        """Everything stored about a member, table by table."""
        accounts = self._sql.execute(
            select(identities.c.id, identities.c.conversation_id).where(identities.c.member_id == member_id)
        ).all()
        for table in metadata.sorted_tables:
            kept = HOLDINGS[table.name].kept
            if kept is None:
                continue
            whose = _OTHERWISE.get(table.name, _refers_to_member)
            for row in self._sql.execute(select(table).where(whose(table, member_id, accounts))).mappings():
                yield StoredRow(table.name, kept, _own(table, dict(row), member_id))

    def list_inactive(self, since: datetime) -> Sequence[int]:
        """Members who have written nothing since then and represent nobody."""
        used = exists().where(identities.c.member_id == members.c.id, identities.c.last_used_at >= since)
        holds = (
            exists().where(delegations.c.member_id == members.c.id, delegations.c.until.is_(None)),
            exists().where(
                memberships.c.member_id == members.c.id,
                memberships.c.until.is_(None),
                memberships.c.role.in_([role.value for role in IN_CHARGE]),
            ),
            exists().where(community_roles.c.member_id == members.c.id),
            exists().where((seats.c.holder_id == members.c.id) | (seats.c.stand_in_id == members.c.id)),
        )
        inactive = select(members.c.id).where(members.c.added_at < since, ~used, *(~held for held in holds))
        return self._sql.execute(inactive.order_by(members.c.id)).scalars().all()

    def count_expired(self, periods: Periods, at: datetime) -> Mapping[Kept, int]:
        """How many rows of each kind will have expired at an instant."""
        counted: Counter[Kept] = Counter()
        for table, old in _expired_rows(periods, at):
            if kept := HOLDINGS[table.name].kept:
                number = select(func.count()).select_from(table).where(old)
                counted[kept] += self._sql.execute(number).scalar_one()
        return counted

    def prune(self, periods: Periods, limit: int) -> bool:
        """Deletes some expired rows; returns whether there may be more.

        Answers to requests always expire after a day.
        """
        now = self._sql.now
        old = [*_expired_rows(periods, now), (requests, requests.c.at < now - KEEP_ANSWERS)]
        return any(_delete(self._sql, table, condition, limit) == limit for table, condition in old)

    def add_export(self, subject: str, member_id: int) -> None:
        """Stores who exported votes, so that the voters can see it."""
        self._sql.insert(reads, at=self._sql.now, subject=subject, member_id=member_id)

    def list_exports(self, member_id: int) -> Sequence[VoteExport]:
        """Who exported votes of a member, newest first."""
        cast = select(votes.c.id, votes.c.meeting_id).join(ballots, ballots.c.vote_id == votes.c.id)
        rows = self._sql.execute(cast.where(ballots.c.member_id == member_id)).all()
        subjects = {Key.VOTE.of(row.id) for row in rows} | {Key.MEETING.of(row.meeting_id) for row in rows}
        exports = (
            select(reads).where(reads.c.subject.in_([EVERYTHING, *subjects])).order_by(reads.c.id.desc())
        )
        return self._list(partial(read_row, VoteExport), exports)


Whose = Callable[[Table, int, Sequence[Any]], ColumnElement[bool]]
"""Which rows are about a member with these accounts."""


def _refers_to_member(table: Table, member_id: int, _: Sequence[Any]) -> ColumnElement[bool]:
    if table is members:
        return members.c.id == member_id
    return or_(*(column == member_id for column in member_columns(table)))


def _event_of_member(_: Table, member_id: int, __: Sequence[Any]) -> ColumnElement[bool]:
    is_about = events.c.subject == Key.MEMBER.of(member_id)
    return or_(events.c.actor_id == member_id, is_about, names_member(events.c.payload, member_id))


_OTHERWISE: Mapping[str, Whose] = {
    "conversations": lambda _, __, accounts: (
        conversations.c.id.in_([account.conversation_id for account in accounts])
        & (conversations.c.personal == 1)
    ),
    "clicks": lambda _, __, accounts: clicks.c.identity_id.in_([account.id for account in accounts]),
    "requests": lambda _, __, accounts: or_(
        false(), *(requests.c.id.startswith(f"{account.id}:") for account in accounts)
    ),
    "codes": lambda _, member_id, __: names_member(codes.c.payload, member_id),
    "events": _event_of_member,
}
"""Tables that refer to members without a foreign key."""


def _own(table: Table, row: Mapping[str, Any], member_id: int) -> Mapping[str, Any]:
    """The values of a row, without other people's names and texts."""
    hidden = set(HIDDEN) | {column.name for column in member_columns(table) if row[column.name] != member_id}
    if "member_id" in hidden:
        hidden |= {*HOLDINGS[table.name].own.split()}
    return {name: value for name, value in row.items() if name not in hidden and value not in (None, "")}
