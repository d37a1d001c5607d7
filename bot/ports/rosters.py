"""The interfaces and values for rosters: the lists of who is in each channel.

Plenary reads a channel's roster from its platform, stores it, and refreshes it regularly. A messenger is the
part of an adapter that calls the platform. A profile (`Hints`) is what the platform says about an account,
such as its name and email address. A channel's “entrance” is its `ChannelAccess`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Protocol, runtime_checkable

from bot.domain.people.people import IdentityKey
from bot.ports.messenger import Address, Connection
from bot.requests import ConversationKey, Hints

ROSTER_REFRESH_INTERVAL = timedelta(hours=6)
"""How often a roster is read again.

The platform's events report most changes sooner, but they can get lost, and older Slack apps get fewer.
"""
MAX_ROSTER_AGE = timedelta(days=1)
"""A roster of this age is dropped if it cannot be refreshed."""


@dataclass(frozen=True, slots=True)
class ChannelAccess:
    """A channel's name and link, and who can open it."""

    link: str = ""
    is_open: bool = False
    """Whether everybody in its workspace can open it."""
    parent: str = ""
    """In Teams, the id of the team whose members the channel may share."""
    name: str | None = None
    """The name as people write it, such as “#general”."""
    is_private: bool = False
    """Whether the platform says that only invited people can read it."""
    is_surely_private: bool = False
    """Whether that settles who can read it, which it does only in Slack.

    Even there, a channel that is shared with another company can be public on their side.
    """


@dataclass(frozen=True, slots=True)
class RosterPage:
    users: Sequence[str]
    """The platform's ids of the accounts. They are unique across tenants, which may share a channel."""
    cursor: str = ""
    """Identifies the next page; empty on the last one."""
    profiles: Mapping[str, Hints] = field(default_factory=dict)
    """The profiles by account id, if the platform sends them with the list. Otherwise see `ProfileReader`."""


@runtime_checkable
class RosterReader(Protocol):
    """A messenger whose platform has channels. Each call may raise `Undelivered`."""

    async def find_entrance(self, address: Address) -> ChannelAccess:
        """Returns the details of a channel. Raises `Gone` if the bot cannot write there."""

    async def list_members(self, address: Address, cursor: str) -> RosterPage:
        """Returns one page of a channel's members; the first one for an empty `cursor`."""


@runtime_checkable
class ProfileReader(Protocol):
    """A messenger whose platform lists only the ids of a channel's members."""

    async def read_profile(self, user: str) -> Hints:
        """Fetches the profile of an account. May raise `Undelivered`.

        Bots, closed accounts, pending invitations and people from other workspaces are reported as guests.
        """


@dataclass(frozen=True, slots=True)
class RosterLease:
    """One process's temporary right to refresh a channel's roster. Only its holder stores the result."""

    conversation_id: int
    address: Address
    read_at: datetime | None
    """When the stored roster was read; None if there is none."""
    failures: int
    until: datetime


@dataclass(frozen=True, slots=True)
class KnownChannel:
    """A channel whose roster is stored."""

    conversation_id: int
    connection: Connection
    entrance: ChannelAccess


@dataclass(frozen=True, slots=True)
class ClubChannel:
    """A channel whose people a club's secretary can add as members. `id` is that of its conversation."""

    id: int
    key: ConversationKey
    name: str
    follows: int | None
    """The id of the group whose messages the channel gets, if any."""
    is_loading: bool
    """Whether its roster, or the profile of somebody in it, has not been fetched yet."""
    is_unreadable: bool
    """Whether there is no roster because fetching it has failed."""


@dataclass(frozen=True, slots=True)
class ChannelPerson:
    """An account in a channel's roster, with its profile (`hints`)."""

    code: str
    """A short id for use in forms."""
    key: IdentityKey
    hints: Hints
