"""The channels of a group: what they show, and whom they reach."""

from __future__ import annotations

from collections.abc import Collection

from bot.domain.keys import Key
from bot.ports import Transaction
from bot.ports.rosters import KnownChannel


def show_in_channels(tx: Transaction, key: str, group_id: int) -> None:
    """Shows the message `key` in every conversation that follows a group, or updates it there."""
    for conversation in tx.conversations.list_followers(group_id):
        tx.slots.show(key, conversation.id)


def show_to_community(tx: Transaction, key: str) -> None:
    """Shows a message in all conversations that follow the global meeting."""
    show_in_channels(tx, key, tx.groups.plenary.id)


def warn_if_private(tx: Transaction, conversation_id: int, group_id: int) -> None:
    """Tells a private channel that all members can read what its people post to the group."""
    if tx.rosters.is_private(conversation_id):
        tx.slots.show(Key.NOT_PRIVATE.of(group_id), conversation_id)


def list_outside_channels(tx: Transaction, group_id: int, members: Collection[int]) -> set[int]:
    """Those of these members whom no channel of the group reaches, as far as we know."""
    return {*members} - tx.rosters.list_members_in(_list_working(tx, group_id), members)


def find_channel_link(tx: Transaction, group_id: int, member_id: int) -> str:
    """The link to a channel of the group that the member is in or can enter; "" if there is none.

    A channel where they last wrote to us comes first.
    """
    homes = [(account.key.platform, account.key.tenant) for account in tx.accounts.of_member(member_id)]
    linked = (channel for channel in _list_working(tx, group_id) if channel.entrance.link)
    for channel in sorted(linked, key=lambda channel: channel.connection not in homes[:1]):
        can_enter = channel.entrance.is_open and channel.connection in homes
        if can_enter or tx.rosters.list_members_in([channel], [member_id]):
            return channel.entrance.link
    return ""


def _list_working(tx: Transaction, group_id: int) -> list[KnownChannel]:
    known = tx.rosters.list_channels(group_id)
    return [channel for channel in known if channel.connection not in tx.senders.list_broken()]
