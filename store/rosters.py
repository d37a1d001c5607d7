"""Stores rosters, the lists of who is in each channel, and when to read them from the platform again.

A channel has a roster if it follows a group (gets its messages), or if `watch` was called for it.
`channel_members` holds a hash of each account in it, and a `ChannelAccess` is the channel's name, link and
visibility. A channel's `parked` is "" unless messages cannot be delivered there. A connection is a Slack
workspace or Teams tenant.

To refresh a roster, a process leases it with `claim`, asks the platform, and calls `save` or `mark_failed`.
"""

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
from store.schema.people import channel_members, conversations, identities, rosters
from store.statements.member_conditions import is_account_open
from store.statements.queries import insert_into, is_in_parameter, is_unleased, matches_connection, read_row
from store.statements.subject import Subject, cached_read

LEASE_DURATION = timedelta(minutes=10)
REFRESH_DELAY_PER_MEMBER = timedelta(milliseconds=60)
"""However many people come and go, a channel of 10,000 is read at most once in ten minutes."""


class Rosters(Subject):
    def list_channels(self, group_id: int) -> Sequence[KnownChannel]:
        """Returns the channels that follow a group, are reachable and have a stored roster."""
        return [
            KnownChannel(
                row.conversation_id, (Platform(row.platform), row.tenant), read_row(ChannelAccess, row)
            )
            for row in self._sql.rows(_select_known_channels, group_id=group_id)
        ]

    def list_members_in(self, channels: Sequence[KnownChannel], member_ids: Collection[int]) -> set[int]:
        """Returns those of `member_ids` who have an account in one of these channels."""
        if not channels or not member_ids:
            return set()
        accounts = self._sql.rows(_select_open_accounts, members=tuple(member_ids))
        owners = [(hash_account(row.platform, row.external), row.member_id) for row in accounts]
        channel_ids = tuple(channel.conversation_id for channel in channels)
        rows = self._sql.rows(
            _select_listed_hashes, channels=channel_ids, hashes=tuple(digest for digest, _ in owners)
        )
        found_hashes = {row.hash for row in rows}
        return {member_id for digest, member_id in owners if digest in found_hashes}

    def is_private(self, conversation_id: int) -> bool:
        """Whether a channel was private when its roster was last read."""
        return any(row.is_private for row in self._sql.rows_by(rosters.c.conversation_id, conversation_id))

    def find_name(self, conversation_id: int) -> str:
        """Returns a channel's name when its roster was last read, or ""."""
        return next(
            (row.name or "" for row in self._sql.rows_by(rosters.c.conversation_id, conversation_id)), ""
        )

    def list_owner_ids(self, platform: Platform, users: Collection[str]) -> set[int]:
        """Returns the ids of the members who have one of these accounts. `users` are the platform's ids."""
        owners = select(identities.c.member_id).filter_by(platform=platform.value)
        return set(
            self._sql.execute(owners.where(identities.c.external.in_(users), is_account_open())).scalars()
        )

    @cached_read
    def is_catching_up(self) -> bool:
        """Whether a process is making its first attempt to read a missing or outdated roster."""
        is_old = or_(rosters.c.read_at.is_(None), rosters.c.read_at < self._sql.now - MAX_ROSTER_AGE)
        query = select(rosters).where(rosters.c.lease_until > self._sql.now, rosters.c.failures == 0, is_old)
        return self._has(query)

    def list_due_connections(self) -> set[Connection]:
        """Returns the connections that have a channel whose roster is due for a refresh."""
        return {
            (Platform(row.platform), row.tenant)
            for row in self._sql.rows(_select_due, **self._build_time_parameters())
        }

    def claim(self, connection: Connection) -> Sequence[RosterLease]:
        """Leases a connection's due rosters to the caller, and schedules their next regular refresh."""
        now = self._sql.now
        until = now + LEASE_DURATION
        times = self._build_time_parameters()
        due_channels = _select_due().where(matches_connection(conversations, connection))
        leases = []
        for row in self._sql.execute(due_channels, times).all():
            self.watch(row.id)  # the channel may have no row in `rosters` yet
            # Check again, because another process may have taken the lease since the query.
            still_due = update(rosters).where(rosters.c.conversation_id == row.id, _is_due(**times))
            with self._sql.without_write_log():
                is_ours = self._sql.execute_write(
                    still_due.values(lease_until=until, due_at=now + ROSTER_REFRESH_INTERVAL)
                )
            if is_ours:
                key = ConversationKey(*connection, row.external, personal=False)
                address = Address(key, row.reference, row.zone)
                leases.append(RosterLease(row.id, address, row.read_at, row.failures or 0, until))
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

    def _build_time_parameters(self) -> dict[str, datetime]:
        """Returns the arguments of `_is_due`.

        If a refresh is scheduled for later than "too_late", the clock must have been set back.
        """
        return {"now": self._sql.now, "too_late": self._sql.now + 2 * ROSTER_REFRESH_INTERVAL}

    def save(self, lease: RosterLease, entrance: ChannelAccess, users: Iterable[str]) -> None:
        """Replaces a channel's roster and ends the lease.

        It stores nothing if another process has taken over the lease. `entrance` has the channel's name, link
        and visibility, and `users` are the platform's ids of its accounts.
        """
        statement = _end_lease(lease).values(read_at=self._sql.now, failures=0)
        # Keep this out of the write log, because most refreshes find nothing new.
        with self._sql.without_write_log():
            row = self._sql.execute(statement.returning(rosters)).first()
        if row is None:
            return
        key = {"conversation_id": lease.conversation_id}
        if lease.read_at is None or read_row(ChannelAccess, row) != entrance:
            self._sql.execute(update(rosters).filter_by(**key).values(**asdict(entrance)))
        old_hashes = {
            row.hash for row in self._sql.rows_by(channel_members.c.conversation_id, lease.conversation_id)
        }
        new_hashes = {hash_account(lease.address.conversation.platform, user) for user in users}
        for change, hashes in (
            (_add_member, new_hashes - old_hashes),
            (_remove_member, old_hashes - new_hashes),
        ):
            self._sql.run_prepared_many(change, [{**key, "hash": digest} for digest in sorted(hashes)])

    def mark_failed(self, lease: RosterLease, wait: timedelta, *, keeps_list: bool) -> None:
        """Ends the lease after a failure, and schedules another attempt after `wait`.

        Unless `keeps_list` is true, it also deletes the stored list of accounts.
        """
        failed = _end_lease(lease).values(failures=lease.failures + 1, due_at=self._sql.now + wait)
        if keeps_list:
            self._sql.execute_write(failed)
            return
        had_lease = self._sql.execute_write(failed.values(read_at=None))
        if had_lease:
            self._sql.execute(delete(channel_members).filter_by(conversation_id=lease.conversation_id))

    def release(self, leases: Iterable[RosterLease]) -> None:
        """Ends unfinished leases and makes their rosters due now, so that another process takes them."""
        for lease in leases:
            self._sql.execute(_end_lease(lease).values(due_at=self._sql.now))

    def list_affected(self, key: ConversationKey) -> Sequence[int]:
        """Returns the ids of the channels that depend on the channel or team `key`.

        Their rosters may change if people join or leave `key`.

        In Teams, a channel's `parent` is the team whose members it may share.
        """
        is_same_or_child = or_(conversations.c.external == key.id, rosters.c.parent == key.id)
        on_connection = matches_connection(conversations, (key.platform, key.tenant))
        query = select(rosters.c.conversation_id).join(conversations).where(on_connection, is_same_or_child)
        return self._sql.execute(query).scalars().all()

    def refresh_soon(self, conversation_id: int) -> None:
        """Schedules an early refresh. The larger the channel, the longer the delay after the last one."""
        read_at = self._sql.execute(
            select(rosters.c.read_at).filter_by(conversation_id=conversation_id)
        ).scalar()
        size = select(func.count()).where(channel_members.c.conversation_id == conversation_id)
        due_at = (read_at or self._sql.now) + REFRESH_DELAY_PER_MEMBER * self._sql.execute(size).scalar_one()
        self.schedule_refresh(conversation_id, due_at)

    def schedule_refresh(self, conversation_id: int, due_at: datetime) -> None:
        """Makes a roster due at `due_at`, unless it is already due earlier."""
        statement = update(rosters).where(
            rosters.c.conversation_id == conversation_id, rosters.c.due_at > due_at
        )
        self._sql.execute(statement.values(due_at=due_at))

    def remove_users(self, conversation_id: int, platform: Platform, users: Iterable[str]) -> None:
        """Removes the accounts that have left a channel. `users` are the platform's ids."""
        rows = [{"conversation_id": conversation_id, "hash": hash_account(platform, user)} for user in users]
        self._sql.run_prepared_many(_remove_member, rows)

    def delete(self, conversation_id: int) -> None:
        """Deletes a roster. It is read again when the channel follows a group and can be reached."""
        for table in (rosters, channel_members):
            self._sql.execute(delete(table).filter_by(conversation_id=conversation_id))

    def erase_member(self, member_id: int) -> None:
        """Removes a member's accounts from all rosters."""
        accounts = self._sql.execute(select(identities).where(identities.c.member_id == member_id))
        self._sql.execute(delete(channel_members).where(has_account_hash(channel_members, accounts)))


def hash_account(platform: str, user: str) -> str:
    return hashlib.sha256(f"{platform}:{user}".encode()).hexdigest()[:24]


def has_account_hash(table: Table, accounts: Iterable[Any]) -> ColumnElement[bool]:
    """SQL condition: the table's `hash` belongs to one of these accounts, which are rows of `identities`."""
    return table.c.hash.in_([hash_account(row.platform, row.external) for row in accounts])


def _end_lease(lease: RosterLease) -> Update:
    """Builds the update that ends a lease. It has no effect if another process holds the lease by now."""
    statement = update(rosters).filter_by(conversation_id=lease.conversation_id, lease_until=lease.until)
    return statement.values(lease_until=None)


def _is_due(now: Any, too_late: Any) -> ColumnElement[bool]:  # noqa: ANN401 - instants, or SQL
    """Returns the SQL condition that a roster is due.

    It is due if its time has come, its lease has expired after a crash, or the clock was set back.
    """
    is_time = is_unleased(now, rosters) & (rosters.c.due_at <= now)
    return or_(is_time, rosters.c.lease_until <= now, rosters.c.due_at > too_late)


def _select_due() -> Select[Any]:
    is_due = or_(rosters.c.due_at.is_(None), _is_due(bindparam("now"), bindparam("too_late")))
    channels = select(conversations, rosters.c.read_at, rosters.c.failures).outerjoin(rosters)
    # `follows` is a group's id. `>= 0` uses the index; `IS NOT NULL` would read every private conversation.
    following = select(conversations.c.id).where(conversations.c.follows >= 0).correlate(None)
    watched = select(rosters.c.conversation_id).correlate(None)
    return channels.where(
        conversations.c.id.in_(following.union_all(watched)), conversations.c.parked == "", is_due
    )


def _select_known_channels() -> Select[Any]:
    channels = select(rosters, conversations.c.platform, conversations.c.tenant).join(conversations)
    is_known = conversations.c.parked == "", rosters.c.read_at.is_not(None)
    return channels.where(conversations.c.follows == bindparam("group_id"), *is_known).order_by(
        conversations.c.id
    )


def _select_open_accounts() -> Select[Any]:
    """Leaves out closed accounts, because Slack may still list an account that was deactivated."""
    accounts = select(identities.c.platform, identities.c.external, identities.c.member_id)
    return accounts.where(is_in_parameter(identities.c.member_id, "members"), is_account_open())


def _select_listed_hashes() -> Select[Any]:
    wanted = (
        is_in_parameter(channel_members.c.conversation_id, "channels"),
        is_in_parameter(channel_members.c.hash, "hashes"),
    )
    return select(channel_members.c.hash).where(*wanted)


def _add_member() -> Insert:
    return insert_into(channel_members).values(
        {c.name: bindparam(c.name) for c in channel_members.primary_key}
    )


def _remove_member() -> Delete:
    return delete(channel_members).where(
        *(column == bindparam(column.name) for column in channel_members.primary_key)
    )
