"""Values that the store returns about people: accounts, tenants, installations, stored data."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from bot.domain.people.people import Identity, Member, Platform
from bot.domain.people.retention import PersonalDataKind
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
    kept: PersonalDataKind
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
class Enquiry:
    """What somebody wrote to the secretariat, and its reply."""

    id: int
    member_id: int
    text: str
    at: datetime
    reply: str
    replied_by: int | None
