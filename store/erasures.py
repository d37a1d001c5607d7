"""Erases members: their names disappear from every table, but what they did for others stays.

An erasure is scheduled first, and can be cancelled until it is done. The member's row stays, with a neutral
`label` in place of their name. The inventory in `store.schema.inventory` says for each table whether their
rows are deleted, and which columns are emptied. A mention is a text by somebody else that contains their
name.
"""

from collections.abc import Sequence
from datetime import datetime
from functools import partial
from itertools import islice
from typing import Any

from sqlalchemy import Column, ColumnElement, Select, Text, delete, exists, or_, select, type_coerce, update

from bot.domain.people.delegations import build_personal_voter, organisation_unit
from bot.domain.people.name_spellings import NameMatcher
from bot.domain.spelling import fold_text
from bot.ports.people import Erasure, Mention
from store.archive import Archive
from store.mentions import find_mentions, replace_mention
from store.minutes import mark_erased_member
from store.people import rename_personal_membership
from store.quick_polls import delete_poll_counts
from store.rosters import Rosters
from store.schema import metadata
from store.schema.inventory import INVENTORY, list_member_columns
from store.schema.people import (
    codes,
    conversations,
    erased_addresses,
    erasures,
    identities,
    mailboxes,
    members,
    organisations,
)
from store.schema.record import requests
from store.schema.votes import rolls
from store.slots import ChannelMessages
from store.statements.queries import read_row
from store.statements.sql import Sql
from store.statements.subject import Subject, cached_read

ERASED_ID_PREFIX = "forgotten-"
"""The platform's id of an erased account or private chat is replaced by this prefix and the row's id."""


class Erasures(Subject):
    def schedule(self, member_id: int, requester_id: int | None, due_at: datetime) -> None:
        """Schedules the erasure of a member, unless it is already scheduled.

        `requester_id` is None if the reason is long inactivity.
        """
        values = {
            "member_id": member_id,
            "asked_by": requester_id,
            "asked_at": self._sql.now,
            "due_at": due_at,
        }
        self._sql.insert_if_new(erasures, **values)

    def cancel(self, member_id: int) -> bool:
        """Cancels an erasure. Returns False if none is scheduled, or it is already done."""
        statement = delete(erasures).where(erasures.c.member_id == member_id, erasures.c.done_at.is_(None))
        return self._sql.execute_write(statement) > 0

    def get(self, member_id: int) -> Erasure | None:
        return self._first(_read_erasure, select(erasures).where(erasures.c.member_id == member_id))

    def list_pending(self) -> Sequence[Erasure]:
        """Returns the scheduled erasures, by due date."""
        return [*map(_read_erasure, self._sql.rows(_select_pending))]

    def is_existing_member(self, member_id: int) -> bool:
        """Whether the member exists and is not erased."""
        is_erased = exists().where(erasures.c.member_id == members.c.id, erasures.c.done_at.is_not(None))
        return self._has(select(members.c.id).where(members.c.id == member_id, ~is_erased))

    def read_spellings(self, member_id: int) -> NameMatcher:
        """Returns a matcher for all spellings of a member's names, email addresses and user ids.

        The matcher also gets the names of all other members, to tell them apart from this member's.
        """
        other_names = self._sql.execute(select(members.c.name).where(members.c.id != member_id)).scalars()
        user_ids = self._sql.execute(select(identities.c.external).filter_by(member_id=member_id)).scalars()
        addresses = self.list_addresses_of(member_id)
        addresses |= {user_id for user_id in user_ids if not user_id.startswith(ERASED_ID_PREFIX)}
        return NameMatcher(self.list_names_of(member_id), addresses, other_names)

    def list_names_of(self, member_id: int) -> set[str]:
        """Returns the names of a member and of their accounts."""
        names = (
            select(members.c.name)
            .filter_by(id=member_id)
            .union(select(identities.c.name).filter_by(member_id=member_id))
        )
        return set(filter(None, self._sql.execute(names).scalars()))

    def list_addresses_of(self, member_id: int) -> set[str]:
        """Returns the email addresses of a member and of their accounts, including an unconfirmed one."""
        columns = identities.c.mail, mailboxes.c.address, mailboxes.c.asked
        others = (select(column).filter_by(member_id=member_id) for column in columns)
        addresses = select(members.c.mail).filter_by(id=member_id).union(*others)
        return set(filter(None, self._sql.execute(addresses).scalars()))

    def remember_address(self, address_hash: str) -> None:
        self._sql.insert_if_new(erased_addresses, hash=address_hash)

    @cached_read
    def list_address_hashes(self) -> frozenset[str]:
        """Returns the hashes of all erased people's email addresses."""
        return frozenset(self._sql.execute(select(erased_addresses.c.hash)).scalars())

    def list_names(self) -> Sequence[tuple[int, str]]:
        """Returns (member id, name) for every member who is not erased.

        The names of their accounts are included too.
        """
        erased_ids = select(erasures.c.member_id).where(erasures.c.done_at.is_not(None))
        member_names = select(members.c.id, members.c.name).where(members.c.id.not_in(erased_ids))
        account_names = select(identities.c.member_id, identities.c.name).where(
            identities.c.member_id.not_in(erased_ids), identities.c.name != ""
        )
        return self._list(tuple, member_names.union(account_names))

    def find_mentions(self, member_id: int, limit: int) -> Sequence[Mention]:
        """Returns up to `limit` texts in which others mention a member's name or email address."""
        return list(islice(find_mentions(self._sql, self.read_spellings(member_id)), limit))

    def replace_name(self, member_id: int, mentions: Sequence[Mention], label: str) -> tuple[int, ...]:
        """Replaces a member's name by `label` in these texts.

        A numbered entry of the event log cannot be changed, so one that contains the name is erased instead.
        Returns the numbers of those entries.
        """
        spellings = self.read_spellings(member_id)
        erased_entries = {
            entry for mention in mentions for entry in replace_mention(self._sql, mention, spellings, label)
        }
        return tuple(sorted(erased_entries))

    def erase(self, member_id: int, label: str) -> None:
        """Deletes a member's own data. Their rows stay without names, because ballots refer to them."""
        account_ids = select(identities.c.id).where(identities.c.member_id == member_id)
        for account_id in self._sql.execute(account_ids).scalars().all():
            # These are the stored replies, whose idempotency keys begin with the account's id.
            self._sql.execute(delete(requests).where(requests.c.id.startswith(f"{account_id}:")))
            # These are the replies to this account that Plenary keeps up to date.
            ChannelMessages(self._sql).delete_answers_to(account_id)
        self._sql.execute(delete(codes).where(match_member_in_json(codes.c.payload, member_id)))
        # The stored totals of polls include the member's answers. This finds the polls by those answers, so
        # it must run before they are deleted.
        delete_poll_counts(self._sql, member_id)
        Rosters(self._sql).erase_member(member_id)
        _erase_by_inventory(self._sql, member_id)
        _clear_names(self._sql, member_id, label)
        _clear_rolls(self._sql, member_id, label)
        # Published minutes that refer to the member are marked as changed by an erasure.
        mark_erased_member(self._sql, member_id)
        Archive(self._sql).erase_replies_of(member_id)
        # Any minutes may contain the name, so all of them are removed from the search index.
        Archive(self._sql).erase_minutes()
        Archive(self._sql).purge_replaced_words()
        self._sql.execute(
            update(erasures).where(erasures.c.member_id == member_id).values(done_at=self._sql.now)
        )


_read_erasure = partial(read_row, Erasure)


def _erase_by_inventory(sql: Sql, member_id: int) -> None:
    """Deletes a member's rows, and empties the texts that they wrote in their own name.

    The inventory says which rows and texts these are.
    """
    for table in reversed(metadata.sorted_tables):  # a table comes before those that it refers to
        inventory = INVENTORY[table.name]
        if inventory.is_deleted_on_erasure and list_member_columns(table):
            refers_to_member = or_(*(column == member_id for column in list_member_columns(table)))
            sql.execute(delete(table).where(refers_to_member))
        # `own` lists the columns with text that the row's member wrote in their own name.
        if own_columns := inventory.own.split():
            statement = update(table).where(table.c.member_id == member_id)
            sql.execute(statement.values(dict.fromkeys(own_columns, "")))


def _clear_names(sql: Sql, member_id: int, label: str) -> None:
    """Removes the personal details from a member's row, accounts and private chats."""
    sql.update(
        members,
        member_id,
        name=label,
        folded=fold_text(label),
        mail="",
        folded_mail="",
        organisation_id=None,
        zone="UTC",
        away_until=None,
        snoozed_until=None,
        weekends=None,
        own=None,
        wants_fewer=None,
        has_stopped_mail=None,
        wants_invitations=None,
        vouched_at=None,
    )
    chat_ids = select(identities.c.conversation_id).where(identities.c.member_id == member_id)
    blank_chat = {"reference": "", "zone": "UTC", "parked": "forgotten"}
    sql.execute(
        update(conversations)
        .where(conversations.c.id.in_(chat_ids), conversations.c.personal == 1)
        .values(external=ERASED_ID_PREFIX + conversations.c.id.cast(Text), **blank_chat)
    )
    blank_account = {"name": None, "mail": None, "zone": "", "locale": "", "unreachable": "closed"}
    sql.execute(
        update(identities)
        .where(identities.c.member_id == member_id)
        .values(external=ERASED_ID_PREFIX + identities.c.id.cast(Text), contact=None, **blank_account)
    )


def _clear_rolls(sql: Sql, member_id: int, label: str) -> None:
    """Replaces the name on each vote's roll (its list of voters) where the member votes in their own name.

    A roll identifies a voter by a `unit`. The member can be on it as a person, or through the row in
    `organisations` that represents their personal membership.
    """
    rename_personal_membership(sql, member_id, label)
    own_organisation_ids = sql.execute(
        select(organisations.c.id).where(organisations.c.person_id == member_id)
    ).scalars()
    units = [build_personal_voter(member_id).unit, *map(organisation_unit, own_organisation_ids)]
    sql.execute(update(rolls).where(rolls.c.unit.in_(units)).values(name=label))


def match_member_in_json(payload: Column[Any], member_id: int) -> ColumnElement[bool]:
    """Returns the SQL condition that a JSON column has this member's id under the key `member`."""
    # The id must be followed by a comma or a brace, so that 1 does not match 12.
    return or_(*(type_coerce(payload, Text).contains(f'"member":{member_id}{end}') for end in ",}"))


def _select_pending() -> Select[Any]:
    return select(erasures).filter_by(done_at=None).order_by(erasures.c.due_at)
