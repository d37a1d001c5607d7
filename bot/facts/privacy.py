"""Answers who may read a private group, and which of its channels may show it.

The store's gate does the hiding; see `bot.ports.viewers`. An *outsider* is somebody who is not in the group.
"""

from bot.domain.community import GroupKind
from bot.domain.groups.groups import ENDED_STATES, Group, PrivacyQuestion
from bot.domain.people.people import Member
from bot.domain.refusal import NotAllowed
from bot.domain.spelling import fold_text
from bot.domain.votes.votes import Vote
from bot.facts.groups import list_member_ids
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.requests import ConversationKey


class OutsiderRefused(NotAllowed):
    """The refusal of a command that names a private group, for a sender who is not in it."""


def is_hidden(tx: Transaction, group: Group) -> bool:
    """Whether the transaction's viewer cannot read the group."""
    return group.is_private and group.id in tx.find_hidden_groups()


def refuse_outsider(tx: Transaction, group: Group) -> None:
    """Refuses if the viewer cannot read the group. The store would let them write to it."""
    if is_hidden(tx, group):
        message = gettext_noop("{group} is a private group. Only its members can do that.")
        refusal = OutsiderRefused(message, group=group)
        raise refusal.offer("View group", "show", group.slug)


def is_hidden_from_channel(tx: Transaction, group_id: int | None, key: ConversationKey) -> bool:
    """Whether the group is private, and this channel is not linked to it."""
    if group_id not in tx.groups.list_private_ids():
        return False
    channel = tx.conversations.get(key)
    return channel is None or channel.follows != group_id


def find_private_group_id(tx: Transaction, vote: Vote) -> int | None:
    """Returns the id of the private group that alone reads a vote, or None if all members do."""
    is_private = tx.groups.get(vote.group_id).is_private and not tx.votes.is_common(vote.id)
    return vote.group_id if is_private else None


def list_channel_outsiders(tx: Transaction, group: Group, channel_id: int) -> list[Member]:
    """Returns the outsiders who are known to be in one of a private group's channels, by name.

    Accounts that have never used Plenary are not known, because they cannot be told from bots.
    """
    channels = [known for known in tx.rosters.list_channels(group.id) if known.conversation_id == channel_id]
    if not (group.is_private and channels):
        return []
    everybody_ids = {member_id for member_id, _name, _address in tx.people.list_names_and_addresses()}
    outsider_ids = tx.rosters.list_members_in(channels, everybody_ids - list_member_ids(tx, group.id))
    return sorted(tx.people.list_by_ids(outsider_ids), key=lambda member: fold_text(member.name))


def is_in_channel_of(tx: Transaction, group: Group, member: Member) -> bool:
    """Whether a member is known to be in one of the group's channels."""
    return bool(tx.rosters.list_members_in(tx.rosters.list_channels(group.id), [member.id]))


def needs_privacy_answer(tx: Transaction, group: Group) -> bool:
    """Whether an open group has only private channels, and nobody has said that it should stay open."""
    is_settled = group.is_private or group.privacy_question is PrivacyQuestion.ANSWERED
    if is_settled or group.kind is GroupKind.PLENARY or group.state in ENDED_STATES:
        return False
    channels = tx.conversations.list_followers(group.id)
    return bool(channels) and all(tx.rosters.is_private(channel.id) for channel in channels)
