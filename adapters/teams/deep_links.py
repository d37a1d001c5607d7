"""Writes the links that open a channel or a group chat in Teams."""

from __future__ import annotations

from typing import Any
from urllib.parse import quote, urlencode

from adapters.chat.fields import list_at
from adapters.teams.api import Connector
from adapters.teams.payloads import as_object, as_text
from adapters.teams.reference import Reference
from bot.ports import Gone, Spoilt
from bot.ports.rosters import Entrance

_FLAGS = {"private": {"ngc": "true"}, "shared": {"ngc": "true", "allowXTenantAccess": "true"}}
"""What a link needs besides, by the type of its channel."""
UNLISTED = {"type": "private"}
"""A team does not list its private channels to an app that is not in the team itself."""


async def fetch_entrance(connector: Connector, place: Reference) -> Entrance:
    """The link to a conversation, and its name; raises the exceptions of a `Messenger`."""
    client = connector.connection.place.client
    conversation = quote(place.root, safe="")
    if not place.team:
        return Entrance(f"{client}/l/chat/{conversation}/conversations")
    group = as_text((await _read_team(connector, place)).get("aadGroupId"))
    channel = {} if place.root == place.team else await _find_channel(connector, place)
    name = as_text(channel.get("name")) or "General"
    query = {"groupId": group} if group else {}
    query |= {"tenantId": place.tenant, **_FLAGS.get(as_text(channel.get("type")), {})}
    link = f"{client}/l/channel/{conversation}/{quote(name, safe='')}?{urlencode(query)}"
    return Entrance(link, parent=place.team, name=None if channel is UNLISTED else name)


async def _find_channel(connector: Connector, place: Reference) -> dict[str, Any]:
    channels = map(as_object, list_at(await _read_team(connector, place, "/conversations"), "conversations"))
    return next((channel for channel in channels if channel.get("id") == place.root), UNLISTED)


async def _read_team(connector: Connector, place: Reference, path: str = "") -> dict[str, Any]:
    """An app may be in a private or shared channel without being in its team."""
    try:
        return await connector.read_team(place, path)
    except (Gone, Spoilt):
        return {}
