"""Runs `plenary` with the clock in the file CLOCK_OFFSET; see tests/rigs/clocked.py."""

import os
from pathlib import Path

from adapters.clock import Clock
from bot.__main__ import main
from tests.rigs.clocked import FileClock

if __name__ == "__main__":
    Clock.apply_offset = FileClock(Path(os.environ["CLOCK_OFFSET"])).apply_offset  # type: ignore[method-assign]
    main()
