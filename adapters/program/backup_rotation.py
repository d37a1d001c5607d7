"""Names the backups of a schedule, and deletes the old ones."""

from __future__ import annotations

from datetime import datetime, timedelta
from pathlib import Path

HOURLY = 6
DAILY = 7
ABANDONED_AFTER = timedelta(days=1)
"""A backup that was killed leaves its draft."""

_NAME = f"{'[0-9]' * 8}T{'[0-9]' * 6}Z.plenary"


def name_backup(now: datetime) -> str:
    """`now` is in UTC."""
    return f"{now:%Y%m%dT%H%M%SZ}.plenary"


def delete_old_backups(folder: Path, now: datetime) -> int:
    """Keeps the newest backups, and the last one of each earlier day. Returns how many it has deleted.

    It counts backups instead of comparing their age, so that a server that was off for weeks keeps them.
    Backups from the future stay, and do not count.
    """
    newest = name_backup(now)
    backups = sorted(file for file in folder.glob(_NAME) if file.name <= newest)
    last_by_day = {file.name[:8]: file for file in backups[:-HOURLY] if file.name[:8] != newest[:8]}
    daily = list(last_by_day.values())[-DAILY:]
    old = [file for file in backups[:-HOURLY] if file not in daily]
    drafts = [
        file for file in folder.glob(f".{_NAME}.*") if file.name[1:] < name_backup(now - ABANDONED_AFTER)
    ]
    for file in (*old, *drafts):
        file.unlink(missing_ok=True)
    return len(old)
