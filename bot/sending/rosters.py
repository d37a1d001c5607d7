"""Fetches rosters in the background: the lists of who is in each channel that follows a group.

No reply or message waits for these calls. A roster is leased while it is read, so only one replica stores it.
A connection is a Slack workspace or a Teams tenant.

In a club (a community whose members are people, not organisations), this module also looks up the profiles of
the people in a channel who are not members yet, so that a secretary can add them. A profile (`Hints`) is what
the platform says about an account, such as its name and email address. An `IdentityKey` identifies an
account.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial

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
from bot.privacy.channels import check_linked_channel
from bot.requests import NO_PROFILE, Hints
from bot.sending.buckets import TokenBucket
from bot.sending.rate_limits import find_roster_rate
from bot.sending.retrying_store import RetryingStore, log_failure
from bot.sending.sender import CALL_TIMEOUT

log = logging.getLogger("plenary.sending")

FIRST_RETRY_DELAY = timedelta(minutes=1)
"""The delay after a failed reading. It doubles with each further failure."""
MAX_RATE_LIMIT_RETRIES = 3
"""How often one call waits out a rate limit, so that a long roster need not be read from the start again."""
MAX_PAUSE_SECONDS = 60.0
"""If the platform asks for a longer pause, the call fails instead of waiting."""
RATE_LIMIT_ERRORS = (ports.Throttled, ports.Deferred)
MAX_PROFILE_LOOKUPS = 100
"""How many profiles are looked up after one reading of a roster. In Slack, that takes two minutes."""
LOOKUP_RESUME_DELAY = timedelta(minutes=5)
"""Unfinished lookups continue after this time, even if the platform has failed or the process has died."""

Users = Mapping[str, Hints | None]
"""A channel's accounts by the platform's user id, each with its profile if the roster includes one."""


@dataclass(slots=True)
class RosterKeeper:
    """Keeps the stored rosters up to date, with one task for each connection. `monotonic` returns seconds."""

    store: RetryingStore
    messengers: Mapping[Connection, object]
    monotonic: Callable[[], float]
    _tasks: dict[Connection, asyncio.Task[None]] = field(default_factory=dict)
    _buckets: dict[Connection, TokenBucket] = field(default_factory=dict)

    async def round(self) -> None:
        """Starts to read the rosters that are due, and returns without waiting for a platform."""
        self._tasks = {connection: task for connection, task in self._tasks.items() if not task.done()}
        store = self.store.store  # the plain store, without retries
        due_connections = await store.read(lambda tx: tx.rosters.list_due_connections())
        for connection in due_connections - self._tasks.keys():
            leases = await store.run(partial(_claim, connection=connection))
            self._tasks[connection] = asyncio.create_task(self._renew_in_background(leases))

    async def finish(self) -> bool:
        """Waits for the rosters that are being read; returns whether there were any."""
        return bool(await asyncio.gather(*self._tasks.values()))

    async def stop(self) -> None:
        for task in self._tasks.values():
            task.cancel()
        await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def _renew_in_background(self, leases: Sequence[RosterLease]) -> None:
        """Runs `_renew_each` as a task: logs a failure, and releases the leases if the task is cancelled."""
        try:
            await self._renew_each(leases)
        except asyncio.CancelledError:
            await self.store.store.run(lambda tx: tx.rosters.release(leases))
            raise
        except Exception as error:  # noqa: BLE001 - they are read again when their leases end
            log_failure(log, "reading rosters failed", error)

    async def _renew_each(self, leases: Sequence[RosterLease]) -> None:
        """Reads and stores each roster, and then looks up the missing profiles."""
        lookups: list[tuple[RosterLease, list[IdentityKey]]] = []
        for index, lease in enumerate(leases):
            try:
                details, users = await self._read_roster(lease.address)
            except RATE_LIMIT_ERRORS as limit:  # it applies to the other channels too
                await self._give_up(leases[index:], limit)
                return
            except ports.Undelivered as failure:
                await self._give_up([lease], failure)
            else:
                save = partial(_save_roster, lease=lease, details=details, users=users)
                unknown_accounts = await self.store.run(save)
                if unknown_accounts:
                    lookups.append((lease, unknown_accounts))
        # The lookups come last, because reminders that skip the people in a channel may wait for the rosters.
        for lease, unknown_accounts in lookups:
            await self._look_up_profiles(lease, unknown_accounts)

    async def _look_up_profiles(self, lease: RosterLease, unknown_accounts: Sequence[IdentityKey]) -> None:
        profiles: dict[IdentityKey, Hints] = {}
        try:
            for key in unknown_accounts[:MAX_PROFILE_LOOKUPS]:
                profiles[key] = await self._read_profile(lease.address.connection, key.user)
        except ports.Undelivered as failure:
            log.warning("a profile could not be read", extra={"reason": str(failure)[:200]})
        await self.store.run(
            partial(_save_lookups, lease=lease, unknown_accounts=unknown_accounts, profiles=profiles)
        )

    async def _read_profile(self, connection: Connection, user: str) -> Hints:
        reader = self.messengers.get(connection)
        # Not every messenger can read profiles. `NO_PROFILE` is an empty one.
        if isinstance(reader, ProfileReader):
            with suppress(ports.Gone, ports.ContentRejected):  # the platform does not show us this account
                return await self._call_with_retries(connection, partial(reader.read_profile, user))
        return NO_PROFILE

    async def _give_up(self, leases: Sequence[RosterLease], failure: ports.Undelivered) -> None:
        """Records the failure for each of these rosters, so that they are read again later."""
        log.warning("a channel's members could not be read", extra={"reason": str(failure)[:200]})
        for lease in leases:
            await self.store.run(partial(_note_failure, lease=lease, failure=failure))

    async def _read_roster(self, address: ports.Address) -> tuple[ChannelAccess, Users]:
        """Returns the channel's details (name, link, privacy) and all pages of its roster.

        A partial roster is useless, because it would not show who has left.
        """
        reader = self.messengers.get(address.connection)
        if not isinstance(reader, RosterReader):
            raise ports.Gone("no connection for this tenant")
        details = await self._call_with_retries(address.connection, partial(reader.find_entrance, address))
        users: dict[str, Hints | None] = {}
        seen_cursors: set[str] = set()
        cursor = ""
        while cursor not in seen_cursors:
            seen_cursors.add(cursor)
            page = await self._call_with_retries(
                address.connection, partial(reader.list_members, address, cursor)
            )
            users |= {user: page.profiles.get(user) for user in page.users}
            if not page.cursor:
                return details, users
            cursor = page.cursor
        raise ports.Uncertain("the pages of a roster repeat")

    async def _call_with_retries[T](self, connection: Connection, call: Callable[[], Awaitable[T]]) -> T:
        for _ in range(MAX_RATE_LIMIT_RETRIES):
            try:
                return await self._call_once(connection, call)
            except RATE_LIMIT_ERRORS as limit:
                if limit.seconds > MAX_PAUSE_SECONDS:
                    raise
                await asyncio.sleep(limit.seconds)
        return await self._call_once(connection, call)

    async def _call_once[T](self, connection: Connection, call: Callable[[], Awaitable[T]]) -> T:
        """Calls the platform within the rate for rosters. Raises `Uncertain` after a timeout."""
        bucket = self._buckets.setdefault(connection, TokenBucket(find_roster_rate(connection)))
        seconds_per_call = 1 / bucket.rate.per_second
        await asyncio.sleep(min(bucket.find_wait(self.monotonic()), seconds_per_call))
        bucket.take(self.monotonic())
        with suppress(TimeoutError):
            async with asyncio.timeout(CALL_TIMEOUT.total_seconds()):
                return await call()
        raise ports.Uncertain("no answer in time")


def _claim(tx: ports.Transaction, connection: Connection) -> Sequence[RosterLease]:
    return tx.rosters.claim(connection)


def _is_outdated(tx: ports.Transaction, lease: RosterLease) -> bool:
    """Whether the roster had never been read, or was too old, when it was leased."""
    return lease.read_at is None or lease.read_at < tx.now - MAX_ROSTER_AGE


def _save_roster(
    tx: ports.Transaction, lease: RosterLease, details: ChannelAccess, users: Users
) -> list[IdentityKey]:
    """Stores a roster, and returns the accounts whose profiles must be looked up."""
    was_private = tx.rosters.is_private(lease.conversation_id)
    tx.rosters.save(lease, details, users)
    channel = tx.conversations.get_by_id(lease.conversation_id)
    # `follows` is the id of the channel's group. If the channel turns out to be private and the group is
    # not, it gets a warning that all members can read what it posts to that group.
    if channel and channel.follows is not None and not was_private:
        warn_if_private(tx, channel.id, group_id=channel.follows)
    if channel:
        check_linked_channel(tx, channel, is_public=details.is_open)
    if _is_outdated(tx, lease):
        replan_prompts(tx)  # reminders may have waited for this roster, even if it has not changed
    # Profiles are only needed in a club, and only for the channels of an admitted workspace.
    if not can_add_members_from(tx, lease.address.conversation):
        return []
    return _plan_lookups(tx, lease, users)


def _plan_lookups(tx: ports.Transaction, lease: RosterLease, users: Users) -> list[IdentityKey]:
    """Stores the profiles that need no lookup, and returns the other accounts, the new ones first.

    An account is due if it was never looked up, or long ago. It needs no lookup if the roster includes its
    profile, or if it `is_decided`: its owner is a member, was one, or was left out when people were added.
    """
    channel_id = lease.conversation_id
    keys = [IdentityKey(*lease.address.connection, user) for user in users]
    lookup_times = tx.channel_people.map_lookup_times(channel_id, keys)
    new_accounts = [key for key in keys if key not in lookup_times]
    stale_accounts = [key for key, at in lookup_times.items() if abs(tx.now - at) >= MAX_ROSTER_AGE]
    due_accounts = new_accounts + stale_accounts
    known_profiles = {
        key: users[key.user] or NO_PROFILE for key in due_accounts if users[key.user] or is_decided(tx, key)
    }
    save_profiles(tx, channel_id, known_profiles)
    tx.channel_people.set_lacks_profiles(
        channel_id, lacks_profiles=any(key not in known_profiles for key in new_accounts)
    )
    unknown_accounts = [key for key in due_accounts if key not in known_profiles]
    if unknown_accounts:
        tx.rosters.schedule_refresh(channel_id, tx.now + LOOKUP_RESUME_DELAY)
    return unknown_accounts


def _save_lookups(
    tx: ports.Transaction,
    lease: RosterLease,
    unknown_accounts: Sequence[IdentityKey],
    profiles: Mapping[IdentityKey, Hints],
) -> None:
    """Stores the profiles.

    If `MAX_PROFILE_LOOKUPS` has cut the lookups short, the next reading is due at once.
    """
    save_profiles(tx, lease.conversation_id, profiles)
    if len(profiles) == len(unknown_accounts):
        tx.channel_people.set_lacks_profiles(lease.conversation_id, lacks_profiles=False)
    elif len(profiles) == MAX_PROFILE_LOOKUPS:
        tx.rosters.schedule_refresh(lease.conversation_id, tx.now)


def _note_failure(tx: ports.Transaction, lease: RosterLease, failure: ports.Undelivered) -> None:
    """Schedules a retry with exponential backoff.

    A recent roster is kept during an outage, which is a rate limit or a call without a clear answer. If the
    platform has refused the call, the roster is dropped, because the channel then reaches nobody.
    """
    wait = min(FIRST_RETRY_DELAY * 2 ** min(lease.failures, 10), ROSTER_REFRESH_INTERVAL)
    if isinstance(failure, RATE_LIMIT_ERRORS):
        wait = max(wait, timedelta(seconds=failure.seconds))
    is_outage = isinstance(failure, (*RATE_LIMIT_ERRORS, ports.Uncertain))
    keeps_list = is_outage and not _is_outdated(tx, lease)
    tx.rosters.mark_failed(lease, wait, keeps_list=keeps_list)
