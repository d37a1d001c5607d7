"""Runs `make bench`: every measurement of speed and size for which there is a target."""

import argparse
import asyncio
import signal
import sys
import tempfile
from collections.abc import Callable, Coroutine, Sequence
from pathlib import Path
from types import FrameType
from typing import Any

import uvloop

from bench import (
    announcing,
    features,
    files,
    growth,
    hall,
    pages,
    presses,
    private,
    redrawing,
    starting,
    storm,
)
from bench.bench import VOTERS, Bench, Figure, format_table
from bench.processes import ROOT

RESULTS = ROOT / "test-results"

FAMILIES: dict[str, Callable[[Bench], Coroutine[Any, Any, list[Figure]]]] = {
    "slack": presses.measure_slack,
    "teams": presses.measure_teams,
    "postgres": presses.measure_postgres,
    "private": private.measure,
    "storm": storm.measure,
    "announcing": announcing.measure,
    "growth": growth.measure,
    "features": features.measure,
    "redrawing": redrawing.measure,
    "pages": pages.measure,
    "hall": hall.measure,
    "files": files.measure,
    "starting": starting.measure,
}


def main(given: Sequence[str] | None = None) -> None:
    """Prints the figures of each family. Exits with 1 if an answer or a stored row was wrong."""
    arguments = _read_arguments(given)
    if not sys.platform.startswith("linux"):
        sys.exit("make bench reads processor times from /proc, and so runs on Linux only")
    signal.signal(signal.SIGINT, signal.default_int_handler)  # shells start background jobs without it
    signal.signal(signal.SIGTERM, _stop)
    RESULTS.mkdir(exist_ok=True)
    print(f"Median of up to {arguments.rounds} rounds (lowest–highest)")
    for family in arguments.families or FAMILIES:
        with (
            tempfile.TemporaryDirectory(prefix="bench-", dir=RESULTS) as folder,
            asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner,
        ):
            bench = Bench(Path(folder), arguments.rounds, arguments.voters)
            print(format_table(runner.run(FAMILIES[family](bench))), flush=True)


def _stop(number: int, frame: FrameType | None) -> None:  # noqa: ARG001 - signal passes both arguments
    """Acts like Ctrl+C, so that servers and databases stop together with the bench."""
    signal.raise_signal(signal.SIGINT)


def _read_arguments(given: Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench", description=__doc__)
    parser.add_argument("families", nargs="*", choices=[[], *FAMILIES], help="all where none is named")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--voters", type=int, default=VOTERS, help="who press at the same moment")
    return parser.parse_args(given)


if __name__ == "__main__":
    main()
