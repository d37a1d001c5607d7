"""What is known about the hourly backups, and when that concerns the secretariat."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

MAX_TIME_WITHOUT_BACKUP = timedelta(days=2)
MAX_BACKUP_AGE = timedelta(days=30)
"""An older backup should be deleted, because it keeps the names that have been erased since."""


class BackupFailure(StrEnum):
    NO_ROOM = "no-room"
    OTHER = "other"


class BackupConcern(StrEnum):
    FAILING = "failing"
    """The last attempt has failed."""
    MISSING = "missing"
    """The attempts fail, and there has been no backup for `MAX_TIME_WITHOUT_BACKUP`."""
    TOO_OLD = "too-old"
    """A backup is older than `MAX_BACKUP_AGE`."""


@dataclass(frozen=True, slots=True)
class BackupStatus:
    """The state of the backups after the last attempt to write one."""

    newest_at: datetime | None = None
    """When the newest backup of this database was made."""
    oldest_at: datetime | None = None
    """When the oldest copy of any database on the server was made."""
    failure: BackupFailure | None = None
    failing_since: datetime | None = None

    def list_concerns(self, now: datetime) -> dict[BackupConcern, datetime]:
        """Returns each concern with the time to which it refers, which stays the same while it lasts."""
        concerns = {}
        missing_since = self.newest_at or self.failing_since
        if self.failing_since and missing_since and now - missing_since > MAX_TIME_WITHOUT_BACKUP:
            concerns[BackupConcern.MISSING] = missing_since
        elif self.failing_since:
            concerns[BackupConcern.FAILING] = self.failing_since
        if self.oldest_at and now - self.oldest_at > MAX_BACKUP_AGE:
            concerns[BackupConcern.TOO_OLD] = self.oldest_at
        return concerns
