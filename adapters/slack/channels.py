"""Asks Slack about conversations: their names, whether we are in them, and whose they are."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from slack_sdk.web.async_client import AsyncWebClient

from adapters.chat.json_fields import value_at
from adapters.chat.lookup_cache import MAX_CACHE_ENTRIES, LookupCache
from adapters.slack.api import call_slack
from adapters.slack.plain_text import escape_text
from bot.ports import Gone
from bot.requests import Request
from bot.sending.bounded_dict import BoundedDict

DIRECT = "D"
"""The start of the id of a direct message, with us or between two people."""
MOST_NAMED = 10
"""Number of channels whose names are looked up for one message."""
LONGEST_NAME = 80
_UNNAMED = re.compile(r"<#(\w+)\|?>")


class Channels:
    """The conversations of one workspace. `now` returns aware UTC."""

    def __init__(self, client: AsyncWebClient, now: Callable[[], datetime]) -> None:
        self._client = client
        self._names = LookupCache(now, "", timedelta(hours=1))
        self._chats = LookupCache(now, "", timedelta(days=30))
        self._between_people = BoundedDict[str, None](MAX_CACHE_ENTRIES)

    async def is_joined(self, channel: str) -> bool:
        """Whether we can write in a conversation; raises the exceptions of a `Messenger`."""
        if channel in self._between_people:
            return False
        try:
            answer = await call_slack(self._client.conversations_info(channel=channel))
        except Gone:  # Slack hides private channels from those who are not in them
            return False
        return value_at(answer.data, "channel", "is_member") is not False

    async def identify(self, request: Request) -> None:
        """Finds out whether a direct message is the person's chat with us. Slack's payloads do not say."""
        channel, user = request.conversation.id, request.identity.user
        if channel.startswith(DIRECT):
            ours = await self._chats.get(user, partial(self._fetch_chat, user))
            if ours and ours != channel:
                self._between_people[channel] = None

    def correct(self, request: Request) -> Request:
        """A direct message that is known to be between two people is not private."""
        if request.conversation.id not in self._between_people:
            return request
        return replace(request, conversation=replace(request.conversation, personal=False))

    async def add_names(self, payload: object) -> bool:
        """Writes the names of mentioned public channels into a payload; returns whether it has changed."""
        parts = list(_list_objects(payload))
        texts = [part for part in parts if isinstance(part.get("text"), str)]
        elements = [part for part in parts if part.get("type") == "channel"]
        mentioned = [channel for part in texts for channel in _UNNAMED.findall(part["text"])]
        mentioned += [part["channel_id"] for part in elements if isinstance(part.get("channel_id"), str)]
        channels = list(dict.fromkeys(mentioned))[:MOST_NAMED]
        lookups = (self._names.get(channel, partial(self._fetch_name, channel)) for channel in channels)
        names = dict(zip(channels, await asyncio.gather(*lookups), strict=True))
        for part in texts:
            part["text"] = _UNNAMED.sub(lambda tag: f"<#{tag[1]}|{names.get(tag[1], '')}>", part["text"])
        for part in elements:
            part["name"] = names.get(str(part.get("channel_id")), "")
        return any(names.values())

    async def _fetch_chat(self, user: str) -> str:
        answer = await call_slack(self._client.conversations_open(users=user))
        return str(value_at(answer.data, "channel", "id") or "")

    async def _fetch_name(self, channel: str) -> str:
        """A private channel has no name here, because other organisations read the text."""
        answer = await call_slack(self._client.conversations_info(channel=channel))
        name, is_private = (value_at(answer.data, "channel", key) for key in ("name", "is_private"))
        return escape_text(name, LONGEST_NAME) if isinstance(name, str) and not is_private else ""


def _list_objects(tree: object) -> Iterator[dict[str, Any]]:
    if isinstance(tree, dict):
        yield tree
    if isinstance(tree, dict | list):
        for branch in tree.values() if isinstance(tree, dict) else tree:
            yield from _list_objects(branch)
