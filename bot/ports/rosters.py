"""Rosters: who is in a channel, according to its platform."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Protocol, runtime_checkable

from bot.domain.people.people import IdentityKey
from bot.ports.messenger import Address, Connection
from bot.requests import ConversationKey, Hints

RENEWED_EVERY = timedelta(hours=6)
"""Events tell us about most changes earlier, but they can get lost, and older Slack apps get fewer."""
OUTDATED_AFTER = timedelta(days=1)
"""A list of this age is dropped if the platform does not renew it."""


@dataclass(frozen=True, slots=True)
class Entrance:
    """How people get into a channel."""

    link: str = ""
    is_open: bool = False
    """whether everybody in its workspace can open it"""
    parent: str = ""
    """the id of the team whose members it may share"""
    name: str | None = None
    """as people write it, such as “#general”"""
    is_private: bool = False
    """whether the platform says that only invited people can read it"""


@dataclass(frozen=True, slots=True)
class RosterPage:
    users: Sequence[str]
    """the platform's ids of accounts. They are unique across tenants, which may share a channel"""
    cursor: str = ""
    """names the next page; empty on the last one"""
    profiles: Mapping[str, Hints] = field(default_factory=dict)
    """by user, if the platform sends them with the list; see `ProfileReader`"""


@runtime_checkable
class RosterReader(Protocol):
    """A messenger whose platform has channels. Each call may raise `Undelivered`."""

    async def find_entrance(self, address: Address) -> Entrance:
        """Describes a channel; raises `Gone` if the platform says that we cannot write there."""

    async def list_members(self, address: Address, cursor: str) -> RosterPage:
        """Returns one page of a channel's members; the first one for an empty `cursor`."""


@runtime_checkable
class ProfileReader(Protocol):
    """A messenger whose platform lists only the ids of a channel's members."""

    async def read_profile(self, user: str) -> Hints:
        """Bots, closed accounts, open invitations and people of other workspaces count as guests.

        May raise `Undelivered`.
        """


@dataclass(frozen=True, slots=True)
class RosterLease:
    """The right to ask who is in a channel. Only its holder stores the answer."""

    conversation_id: int
    address: Address
    read_at: datetime | None
    """when the stored list was read; None if there is none"""
    failures: int
    until: datetime


@dataclass(frozen=True, slots=True)
class KnownChannel:
    """A channel whose members we know."""

    conversation_id: int
    connection: Connection
    entrance: Entrance


@dataclass(frozen=True, slots=True)
class ClubChannel:
    """A channel whose people a secretary can add as members. `id` is that of its conversation."""

    id: int
    key: ConversationKey
    name: str
    follows: int | None
    is_loading: bool
    """whether some of its people have not been looked up yet"""
    is_unreadable: bool


@dataclass(frozen=True, slots=True)
class ChannelPerson:
    code: str
    """a short id for forms"""
    key: IdentityKey
    hints: Hints
