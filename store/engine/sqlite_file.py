"""The file of a SQLite database: one process writes it, and only its owner reads it."""

from __future__ import annotations

import fcntl
import os
import resource
import stat
from contextlib import suppress
from pathlib import Path


def keep_private(path: Path) -> None:
    """Creates a SQLite file that only its owner can read, and protects one that everybody could read."""
    with suppress(OSError):  # SQLite has a better error message
        os.close(os.open(path, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600))
    for file in (path, *(path.with_name(f"{path.name}{end}") for end in ("-wal", "-shm"))):
        with suppress(OSError):
            if stat.S_IMODE(file.stat().st_mode) & 0o007:
                file.chmod(0o600)


class StoreInUse(Exception):
    """Another process writes to this database."""

    def __init__(self, database: Path, pid: str) -> None:
        super().__init__(
            f"{database} is in use by process {pid or 'unknown'}. "
            "Only one process can write to a SQLite database, so stop that process first."
        )
        self.pid = pid


class ProcessLock:
    """A lock that lasts until it is released or the process ends."""

    def __init__(self, database: Path) -> None:
        path = database.with_name(database.name + ".lock")
        self._file = os.open(path, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600)
        try:
            fcntl.flock(self._file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            pid = os.read(self._file, 32).decode(errors="replace").strip()
            os.close(self._file)
            raise StoreInUse(database, pid) from None
        os.ftruncate(self._file, 0)
        os.write(self._file, f"{os.getpid()}\n".encode())

    def release(self) -> None:
        """Releases the lock. The file stays, because two processes could hold a lock if it were deleted."""
        os.close(self._file)


def read_file_limit(database: Path) -> int | None:
    """The file size limit of the process that has opened this SQLite database, in bytes.

    Without such a process it is our own limit. None means that there is no limit.
    """
    limit, _ = resource.getrlimit(resource.RLIMIT_FSIZE)
    with suppress(OSError, ValueError, AttributeError):  # only Linux knows the limits of others
        pid = int(database.with_name(f"{database.name}.lock").read_text())
        limit, _ = resource.prlimit(pid, resource.RLIMIT_FSIZE)
    return None if limit == resource.RLIM_INFINITY else limit
