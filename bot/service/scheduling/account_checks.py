"""Asks the platforms once a day whether the accounts of the community's people are closed."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial

from bot import ports
from bot.domain.people.people import Identity
from bot.facts.addresses import address_account
from bot.people.closed_accounts import note_account
from bot.ports.messenger import AccountReader, Connection
from bot.sending.buckets import Bucket
from bot.sending.rate_limits import find_roster_rate
from bot.sending.retrying_store import RetryingStore, log_failure
from bot.sending.sender import LONGEST_CALL

log = logging.getLogger("plenary.sending")

CHECKED_EVERY = timedelta(days=1)
"""Teams has no event for a closed account, and older Slack apps do not get Slack's."""
RETRY = timedelta(hours=1)
REST = timedelta(minutes=1)
"""How long we do not search again if no account was due."""
BATCH = 20


@dataclass(slots=True)
class AccountChecker:
    """Checks a few accounts at a time, in one task. `monotonic` returns seconds."""

    store: RetryingStore
    messengers: Mapping[Connection, object]
    monotonic: Callable[[], float]
    _task: asyncio.Task[None] | None = None
    _idle_at: datetime | None = None
    _buckets: dict[Connection, Bucket] = field(default_factory=dict)

    async def round(self) -> None:
        """Starts to check the accounts that are due, and returns without waiting for a platform."""
        if self._task and not self._task.done():
            return
        if not any(isinstance(messenger, AccountReader) for messenger in self.messengers.values()):
            return
        if due := await self.store.store.read(self._list_due):
            self._task = asyncio.create_task(self._check_all(due))

    async def finish(self) -> bool:
        """Waits for the accounts that are being checked; returns whether there were any."""
        task, self._task = self._task, None
        if task:
            await task
        return task is not None

    def _list_due(self, tx: ports.Transaction) -> list[tuple[Identity, ports.Address]]:
        if self._idle_at and abs(tx.now - self._idle_at) < REST:
            return []
        accounts = tx.accounts.list_to_check(CHECKED_EVERY, BATCH)
        if not accounts:
            self._idle_at = tx.now
        return [(one, address_account(tx, one, tx.people.member(one.member_id))) for one in accounts]

    async def _check_all(self, due: Sequence[tuple[Identity, ports.Address]]) -> None:
        try:
            for account, address in due:
                await self._check(account, address)
        except Exception as error:  # noqa: BLE001 - they are still due
            log_failure(log, "storing what a platform said failed", error)

    async def _check(self, account: Identity, address: ports.Address) -> None:
        """Only a clear answer changes an account, so that a removed app or an outage closes none."""
        is_closed, wait = None, CHECKED_EVERY
        try:
            is_closed = await self._ask(address)
        except (ports.Throttled, ports.Deferred, ports.Uncertain, TimeoutError):
            wait = RETRY
        except ports.Undelivered as refusal:
            log.debug("an account could not be checked", extra={"reason": str(refusal)[:200]})
        except Exception as error:  # noqa: BLE001 - one account must not hold up the others
            log_failure(log, "checking an account failed", error)
        await self.store.run(partial(_save, account=account, is_closed=is_closed, wait=wait))

    async def _ask(self, address: ports.Address) -> bool:
        reader = self.messengers.get(address.connection)
        if not isinstance(reader, AccountReader):
            raise ports.Gone("no connection for this tenant")
        bucket = self._buckets.setdefault(address.connection, Bucket(find_roster_rate(address.connection)))
        await asyncio.sleep(min(bucket.find_wait(self.monotonic()), 1 / bucket.rate.per_second))
        bucket.take(self.monotonic())
        async with asyncio.timeout(LONGEST_CALL.total_seconds()):
            return await reader.is_closed(address)


def _save(tx: ports.Transaction, account: Identity, is_closed: bool | None, wait: timedelta) -> None:
    tx.accounts.plan_check(account.id, tx.now + wait)
    if is_closed is not None:
        note_account(tx, account.key, is_closed=is_closed)
