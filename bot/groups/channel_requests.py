"""A member's request to show a group in a channel. It is stored in the messages to those who can allow it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta

from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.notifications.legacy import PromptKind, tell
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.ports.people import Conversation
from bot.views import Card, Style

OPEN_FOR = timedelta(weeks=2)


@dataclass(frozen=True, slots=True)
class ChannelRequest:
    channel_id: int
    account_id: int
    """who asks. Unlike a member's id, it survives a merge"""
    languages: tuple[str, ...]
    channel_name: str

    def dump(self) -> str:
        return join_key(self.channel_id, self.account_id, ",".join(self.languages), self.channel_name)

    @classmethod
    def load(cls, prompt: Prompt) -> ChannelRequest:
        channel, account, languages, name = prompt.data.split(":", 3)
        return cls(int(channel), int(account), tuple(languages.split(",")), name)


def find_asker(tx: Transaction, prompt: Prompt) -> Member | None:
    """None if the request has expired, was allowed and taken back, or if its sender has left."""
    if _was_taken_back(tx, prompt):
        return None
    try:
        account = tx.accounts.get_by_id(ChannelRequest.load(prompt).account_id)
    except LookupError:
        return None
    asker = tx.people.member(account.member_id)
    return asker if asker.is_in_community and tx.now < prompt.deadline else None


def build_answer_key(prompt: Prompt) -> str:
    channel_id = ChannelRequest.load(prompt).channel_id
    return join_key(CHANNEL_ALLOWED.name, prompt.subject_id, channel_id, prompt.deadline)


def _was_taken_back(tx: Transaction, prompt: Prompt) -> bool:
    answers = tx.deliveries.list_about(CHANNEL_ALLOWED.list_names(), prompt.subject_id)
    was_allowed = any(answer.prompt.key.startswith(build_answer_key(prompt)) for answer in answers)
    channel = _find_channel(tx, prompt)
    return was_allowed and channel is not None and channel.follows != prompt.subject_id


def find_open_request(tx: Transaction, group_id: int, channel_id: int) -> Prompt | None:
    prompts = (planned.prompt for planned in tx.deliveries.list_about(CHANNEL_ASKED.list_names(), group_id))
    about_channel = (prompt for prompt in prompts if ChannelRequest.load(prompt).channel_id == channel_id)
    return next((prompt for prompt in about_channel if find_asker(tx, prompt)), None)


def send_request(tx: Transaction, group_id: int, request: ChannelRequest, readers: list[int]) -> None:
    """While a request for this channel is open, only new readers get a message."""
    earlier = find_open_request(tx, group_id, request.channel_id)
    deadline = earlier.deadline if earlier else tx.now + OPEN_FOR
    key = join_key(CHANNEL_ASKED.name, group_id, request.channel_id, deadline)
    tell(tx, key, CHANNEL_ASKED, group_id, readers, earlier.data if earlier else request.dump(), deadline)


def _find_channel(tx: Transaction, prompt: Prompt) -> Conversation | None:
    return tx.conversations.get_by_id(ChannelRequest.load(prompt).channel_id)


def _name_channel(channel: Conversation, prompt: Prompt, l10n: Localizer) -> str:
    platform = channel.key.platform.value.capitalize()
    name = ChannelRequest.load(prompt).channel_name
    return f"{name} ({platform})" if name else l10n.words("a {platform} channel", platform=platform)


def _render_request(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    group = tx.groups.get(prompt.subject_id)
    channel = _find_channel(tx, prompt)
    asker = find_asker(tx, prompt)
    if channel is None or asker is None or channel.follows == group.id:
        return None
    before = tx.groups.get(channel.follows) if channel.follows else None
    return l10n.card(
        l10n.words("Show {group} in {channel}?", group=group, channel=_name_channel(channel, prompt, l10n)),
        l10n.text(
            "{person} asks for this. Everybody there could read the group’s news, calls and votes.",
            person=asker.name,
        ),
        l10n.text("{group} would no longer appear there.", group=before) if before else None,
        l10n.button("Show it there", "allow-channel", group.slug, str(channel.id), style=Style.PRIMARY),
    )


def render_allowed(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """None unless the channel shows the group."""
    group = tx.groups.get(prompt.subject_id)
    channel = _find_channel(tx, prompt)
    if channel is None or channel.follows != group.id:
        return None
    name = _name_channel(channel, prompt, l10n)
    return l10n.card(
        l10n.words("{group} now appears in {channel}", group=group, channel=name),
        l10n.text("The channel gets the group’s news, calls and votes."),
        l10n.button("Stop showing it", "unfollow", group.slug, str(channel.id)),
    )


def _render_over(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str) -> Card:
    ended = l10n.card(
        l10n.words("Request for a channel"), l10n.text("There is no open request for this channel.")
    )
    return render_allowed(tx, prompt, member, l10n, url) or ended


_TOPIC = gettext_noop("Request for a channel")
CHANNEL_ASKED = PromptKind("channel-asked", _render_request, afterwards=_render_over, topic=_TOPIC)
CHANNEL_ALLOWED = PromptKind("channel-allowed", render_allowed, topic=_TOPIC)
