"""Measures what a private group adds to the cost of other people's ballots."""

import shutil
from statistics import median

from bench.ballots import TEAM, SlackBallots
from bench.bench import Bench, Figure, reserve_core
from bench.presses import BALLOT, GROUP, Hall
from bench.product import build_server, find_database
from bench.seeding import opened, seed_slack
from bench.sink import Sink
from bot.ports import Transaction

VOTES_PER_ROUND = 5
"""The difference is small, so each round takes the median of several votes."""


async def measure(bench: Bench) -> list[Figure]:
    """Two servers take turns. In one of them, a group is private and the voters are outside it."""
    without, with_private = bench.folder / "without", bench.folder / "with"
    bench.say("A private group: seeding")
    seeded = await seed_slack(
        find_database(without), without, bench.voters, 1 + VOTES_PER_ROUND * bench.rounds
    )
    shutil.copytree(without, with_private)
    store = opened(find_database(with_private))
    try:
        await store.run(_make_group_private)
    finally:
        await store.close()
    costs: list[list[float]] = []
    with reserve_core() as core:
        async with Sink(TEAM) as sink:
            slack = SlackBallots(bench.voters, sink)
            with (
                build_server(without, core, slack.settings) as first,
                build_server(with_private, core, slack.settings) as second,
            ):
                for vote in seeded.votes:
                    hall = Hall(slack, sink, vote)
                    costs.append([
                        (await hall.perform(BALLOT, range(bench.voters), server, find_database(folder))).cpu
                        for server, folder in ((first, without), (second, with_private))
                    ])  # fmt: skip
    # The first vote only warms the servers up.
    rounds = [costs[start : start + VOTES_PER_ROUND] for start in range(1, len(costs), VOTES_PER_ROUND)]
    heading = f"A ballot on Slack, {bench.voters} at once"
    milliseconds = [median(usual * 1000 for usual, _ in one) for one in rounds]
    ratios = [median(private / usual for usual, private in one) for one in rounds]
    return [
        Figure(heading, "processor time without a private group, ms", milliseconds),
        Figure(heading, "… with one, against this", ratios, at_most=1.05),
    ]


def _make_group_private(tx: Transaction) -> None:
    group = next(group for group in tx.groups.all() if group.slug == GROUP)
    tx.groups.set_private(group.id, is_private=True)
