"""Opens the database for the bot and for maintenance, and detects backups and older copies.

Running on outdated data would repeat messages and reuse ids. A backup is therefore refused until
`plenary restore` has begun a new epoch, which is a numbered period between two restores. An older copy that
was put in place of the database is detected by `highwater`, which keeps the highest ids outside the database.
"""

import logging
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

from adapters.clock import Clock
from adapters.formats import community
from adapters.program import highwater
from adapters.program.backup_checks import refuse_lost_database
from adapters.program.settings import Settings
from bot.ports import Store, Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.votes.restoring import RestoreSummary
from store import open_store

log = logging.getLogger("plenary")


class BackupNotRestored(Exception):
    """The database is a backup that was not restored with `plenary restore`."""

    def __init__(self) -> None:
        super().__init__(
            "This database is a backup. Using it directly would resend old messages and apply button "
            "presses to the wrong votes. Move it elsewhere and run “plenary restore” on it."
        )


@asynccontextmanager
async def open_checked_store(
    settings: Settings, clock: Clock, *, is_restoring: bool = False, is_demo: bool = False
) -> AsyncIterator[Store]:
    """Opens and migrates the store, and closes it at the end of the block.

    Unless `is_restoring`, it raises `BackupNotRestored` for a backup, and `DatabaseLost` instead of replacing
    a lost database with an empty one. An older copy of the database is treated like a restored backup.

    While the store is open, its highest ids are saved regularly in the keys folder. The demo neither checks
    nor saves these ids, because its messages go nowhere and its story needs fixed ids. Its store is
    `inline`: it runs all work at once, without threads.
    """
    if not (is_restoring or is_demo):
        refuse_lost_database(settings)
    settings.data.mkdir(mode=0o700, parents=True, exist_ok=True)
    store = open_store(
        settings.database, parse=community.read_stored_community, clock=clock.apply_offset, inline=is_demo
    )
    try:
        # A backup contains the time at which it was made. That time is “pending” until the restore.
        is_backup = bool(await store.read(lambda tx: tx.epochs.find_pending_backup_time()))
        if is_backup and not is_restoring:
            raise BackupNotRestored
        if is_restoring or is_demo:
            yield store
            return
        # This skips the ids that are already used, and returns a summary only if the database is an older
        # copy.
        if restored := await highwater.continue_numbering(store, settings.keys_folder):
            warning = describe_restored(restored, "The database was replaced with an older copy from")
            log.warning("%s", warning)
        async with highwater.save_marks_regularly(store, settings.keys_folder):
            yield store
    finally:
        await store.close()


async def run_in_store[T](settings: Settings, work: Callable[[Transaction], T]) -> T:
    """Opens the store, runs `work` in one write transaction, and closes the store."""
    async with open_checked_store(settings, Clock()) as store:
        return await store.run(viewed_by(EVERYTHING, work))


async def read_from_store[T](settings: Settings, work: Callable[[Transaction], T]) -> T:
    """Runs `work` on a read-only store, which is possible while the bot is running."""
    store = open_store(
        settings.database, parse=community.read_stored_community, clock=Clock().apply_offset, read_only=True
    )
    try:
        return await store.read(viewed_by(EVERYTHING, work))
    finally:
        await store.close()


def describe_restored(restored: RestoreSummary, intro: str) -> str:
    """Tells the operator the consequences of a restore.

    `intro` begins the first sentence and is followed by the backup's time: “Restored the backup from”.
    """
    epoch = restored.epoch
    lines = [f"{intro} {epoch.backed_up_at:%Y-%m-%d %H:%M} UTC; epoch {epoch.number} begins."]
    if restored.suspended:
        numbers = ", ".join(map(str, restored.suspended))
        lines.append(
            f"These votes are suspended until someone who can open them sends “resume” or “void”: {numbers}."
        )
    if restored.held_back:
        count = restored.held_back
        lines.append(
            f"Reminders held back because they may already have been sent: {count}. See “plenary doctor”."
        )
    lines.append(
        "Everything after that time is missing, including ballots, roles and departures. "
        "Tell the secretariat."
    )
    return "\n".join(lines)
