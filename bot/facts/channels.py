"""Shows a message in the channels of a group."""

from __future__ import annotations

from bot.ports import Transaction


def show_in_channels(tx: Transaction, key: str, group_id: int) -> None:
    """Shows the message `key` in every conversation that follows a group, or updates it there."""
    for conversation in tx.conversations.followers(group_id):
        tx.slots.show(key, conversation.id)
