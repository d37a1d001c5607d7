"""Rosters: who is in the channels that follow a group, and when to ask their platforms again."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Delete,
    Insert,
    Select,
    Table,
    Update,
    bindparam,
    delete,
    func,
    or_,
    select,
    update,
)

from bot.domain.people.people import Platform
from bot.ports.messenger import Address, Connection
from bot.ports.rosters import (
    MAX_ROSTER_AGE,
    ROSTER_REFRESH_INTERVAL,
    ChannelAccess,
    KnownChannel,
    RosterLease,
)
from bot.requests import ConversationKey
from store.people import is_open
from store.schema.people import channel_members, conversations, identities, rosters
from store.statements.queries import among, insert_or, is_free, read_row, via_connection
from store.statements.subject import Subject, remembered

LEASE = timedelta(minutes=10)
REST_PER_MEMBER = timedelta(milliseconds=60)
"""However many people come and go, a channel of 10,000 is read at most once in ten minutes."""


class Rosters(Subject):
    def list_known(self, group_id: int) -> Sequence[KnownChannel]:
        """The channels that follow a group and whose members we know."""
        return [
            KnownChannel(
                row.conversation_id, (Platform(row.platform), row.tenant), read_row(ChannelAccess, row)
            )
            for row in self._sql.rows(_known, group_id=group_id)
        ]

    def list_inside(self, channels: Sequence[KnownChannel], member_ids: Collection[int]) -> set[int]:
        """Those of these members who have an account in one of these channels."""
        if not channels or not member_ids:
            return set()
        accounts = self._sql.rows(_open_accounts, members=tuple(member_ids))
        owners = [(hash_account(row.platform, row.external), row.member_id) for row in accounts]
        places = tuple(channel.conversation_id for channel in channels)
        rows = self._sql.rows(_listed, channels=places, hashes=tuple(digest for digest, _ in owners))
        listed = {row.hash for row in rows}
        return {member_id for digest, member_id in owners if digest in listed}

    def is_private(self, conversation_id: int) -> bool:
        """Whether a channel was private when its roster was last read."""
        return any(row.is_private for row in self._sql.rows_by(rosters.c.conversation_id, conversation_id))

    @remembered
    def is_catching_up(self) -> bool:
        """Whether somebody is making the first attempt to read a missing or outdated list."""
        is_old = or_(rosters.c.read_at.is_(None), rosters.c.read_at < self._sql.now - MAX_ROSTER_AGE)
        query = select(rosters).where(rosters.c.lease_until > self._sql.now, rosters.c.failures == 0, is_old)
        return self._has(query)

    def list_due(self) -> set[Connection]:
        """The connections with a channel that we should ask about."""
        return {(Platform(row.platform), row.tenant) for row in self._sql.rows(_due, **self._name_times())}

    def claim(self, connection: Connection) -> Sequence[RosterLease]:
        """Leases the due channels of a connection to the caller, and plans their next regular reading."""
        now = self._sql.now
        times = self._name_times()
        leases = []
        for row in self._sql.execute(_due().where(via_connection(conversations, connection)), times).all():
            self.watch(row.id)
            still_due = update(rosters).where(rosters.c.conversation_id == row.id, _is_due(**times))
            with self._sql.unnoticed():
                is_ours = self._sql.change(
                    still_due.values(lease_until=now + LEASE, due_at=now + ROSTER_REFRESH_INTERVAL)
                )
            if is_ours:
                key = ConversationKey(*connection, row.external, personal=False)
                address = Address(key, row.reference, row.zone)
                leases.append(RosterLease(row.id, address, row.read_at, row.failures or 0, now + LEASE))
        return leases

    def watch(self, conversation_id: int) -> None:
        """Keeps a roster of this channel from now on, even if it follows no group."""
        self._sql.insert_if_new(
            rosters,
            conversation_id=conversation_id,
            due_at=self._sql.now,
            failures=0,
            **asdict(ChannelAccess()),
        )

    def _name_times(self) -> dict[str, datetime]:
        return {"now": self._sql.now, "too_late": self._sql.now + 2 * ROSTER_REFRESH_INTERVAL}

    def save(self, lease: RosterLease, entrance: ChannelAccess, users: Iterable[str]) -> None:
        """Replaces a channel's members."""
        ended = _end(lease).values(read_at=self._sql.now, failures=0)
        with self._sql.unnoticed():  # most readings find nothing new
            row = self._sql.execute(ended.returning(rosters)).first()
        if row is None:
            return
        place = {"conversation_id": lease.conversation_id}
        if lease.read_at is None or read_row(ChannelAccess, row) != entrance:
            self._sql.execute(update(rosters).filter_by(**place).values(**asdict(entrance)))
        before = {
            row.hash for row in self._sql.rows_by(channel_members.c.conversation_id, lease.conversation_id)
        }
        now = {hash_account(lease.address.conversation.platform, user) for user in users}
        for change, hashes in ((_add_member, now - before), (_remove_member, before - now)):
            self._sql.run_each(change, [{**place, "hash": digest} for digest in sorted(hashes)])

    def mark_failed(self, lease: RosterLease, wait: timedelta, *, keeps_list: bool) -> None:
        """Plans another attempt."""
        failed = _end(lease).values(failures=lease.failures + 1, due_at=self._sql.now + wait)
        if self._sql.change(failed if keeps_list else failed.values(read_at=None)) and not keeps_list:
            self._sql.execute(delete(channel_members).filter_by(conversation_id=lease.conversation_id))

    def release(self, leases: Iterable[RosterLease]) -> None:
        """Leaves the unfinished ones to another process."""
        for lease in leases:
            self._sql.execute(_end(lease).values(due_at=self._sql.now))

    def list_affected(self, key: ConversationKey) -> Sequence[int]:
        """The conversations whose roster may change with the members of this channel or team."""
        is_same = or_(conversations.c.external == key.id, rosters.c.parent == key.id)
        here = via_connection(conversations, (key.platform, key.tenant))
        query = select(rosters.c.conversation_id).join(conversations).where(here, is_same)
        return self._sql.execute(query).scalars().all()

    def hasten(self, conversation_id: int) -> None:
        """Has a channel's members read again soon."""
        read_at = self._sql.execute(
            select(rosters.c.read_at).filter_by(conversation_id=conversation_id)
        ).scalar()
        size = select(func.count()).where(channel_members.c.conversation_id == conversation_id)
        soon = (read_at or self._sql.now) + REST_PER_MEMBER * self._sql.execute(size).scalar_one()
        self.plan_reading(conversation_id, soon)

    def plan_reading(self, conversation_id: int, soon: datetime) -> None:
        """Has a channel's members read again at this time, unless they are due earlier."""
        later = update(rosters).where(rosters.c.conversation_id == conversation_id, rosters.c.due_at > soon)
        self._sql.execute(later.values(due_at=soon))

    def remove(self, conversation_id: int, platform: Platform, users: Iterable[str]) -> None:
        """Removes people who have left a channel."""
        gone = [{"conversation_id": conversation_id, "hash": hash_account(platform, user)} for user in users]
        self._sql.run_each(_remove_member, gone)

    def forget(self, conversation_id: int) -> None:
        """Deletes a roster. It is read again when the channel follows a group and can be reached."""
        for table in (rosters, channel_members):
            self._sql.execute(delete(table).filter_by(conversation_id=conversation_id))

    def forget_member(self, member_id: int) -> None:
        accounts = self._sql.execute(select(identities).where(identities.c.member_id == member_id))
        self._sql.execute(delete(channel_members).where(lists_accounts(channel_members, accounts)))


def hash_account(platform: str, user: str) -> str:
    return hashlib.sha256(f"{platform}:{user}".encode()).hexdigest()[:24]


def lists_accounts(table: Table, accounts: Iterable[Any]) -> ColumnElement[bool]:
    """The rows in a table of hashes that are about these rows of `identities`."""
    return table.c.hash.in_([hash_account(row.platform, row.external) for row in accounts])


def _end(lease: RosterLease) -> Update:
    """Ends a lease. It has no effect if somebody else holds the lease by now."""
    held = update(rosters).filter_by(conversation_id=lease.conversation_id, lease_until=lease.until)
    return held.values(lease_until=None)


def _is_due(now: Any, too_late: Any) -> ColumnElement[bool]:  # noqa: ANN401 - instants, or SQL
    """A roster is also due if its reader has crashed, or if the clock was set back."""
    is_waiting = is_free(now, rosters) & (rosters.c.due_at <= now)
    return or_(is_waiting, rosters.c.lease_until <= now, rosters.c.due_at > too_late)


def _due() -> Select[Any]:
    is_due = or_(rosters.c.due_at.is_(None), _is_due(bindparam("now"), bindparam("too_late")))
    channels = select(conversations, rosters.c.read_at, rosters.c.failures).outerjoin(rosters)
    # `IS NOT NULL` would read every private conversation instead of the index.
    following = select(conversations.c.id).where(conversations.c.follows >= 0).correlate(None)
    watched = select(rosters.c.conversation_id).correlate(None)
    return channels.where(
        conversations.c.id.in_(following.union_all(watched)), conversations.c.parked == "", is_due
    )


def _known() -> Select[Any]:
    channels = select(rosters, conversations.c.platform, conversations.c.tenant).join(conversations)
    is_known = conversations.c.parked == "", rosters.c.read_at.is_not(None)
    return channels.where(conversations.c.follows == bindparam("group_id"), *is_known).order_by(
        conversations.c.id
    )


def _open_accounts() -> Select[Any]:
    """Slack may still list an account that was deactivated."""
    accounts = select(identities.c.platform, identities.c.external, identities.c.member_id)
    return accounts.where(among(identities.c.member_id, "members"), is_open())


def _listed() -> Select[Any]:
    wanted = among(channel_members.c.conversation_id, "channels"), among(channel_members.c.hash, "hashes")
    return select(channel_members.c.hash).where(*wanted)


def _add_member() -> Insert:
    return insert_or(channel_members).values({c.name: bindparam(c.name) for c in channel_members.primary_key})


def _remove_member() -> Delete:
    return delete(channel_members).where(
        *(column == bindparam(column.name) for column in channel_members.primary_key)
    )
