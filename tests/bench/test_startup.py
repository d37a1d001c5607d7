"""Modules that neither the start nor a ballot may load."""

import asyncio
import sys
from pathlib import Path

from bench.ballots import TEAM, Press, SlackBallots, TeamsBallots
from bench.load import send
from bench.seeding import counted, seed, without_prompts
from bench.sink import Sink
from bot.domain.people.people import Platform
from tests.rigs.server import Server
from tests.standins.teams import FakeTeams

VOTERS = 2
HEAVY = {
    "adapters.demo",
    "alembic",
    "botbuilder",
    "botframework",
    "docx",
    "icalendar",
    "msal",
    "msrest",
    "prompt_toolkit",
    "rich",
    "typst",
}


def test_ballots_are_taken_before_anything_heavy_is_loaded(tmp_path: Path) -> None:
    log = asyncio.run(cast_without_warming(tmp_path))

    loaded = set(log.rpartition("LOADED ")[2].split())
    assert {"adapters.slack.app", "adapters.teams.app"} <= loaded
    assert loaded & HEAVY == set()


async def cast_without_warming(folder: Path) -> str:
    """Casts ballots before the server has finished its start-up. Returns its output."""
    url = f"sqlite:///{folder / 'plenary.db'}"
    with FakeTeams() as fake:
        async with Sink(TEAM) as sink:
            slack = SlackBallots(VOTERS, sink)
            teams = TeamsBallots(VOTERS, fake)
            people = {
                Platform.SLACK: (TEAM, slack.people),
                Platform.TEAMS: (fake.tenant, [user.aad_id for user in teams.people]),
            }
            seeded = await seed(url, folder / "data" / "keys", people, 1, without_prompts())
            environment = {**slack.settings, **teams.settings}
            command = (sys.executable, "-m", "tests.rigs.serve_without_warm_up", "serve")
            server = Server(folder, url, environment, command)
            with server:
                (vote,) = seeded.votes
                lot = Press.lot(VOTERS, 1)
                for requests in (slack.requests(vote.slack, lot), teams.requests(vote.teams, lot)):
                    run = await send(server.port, [requests])
                    assert [answer.status for answer in run.answers] == [200] * VOTERS
                turnout, _ = await counted(url, vote.id)
                assert turnout.cast == 2 * VOTERS
                assert server.stop() == 0
            return server.log_text()
