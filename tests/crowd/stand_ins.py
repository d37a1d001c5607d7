"""Slack and Teams with their real adapters: people use the strict stand-ins, on the world's clock."""

import asyncio
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import AsyncExitStack, ExitStack, contextmanager
from datetime import timedelta
from functools import partial
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch
from zlib import crc32

from aiohttp import ClientSession, ClientTimeout

from bot.ports import Messenger
from bot.sending.buckets import Rate
from tests.crowd.browser import Browser
from tests.crowd.chat import TENANTS
from tests.crowd.screens import Chat, Look, Person, Screen
from tests.crowd.slack import SlackChat
from tests.crowd.teams import TeamsChat
from tests.crowd.world import World
from tests.rigs.background import serve_asgi
from tests.rigs.waiting import PATIENCE
from tests.standins.slack import FakeSlack
from tests.standins.teams import FakeTeams

_WITHOUT_HURRY = {
    "adapters.chat.lookup_cache.LOOKUP_TIMEOUT_SECONDS": PATIENCE,
    "adapters.microsoft.TIMEOUT": ClientTimeout(PATIENCE),
    "adapters.slack.handlers.MAX_ACK_DELAY_SECONDS": PATIENCE,
    "adapters.slack.handlers.ACK_TIMEOUT_SECONDS": PATIENCE,
    "adapters.slack.replies.CHANNEL_LOOKUP_TIMEOUT_SECONDS": PATIENCE,
    "adapters.teams.api.TIMEOUT": ClientTimeout(PATIENCE),
    "adapters.teams.handlers.SEND_WAIT_SECONDS": PATIENCE,
    "adapters.teams.handlers.RESPONSE_DEADLINE_SECONDS": PATIENCE,
    "adapters.teams.tokens.FETCH_TIMEOUT": ClientTimeout(PATIENCE),
    "adapters.teams.tokens.MAX_KEY_AGE": timedelta.max,
    "bot.sending.rosters.find_roster_rate": lambda _: Rate(1000, 1000),
}
"""Everything that would otherwise depend on the machine's speed."""
TURNS = 20
"""Turns of the event loop after which every task without a network has ended or waits."""


@contextmanager
def open_chats(world: World, browser: Browser) -> Iterator[Chat]:
    with ExitStack() as stack:
        for name, value in _WITHOUT_HURRY.items():
            stack.enter_context(patch(name, value))
        clock = SimpleNamespace(time=lambda: world.now.timestamp())  # noqa: PLW0108 - `now` is replaced
        slack = stack.enter_context(FakeSlack(clock=clock.time))
        with patch("tests.standins.teams.fake.time", clock):  # for its tokens
            teams = stack.enter_context(FakeTeams(clock=lambda: world.now))
        running = AsyncExitStack()
        stack.callback(lambda: world.wait(running.aclose()))

        async def start() -> Chat:
            session = await running.enter_async_context(ClientSession())
            chats = SlackChat(world, browser, slack, session), TeamsChat(world, browser, teams, session)
            for chat in chats:
                running.push_async_callback(chat.app.close)
                chat.url = await running.enter_async_context(serve_asgi(chat.app.asgi))
            return StandInChat(world, *chats)

        yield world.wait(start())


class _InTurn:
    """A messenger whose calls wait for each other, so that the network cannot change their order."""

    def __init__(self, messenger: Messenger, lock: asyncio.Lock) -> None:
        for name in ("post", "edit", "find", "find_entrance", "list_members"):
            setattr(self, name, partial(self._call, getattr(messenger, name)))
        self._lock = lock

    async def _call(self, method: Callable[..., Awaitable[Any]], *args: object, **more: object) -> Any:
        async with self._lock:
            for _ in range(TURNS):
                await asyncio.sleep(0)
            return await method(*args, **more)


class StandInChat:
    """Implements `Chat` by passing each act to the person's platform."""

    def __init__(self, world: World, slack: SlackChat, teams: TeamsChat) -> None:
        self._world = world
        self._chats = {"slack": slack, "teams": teams}
        self._channels: dict[Person, list[str]] = defaultdict(list)
        lock = asyncio.Lock()
        self.messengers = {
            (chat.platform, tenant): _InTurn(messenger, lock)
            for chat in (slack, teams)
            for tenant, messenger in chat.app.messengers.items()
        }

    def add(self, person: Person) -> None:
        person.tenant = person.tenant or TENANTS[person.platform]
        self._chats[person.platform].add(person)

    def enter(self, person: Person, channel: str) -> None:
        self._channels[person].append(channel)
        self._chats[person.platform].enter(person, channel)

    def list_channels(self, person: Person) -> Sequence[str]:
        return self._channels[person]

    def invite(self, person: Person, channel: str) -> Screen:
        return self._chats[person.platform].invite(person, channel)

    def close_account(self, person: Person) -> None:
        self._chats[person.platform].close_account(person)

    def rename(self, person: Person, name: str) -> None:
        self._chats["slack"].rename(person, name)

    def command(self, person: Person, line: str, channel: str = "") -> Screen:
        return self._chats[person.platform].command(person, line, channel)

    def write(self, person: Person, line: str, channel: str = "") -> Screen:
        """In a channel, a quarter of the mentions are in the middle or at the end."""
        words = line.split(" ")
        if channel:
            words.insert({0: len(words) // 2, 1: len(words)}.get(crc32(line.encode()) % 8, 0), "@Plenary")
        return self._chats[person.platform].write(person, " ".join(words), channel)

    def use_menu(self, person: Person, line: str, channel: str) -> Screen:
        return self._chats[person.platform].use_menu(person, line, channel, crc32(line.encode()))

    def rewrite(self, person: Person, line: str | None) -> Screen:
        return self._chats[person.platform].rewrite(person, line)

    def take_complaints(self) -> Sequence[str]:
        complaints = []
        for chat in self._chats.values():
            complaints += chat.violations
            chat.violations.clear()
        return complaints

    def list_private(self, person: Person) -> Sequence[Look]:
        messages = self._world.messages.values()
        own = (one for one in messages if one.address.person and one.address.person.user == person.user)
        return [partial(self._chats[person.platform].look_up, person, one.reference) for one in own]

    def list_shared(self, person: Person) -> Sequence[Look]:
        return self._chats[person.platform].list_shared(person, self._channels[person])
