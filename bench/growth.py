"""Compares a ballot in a small database with one among a million ballots and members."""

import time
from collections.abc import Callable
from contextlib import AsyncExitStack
from datetime import UTC, datetime

from bench.ballots import TEAM, name_voter
from bench.bench import Bench, Figure, require
from bench.bulk import grow
from bench.processes import cpu_seconds
from bench.seeding import HALL, OpenVote, build_core, opened, seed_slack
from bot.args import Args
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import Request
from bot.service.dispatch import Dispatcher
from tests.rigs.databases import postgres

SMALL, LARGE = 1_000, 1_000_000


async def measure(bench: Bench) -> list[Figure]:
    heading = f"A ballot among {bench.scale(LARGE):,} ballots and members, against {bench.scale(SMALL):,}"
    on_sqlite = await _compare(bench, lambda size: f"sqlite:///{bench.folder}/{size}.db", time.process_time)
    with postgres({}, durable=True) as server:
        on_postgres = await _compare(
            bench, lambda _: server.create(), lambda: time.process_time() + cpu_seconds(server.pid or 0)
        )
    return [
        Figure(heading, "processor time on SQLite", on_sqlite, at_most=1.2),
        Figure(heading, "processor time on PostgreSQL", on_postgres, at_most=1.2),
    ]


async def _compare(bench: Bench, create: Callable[[int], str], cpu: Callable[[], float]) -> list[float]:
    """The ratio in each round. The two databases take turns, after a round that warms them up."""

    async def cast(core: Dispatcher, vote: OpenVote, number: int) -> float:
        before, args = cpu(), Args.from_button(vote.called, str(number % 3 + 1))
        for voter in range(bench.voters):
            person = IdentityKey(Platform.SLACK, TEAM, name_voter(voter))
            reply = await core(Request(str(number), person, HALL, "vote", args, clicked_at=datetime.now(UTC)))
            require(not reply.refused, f"a ballot was refused: {reply.view}")
        return cpu() - before

    async with AsyncExitStack() as stores:
        communities = []
        for size in map(bench.scale, (SMALL, LARGE)):
            bench.say(f"Growth: making {size:,}")
            url = create(size)
            (vote,) = (await seed_slack(url, bench.folder, bench.voters, 1)).votes
            await grow(url, size, vote.id)
            store = opened(url)
            stores.push_async_callback(store.close)
            communities.append((build_core(store, bench.folder / "keys"), vote))
        rounds = [[await cast(*each, number) for each in communities] for number in range(bench.rounds + 1)]
    return [large / small for small, large in rounds[1:]]
