"""Asks the platforms who is in the channels that follow a group. No answer or message waits for it.

In a club it also looks up the people who are no members yet, so that a secretary can add them.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from typing import TypeVar

from bot import ports
from bot.domain.people.people import IdentityKey
from bot.facts.channel_people import can_add_members_from, is_decided, save_profiles
from bot.facts.channels import warn_if_private
from bot.facts.prompts import replan_prompts
from bot.ports.messenger import Connection
from bot.ports.rosters import (
    MAX_ROSTER_AGE,
    ROSTER_REFRESH_INTERVAL,
    ChannelAccess,
    ProfileReader,
    RosterLease,
    RosterReader,
)
from bot.requests import NO_PROFILE, Hints
from bot.sending.buckets import Bucket
from bot.sending.rate_limits import find_roster_rate
from bot.sending.retrying_store import RetryingStore, log_failure
from bot.sending.sender import LONGEST_CALL

T = TypeVar("T")

log = logging.getLogger("plenary.sending")

RETRY = timedelta(minutes=1)
PAUSES = 3
"""How often one call waits for the platform's limit, so that a long list need not begin again."""
LONGEST_PAUSE = 60.0
LIMITED = (ports.Throttled, ports.Deferred)
MOST_LOOKUPS = 100
"""Profiles that are looked up after one reading. In Slack they take two minutes."""
LOOKUPS_RESUME = timedelta(minutes=5)
"""After this time, lookups go on even if the platform has failed or the process has died."""

Users = Mapping[str, Hints | None]
"""A channel's accounts, each with its profile if the list has one."""


@dataclass(slots=True)
class RosterKeeper:
    """Keeps the stored rosters up to date, with one task for each connection. `monotonic` returns seconds."""

    store: RetryingStore
    messengers: Mapping[Connection, object]
    monotonic: Callable[[], float]
    _tasks: dict[Connection, asyncio.Task[None]] = field(default_factory=dict)
    _buckets: dict[Connection, Bucket] = field(default_factory=dict)

    async def round(self) -> None:
        """Starts to read the rosters that are due, and returns without waiting for a platform."""
        self._tasks = {connection: task for connection, task in self._tasks.items() if not task.done()}
        store = self.store.store
        for connection in await store.read(lambda tx: tx.rosters.list_due_connections()) - self._tasks.keys():
            leases = await store.run(partial(_claim, connection=connection))
            self._tasks[connection] = asyncio.create_task(self._renew_all(leases))

    async def finish(self) -> bool:
        """Waits for the rosters that are being read; returns whether there were any."""
        return bool(await asyncio.gather(*self._tasks.values()))

    async def stop(self) -> None:
        for task in self._tasks.values():
            task.cancel()
        await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def _renew_all(self, leases: Sequence[RosterLease]) -> None:
        try:
            await self._renew_each(leases)
        except asyncio.CancelledError:
            await self.store.store.run(lambda tx: tx.rosters.release(leases))
            raise
        except Exception as error:  # noqa: BLE001 - they are read again when their leases end
            log_failure(log, "reading rosters failed", error)

    async def _renew_each(self, leases: Sequence[RosterLease]) -> None:
        lookups: list[tuple[RosterLease, list[IdentityKey]]] = []
        for number, lease in enumerate(leases):
            try:
                entrance, users = await self._read(lease.address)
            except LIMITED as limit:  # it applies to the other channels too
                await self._give_up(leases[number:], limit)
                return
            except ports.Undelivered as failure:
                await self._give_up([lease], failure)
            else:
                if unknown := await self.store.run(
                    partial(_save, lease=lease, entrance=entrance, users=users)
                ):
                    lookups.append((lease, unknown))
        for lease, unknown in lookups:  # last, because reminders may wait for the rosters
            await self._look_up(lease, unknown)

    async def _look_up(self, lease: RosterLease, unknown: Sequence[IdentityKey]) -> None:
        profiles: dict[IdentityKey, Hints] = {}
        try:
            for key in unknown[:MOST_LOOKUPS]:
                profiles[key] = await self._read_profile(lease.address.connection, key.user)
        except ports.Undelivered as failure:
            log.warning("a profile could not be read", extra={"reason": str(failure)[:200]})
        await self.store.run(partial(_save_lookups, lease=lease, unknown=unknown, profiles=profiles))

    async def _read_profile(self, connection: Connection, user: str) -> Hints:
        reader = self.messengers.get(connection)
        if isinstance(reader, ProfileReader):
            with suppress(ports.Gone, ports.ContentRejected):  # the platform does not show us this account
                return await self._call(connection, partial(reader.read_profile, user))
        return NO_PROFILE

    async def _give_up(self, leases: Sequence[RosterLease], failure: ports.Undelivered) -> None:
        log.warning("a channel's members could not be read", extra={"reason": str(failure)[:200]})
        for lease in leases:
            await self.store.run(partial(_note_failure, lease=lease, failure=failure))

    async def _read(self, address: ports.Address) -> tuple[ChannelAccess, Users]:
        """Reads all pages. Half a list is of no use, because we could not tell who has left."""
        reader = self.messengers.get(address.connection)
        if not isinstance(reader, RosterReader):
            raise ports.Gone("no connection for this tenant")
        entrance = await self._call(address.connection, partial(reader.find_entrance, address))
        users: dict[str, Hints | None] = {}
        cursors: set[str] = set()
        cursor = ""
        while cursor not in cursors:
            cursors.add(cursor)
            page = await self._call(address.connection, partial(reader.list_members, address, cursor))
            users |= {user: page.profiles.get(user) for user in page.users}
            if not page.cursor:
                return entrance, users
            cursor = page.cursor
        raise ports.Uncertain("the pages of a roster repeat")

    async def _call(self, connection: Connection, call: Callable[[], Awaitable[T]]) -> T:
        for _ in range(PAUSES):
            try:
                return await self._call_once(connection, call)
            except LIMITED as limit:
                if limit.seconds > LONGEST_PAUSE:
                    raise
                await asyncio.sleep(limit.seconds)
        return await self._call_once(connection, call)

    async def _call_once(self, connection: Connection, call: Callable[[], Awaitable[T]]) -> T:
        bucket = self._buckets.setdefault(connection, Bucket(find_roster_rate(connection)))
        await asyncio.sleep(min(bucket.find_wait(self.monotonic()), 1 / bucket.rate.per_second))
        bucket.take(self.monotonic())
        with suppress(TimeoutError):
            async with asyncio.timeout(LONGEST_CALL.total_seconds()):
                return await call()
        raise ports.Uncertain("no answer in time")


def _claim(tx: ports.Transaction, connection: Connection) -> Sequence[RosterLease]:
    return tx.rosters.claim(connection)


def _is_outdated(tx: ports.Transaction, lease: RosterLease) -> bool:
    return lease.read_at is None or lease.read_at < tx.now - MAX_ROSTER_AGE


def _save(
    tx: ports.Transaction, lease: RosterLease, entrance: ChannelAccess, users: Users
) -> list[IdentityKey]:
    """Stores a roster, and returns the accounts to look up."""
    was_private = tx.rosters.is_private(lease.conversation_id)
    tx.rosters.save(lease, entrance, users)
    channel = tx.conversations.get_by_id(lease.conversation_id)
    if channel and channel.follows is not None and not was_private:
        warn_if_private(tx, channel.id, channel.follows)
    if _is_outdated(tx, lease):
        replan_prompts(tx)  # reminders may have waited for this list, even if it has not changed
    return _plan_lookups(tx, lease, users) if can_add_members_from(tx, lease.address.conversation) else []


def _plan_lookups(tx: ports.Transaction, lease: RosterLease, users: Users) -> list[IdentityKey]:
    """Stores the profiles that need no lookup, and returns the other accounts, the new ones first."""
    channel_id = lease.conversation_id
    keys = [IdentityKey(*lease.address.connection, user) for user in users]
    times = tx.channel_people.map_lookup_times(channel_id, keys)
    new = [key for key in keys if key not in times]
    due = new + [key for key, at in times.items() if abs(tx.now - at) >= MAX_ROSTER_AGE]
    known = {key: users[key.user] or NO_PROFILE for key in due if users[key.user] or is_decided(tx, key)}
    save_profiles(tx, channel_id, known)
    tx.channel_people.set_lacks_profiles(channel_id, lacks_profiles=any(key not in known for key in new))
    unknown = [key for key in due if key not in known]
    if unknown:
        tx.rosters.schedule_refresh(channel_id, tx.now + LOOKUPS_RESUME)
    return unknown


def _save_lookups(
    tx: ports.Transaction,
    lease: RosterLease,
    unknown: Sequence[IdentityKey],
    profiles: Mapping[IdentityKey, Hints],
) -> None:
    save_profiles(tx, lease.conversation_id, profiles)
    if len(profiles) == len(unknown):
        tx.channel_people.set_lacks_profiles(lease.conversation_id, lacks_profiles=False)
    elif len(profiles) == MOST_LOOKUPS:
        tx.rosters.schedule_refresh(lease.conversation_id, tx.now)


def _note_failure(tx: ports.Transaction, lease: RosterLease, failure: ports.Undelivered) -> None:
    """A recent list outlasts a short outage. After a refusal, the channel reaches nobody."""
    wait = min(RETRY * 2 ** min(lease.failures, 10), ROSTER_REFRESH_INTERVAL)
    if isinstance(failure, LIMITED):
        wait = max(wait, timedelta(seconds=failure.seconds))
    keeps_list = isinstance(failure, (*LIMITED, ports.Uncertain)) and not _is_outdated(tx, lease)
    tx.rosters.mark_failed(lease, wait, keeps_list=keeps_list)
