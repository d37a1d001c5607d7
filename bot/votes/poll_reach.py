"""Finds the people of a group whom a poll in one of its channels does not reach."""

from dataclasses import dataclass

from bot.commands.access import MemberActor
from bot.domain.community import GroupKind
from bot.domain.groups.groups import Group
from bot.domain.people.people import Member
from bot.facts.groups import list_polled_ids
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.rosters import KnownChannel
from bot.views import Text
from bot.votes.new_votes import list_pollable_groups


@dataclass(frozen=True, slots=True)
class PeopleElsewhere:
    group: Group
    count: int

    def render(self, l10n: Localizer) -> Text:
        if self.group.kind is GroupKind.PLENARY:
            return l10n.count_text(
                "{count} member is not in this poll’s channel, and will not see it.",
                "{count} members are not in this poll’s channel, and will not see it.",
                self.count,
            )
        return l10n.count_text(
            "{count} person in {group} is not in this poll’s channel, and will not see it.",
            "{count} people in {group} are not in this poll’s channel, and will not see it.",
            self.count,
            group=self.group,
        )


def find_linked_group(tx: Transaction, conversation_id: int) -> Group | None:
    conversation = tx.conversations.get_by_id(conversation_id)
    return tx.groups.get(conversation.follows) if conversation and conversation.follows else None


def find_known_channel(tx: Transaction, conversation_id: int) -> KnownChannel | None:
    """Returns the channel if Plenary knows who is in it, which it does only for a group's channels."""
    group = find_linked_group(tx, conversation_id)
    channels = tx.rosters.list_channels(group.id) if group else ()
    return next((channel for channel in channels if channel.conversation_id == conversation_id), None)


def find_people_elsewhere(tx: Transaction, conversation_id: int, author: Member) -> PeopleElsewhere | None:
    """Returns None if there are none, if that is unknown, or if the author may not ask the group."""
    group = find_linked_group(tx, conversation_id)
    channel = find_known_channel(tx, conversation_id)
    if not (group and channel) or group not in list_pollable_groups(
        tx, MemberActor(tx, author, admitted=True)
    ):
        return None
    others = list_polled_ids(tx, group) - {author.id}
    count = len(others - tx.rosters.list_members_in([channel], others))
    return PeopleElsewhere(group, count) if count else None
