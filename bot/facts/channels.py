"""Shows messages in the channels that follow a group, and finds out whom those channels reach.

A channel message is queued in `tx.slots` only as a key, such as "update:12", and is rendered when it is sent.
`tx.rosters` knows who is in each channel, according to its platform. A connection is a Slack workspace or a
Teams tenant.
"""

from collections.abc import Collection

from bot.domain.keys import Key
from bot.ports import Transaction
from bot.ports.rosters import KnownChannel
from bot.ports.viewers import ChannelViewer
from bot.requests import ConversationKey


def show_in_channels(tx: Transaction, key: str, group_id: int) -> None:
    """Shows the message `key` in every conversation that follows a group, or updates it there."""
    for conversation in tx.conversations.list_followers(group_id):
        tx.slots.show(key, conversation.id)


def show_to_community(tx: Transaction, key: str) -> None:
    """Shows a message in all conversations that follow the plenary, the group of all members."""
    show_in_channels(tx, key, tx.groups.plenary.id)


def warn_if_private(tx: Transaction, conversation_id: int, group_id: int) -> None:
    """Warns a private channel that all members can read what its people post to an open group."""
    if tx.rosters.is_private(conversation_id) and not tx.groups.get(group_id).is_private:
        tx.slots.show(Key.NOT_PRIVATE.of(group_id), conversation_id)


def list_members_outside_channels(tx: Transaction, group_id: int, member_ids: Collection[int]) -> set[int]:
    """Returns those of these members who are not known to be in any of the group's channels.

    Channels whose connection is broken do not count.
    """
    return {*member_ids} - tx.rosters.list_members_in(_list_working_channels(tx, group_id), member_ids)


def find_channel_link(tx: Transaction, group_id: int, member_id: int) -> str:
    """Returns the link to a channel of the group that the member is in or can enter, or "".

    A channel in the workspace from which they last wrote to Plenary is preferred.
    """
    own_connections = [
        (account.key.platform, account.key.tenant) for account in tx.accounts.of_member(member_id)
    ]
    last_used = own_connections[0] if own_connections else None
    linked_channels = (channel for channel in _list_working_channels(tx, group_id) if channel.entrance.link)
    for channel in sorted(linked_channels, key=lambda channel: channel.connection != last_used):
        can_enter = channel.entrance.is_open and channel.connection in own_connections
        if can_enter or tx.rosters.list_members_in([channel], [member_id]):
            return channel.entrance.link
    return ""


def _list_working_channels(tx: Transaction, group_id: int) -> list[KnownChannel]:
    """Returns the group's channels that work: their people are known, and their connection is not broken."""
    known = tx.rosters.list_channels(group_id)
    return [channel for channel in known if channel.connection not in tx.senders.list_broken()]


def find_thread_key(tx: Transaction, key: ConversationKey, answered_message: str) -> str:
    """Returns the key of what a message in a channel shows, such as "update:12", or "".

    `answered_message` is a `Request.answers`. A person's own message shows the update that was typed in it,
    if it was addressed to Plenary and the channel is linked to the update's group.
    """
    if shown_key := tx.slots.find_key(key, answered_message):
        return shown_key
    channel = tx.conversations.get(key)
    if channel is None or channel.follows is None:
        return ""
    with tx.viewed_by(ChannelViewer(channel.id)):
        update = tx.updates.find_with_shared_thread(channel.follows, answered_message)
    return Key.UPDATE.of(update.id) if update else ""
