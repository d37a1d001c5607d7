"""Times every command, page and API route in a small and in a large community.

The requests are those of the tests of rights, which fail if the registries have one that they lack.
"""

import asyncio
import gc
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass, replace
from functools import partial
from http import HTTPStatus
from pathlib import Path
from statistics import median
from typing import NamedTuple, cast
from unittest.mock import AsyncMock, patch

from adapters.encryption.key_folder import KeyFolder
from bench.bench import Bench, Figure, require
from bench.history import History
from bot.__main__ import GC_THRESHOLD
from bot.args import Args
from bot.domain.people.people import Platform
from bot.facts.votes import read_vote
from store.engine.inline import InlineStore
from tests.rights.routes import ROWS
from tests.rights.rows import rows
from tests.rights.sweeping import fill_in_request
from tests.rights.web_client import UNLIMITED, Request, WebReader
from tests.rights.web_world import WebWorld
from tests.rights.world import World
from tests.rigs.migrated import migrated
from tests.rigs.office import Office

MEMBER_TARGET_MS = 100
SECRETARY_TARGET_MS = 1000
LISTED = 10
MIN_GROWN_MS = 10
"""Below this time, growth does not matter."""
COMMAND_SENDERS = ("person", "delegate", "lead", "body-chair", "other-lead", "child-delegate", "stranger")
PAGE_READERS = ("group-member", "delegate", "lead", "members-token", "posting-token", "unconfirmed")
"""In both lists, the first who is allowed sends a request. The secretary sends it too, or else the chair."""
OFFICERS = ("secretary", "chair")
OWN_TARGETS = (".pdf", ".docx")
"""`hall` measures these files, which another process writes."""


@dataclass(frozen=True, slots=True)
class Size:
    organisations: int
    years: int


class Case(NamedTuple):
    name: str
    sender: str

    def __str__(self) -> str:
        return f"{self.name} ({self.sender})"

    @property
    def target_ms(self) -> int:
        return SECRETARY_TARGET_MS if self.sender in OFFICERS else MEMBER_TARGET_MS


type Sendings = Iterator[tuple[Case, Callable[[], float]]]
"""Each function sends its request, and returns the processor time in milliseconds."""
type Times = Mapping[Case, list[float]]


async def measure(bench: Bench) -> list[Figure]:
    small, large = Size(30, years=0), Size(max(bench.scale(2500), 30), years=bench.scale(5))
    # The communities of the tests have event loops of their own.
    with _collect_garbage_like_the_server():
        small_times = await asyncio.to_thread(_time_all, bench, small)
        large_times = await asyncio.to_thread(_time_all, bench, large)
    return [
        *_list_slowest(small_times, small),
        *_list_slowest(large_times, large),
        *_list_most_grown(small_times, large_times),
    ]


@contextmanager
def _collect_garbage_like_the_server() -> Iterator[None]:
    usual_thresholds = gc.get_threshold()
    gc.freeze()
    gc.set_threshold(GC_THRESHOLD)
    try:
        yield
    finally:
        gc.set_threshold(*usual_thresholds)
        gc.unfreeze()


def _time_all(bench: Bench, size: Size) -> Times:
    """Returns the processor time of each round, in milliseconds. One round before them loads the code."""
    times = {}
    for list_sendings in (list_commands, list_routes):
        bench.say(
            f"Features: {list_sendings.__name__.removeprefix('list_')}, {size.organisations:,} organisations"
        )
        folder = bench.folder / f"{list_sendings.__name__}-{size.organisations}-{size.years}"
        folder.mkdir(exist_ok=True)
        for case, send in list_sendings(folder, size):
            send()
            times[case] = [send() for _ in range(bench.rounds)]
    return times


def _list_slowest(times: Times, size: Size) -> list[Figure]:
    """The slowest against their targets, and how many miss theirs."""
    heading = f"The slowest of {len(times)} requests, {size.organisations:,} organisations, ms"
    shares = {case: median(values) / case.target_ms for case, values in times.items()}
    slowest = sorted(shares, key=shares.__getitem__, reverse=True)[:LISTED]
    return [
        *(Figure(heading, str(case), times[case], at_most=case.target_ms) for case in slowest),
        Figure(heading, "requests above their target", [sum(s > 1 for s in shares.values())], at_most=0),
    ]


def _list_most_grown(small: Times, large: Times) -> list[Figure]:
    growth = {
        case: median(values) / median(small[case])
        for case, values in large.items()
        if median(values) >= MIN_GROWN_MS
    }
    most_grown = sorted(growth, key=growth.__getitem__, reverse=True)[:LISTED]
    return [Figure("The requests that grow most, times", str(case), [growth[case]]) for case in most_grown]


def _choose_senders(members: tuple[str, ...], is_allowed: Callable[[str], bool]) -> Iterator[str]:
    for candidates in (members, OFFICERS):
        if sender := next(filter(is_allowed, candidates), None):
            yield sender


def list_commands(folder: Path, size: Size) -> Sendings:
    """Each command is sent from Slack, and rolled back."""
    with closing(World(migrated(folder), KeyFolder(folder / "keys"))) as world:
        history = History(world, replace(world.dispatcher, store=world.store), world.loop.run_until_complete)
        history.add_organisations(size.organisations, size.years)
        history.sign_up(world.meeting)
        world.found_votes()
        history.cast_ballots(history.do(lambda tx: read_vote(tx, world.votes["plenary"])))
        history.add_past(size.years)
        for command, objects in rows(world).items():
            for what, row in objects.items():
                for sender in _choose_senders(COMMAND_SENDERS, row.who.__contains__):
                    name = command if what == "-" else f"{command}: {what}"
                    yield Case(name, sender), partial(_send_command, world, sender, command, row.said())


def _send_command(world: World, sender: str, command: str, args: Args) -> float:
    before = time.process_time()
    reply = world.ask(Platform.SLACK, sender, "home", command, args)
    seconds = time.process_time() - before
    require(reply.view.title != "Something went wrong", f"{command} has failed")
    return 1000 * seconds


def list_routes(folder: Path, size: Size) -> Sendings:
    with Office(folder) as office:
        assert isinstance(office, Office)
        world = WebWorld(office)
        world.build()
        history = History(office, office._dispatch, office.run)  # noqa: SLF001
        history.add_organisations(size.organisations, size.years)
        history.add_past(size.years)
        next_meeting = int(world.places["next"])
        history.sign_up(next_meeting)
        world.places["open_vote"] = str(history.open_motion(next_meeting).id)
        if size.years:
            world.places["published"] = str(history.do(lambda tx: max(m.id for m in tx.meetings.all())))
        store = cast("InlineStore", office.store)
        store.save_beginning()
        with (
            patch.object(store, "read_version", AsyncMock(side_effect=object)),  # no page is reused
            patch.multiple("adapters.web.api.routes", TOKEN_RATE_LIMIT=UNLIMITED, IP_RATE_LIMIT=UNLIMITED),
            patch("adapters.web.pages.sign_in.LINK_RATE", UNLIMITED),
            closing(WebReader(office)) as web,
        ):
            yield from _list_rows(world, web, store)


def _list_rows(world: WebWorld, web: WebReader, store: InlineStore) -> Sendings:
    seen = set()
    for row in ROWS:
        allowed = {reader for reader, board in row.who if board == "public"}
        for sender in _choose_senders(PAGE_READERS, allowed.__contains__):
            case = Case(f"{row.request.method} {row.request.address}", sender)
            if case not in seen and not row.request.address.endswith(OWN_TARGETS):
                seen.add(case)
                request = fill_in_request(row.request, world, sender)
                yield case, partial(_send_request, world, web, store, sender, request)


def _send_request(
    world: WebWorld, web: WebReader, store: InlineStore, sender: str, request: Request
) -> float:
    """A form's change is undone, which also empties the store's caches."""
    before = time.process_time()
    outcome = web.send(request, world.readers[sender], "public")
    seconds = time.process_time() - before
    require(outcome.statuses[-1] < HTTPStatus.INTERNAL_SERVER_ERROR, f"{request.address} has failed")
    if request.method != "GET":
        store.rewind()
    return 1000 * seconds
