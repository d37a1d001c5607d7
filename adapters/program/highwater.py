"""Makes sure that no number is given twice, whatever copy of the database is used.

The highest numbers are stored next to the keys of sealed votes, which no backup contains.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from adapters.program import mark_files
from adapters.program.scheduler import Scheduler
from adapters.text.catalogues import load_speeches
from bot.domain.high_water import find_highest, is_older, list_forgotten
from bot.people import leaving
from bot.ports import Store
from bot.service.erasure import forget_due
from bot.votes.commands.restoring import Restored, adopt_copy

NOTE_EVERY = 1.0
"""Seconds between two notes. A new epoch skips many more numbers than are used in this time."""
LONGEST_NOTE = 5.0
"""Seconds after which a note counts as failed."""
NOT_KNOWN = (
    "If an older copy of the database was put in place, nobody can tell, and numbers may be given twice."
)

log = logging.getLogger("plenary")


async def continue_numbering(store: Store, folder: Path) -> Restored | None:
    """Continues after the highest number that was ever given. An older copy of the database begins an epoch.

    Without a note, an older copy cannot be recognised. That is logged, but the bot starts.
    """
    # The notes first, because they may grow while the database is read.
    marks = await asyncio.to_thread(mark_files.read_marks, folder)
    reached = await store.read(lambda tx: tx.epochs.read_progress())
    for file in marks.unreadable:
        log.warning("%s cannot be read. %s", file, NOT_KNOWN)
    if reached.entries and not marks.known and not marks.unreadable:
        log.warning("No numbers are noted in %s yet. %s", folder, NOT_KNOWN)
    before, given = marks.known.get(reached.life), find_highest(marks.known.values())
    if before and is_older(reached, before):
        adopted = await store.run(lambda tx: adopt_copy(tx, before, given))
        await forget_again(store, folder)
        return adopted
    least = before.numbers if before else given
    if any(number > reached.numbers.get(name, 0) for name, number in least.items()):
        await store.run(lambda tx: tx.epochs.skip_numbers(least))
    return None


async def forget_again(store: Store, folder: Path) -> None:
    """Erases people again who are still in a copy or backup."""
    marks = await asyncio.to_thread(mark_files.read_marks, folder)
    reached = await store.read(lambda tx: tx.epochs.read_progress())
    gone = list_forgotten(marks.known.values(), reached.birth)
    if await store.run(lambda tx: leaving.reschedule_erased(tx, gone)):
        await forget_due(store, load_speeches(), "")


@asynccontextmanager
async def note_progress(store: Store, folder: Path) -> AsyncIterator[None]:
    """Stores the database's highest numbers regularly, and once more at the end of the block."""
    has_failed = False

    async def note() -> None:
        nonlocal has_failed
        try:
            async with asyncio.timeout(LONGEST_NOTE):
                reached = await store.read(lambda tx: tx.epochs.read_progress())
                if reached.entries:
                    await asyncio.to_thread(mark_files.raise_mark, folder, reached)
            has_failed = False
        except Exception as error:  # noqa: BLE001 - whatever it is, the next note comes in a second
            if not has_failed:
                log.warning("the numbers that were given cannot be noted in %s: %r", folder, error)
            has_failed = True

    scheduler = Scheduler()
    scheduler.repeat(note, NOTE_EVERY)
    scheduler.start()
    try:
        yield
    finally:
        await scheduler.stop()
        await note()
