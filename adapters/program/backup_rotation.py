"""Writes backups into a folder and deletes the old ones, for the server and for `plenary backup --rotate`.

A backup is named after its time, such as `20270131T140000Z.plenary`. Nothing deletes a file with another
name, one that cannot be read, or a backup of another database. A database and its backups have the same
`origin_id`, which is "" while the database is empty.
"""

import shutil
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

from store import BackupRefused, DatabaseUnusable, back_up, estimate_backup_size, read_origin_id
from store.engine.backup import Backup
from store.engine.copying import ProgressCallback

HOURLY_BACKUPS_KEPT = 6
DAILY_BACKUPS_KEPT = 7
BACKUPS_ALWAYS_KEPT = 2
"""The newest backups that stay even if the disk is nearly full."""
RESERVED_BYTES = 1024**3
"""The disk space that must stay free after a backup."""
ABANDONED_AFTER = timedelta(hours=1)
"""The age at which a backup's temporary file is deleted. A backup that is killed leaves this file behind."""

_NAME_FORMAT = "%Y%m%dT%H%M%SZ.plenary"
_NAME_GLOB = f"{'[0-9]' * 8}T{'[0-9]' * 6}Z.plenary"


class NoRoomForBackup(BackupRefused):
    def __init__(self, folder: Path, missing_bytes: int) -> None:
        super().__init__(
            f"The disk that contains {folder} needs {missing_bytes // 1_000_000 + 1} MB more for a backup, "
            "because 1 GB must stay free. Free up space, or use another disk."
        )


@dataclass(frozen=True, slots=True, order=True)
class BackupFile:
    made_at: datetime
    path: Path

    def read_origin_id(self) -> str | None:
        """Returns None if the file is damaged."""
        with suppress(DatabaseUnusable):
            return read_origin_id(self.path)
        return None


@dataclass(frozen=True, slots=True)
class Rotation:
    """What `rotate_backups` has done."""

    file: Path
    backup: Backup
    deleted_count: int


def format_backup_name(now: datetime) -> str:
    """Returns the file name for a backup made at `now`, which must be in UTC."""
    return now.strftime(_NAME_FORMAT)


def list_backups(folder: Path, pattern: str = "*.plenary") -> list[BackupFile]:
    """Returns the files that match, oldest first. One without a time in its name is as old as its content."""
    backups = []
    for path in folder.glob(pattern):
        with suppress(FileNotFoundError):  # another process has just deleted it
            backups.append(BackupFile(_read_time(path), path))
    return sorted(backups)


def _read_time(path: Path) -> datetime:
    try:
        return datetime.strptime(path.name, _NAME_FORMAT).replace(tzinfo=UTC)
    except ValueError:
        return datetime.fromtimestamp(path.stat().st_mtime, UTC)


def list_own_backups(folder: Path, origin_id: str, now: datetime) -> list[BackupFile]:
    """Returns the backups that are rotated, oldest first. Those with a date in the future are left out."""
    backups = (backup for backup in list_backups(folder, _NAME_GLOB) if backup.made_at <= now)
    # The backup of an empty database may be from this one's first hour, and has nothing to lose.
    return [backup for backup in backups if backup.read_origin_id() in (origin_id, "")]


def rotate_backups(url: str, folder: Path, now: datetime, progress: ProgressCallback) -> Rotation:
    """Makes room, writes a backup of the database at `url`, and then deletes the old ones.

    Raises `BackupRefused`, or `DatabaseUnusable`.
    """
    try:
        folder.mkdir(mode=0o700, exist_ok=True)
        origin_id = read_origin_id(url)
        _delete_abandoned_files(folder, now)
        deleted_count = _make_room(
            folder, list_own_backups(folder, origin_id, now), estimate_backup_size(url)
        )
        file = folder / format_backup_name(now)
        backup = back_up(url, file, progress)
        deleted_count += delete_old_backups(folder, now, origin_id)
    except OSError as error:
        raise BackupRefused(f"{folder} cannot be used as a backup folder: {error.strerror}.") from None
    return Rotation(file, backup, deleted_count)


def _delete_abandoned_files(folder: Path, now: datetime) -> None:
    # A temporary file has the name of its backup, with a dot before it and a suffix after it.
    cutoff_name = format_backup_name(now - ABANDONED_AFTER)
    for file in folder.glob(f".{_NAME_GLOB}.*"):
        if file.name.removeprefix(".") < cutoff_name:
            file.unlink(missing_ok=True)


def _make_room(folder: Path, backups: list[BackupFile], size: int) -> int:
    """Deletes the oldest backups until one of this size fits, and returns how many it has deleted."""
    expendable = backups[:-BACKUPS_ALWAYS_KEPT]
    deleted_count = 0
    while (missing_bytes := size + RESERVED_BYTES - shutil.disk_usage(folder).free) > 0:
        if deleted_count == len(expendable):
            raise NoRoomForBackup(folder, missing_bytes)
        expendable[deleted_count].path.unlink(missing_ok=True)
        deleted_count += 1
    return deleted_count


def delete_old_backups(folder: Path, now: datetime, origin_id: str = "") -> int:
    """Deletes a database's old backups, and returns how many.

    It keeps the newest backups and, of the others, the last one of each recent day before today. It counts
    backups instead of comparing their age, so that a server that was off for weeks keeps them.
    """
    earlier_backups = list_own_backups(folder, origin_id, now)[:-HOURLY_BACKUPS_KEPT]
    last_by_day = {backup.made_at.date(): backup for backup in earlier_backups}
    last_by_day.pop(now.date(), None)
    daily_backups = list(last_by_day.values())[-DAILY_BACKUPS_KEPT:]
    old_backups = [backup for backup in earlier_backups if backup not in daily_backups]
    for backup in old_backups:
        backup.path.unlink(missing_ok=True)
    return len(old_backups)
