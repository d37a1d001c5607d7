"""Reads the name and the type of a channel from its team, because typed messages do not have the name."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from adapters.chat.json_fields import list_at
from adapters.chat.lookup_cache import LookupCache
from adapters.teams.api import Connector
from adapters.teams.payloads import as_object, as_text
from adapters.teams.reference import Reference
from bot.ports import ContentRejected, Gone

KEPT = timedelta(hours=1)
STANDARD = "standard"
PRIVATE = "private"
SHARED = "shared"


@dataclass(frozen=True, slots=True)
class Channel:
    """`name` is empty if Teams keeps it to itself, as it does for a team's first channel."""

    name: str = ""
    type: str = STANDARD


async def fetch_channel(connector: Connector, place: Reference) -> Channel:
    """Raises the exceptions of a `Messenger`. A channel that its team does not list to us is private."""
    listed = map(as_object, list_at(await fetch_team(connector, place, "/conversations"), "conversations"))
    for channel in listed:
        if channel.get("id") == place.root:
            return Channel(as_text(channel.get("name")), as_text(channel.get("type")) or STANDARD)
    return Channel(type=STANDARD if place.root == place.team else PRIVATE)


async def fetch_team(connector: Connector, place: Reference, path: str = "") -> dict[str, Any]:
    """An app may be in a private or shared channel without being in its team."""
    try:
        return await connector.read_team(place, path)
    except (Gone, ContentRejected):
        return {}


class Channels:
    """The channels of one bot. Each is cached by itself, because a team's cached list would lack new ones."""

    def __init__(self, connector: Connector, now: Callable[[], datetime]) -> None:
        self._connector = connector
        self._known = LookupCache[Channel](now, Channel(), KEPT)

    async def get(self, place: Reference) -> Channel:
        """The channel of a conversation in a team. It has no name if Teams does not answer."""
        return await self._known.get(place.root, lambda: fetch_channel(self._connector, place))

    def forget(self) -> None:
        self._known.clear()
