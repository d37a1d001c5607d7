"""Measures what a hall does at the same moment, from the signed request to the last answer."""

import shutil
import time
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from itertools import product
from pathlib import Path
from statistics import median

from bench import load
from bench.ballots import TEAM, Json, Press, SlackBallots, TeamsBallots, name_voter
from bench.bench import Bench, Figure, require, reserve_core
from bench.bulk import FIRST, grow
from bench.processes import Server
from bench.product import build_server, count_rows, find_database
from bench.seeding import (
    HALL,
    QUESTION,
    OpenVote,
    build_core,
    opened,
    render_notice,
    say,
    seed,
    seed_slack,
    without_prompts,
)
from bench.sink import RECORDED, Sink
from bot.args import Args, split_command
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.votes.quick_polls import MAX_PLACES
from bot.ports import Transaction
from bot.requests import Request
from bot.service.dispatch import Dispatcher
from bot.sources import Sent
from bot.views import Button
from tests.rigs.databases import libpq_url, postgres
from tests.standins.teams import FakeTeams
from tests.store.engine.pooler import pooled

EARLY = 50
"""People who press before the hall, so that nothing is loaded or compiled during the measurement."""
LARGER = 10
DELAY = 0.001  # seconds to the database and back
GROUP = "training"


@dataclass(frozen=True, slots=True)
class Act:
    """What everybody does once. It adds a row to `table`, and may cost `at_most` times stock Bolt's work."""

    name: str
    words: tuple[str, ...]
    table: str
    at_most: int
    is_typed: bool = False


BALLOT = Act("A ballot", (), "ballots", 2)
ACTS = (
    BALLOT,
    Act("An answer to a poll", ("answer", "1", "2"), "quick_answers", 2),
    Act("An answer to a poll with places", ("answer", "2", "2"), "quick_answers", 2),
    Act("“I am here” at a meeting", ("attend", "1", "online", "session", "1"), "marks", 2),
    Act("Joining a group", ("join", GROUP), "memberships", 10),
    Act("“I am here” in a call", ("in call", "1"), "call_presences", 2),
    Act("Signing up", ("attend", "2", "online"), "sign_ups", 10),
    Act(
        "A typed update", ("update", f"{GROUP}: We tested the module in Dakar."), "updates", 5, is_typed=True
    ),
)


@dataclass(frozen=True, slots=True)
class Cost:
    """The server's processor time for one request, and the time until the last person has their answer."""

    cpu: float
    seconds: float


@dataclass(frozen=True, slots=True)
class Hall:
    """People in a channel of Slack, with the messages in front of them."""

    slack: SlackBallots
    sink: Sink
    vote: OpenVote

    def build_requests(self, act: Act, voters: range) -> list[bytes]:
        if act.is_typed:
            return [self.slack.type_command(voter, " ".join(act.words)) for voter in voters]
        return self.slack.requests(self._render(act), Press.lot(voters.stop, 1)[voters.start :])

    async def perform(self, act: Act, voters: range, server: Server, database_url: str) -> Cost:
        """Lets the voters act at once. The cost includes everything that the server does afterwards."""
        requests, rows = self.build_requests(act, voters), count_rows(database_url, act.table)
        receipts = self.sink.receipts + (0 if act.is_typed else len(voters))
        cpu, began = server.cpu(), time.monotonic()
        await load.send_at_once(server.port, requests)
        await self.sink.wait_until(lambda: self.sink.receipts >= receipts)
        seconds = time.monotonic() - began
        await server.settle()
        cpu = server.cpu() - cpu
        stored = count_rows(database_url, act.table) - rows
        require(stored == len(voters), f"{act.name}: {stored} of {len(voters)} are stored")
        return Cost(cpu / len(voters), seconds)

    def _render(self, act: Act) -> Json:
        if act is BALLOT:
            return self.vote.slack
        return render_notice(Button(act.name, act.words[0], act.words[1:]))


async def measure_slack(bench: Bench) -> list[Figure]:
    """Compares each act with stock Bolt, and with the same act in a community of ten times the size."""
    early, everybody = range(bench.scale(EARLY)), range(bench.scale(EARLY), bench.scale(EARLY) + bench.voters)
    usual, large = bench.folder / "usual", bench.folder / "large"
    bench.say("Slack: seeding")
    vote = await prepare_hall(find_database(usual), usual, everybody.stop)
    shutil.copytree(usual, large)
    await _add_crowd(large, vote, everybody.stop * (LARGER - 1))
    samples: dict[Act, list[list[Cost]]] = defaultdict(list)
    acknowledging = []
    with reserve_core() as core:
        async with Sink(TEAM) as sink:
            hall = Hall(SlackBallots(everybody.stop, sink), sink, vote)
            for number in range(bench.rounds):
                bench.say(f"Slack, round {number + 1}")
                folders = [shutil.copytree(base, Path(f"{base}-{number}")) for base in (usual, large)]
                with (
                    Server("bench.servers.bolt", bench.folder, core, hall.slack.settings) as stock,
                    build_server(folders[0], core, hall.slack.settings) as in_usual,
                    build_server(folders[1], core, hall.slack.settings) as in_large,
                ):
                    await _measure_cpu(stock, hall.build_requests(BALLOT, early))
                    for act in ACTS:
                        costs = []
                        for server, folder in zip((in_usual, in_large), folders, strict=True):
                            await hall.perform(act, early, server, find_database(folder))
                            costs.append(await hall.perform(act, everybody, server, find_database(folder)))
                        samples[act].append(costs)
                        acknowledging.append(
                            await _measure_cpu(stock, hall.build_requests(BALLOT, everybody))
                        )
    return [figure for act in ACTS for figure in _compare(act, bench, samples[act], median(acknowledging))]


def _compare(act: Act, bench: Bench, samples: Sequence[Sequence[Cost]], stock: float) -> list[Figure]:
    heading = f"{act.name} on Slack, {bench.voters} at once"
    against_stock = [usual.cpu / stock for usual, _ in samples]
    against_usual = [large.cpu / usual.cpu for usual, large in samples]
    seconds = [usual.seconds for usual, _ in samples]
    return [
        Figure(heading, "processor time, ms", [usual.cpu * 1000 for usual, _ in samples]),
        Figure(heading, "… against stock slack-bolt", against_stock, at_most=act.at_most),
        Figure(heading, f"… with {LARGER} times as many people, against this", against_usual, at_most=1.2),
        Figure(heading, "until the last answer, s", seconds, at_most=1 if act.at_most == 2 else None),
    ]


async def measure_teams(bench: Bench) -> list[Figure]:
    """Compares a ballot with stock botbuilder, which answers with the same card."""
    url, card = find_database(bench.folder), bench.folder / "answer.json"
    ours, theirs = [], []
    with reserve_core() as core, FakeTeams() as fake:
        teams = TeamsBallots(bench.voters, fake)
        people = {Platform.TEAMS: (fake.tenant, [user.aad_id for user in teams.people])}
        seeded = await seed(url, bench.folder / "keys", people, 1 + bench.rounds, without_prompts())
        rounds = [teams.requests(vote.teams, Press.lot(bench.voters, 1)) for vote in seeded.votes]
        with build_server(bench.folder, core, teams.settings) as server:
            await server.settle()
            card.write_bytes((await load.send_at_once(server.port, rounds[0])).answers[0].body)
            require(RECORDED in card.read_text(), "the answer does not say that the ballot counts")
            settings = {**teams.settings, "BENCH_CARD": str(card)}
            with Server("bench.servers.botbuilder", bench.folder, core, settings) as stock:
                await _measure_cpu(stock, rounds[0][:1])
                for requests in rounds[1:]:
                    ours.append(await _measure_cpu(server, requests))
                    theirs.append(await _measure_cpu(stock, requests))
    require(count_rows(url, "ballots") == sum(map(len, rounds)), "ballots are missing")
    heading = f"A ballot on Teams, {bench.voters} at once"
    ratios = [own / stock for own, stock in zip(ours, theirs, strict=True)]
    return [
        Figure(heading, "processor time, ms", [seconds * 1000 for seconds in ours]),
        Figure(heading, "… against stock botbuilder", ratios, at_most=1),
    ]


async def measure_postgres(bench: Bench) -> list[Figure]:
    """Measures ballots with a database on another machine, which a proxy imitates."""
    rates = []
    with postgres({}, durable=True) as database, reserve_core() as core:
        url = database.create()
        seeded = await seed_slack(url, bench.folder, bench.voters, 1 + bench.rounds)
        async with Sink(TEAM) as sink:
            slack = SlackBallots(bench.voters, sink)
            with (
                pooled(libpq_url(url), DELAY) as delayed,
                build_server(bench.folder, core, slack.settings, {"PLENARY_DATABASE_URL": delayed}) as server,
            ):
                await server.settle()
                for vote in seeded.votes:
                    cost = await Hall(slack, sink, vote).perform(BALLOT, range(bench.voters), server, url)
                    rates.append(bench.voters / cost.seconds)
    heading = f"Ballots on PostgreSQL with {DELAY * 1000:g} ms of delay, {bench.voters} at once"
    return [Figure(heading, "per second", rates[1:], at_least=200)]


async def _measure_cpu(server: Server, requests: Sequence[bytes]) -> float:
    before = server.cpu()
    await load.send_at_once(server.port, requests)
    await server.settle()
    return (server.cpu() - before) / len(requests)


async def prepare_hall(url: str, folder: Path, people: int) -> OpenVote:
    """Creates a community during a meeting, with a vote, two polls, a call and the next meeting."""
    seeded = await seed_slack(url, folder, people, 1)

    def plan(tx: Transaction) -> None:
        later, group = tx.now + timedelta(days=60), next(g for g in tx.groups.all() if g.slug == GROUP)
        tx.meetings.add("Next meeting", later, later + timedelta(days=2), "Europe/Rome", "next")
        tx.calls.add(group.id, 1, starts_at=tx.now, ends_at=tx.now + timedelta(hours=3), zone="Europe/Rome")

    store = opened(url)
    try:
        await store.run(plan)
        asker = IdentityKey(Platform.SLACK, TEAM, name_voter(0))
        core = build_core(store, folder / "keys")
        await say(core, f"poll {QUESTION} Yes, No, Maybe", HALL, asker)
        await say(core, f'poll "Who helps?" "Bar" "Door" places {MAX_PLACES}', HALL, asker)
    finally:
        await store.close()
    return seeded.votes[0]


async def _add_crowd(folder: Path, vote: OpenVote, people: int) -> None:
    """Adds people who have already done everything that is measured."""
    await grow(find_database(folder), people, vote.id)
    store = opened(find_database(folder), inline=True)
    core = build_core(store, folder / "keys")
    try:
        for act, number in product(ACTS[1:], range(FIRST, FIRST + people)):
            await dispatch_act(core, act, f"U{number}", vote)
    finally:
        await store.close()


async def dispatch_act(core: Dispatcher, act: Act, user: str, vote: OpenVote) -> None:
    """Gives an act to the core directly, without Slack."""
    command, *words = act.words or ("vote", vote.called, "1")
    args = split_command(" ".join(act.words))[1] if act.is_typed else Args.from_button(*words)
    sender = IdentityKey(Platform.SLACK, TEAM, user)
    reply = await core(Request(act.name, sender, HALL, command, args, source=Sent(is_addressed=act.is_typed)))
    require(not reply.refused, f"{act.name}: {reply.view}")
