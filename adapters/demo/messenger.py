"""The base class of the demo's two messengers, for the web pages and for the terminal.

A messenger delivers the outbox's messages to a platform. In the demo there is no platform, so questions about
channels and their members are answered from `CAST`, the list of fictional members.
"""

from __future__ import annotations

from adapters.demo.cast import CAST
from bot.ports import Address
from bot.ports.rosters import ChannelAccess, RosterPage
from bot.requests import ConversationKey


class CastMessenger:
    """Implements `RosterReader`. A subclass adds `post` and `edit` to implement `Messenger`."""

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        """Always reports that no message has this mark, because no delivery is ever interrupted."""
        return ""

    async def find_entrance(self, address: Address) -> ChannelAccess:  # noqa: ARG002
        """Returns no link or other details, because a fictional channel cannot be opened."""
        return ChannelAccess()

    async def list_members(self, address: Address, cursor: str) -> RosterPage:  # noqa: ARG002
        """Returns all personas of the channel's workspace or tenant."""
        members = (persona for persona in CAST if (persona.platform, persona.tenant) == address.connection)
        return RosterPage([persona.session.identity.user for persona in members])


def find_conversation(address: Address) -> ConversationKey:
    """Returns the private conversation of the persona who is addressed, or otherwise the address's
    conversation.
    """
    sessions = (persona.session for persona in CAST)
    private_conversations = (
        session.conversation for session in sessions if address.person == session.identity
    )
    return next(private_conversations, address.conversation)
