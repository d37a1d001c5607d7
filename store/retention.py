"""Applies the retention periods: finds inactive members and deletes expired rows.

`PersonalDataKind` is a kind of personal data, and `RetentionPeriods` says how long each kind is kept.
`INVENTORY` has the kind of each table.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, Table, delete, exists, func, or_, select, tuple_, update

from bot.domain.expecting import expect
from bot.domain.files import FileState
from bot.domain.keys import Key
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.search import PieceKind
from bot.domain.people.retention import WITHDRAWN_RETENTION, PersonalDataKind, RetentionPeriods
from bot.domain.tools.tokens import POSTING_WINDOW
from bot.domain.votes.remarks import FILES_ONLY_TEXT
from store.archive import Archive
from store.files import select_subject_id
from store.requests import ANSWER_RETENTION
from store.schema.archive import archive
from store.schema.files import attachments, files
from store.schema.groups import (
    absences,
    call_absences,
    report_drafts,
    update_drafts,
    update_versions,
    updates,
)
from store.schema.inventory import INVENTORY
from store.schema.meetings import marks, minute_versions, proxies, sign_ups
from store.schema.outgoing import deliveries, enquiries, questions, slots, timers
from store.schema.people import calendar_entries, identities, members, organisations, reads
from store.schema.record import requests
from store.schema.tools import token_posts
from store.schema.votes import clicks, remarks, votes
from store.slots import IS_ANSWER
from store.statements.member_conditions import has_office, has_seat
from store.statements.sql import Sql
from store.statements.subject import Subject

_REPLY_ID = select_subject_id(Key.REMARK)
_REPLIES_WITH_PINS = (
    select(_REPLY_ID)
    .select_from(attachments.join(files))
    .where(_REPLY_ID.is_not(None), attachments.c.pinned_at.is_not(None), files.c.state == FileState.KEPT)
)
"""The ids of the replies that have a stored file which is pinned."""


class Retention(Subject):
    def list_inactive(self, since: datetime, *, is_confirmed: bool | None = None) -> Sequence[int]:
        """Returns the ids of the people who have not taken part from `since` on, in Plenary or in person.

        It leaves out those who were added after that time, and those who act for others: delegates,
        alternates, people in charge of a group, and those with a community role or a seat on a board.
        `is_confirmed` limits it to the people who belong to the community, or to those who do not.
        """
        # In a community of people, everybody is the delegate for their own vote, which does not count.
        is_needed = has_office(counts_own_vote=False) | has_seat()
        last_sign = func.coalesce(members.c.vouched_at, members.c.added_at)
        inactive = select(members.c.id).where(last_sign < since, ~is_needed, ~_has_taken_part(since))
        if is_confirmed is not None:
            has_organisation = members.c.organisation_id.is_not(None)
            inactive = inactive.where(has_organisation if is_confirmed else ~has_organisation)
        return self._sql.execute(inactive.order_by(members.c.id)).scalars().all()

    def vouch_for(self, member_id: int) -> None:
        """Stores that a member still belongs to the community, although they have not taken part."""
        self._sql.update(members, member_id, vouched_at=self._sql.now)

    def count_expired(self, periods: RetentionPeriods, at: datetime) -> Mapping[PersonalDataKind, int]:
        """Returns how many rows of each kind of personal data will have expired by `at`."""
        counts: Counter[PersonalDataKind] = Counter()
        for table, is_expired in _list_expiry_conditions(periods, at):
            if data_kind := INVENTORY[table.name].data_kind:
                query = select(func.count()).select_from(table).where(is_expired)
                counts[data_kind] += self._sql.execute(query).scalar_one()
        return counts

    def prune(self, periods: RetentionPeriods, limit: int) -> bool:
        """Deletes up to `limit` expired rows of each table. Returns whether there may be more.

        It stops at the first table that reaches the limit. Whatever `periods` says, the stored replies to
        requests and the idempotency keys of API posts expire after a day.
        """
        now = self._sql.now
        self._erase_texts_of_pinned_replies(now - periods[PersonalDataKind.WORDS])
        self._erase_withdrawn_remarks(now - WITHDRAWN_RETENTION)
        expired = [
            *_list_expiry_conditions(periods, now),
            (requests, requests.c.at < now - ANSWER_RETENTION),
            (token_posts, token_posts.c.at < now - POSTING_WINDOW),
        ]
        return any(_delete_batch(self._sql, table, condition, limit) == limit for table, condition in expired)

    def _erase_withdrawn_remarks(self, before: datetime) -> None:
        """Empties the comments and replies that their authors have withdrawn."""
        is_due = remarks.c.withdrawn_at < before, remarks.c.text != ""
        if self._has(select(remarks.c.id).where(*is_due)):
            self._sql.execute(update(remarks).where(*is_due).values(text="", is_deleted=False))
            Archive(self._sql).purge_replaced_words()

    def _erase_texts_of_pinned_replies(self, before: datetime) -> None:
        """Turns the expired replies that have a pinned file into replies without words.

        Their rows stay, because a reply decides who may read its files.
        """
        has_words = remarks.c.text.not_in(("", FILES_ONLY_TEXT))
        is_due = remarks.c.id.in_(_REPLIES_WITH_PINS), remarks.c.at < before, has_words
        for reply_id in self._sql.execute(select(remarks.c.id).where(*is_due)).scalars().all():
            self._sql.update(remarks, reply_id, text=FILES_ONLY_TEXT)


def _has_taken_part(since: datetime) -> ColumnElement[bool]:
    """SQL condition: the member has used Plenary, or their attendance, apology or proxy was entered."""
    is_present = marks.c.at >= since, marks.c.presence != Presence.ABSENT
    is_answer = sign_ups.c.at >= since, sign_ups.c.is_from_mark == 0
    # In a club, a roll-call names the organisation that stands for one person.
    in_roll_call = select(organisations.c.person_id).join(
        marks, marks.c.organisation_id == organisations.c.id
    )
    return or_(
        exists().where(identities.c.member_id == members.c.id, identities.c.last_used_at >= since),
        exists().where(sign_ups.c.member_id == members.c.id, *is_answer),
        members.c.id.in_(select(marks.c.member_id).where(marks.c.member_id.is_not(None), *is_present)),
        members.c.id.in_(in_roll_call.where(organisations.c.person_id.is_not(None), *is_present)),
        members.c.id.in_(select(proxies.c.giver_id).where(proxies.c.given_at >= since)),
    )


def _delete_batch(sql: Sql, table: Table, is_expired: ColumnElement[bool], limit: int) -> int:
    keys = list(table.primary_key.columns)
    batch = select(*keys).where(is_expired).limit(limit)
    return sql.execute_write(delete(table).where(tuple_(*keys).in_(batch)))


def _list_expiry_conditions(
    periods: RetentionPeriods, at: datetime
) -> Iterator[tuple[Table, ColumnElement[bool]]]:
    """Yields (table, condition for its rows that have expired by `at`).

    Unsent messages, open votes and replies with a pinned file never expire.
    """
    cutoffs = {kind: at - period for kind, period in periods.items()}
    # These expire as messages: private messages (`deliveries`), calendar invitations, replies that are kept
    # up to date (the `slots` that match `IS_ANSWER`), the last question to each account, enquiries to the
    # secretariat, fired timers, and the times of presses on a vote's buttons (`clicks`).
    message_cutoff = cutoffs[PersonalDataKind.MESSAGES]
    yield (
        deliveries,
        (deliveries.c.state != "new")
        & (deliveries.c.due_at < message_cutoff)
        & (deliveries.c.deadline < message_cutoff),
    )
    yield calendar_entries, calendar_entries.c.ends_at < message_cutoff
    yield slots, IS_ANSWER & (slots.c.next_at < message_cutoff)
    yield questions, questions.c.at < message_cutoff
    yield enquiries, enquiries.c.at < message_cutoff
    yield timers, timers.c.fired_at < message_cutoff
    yield clicks, clicks.c.vote_id.in_(select(votes.c.id).where(votes.c.closed_at < message_cutoff))
    reply_cutoff = cutoffs[expect(INVENTORY[remarks.name].data_kind)]
    yield archive, (archive.c.kind == PieceKind.REPLY.value) & (archive.c.at < reply_cutoff)
    withdrawn_ids = select(updates.c.id).where(updates.c.withdrawn_at < at - WITHDRAWN_RETENTION)
    is_old_reply = (remarks.c.at < reply_cutoff) & remarks.c.id.not_in(_REPLIES_WITH_PINS)
    yield remarks, is_old_reply | remarks.c.update_id.in_(withdrawn_ids)
    # Each of these tables has the retention period of its own kind of data.
    for time_column in (
        update_versions.c.at,
        minute_versions.c.at,
        absences.c.until,
        reads.c.at,
        update_drafts.c.at,
        report_drafts.c.at,
        call_absences.c.starts_at,
    ):
        data_kind = expect(INVENTORY[time_column.table.name].data_kind)
        yield time_column.table, time_column < cutoffs[data_kind]
