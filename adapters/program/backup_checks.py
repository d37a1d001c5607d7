"""Checks the backups for `plenary doctor`, and keeps Plenary from starting afresh after a loss."""

import os
import shlex
from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path

from adapters.program.backup_rotation import BackupFile, list_backups
from adapters.program.settings import Settings
from bot.domain.backups import MAX_BACKUP_AGE, MAX_TIME_WITHOUT_BACKUP, BackupFailure, BackupStatus
from bot.service.diagnosis.findings import Problem
from store import DatabaseUnusable, read_origin_id

BACKUPS_NOTE_CODE = "backups"
_REMEDIES_BY_FAILURE = {
    None: "Plenary writes one at ten past each hour while “plenary serve” runs.",
    BackupFailure.NO_ROOM: "Free up disk space: 1 GB must stay free after a backup.",
    BackupFailure.OTHER: "Search the log for “the backup failed”, which says why.",
}


class DatabaseLost(Exception):
    """The database is missing, empty or damaged, and there is a backup to restore."""

    def __init__(self, what: str, remedy: str) -> None:
        super().__init__(f"{what} {remedy}")
        self.what = what
        self.remedy = remedy


def refuse_lost_database(settings: Settings) -> None:
    """Raises `DatabaseLost` if starting would replace a lost database with an empty one."""
    remedy = _describe_restoring(settings)
    if not remedy:
        return
    try:
        if read_origin_id(settings.database):
            return
        what = "The database is missing or empty, but there are backups."
    except DatabaseUnusable as error:
        if settings.sqlite_file is None:  # PostgreSQL may only be down
            raise
        what = str(error)
    raise DatabaseLost(what, remedy)


def _describe_restoring(settings: Settings) -> str:
    """Returns how to restore the newest backup that has content, or "" if there is none."""
    folder = settings.backup_folder
    newest_first = reversed(list_backups(folder)) if folder else ()
    newest = next((backup for backup in newest_first if backup.read_origin_id()), None)
    if newest is None:
        return ""
    return (
        f"To restore the newest backup, from {newest.made_at:%Y-%m-%d %H:%M} UTC, run:\n"
        f"plenary restore {shlex.quote(str(newest.path.absolute()))} --replace\n"
        "If the database has only moved, correct PLENARY_DATA or PLENARY_DATABASE_URL instead. "
        f"To begin a new community, move the backups out of {folder}."
    )


def list_database_copies(settings: Settings) -> list[BackupFile]:
    """Returns the backups in the backup folder and the data folder, and the databases that were replaced."""
    folders = {settings.data.absolute(), (settings.backup_folder or settings.data).absolute()}
    copies = [backup for folder in folders for backup in list_backups(folder)]
    if file := settings.sqlite_file:
        copies += list_backups(file.parent, f"{file.name}.before-*")
    return sorted(copies)


def check_backups(
    settings: Settings, status: BackupStatus, origin_id: str, database_age: timedelta, now: datetime
) -> Iterator[Problem]:
    """Yields the age of the newest backup, as a note if all is well, and each copy that is too old."""
    for copy in list_database_copies(settings):
        if now - copy.made_at > MAX_BACKUP_AGE:
            copy_age = _format_age(now - copy.made_at)
            what = f"{copy.path} is {copy_age} old, and keeps the names that were erased since."
            yield Problem("old-backup", str(copy.path), what, "Delete it, and its copies on other machines.")
    folder = settings.backup_folder
    if folder is None:
        yield Problem(BACKUPS_NOTE_CODE, "backups", "Automatic backups are off (PLENARY_BACKUPS).", remedy="")
        return
    backups = [backup for backup in list_backups(folder) if backup.made_at <= now]
    newest_by_origin = {backup.read_origin_id(): backup for backup in backups}
    newest = newest_by_origin.pop(origin_id, None)
    for other in (backup for other_id, backup in newest_by_origin.items() if other_id):
        what = f"{other.path} is a backup of another database."
        yield Problem(BACKUPS_NOTE_CODE, str(other.path), what, "If you have lost that one, restore it.")
    if newest:
        age = now - newest.made_at
        what = f"The newest backup is {_format_age(age)} old: {newest.path}."
    else:
        age = database_age
        what = f"There is no backup of this database in {folder} yet."
    remedy = _REMEDIES_BY_FAILURE[status.failure]
    # On PostgreSQL, the data folder may not exist before the first start.
    if isinstance(settings.backups, Path) and not _is_usable_folder(folder):
        remedy = "Create it for Plenary's user, or correct PLENARY_BACKUPS."
        yield Problem("no-backup", "backups", f"Plenary cannot write backups to {folder}.", remedy)
    elif status.failure:
        yield Problem("no-backup", "backups", f"The last backup has failed. {what}", remedy)
    elif age > MAX_TIME_WITHOUT_BACKUP:
        yield Problem("no-backup", "backups", what, remedy)
    else:
        yield Problem(BACKUPS_NOTE_CODE, "backups", what, "" if newest else remedy)


def _is_usable_folder(folder: Path) -> bool:
    """Whether Plenary can write to the folder, or can create it."""
    existing = folder if folder.exists() else folder.parent
    return existing.is_dir() and os.access(existing, os.W_OK)


def _format_age(age: timedelta) -> str:
    if age >= timedelta(days=2):
        return f"{age.days} days"
    minutes = age // timedelta(minutes=1)
    if minutes >= 120:
        return f"{minutes // 60} hours"
    return "1 minute" if minutes == 1 else f"{minutes} minutes"
