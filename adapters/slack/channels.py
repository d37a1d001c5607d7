"""Looks up facts about conversations that Slack's payloads leave out.

These are a channel's name, whether the bot is in it, and whether a direct message (DM) is with the bot. A
slash command can also be typed in a DM between two people, where the bot cannot post.
"""

import asyncio
import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from cachetools import FIFOCache
from slack_sdk.web.async_client import AsyncWebClient

from adapters.chat.json_fields import value_at
from adapters.chat.lookup_cache import MAX_CACHE_ENTRIES, LookupCache
from adapters.slack.api import call_slack
from adapters.slack.plain_text import escape_text
from bot.ports import Gone
from bot.requests import Request

DIRECT_MESSAGE_PREFIX = "D"
"""The start of the id of a DM, whether it is with the bot or between two people."""
MAX_NAME_LOOKUPS = 10
"""The maximum number of channels whose names are looked up for one message."""
MAX_CHANNEL_NAME_LENGTH = 80
_UNNAMED_CHANNEL_TAG = re.compile(r"<#(\w+)\|?>")
"""A mention of a channel without its name: `<#C123>` or `<#C123|>`."""


class Channels:
    """Looks up and caches the conversations of one workspace. `now` returns aware UTC."""

    def __init__(self, client: AsyncWebClient, now: Callable[[], datetime]) -> None:
        self._client = client
        self._names = LookupCache(now, default="", lifetime=timedelta(hours=1))  # by channel id
        # The id of each user's DM with the bot. If a lookup fails, a `LookupCache` returns its old value or
        # its default, and raises nothing.
        self._bot_chats = LookupCache(now, default="", lifetime=timedelta(days=30))
        # The ids of DMs between two people. It serves as a set, so the values are None.
        self._between_people = FIFOCache[str, None](MAX_CACHE_ENTRIES)

    async def can_post(self, channel: str) -> bool:
        """Whether the bot can post in a conversation. Raises `Undelivered` if Slack does not say."""
        if channel in self._between_people:
            return False
        try:
            response = await call_slack(self._client.conversations_info(channel=channel))
        except Gone:  # Slack hides private channels from those who are not in them
            return False
        return value_at(response.data, "channel", "is_member") is not False

    async def classify_direct_message(self, request: Request) -> None:
        """Records whether the request comes from a DM between two people.

        Slack's payloads do not say, so it compares the conversation with the sender's DM with the bot.
        """
        channel = request.conversation.id
        user = request.identity.user
        if channel.startswith(DIRECT_MESSAGE_PREFIX):
            bot_chat = await self._bot_chats.get(user, partial(self._fetch_bot_chat, user))
            if bot_chat and bot_chat != channel:
                self._between_people[channel] = None

    def correct_privacy(self, request: Request) -> Request:
        """Returns the request, with `personal` cleared if it comes from a known DM between two people.

        `personal` means that the conversation is between one person and the bot. At first it is set for every
        DM.
        """
        if request.conversation.id not in self._between_people:
            return request
        return replace(request, conversation=replace(request.conversation, personal=False))

    async def add_channel_names(self, payload: object) -> bool:
        """Writes the names of mentioned public channels into the payload, in place.

        Returns whether it found any.
        """
        nodes = list(_walk_objects(payload))
        # A channel is mentioned as a tag in a text, or as an element of rich text.
        text_nodes = [node for node in nodes if isinstance(node.get("text"), str)]
        channel_nodes = [node for node in nodes if node.get("type") == "channel"]
        mentioned_ids = [
            channel for node in text_nodes for channel in _UNNAMED_CHANNEL_TAG.findall(node["text"])
        ]
        mentioned_ids += [
            node["channel_id"] for node in channel_nodes if isinstance(node.get("channel_id"), str)
        ]
        names = await self._look_up_names(mentioned_ids)

        def write_named_tag(tag: re.Match[str]) -> str:
            channel = tag[1]
            return f"<#{channel}|{names.get(channel, '')}>"

        for node in text_nodes:
            node["text"] = _UNNAMED_CHANNEL_TAG.sub(write_named_tag, node["text"])
        for node in channel_nodes:
            node["name"] = names.get(str(node.get("channel_id")), "")
        return any(names.values())

    async def _look_up_names(self, channel_ids: list[str]) -> dict[str, str]:
        """Returns the names of the first `MAX_NAME_LOOKUPS` different channels, by id."""
        channels = list(dict.fromkeys(channel_ids))[:MAX_NAME_LOOKUPS]
        lookups = (self._names.get(channel, partial(self._fetch_name, channel)) for channel in channels)
        return dict(zip(channels, await asyncio.gather(*lookups), strict=True))

    async def _fetch_bot_chat(self, user: str) -> str:
        """Returns the id of the user's DM with the bot."""
        response = await call_slack(self._client.conversations_open(users=user))
        return str(value_at(response.data, "channel", "id") or "")

    async def _fetch_name(self, channel: str) -> str:
        """Returns a channel's name, escaped for Slack's markup.

        It returns "" for a private channel, because other organisations read the text in which the name would
        appear.
        """
        response = await call_slack(self._client.conversations_info(channel=channel))
        name = value_at(response.data, "channel", "name")
        is_private = value_at(response.data, "channel", "is_private")
        return escape_text(name, MAX_CHANNEL_NAME_LENGTH) if isinstance(name, str) and not is_private else ""


def _walk_objects(tree: object) -> Iterator[dict[str, Any]]:
    """Yields every dict in a JSON value, at any depth."""
    if isinstance(tree, dict):
        yield tree
        for branch in tree.values():
            yield from _walk_objects(branch)
    elif isinstance(tree, list):
        for branch in tree:
            yield from _walk_objects(branch)
