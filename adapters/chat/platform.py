"""What a chat platform provides to the rest of the program."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Mapping, MutableMapping, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Generic, Protocol, TypeVar

from aiohttp import ClientSession, ClientTimeout, DummyCookieJar, TraceConfig

from adapters.chat.asgi import App
from adapters.chat.installing import Installer
from adapters.chat.rate_limits import Limits
from adapters.microsoft import Login
from bot.domain.people.people import IdentityKey, Platform
from bot.people import identities, workspaces
from bot.phrases import Speeches
from bot.ports import Messenger, Overloaded, Store, Transaction
from bot.ports.messenger import Connection
from bot.requests import ConversationKey
from bot.service.diagnosis import Problem
from bot.service.dispatch import Busy, Dispatch

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Changes:
    """Stores what a platform reports. If a method raises `Busy`, the platform reports it again later."""

    store: Store
    platform: Platform

    async def move_channel(self, tenant: str, before: str, now: str) -> None:
        key = ConversationKey(self.platform, tenant, before, personal=False)
        await self._run(lambda tx: tx.conversations.move(key, now))

    async def list_people(self, tenant: str) -> Sequence[str]:
        return await self._run(lambda tx: tx.accounts.list_ids(self.platform, tenant))

    async def add_ids(self, tenant: str, ids: Mapping[str, str]) -> None:
        """Stores additional ids of people, given by their known ids."""
        await self._run(lambda tx: identities.add_account_ids(tx, self.platform, tenant, ids))

    async def leave_conversation(self, by: IdentityKey, here: ConversationKey) -> None:
        """Records that somebody has removed our app from a conversation."""
        await self._run(lambda tx: workspaces.leave_conversation(tx, by, here))

    async def _run(self, work: Callable[[Transaction], T]) -> T:
        try:
            return await self.store.run(work)
        except Overloaded as error:
            raise Busy from error


C = TypeVar("C")

CONNECT_SECONDS = 2.0
TOTAL_SECONDS = 10.0


class ChatApp(Protocol):
    """A platform that is being served."""

    @property
    def asgi(self) -> App:
        """Answers requests to the platform's route."""

    @property
    def installer(self) -> Installer | None:
        """Lets tenants install our app themselves; None if the platform does not support this."""

    @property
    def messengers(self) -> Mapping[str, Messenger]:
        """Messengers by tenant."""

    @property
    def shared(self) -> Messenger | None:
        """The messenger for all tenants, if they share one registration."""

    @property
    def logins(self) -> Mapping[str, Login]:
        """Logins at Microsoft by tenant, because their secrets expire."""

    async def warm(self) -> None:
        """Does the part of the start-up that requests need not wait for."""


@dataclass(frozen=True, slots=True)
class ChatPlatform(Generic[C]):
    """A chat platform. `C` is the type of its connections, which hold our credentials for one tenant."""

    platform: Platform
    connections: type[tuple[C, ...]]
    variables: Mapping[str, str]
    """environment variables that set a single connection, with the fields they set"""
    route: str
    served: Callable[
        [Sequence[C], Dispatch, Speeches, Limits, Callable[[], datetime], Changes],
        AbstractAsyncContextManager[ChatApp],
    ]
    """serves the connections; the clock decides when people's profiles are read again"""
    trouble: Callable[[C, ClientSession], Awaitable[Problem | None]]
    """checks a connection without sending any message; returns what is wrong"""
    installable: Callable[[C], bool] = lambda _: False
    """whether tenants can install our app themselves"""
    unset: App | None = None
    """answers requests to the route while there are no credentials"""


def new_session(*traces: TraceConfig) -> ClientSession:
    """Returns the session for all outgoing calls. SDKs rely on its time-outs; it keeps no cookies."""
    timeout = ClientTimeout(total=TOTAL_SECONDS, sock_connect=CONNECT_SECONDS)
    return ClientSession(timeout=timeout, cookie_jar=DummyCookieJar(), trace_configs=[*traces])


def real_now() -> datetime:
    """Returns the real time, which signatures and tokens need even if a demonstration shifts the clock."""
    return datetime.now(UTC)


@dataclass(frozen=True, slots=True)
class Connections(MutableMapping[Connection, Messenger]):
    """Messengers by tenant. Tenants of a shared registration get an entry when it is first needed.

    With separate entries, a limit or an error in one tenant does not affect the others.
    """

    known: dict[Connection, Messenger] = field(default_factory=dict)
    shared: dict[Platform, Messenger] = field(default_factory=dict)
    """messengers of platforms on which all tenants share one"""

    def __getitem__(self, connection: Connection) -> Messenger:
        if connection not in self.known and (messenger := self.shared.get(connection[0])):
            self.known[connection] = messenger
        return self.known[connection]

    def __setitem__(self, connection: Connection, messenger: Messenger) -> None:
        self.known[connection] = messenger

    def __delitem__(self, connection: Connection) -> None:
        del self.known[connection]

    def __iter__(self) -> Iterator[Connection]:
        return iter(tuple(self.known))  # a copy, because the store's thread may add an entry in the meantime

    def __len__(self) -> int:
        return len(self.known)

    async def look(self, store: Store) -> None:
        """Adds every tenant from which this or another process has received a message."""

        def list_heard(tx: Transaction) -> list[Connection]:
            return [
                (platform, tenant)
                for platform in self.shared
                for tenant in tx.tenants.keys_with_messages(platform)
            ]

        for connection in await store.read(list_heard):
            self.get(connection)
