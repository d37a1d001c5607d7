"""The messenger for people who only use the browser."""

from __future__ import annotations

from bot.ports import Address
from bot.views import Card


class WebMessenger:
    """Implements `Messenger`. Sends nothing, because pages read messages from the store."""

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:  # noqa: ARG002
        return mark

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        """Does nothing, because pages always show the current state."""

    async def find(self, address: Address, mark: str) -> str | None:  # noqa: ARG002
        """Returns "" (not found), because a message is never shown before it is marked as delivered."""
        return ""
