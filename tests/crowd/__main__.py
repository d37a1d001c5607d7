"""Lets crowds live half a year each: `make crowd SEED=1 RUNS=20`. Ends with code 1 after a new breach."""

from __future__ import annotations

import argparse
import gc
import os
import sys
from collections import Counter
from collections.abc import Collection, Sequence
from concurrent.futures import ProcessPoolExecutor
from datetime import timedelta

from bot.prompts.kinds import KINDS
from tests.crowd import known
from tests.crowd.judge import Breach
from tests.crowd.life import Life, Plan, live
from tests.crowd.story import shorten, tell
from tests.rigs.office import REGISTRY


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.crowd", description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--runs", type=int, default=1)
    parser.add_argument("--days", type=int, default=182, help="the length of a run")
    parser.add_argument("--seconds", type=float, default=120, help="to shorten each story; 0 tells none")
    parser.add_argument("--tell", default="", metavar="WORDS", help="tell these breaches, also if listed")
    return parser.parse_args()


def print_reach(what: str, reached: Collection[str], everything: Collection[str]) -> None:
    missed = sorted({*everything} - {*reached})
    count = len(everything) - len(missed)
    print(f"\n{what}: {count} of {len(everything)} ({100 * count // len(everything)} %).")
    print(f"Not reached: {', '.join(missed) or 'none'}")


def print_listed(breaches: Collection[Breach]) -> None:
    met = Counter(map(known.find_entry, breaches))
    print("\nKnown breaches, with the number of different ones that were met:")
    for pattern, issue in known.KNOWN.items():
        print(f"{met[pattern]:5}  issue {issue}, {pattern}")


def find_earliest(lives: Sequence[Life]) -> dict[Breach, Life]:
    """Each breach with the run that came to it soonest, because that is the quickest to shorten."""
    pairs = [(breach, life) for life in lives for breach in life.breaches]
    earliest: dict[Breach, Life] = {}
    for breach, life in sorted(pairs, key=lambda pair: (pair[1].plan.has_stand_ins, pair[0].move)):
        earliest.setdefault(breach, life)
    return earliest


def main() -> int:
    options = read_options()
    gc.freeze()
    gc.set_threshold(50_000)
    plans = [Plan(options.seed + run, timedelta(days=options.days)) for run in range(options.runs)]
    lives = []
    with ProcessPoolExecutor(min(len(plans), os.cpu_count() or 1)) as pool:
        for life in pool.map(live, plans):
            lives.append(life)
            new = sum(not known.find_entry(breach) for breach in life.breaches)
            print(f"{life.plan}: {len(life.story)} acts, {new} new breaches", flush=True)
        earliest = find_earliest(lives)
        wanted = [
            one
            for one in earliest
            if options.tell in str(one) and (options.tell or not known.find_entry(one))
        ]
        for breach in sorted(wanted, key=str):
            print(
                f"\n{breach}, in {earliest[breach].plan}, move {breach.move}\n{breach.evidence}", flush=True
            )
        stories = [
            pool.submit(shorten, earliest[one], one, options.seconds) for one in wanted if options.seconds
        ]
        for story in stories:
            print(f"\n{tell(story.result())}", flush=True)
    print_reach(
        "Commands that succeeded", {name for life in lives for name in life.commands}, REGISTRY.commands
    )
    print_reach("Kinds of messages", {kind for life in lives for kind in life.kinds}, KINDS)
    print_reach(
        "Routes",
        {route for life in lives for route, is_met in life.routes.items() if is_met},
        lives[0].routes,
    )
    print_listed(earliest)
    return int(any(not known.find_entry(breach) for breach in earliest))


if __name__ == "__main__":
    sys.exit(main())
