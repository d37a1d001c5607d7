"""Retention: finds inactive members and deletes expired rows."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, Table, delete, exists, func, select, tuple_

from bot.domain.expecting import expect
from bot.domain.people.retention import PersonalDataKind, RetentionPeriods
from bot.domain.tools.tokens import POSTING_WINDOW
from store.people import has_office, has_seat
from store.requests import KEEP_ANSWERS
from store.schema.groups import absences, call_absences, report_drafts, update_drafts, update_versions
from store.schema.inventory import HOLDINGS
from store.schema.meetings import minute_versions
from store.schema.outgoing import deliveries, enquiries, questions, slots, timers
from store.schema.people import calendar_entries, identities, members, reads
from store.schema.record import requests
from store.schema.tools import token_posts
from store.schema.votes import clicks, remarks, votes
from store.slots import IS_ANSWER
from store.statements.sql import Sql
from store.statements.subject import Subject


class Retention(Subject):
    def list_inactive(self, since: datetime) -> Sequence[int]:
        """Members who have written nothing since then and represent nobody."""
        used = exists().where(identities.c.member_id == members.c.id, identities.c.last_used_at >= since)
        is_needed = has_office(counts_own_vote=False) | has_seat()
        inactive = select(members.c.id).where(members.c.added_at < since, ~used, ~is_needed)
        return self._sql.execute(inactive.order_by(members.c.id)).scalars().all()

    def count_expired(self, periods: RetentionPeriods, at: datetime) -> Mapping[PersonalDataKind, int]:
        """How many rows of each kind will have expired at an instant."""
        counted: Counter[PersonalDataKind] = Counter()
        for table, old in _expired_rows(periods, at):
            if kept := HOLDINGS[table.name].kept:
                number = select(func.count()).select_from(table).where(old)
                counted[kept] += self._sql.execute(number).scalar_one()
        return counted

    def prune(self, periods: RetentionPeriods, limit: int) -> bool:
        """Deletes some expired rows; returns whether there may be more.

        Answers to requests and the idempotency keys of tokens always expire after a day.
        """
        now = self._sql.now
        old = [
            *_expired_rows(periods, now),
            (requests, requests.c.at < now - KEEP_ANSWERS),
            (token_posts, token_posts.c.at < now - POSTING_WINDOW),
        ]
        return any(_delete(self._sql, table, condition, limit) == limit for table, condition in old)


def _delete(sql: Sql, table: Table, old: ColumnElement[bool], limit: int) -> int:
    keys = list(table.primary_key.columns)
    some = select(*keys).where(old).limit(limit)
    return sql.change(delete(table).where(tuple_(*keys).in_(some)))


def _expired_rows(periods: RetentionPeriods, at: datetime) -> Iterator[tuple[Table, ColumnElement[bool]]]:
    """Tables with the condition for their expired rows. Unsent messages and open votes never expire."""
    since = {kept: at - period for kept, period in periods.items()}
    sent = since[PersonalDataKind.MESSAGES]
    yield (
        deliveries,
        (deliveries.c.state != "new") & (deliveries.c.due_at < sent) & (deliveries.c.deadline < sent),
    )
    yield calendar_entries, calendar_entries.c.ends_at < sent
    yield slots, IS_ANSWER & (slots.c.next_at < sent)
    yield questions, questions.c.at < sent
    yield enquiries, enquiries.c.at < sent
    yield timers, timers.c.fired_at < sent
    yield clicks, clicks.c.vote_id.in_(select(votes.c.id).where(votes.c.closed_at < sent))
    dated = (remarks.c.at, update_versions.c.at, minute_versions.c.at, absences.c.until, reads.c.at)
    for column in (*dated, update_drafts.c.at, report_drafts.c.at, call_absences.c.starts_at):
        yield column.table, column < since[expect(HOLDINGS[column.table.name].kept)]
