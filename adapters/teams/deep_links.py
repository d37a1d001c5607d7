"""Writes the links that open a channel or a group chat in Teams."""

from __future__ import annotations

from urllib.parse import quote, urlencode

from adapters.teams.api import Connector
from adapters.teams.channels import PRIVATE, SHARED, STANDARD, fetch_channel, fetch_team
from adapters.teams.payloads import as_text
from adapters.teams.reference import Reference
from bot.ports.rosters import ChannelAccess

_FLAGS = {PRIVATE: {"ngc": "true"}, SHARED: {"ngc": "true", "allowXTenantAccess": "true"}}
"""What a link needs besides, by the type of its channel."""


async def fetch_entrance(connector: Connector, place: Reference) -> ChannelAccess:
    """The link to a conversation, and its name; raises the exceptions of a `Messenger`.

    A first channel without a name is called after its team, which has the same members.
    """
    client = connector.connection.place.client
    conversation = quote(place.root, safe="")
    if not place.team:
        return ChannelAccess(f"{client}/l/chat/{conversation}/conversations", is_private=True)
    team = await fetch_team(connector, place)
    channel = await fetch_channel(connector, place)
    name = channel.name or (as_text(team.get("name")) if place.root == place.team else "")
    group = as_text(team.get("aadGroupId"))
    query = {"groupId": group} if group else {}
    query |= {"tenantId": place.tenant, **_FLAGS.get(channel.type, {})}
    link = f"{client}/l/channel/{conversation}/{quote(name or 'channel', safe='')}?{urlencode(query)}"
    return ChannelAccess(link, parent=place.team, name=name or None, is_private=channel.type != STANDARD)
