"""Values that the store returns about people: accounts, tenants, installations, stored data."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Protocol

from bot.domain.people.people import Identity, Member, Platform
from bot.domain.people.retention import Kept
from bot.domain.tools.webhooks import Webhook
from bot.ports.messenger import Connection
from bot.requests import ConversationKey, Hints


@dataclass(frozen=True, slots=True)
class Conversation:
    id: int
    key: ConversationKey
    reference: str
    zone: str
    follows: int | None = None
    languages: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Tenant:
    """A Slack workspace or Teams tenant, as it calls itself; admitted or waiting."""

    id: int
    platform: Platform
    key: str
    name: str
    admitted_at: datetime | None
    organisation_id: int | None = None


@dataclass(frozen=True, slots=True)
class KnownPerson:
    identity: Identity
    member: Member
    admitted: bool
    """whether their workspace or tenant is admitted; on the web each member signs in"""
    noted: bool
    """whether something about them has changed and was stored"""
    before: Hints | None = None
    """the details that were stored before, if something has changed"""


class NotIntroduced(Exception):
    """This transaction is read-only, but the identity or conversation must first be stored."""


@dataclass(frozen=True, slots=True)
class Installation:
    """Our app in somebody's workspace."""

    connection: Connection
    app: str
    name: str
    """of the workspace"""
    installer: str
    """who installed it, as the platform knows them"""
    scopes: str
    installed_at: datetime
    token: str = field(repr=False)
    """sealed; empty once the app was removed there"""


@dataclass(frozen=True, slots=True)
class StoredRow:
    """A stored row about a person, without data about others."""

    table: str
    kept: Kept
    values: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Erasure:
    member_id: int
    asked_at: datetime
    due_at: datetime
    asked_by: int | None = None
    """None if they were inactive for too long"""
    done_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Mention:
    """The place in the database of a text that names somebody."""

    table: str
    column: str
    key: tuple[int | str, ...]


@dataclass(frozen=True, slots=True)
class VoteExport:
    at: datetime
    subject: str
    member_id: int


@dataclass(frozen=True, slots=True)
class RecordEntry:
    """An entry of the record that may interest a webhook."""

    number: int
    kind: str
    subject: str
    at: datetime
    leaf: str
    """its hash, which no other entry has"""


@dataclass(frozen=True, slots=True)
class Call:
    """The next entry for a webhook, leased to one process."""

    webhook: Webhook
    entry: RecordEntry
    attempts: int
    """this one included"""
    lease_until: datetime


class CallFailed(Exception):
    def __init__(self, trouble: str, wait: timedelta = timedelta(0)) -> None:
        super().__init__(trouble)
        self.trouble = trouble
        """a `Trouble`, or the status code of the answer"""
        self.wait = wait
        """the pause that it asked for"""


class Caller(Protocol):
    """Calls webhooks and seals their secrets."""

    @property
    def hosts(self) -> Collection[str]:
        """The hosts that the operator named."""

    def seal(self, secret: str, address: str) -> str:
        """Encrypts a secret for the store; it only works for this address."""

    def reseal(self, webhook: Webhook) -> str | None:
        """Encrypts the secret with the newest key; None if it already is, or cannot be read."""

    async def tell(self, webhook: Webhook, message: str, content: Mapping[str, object]) -> None:
        """Sends the content as the message with this id; raises CallFailed."""


@dataclass(frozen=True, slots=True)
class Enquiry:
    """What somebody wrote to the secretariat, and its reply."""

    id: int
    member_id: int
    text: str
    at: datetime
    reply: str
    replied_by: int | None
