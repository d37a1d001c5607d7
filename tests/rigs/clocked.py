"""Runs `plenary serve` with a clock that tests move with the file CLOCK_OFFSET.

The file contains the clock's offset in seconds, or a time (ISO 8601) at which the clock stands still.
"""

import argparse
import os
from datetime import datetime, timedelta
from pathlib import Path

from adapters.clock import Clock
from adapters.program.logs import configure_logging
from adapters.program.metrics import serve_metrics
from adapters.program.server import run_async
from adapters.program.settings_sources import read_settings
from adapters.program.startup import serve


class FileClock(Clock):
    """Reads its offset from the file each time."""

    def __init__(self, file: Path) -> None:
        self._file = file

    def apply_offset(self, reading: datetime) -> datetime:
        said = self._file.read_text()
        return datetime.fromisoformat(said) if "T" in said else reading + timedelta(seconds=float(said))


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--host")
    parser.add_argument("--port", type=int)
    given = parser.parse_args()
    configure_logging()
    settings = read_settings()
    serve_metrics(settings.metrics)
    run_async(serve(settings, FileClock(Path(os.environ["CLOCK_OFFSET"])), given.host, given.port))


if __name__ == "__main__":
    main()
