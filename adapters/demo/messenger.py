"""What the messengers of the demonstration share: the conversations of the cast, and who is in them."""

from __future__ import annotations

from adapters.demo.cast import CAST
from bot.ports import Address
from bot.ports.rosters import ChannelAccess, RosterPage
from bot.requests import ConversationKey


class CastMessenger:
    """Implements `RosterReader`. A subclass adds `post` and `edit` to implement `Messenger`."""

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        """Finds nothing, because no delivery is ever interrupted."""
        return ""

    async def find_entrance(self, address: Address) -> ChannelAccess:  # noqa: ARG002
        """No link could open an invented channel."""
        return ChannelAccess()

    async def list_members(self, address: Address, cursor: str) -> RosterPage:  # noqa: ARG002
        """Everybody of the cast is in the channels of their own workspace."""
        here = (persona for persona in CAST if (persona.platform, persona.tenant) == address.connection)
        return RosterPage([persona.session.identity.user for persona in here])


def find_conversation(address: Address) -> ConversationKey:
    """The conversation in which a message appears."""
    sessions = (persona.session for persona in CAST)
    own = (session.conversation for session in sessions if address.person == session.identity)
    return next(own, address.conversation)
