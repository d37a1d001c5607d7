"""A member's request to link a group to a channel, and the messages that ask for and confirm approval.

A linked channel "follows" the group: it receives the group's updates, calls and votes. A request has no table
of its own. It is stored in the outbox, in the messages to the people who can approve it, and it expires at
their deadline.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Self

from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.notifications.notification import Notification, RenderContext
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.ports.people import Conversation
from bot.views import Card, Style

CHANNEL_REQUEST_LIFETIME = timedelta(weeks=2)


@dataclass(frozen=True, slots=True)
class ChannelRequest:
    channel_id: int
    account_id: int
    """The account that asks. Unlike a member's id, it stays valid when two members are merged."""
    languages: tuple[str, ...]
    """The languages in which the channel is to show the group's messages."""
    channel_name: str

    def dump(self) -> str:
        return join_key(self.channel_id, self.account_id, ",".join(self.languages), self.channel_name)

    @classmethod
    def load(cls, data: str) -> Self:
        channel, account, languages, name = data.split(":", 3)
        return cls(int(channel), int(account), tuple(languages.split(",")), name)


class ChannelNotification(Notification):
    """The base class of messages about a request for a channel."""

    topic = gettext_noop("Request to link channel")

    group_id: int
    request: ChannelRequest

    def dump(self) -> tuple[int, str]:
        return self.group_id, self.request.dump()

    @classmethod
    def load(cls, subject_id: int, data: str) -> Self:
        return cls(subject_id, ChannelRequest.load(data))

    def _find_channel(self, tx: Transaction) -> Conversation | None:
        return tx.conversations.get_by_id(self.request.channel_id)

    def _describe_channel(self, channel: Conversation, l10n: Localizer) -> str:
        platform = channel.key.platform.value.capitalize()
        name = self.request.channel_name
        return f"{name} ({platform})" if name else l10n.words("a {platform} channel", platform=platform)


class ChannelRequested(ChannelNotification):
    """Asks a group's leads, or the secretariat, to show the group in a member's channel."""

    name = "channel-asked"

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        group = tx.groups.get(self.group_id)
        channel = self._find_channel(tx)
        asker = self.find_asker(tx, ctx.deadline)
        if channel is None or asker is None or channel.follows == group.id:
            return None
        unlinking_note = None
        if channel.follows:
            current_group = tx.groups.get(channel.follows)
            unlinking_note = l10n.text(
                "{group} would no longer be linked to the channel.", group=current_group
            )
        return l10n.card(
            l10n.words(
                "Link {group} to {channel}?", group=group, channel=self._describe_channel(channel, l10n)
            ),
            l10n.text(
                "{person} has asked to link the group to the channel. "
                "Everyone in the channel would be able to read the group’s updates, calls and votes.",
                person=asker.name,
            ),
            unlinking_note,
            l10n.button("Link to channel", "allow-channel", group.slug, str(channel.id), style=Style.PRIMARY),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        if confirmation := ChannelAllowed(self.group_id, self.request).render(ctx):
            return confirmation
        return l10n.card(
            l10n.words("Request to link channel"), l10n.text("There is no pending request for this channel.")
        )

    def find_asker(self, tx: Transaction, deadline: datetime) -> Member | None:
        """Returns the member who made the request, or None if the request is no longer open.

        That is so if it has expired, if it was approved and the link then removed, if the member has left,
        or if the group has become private.
        """
        if tx.groups.get(self.group_id).is_private or self._was_revoked(tx, deadline):
            return None
        try:
            account = tx.accounts.get_by_id(self.request.account_id)
        except LookupError:
            return None
        asker = tx.people.member(account.member_id)
        return asker if asker.is_in_community and tx.now < deadline else None

    def build_answer_key(self, deadline: datetime) -> str:
        """Returns the outbox key of the `ChannelAllowed` message that answers this request."""
        return join_key(ChannelAllowed.name, self.group_id, self.request.channel_id, deadline)

    def _was_revoked(self, tx: Transaction, deadline: datetime) -> bool:
        """Whether the request was approved, but the channel no longer follows the group."""
        answers = tx.deliveries.list_about(ChannelAllowed.list_names(), self.group_id)
        was_allowed = any(answer.prompt.key.startswith(self.build_answer_key(deadline)) for answer in answers)
        channel = self._find_channel(tx)
        return was_allowed and channel is not None and channel.follows != self.group_id


class ChannelAllowed(ChannelNotification):
    """Tells the member who has asked that their channel now shows the group."""

    name = "channel-allowed"

    def render(self, ctx: RenderContext) -> Card | None:
        return self.render_card(ctx.tx, ctx.l10n)

    def render_card(self, tx: Transaction, l10n: Localizer) -> Card | None:
        """Returns the confirmation, or None if the channel does not follow the group.

        The lead who approves the request gets this card too.
        """
        group = tx.groups.get(self.group_id)
        channel = self._find_channel(tx)
        if channel is None or channel.follows != group.id:
            return None
        name = self._describe_channel(channel, l10n)
        return l10n.card(
            l10n.words("{group} is now linked to {channel}", group=group, channel=name),
            l10n.text("The channel will receive the group’s updates, calls and votes."),
            l10n.button("Unlink from channel", "unfollow", group.slug, str(channel.id)),
        )


def find_open_request(tx: Transaction, group_id: int, channel_id: int) -> Prompt | None:
    """Returns an outbox row that holds an open request to link this group and channel, or None."""
    for planned in tx.deliveries.list_about(ChannelRequested.list_names(), group_id):
        notification = ChannelRequested.from_prompt(planned.prompt)
        if notification.request.channel_id != channel_id:
            continue
        is_open = notification.find_asker(tx, planned.prompt.deadline) is not None
        if is_open:
            return planned.prompt
    return None


def send_channel_request(tx: Transaction, group_id: int, request: ChannelRequest, readers: list[int]) -> None:
    """Asks the readers to approve the request.

    If a request for this group and channel is still open, it is reused, so only new readers get a message.
    """
    open_prompt = find_open_request(tx, group_id, request.channel_id)
    if open_prompt:
        notification = ChannelRequested.from_prompt(open_prompt)
        deadline = open_prompt.deadline
    else:
        notification = ChannelRequested(group_id, request)
        deadline = tx.now + CHANNEL_REQUEST_LIFETIME
    key = join_key(ChannelRequested.name, group_id, request.channel_id, deadline)
    notification.send(tx, readers, key=key, deadline=deadline)
