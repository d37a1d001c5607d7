"""Opens the database for the bot and for maintenance, and recognises backups and older copies."""

from __future__ import annotations

import logging
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import TypeVar

from adapters.clock import Clock
from adapters.formats import community
from adapters.program import highwater
from adapters.program.settings import Settings
from bot.ports import Store, Transaction
from bot.votes.restoring import RestoreSummary
from store import open_store

T = TypeVar("T")
log = logging.getLogger("plenary")


class NotRestored(Exception):
    """The database is a backup that was not restored with `plenary restore`."""

    def __init__(self) -> None:
        super().__init__(
            "This database is a backup. Using it directly would resend old messages and apply button "
            "presses to the wrong votes. Move it elsewhere and run “plenary restore” on it."
        )


@asynccontextmanager
async def open_checked_store(
    settings: Settings, clock: Clock, *, restoring: bool = False, staged: bool = False
) -> AsyncIterator[Store]:
    """The migrated store, closed at the end. Refuses a backup unless `restoring` it.

    An older copy of the database is treated like a restored backup. For a demonstration nothing is noted,
    because its messages go nowhere and its story needs fixed numbers.
    """
    settings.data.mkdir(mode=0o700, parents=True, exist_ok=True)
    store = open_store(
        settings.database, parse=community.read_stored_community, clock=clock.apply_offset, inline=staged
    )
    try:
        if await store.read(lambda tx: tx.epochs.find_pending_backup_time()) and not restoring:
            raise NotRestored
        if restoring or staged:
            yield store
            return
        if restored := await highwater.continue_numbering(store, settings.keys_folder):
            log.warning(
                "%s", describe_restored(restored, "The database was replaced with an older copy from")
            )
        async with highwater.keep_marking(store, settings.keys_folder):
            yield store
    finally:
        await store.close()


async def run_in_store(settings: Settings, work: Callable[[Transaction], T]) -> T:
    async with open_checked_store(settings, Clock()) as store:
        return await store.run(work)


async def read_from_store(settings: Settings, work: Callable[[Transaction], T]) -> T:
    """Reads something while the bot may be running."""
    store = open_store(
        settings.database, parse=community.read_stored_community, clock=Clock().apply_offset, read_only=True
    )
    try:
        return await store.read(work)
    finally:
        await store.close()


def describe_restored(restored: RestoreSummary, what: str) -> str:
    epoch = restored.epoch
    lines = [f"{what} {epoch.backed_up_at:%Y-%m-%d %H:%M} UTC; epoch {epoch.number} begins."]
    if restored.suspended:
        numbers = ", ".join(map(str, restored.suspended))
        lines.append(
            f"These votes are suspended until someone who can open them sends “resume” or “void”: {numbers}."
        )
    if restored.held_back:
        number = restored.held_back
        lines.append(
            f"Reminders held back because they may already have been sent: {number}. See “plenary doctor”."
        )
    lines.append(
        "Everything after that time is missing, including ballots, roles and departures. "
        "Tell the secretariat."
    )
    return "\n".join(lines)
