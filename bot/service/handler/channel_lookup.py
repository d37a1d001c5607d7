"""Asks the platform whether the sender's channel is private, and who is in it, for a command that needs that.

A stored roster cannot answer, because only linked channels have one, and it may be hours old.
"""

import asyncio
from dataclasses import replace

from bot.commands.command import Command
from bot.ports import Address, Undelivered
from bot.ports.rosters import ChannelAccess, RosterReader
from bot.requests import ChannelState, Request, Visibility
from bot.service.handler.service import Service

LOOKUP_TIMEOUT_SECONDS = 1.5
"""Slack must get a form within three seconds of the command that opens it."""


async def add_channel_state(service: Service, request: Request, command: Command) -> Request:
    """Returns the request with its `channel`. Of a large channel's people, it has only the first page."""
    conversation = request.conversation
    if conversation.personal or not command.asks_platform:
        return request
    reader = service.find_messenger((conversation.platform, conversation.tenant))
    if not isinstance(reader, RosterReader):
        return request
    address = Address(conversation, request.hints.reference, zone="UTC")
    state = ChannelState(Visibility.UNREACHABLE)
    try:
        async with asyncio.timeout(LOOKUP_TIMEOUT_SECONDS):
            state = ChannelState(_classify(await reader.find_entrance(address)))
            if state.visibility is not Visibility.PUBLIC:
                state = replace(state, users=tuple((await reader.list_members(address, cursor="")).users))
    except Undelivered, TimeoutError:
        pass  # `state` has what is known so far
    return replace(request, channel=state)


def _classify(access: ChannelAccess) -> Visibility:
    if access.is_open:
        return Visibility.PUBLIC
    if access.is_surely_private:
        return Visibility.PRIVATE
    return Visibility.PROBABLY_PRIVATE if access.is_private else Visibility.UNKNOWN
