"""Writes a backup at ten past each hour while the server runs, and tells the secretariat of any trouble.

The ten minutes leave time for an operator's own `plenary backup --rotate` at the full hour. An hour that
already has a backup gets no second one.
"""

import asyncio
import logging
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

from adapters.clock import Clock
from adapters.program.backup_checks import list_database_copies
from adapters.program.backup_rotation import NoRoomForBackup, list_own_backups, rotate_backups
from adapters.program.settings import Settings
from bot.domain.backups import BackupFailure, BackupStatus
from bot.people.cards.backups import warn_about_backups
from bot.ports import Store, Transaction
from bot.ports.viewed_store import ViewedStore
from bot.ports.viewers import COMMON
from store import BackupRefused, DatabaseUnusable, read_origin_id

BACKUP_MINUTE = 10
CHECK_INTERVAL_SECONDS = 5.0
RETRY_DELAY = timedelta(minutes=20)
"""How long until the next attempt, if a backup fails or its replica is killed."""

log = logging.getLogger("plenary.backups")


class _Interrupted(Exception):
    """The server is stopping, so the backup is given up."""


class HourlyBackups:
    """The scheduler repeats `round`. Of several replicas, the first to claim a backup writes it."""

    def __init__(self, store: Store, settings: Settings, folder: Path, clock: Clock) -> None:
        self._store = ViewedStore(store, COMMON)
        self._settings = settings
        self._folder = folder
        self._clock = clock
        self._is_stopping = False

    async def round(self) -> None:
        now = self._clock.now()
        if now.minute < BACKUP_MINUTE or not await self._store.read(lambda tx: tx.backups.is_due()):
            return
        if not await self._store.run(lambda tx: tx.backups.claim(RETRY_DELAY)):
            return
        previous = await self._store.read(lambda tx: tx.backups.get_status())
        try:
            status = await asyncio.to_thread(self._back_up, previous, now)
        except _Interrupted:
            await self._store.run(partial(_save_status, status=previous, next_at=now))
            return
        next_at = now + RETRY_DELAY if status.failure else _find_start_of_hour(now) + timedelta(hours=1)
        await self._store.run(partial(_save_status, status=status, next_at=next_at))

    def interrupt(self) -> None:
        """Ends a running backup at its next step, so that the server need not wait for it."""
        self._is_stopping = True

    def _back_up(self, previous: BackupStatus, now: datetime) -> BackupStatus:
        """Writes this hour's backup unless there is one, and returns the new status."""
        url = self._settings.database
        newest_at = previous.newest_at
        failure = None
        try:
            backups = list_own_backups(self._folder, read_origin_id(url), now)
            newest_at = backups[-1].made_at if backups else None
            if newest_at is None or newest_at < _find_start_of_hour(now):
                rotation = rotate_backups(url, self._folder, now, self._stop_if_interrupted)
                log.info("backup written: %s", rotation.file)
                newest_at = now
        except (BackupRefused, DatabaseUnusable) as error:
            log.error("the backup failed: %s", error)  # noqa: TRY400 - its message says what to do
            failure = BackupFailure.NO_ROOM if isinstance(error, NoRoomForBackup) else BackupFailure.OTHER
        except _Interrupted:
            raise
        except Exception:  # whatever the cause, the secretariat must learn that there is no backup
            log.exception("the backup failed")
            failure = BackupFailure.OTHER
        oldest_at = min((copy.made_at for copy in list_database_copies(self._settings)), default=None)
        failing_since = (previous.failing_since or now) if failure else None
        return BackupStatus(newest_at, oldest_at, failure, failing_since)

    def _stop_if_interrupted(self, _done: int, _total: int) -> None:
        if self._is_stopping:
            raise _Interrupted


def _find_start_of_hour(at: datetime) -> datetime:
    return at.replace(minute=0, second=0, microsecond=0)


def _save_status(tx: Transaction, status: BackupStatus, next_at: datetime) -> None:
    tx.backups.save_status(status, next_at)
    warn_about_backups(tx)
