"""Runs `plenary`, whose hourly backup begins after the signal USR1, and not at ten past the hour."""

import signal

from adapters.program import hourly_backups
from bot.__main__ import main

if __name__ == "__main__":
    hourly_backups.BACKUP_MINUTE = 60
    signal.signal(signal.SIGUSR1, lambda *_: setattr(hourly_backups, "BACKUP_MINUTE", 0))
    main()
