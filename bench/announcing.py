"""Measures ballots and requests to vote while an announcement goes to 2,500 people."""

import asyncio
import time

from bench import load
from bench.ballots import TEAM, Press, SlackBallots, name_voter
from bench.bench import Bench, Figure, require, reserve_core
from bench.bulk import grow
from bench.product import build_server, count_rows, find_database
from bench.seeding import (
    BODY,
    HALL,
    PROFILE,
    build_core,
    opened,
    render_notice,
    say,
    seed_slack,
    without_prompts,
)
from bench.sink import Sink
from bot.args import Args
from bot.commands.proposals import AGREEMENT_FIELD, WARNING_ACCEPTED
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, Platform
from bot.views import Button

RECIPIENTS = 2500
PACE = 40
"""Ballots per second, so that they go on while the announcement is stored and routed."""
SAMPLE = 20
NEWS = "The workshop is closed tomorrow"
QUESTION = "Shall we buy the tents?"
REQUESTS = "prompts: {vote-open: {about: vote, at: [opening], whom: voters}}"


async def measure(bench: Bench) -> list[Figure]:
    recipients = max(bench.scale(RECIPIENTS), 4 * SAMPLE)
    voters = max(bench.voters, 2 * SAMPLE)
    bench.say(f"Announcing: seeding {recipients:,}")
    url = find_database(bench.folder)
    (vote,) = (await seed_slack(url, bench.folder, voters, 1, HALL)).votes
    await grow(url, recipients)
    await _prepare(bench)
    source = without_prompts().replace("prompts: {}", REQUESTS)
    with reserve_core() as core:
        async with Sink(TEAM) as sink:
            slack = SlackBallots(voters, sink)
            with build_server(bench.folder, core, slack.settings, source=source) as server:
                await server.settle()
                ballots = slack.requests(vote.slack, Press.lot(voters, 1))
                run, _ = await asyncio.gather(
                    load.send(server.port, [ballots], PACE),
                    load.send_at_once(server.port, _confirm(slack, "announce", text=NEWS)),
                )
                await sink.wait_until(lambda: _list_times(sink, NEWS)[1:])
                opened_at = time.monotonic()
                await load.send_at_once(server.port, _confirm(slack, "open", vote=str(vote.id + 1)))
                await sink.wait_until(lambda: _list_times(sink, QUESTION)[SAMPLE:])
    require(count_rows(url, "ballots") == voters, "ballots are missing")
    _, first, *_, last = _list_times(sink, QUESTION)  # the channel's message comes first
    overtaking = sum(first < at < last for at in _list_times(sink, NEWS))
    heading = f"An announcement to {recipients:,} people"
    return [
        Figure(
            heading, "slowest answer to a ballot, s", [max(one.seconds for one in run.answers)], at_most=1
        ),
        Figure(heading, "until a new vote's first request is sent, s", [first - opened_at]),
        Figure(heading, f"announcements among the first {SAMPLE} requests", [overtaking], at_most=0),
    ]


async def _prepare(bench: Bench) -> None:
    """Makes the first voter a secretary, and drafts a second vote."""
    account = IdentityKey(Platform.SLACK, TEAM, name_voter(0))
    store = opened(find_database(bench.folder))
    try:
        await store.run(
            lambda tx: tx.people.grant_role(expect(tx.accounts.get(account)).member_id, "secretary")
        )
        await say(build_core(store, bench.folder / "keys"), f"motion {BODY} “{QUESTION}” as {PROFILE}")
    finally:
        await store.close()


def _confirm(slack: SlackBallots, command: str, **values: str) -> list[bytes]:
    """The first voter's press on the button of a preview."""
    button = Button(
        "Yes", command, Args.from_names({**values, AGREEMENT_FIELD: WARNING_ACCEPTED}).to_button()
    )
    return slack.requests(render_notice(button), Press.lot(1, 1))


def _list_times(sink: Sink, words: str) -> list[float]:
    return [at for at, text in sink.messages if words in text]
