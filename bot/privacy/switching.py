"""Makes a group private or open. The caller checks who may do that."""

from bot.domain.community import GroupKind
from bot.domain.groups.access import AccessKind
from bot.domain.groups.groups import Group, PrivacyQuestion
from bot.domain.keys import Key
from bot.domain.refusal import Refusal
from bot.facts.automatic_items import fill_upcoming_agendas
from bot.facts.groups import list_lead_ids, list_member_ids
from bot.ports import Transaction
from bot.ports.people import Conversation
from bot.privacy.access import announce_access
from bot.privacy.channels import unlink_channel


def require_can_be_private(tx: Transaction, group: Group) -> None:
    if group.kind is GroupKind.PLENARY:
        raise Refusal("The group of all members cannot be private.")
    if live_votes := tx.votes.list_live_in_group(group.id):
        raise Refusal(
            "{group} cannot become private during vote {number}.",
            group=group,
            number=live_votes[0].id,
            remedy="Try again once the vote has closed.",
        )


def can_be_opened(tx: Transaction, group: Group) -> bool:
    return not (group.entry.is_private or tx.groups.has_private_content(group.id))


def require_can_be_opened(tx: Transaction, group: Group) -> None:
    if group.entry.is_private:
        raise Refusal("The community’s configuration file says that {group} is private.", group=group)
    if tx.groups.has_private_content(group.id):
        raise Refusal(
            "{group} cannot become open, because its members have written in it in private.",
            group=group,
            remedy="Create a new group for what all members should read.",
        )


def list_channels_to_unlink(tx: Transaction, group: Group, actor_id: int | None) -> list[Conversation]:
    """Returns the group's channels that cannot stay linked once it is private.

    One stays if it is known to be private, and a lead is in it. If the platform cannot be sure, that
    lead must be the one who makes the group private, and so confirms it.
    """
    lead_ids = list_lead_ids(tx, group.id)
    staying_ids = set()
    for known in tx.rosters.list_channels(group.id):
        linker_ids = lead_ids if known.entrance.is_surely_private else lead_ids & {actor_id}
        if known.entrance.is_private and tx.rosters.list_members_in([known], linker_ids):
            staying_ids.add(known.conversation_id)
    return [channel for channel in tx.conversations.list_followers(group.id) if channel.id not in staying_ids]


def make_private(tx: Transaction, group: Group, actor_id: int | None) -> None:
    """Hides a group's history from everybody outside it, and tells its people."""
    tx.groups.set_private(group.id, is_private=True)
    private_group = tx.groups.get(group.id)
    for channel in list_channels_to_unlink(tx, private_group, actor_id):
        unlink_channel(tx, channel)
    tx.join_wishes.delete_of_group(group.id)
    tx.drawings.note_retraction()  # messages of any age may show the group to outsiders
    tx.log.append("group-made-private", Key.GROUP.of(group.id), {"group": group.slug}, actor_id)
    if member_ids := list_member_ids(tx, group.id):
        announce_access(tx, private_group, AccessKind.STAYED, member_ids, actor_id)


def make_open(tx: Transaction, group: Group, actor_id: int) -> None:
    """Opens a private group that has no content to all members."""
    tx.groups.set_private(group.id, is_private=False)
    tx.groups.set_privacy_question(group.id, PrivacyQuestion.ANSWERED)
    tx.access_changes.delete_all(group.id)
    tx.log.append("group-made-open", Key.GROUP.of(group.id), {"group": group.slug}, actor_id)
    fill_upcoming_agendas(tx)


def apply_file_privacy(tx: Transaction) -> None:
    """Makes the groups private for which the community file says so. No file makes a group open."""
    for group in tx.groups.all():
        if group.entry.is_private and not group.is_private:
            make_private(tx, group, actor_id=None)
