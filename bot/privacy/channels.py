"""Links and unlinks channels, and acts on what a platform says about a linked channel.

Privacy is a person's choice. A platform's word can unlink a channel or raise a question, but it never makes a
group open, and never adds anybody to one.
"""

from collections.abc import Sequence

from bot.domain.groups.groups import JOINABLE_KINDS, Group, PrivacyQuestion, Role
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.spelling import hash_text
from bot.facts.groups import list_lead_ids
from bot.facts.privacy import list_channel_outsiders, needs_privacy_answer
from bot.facts.prompts import list_secretary_ids
from bot.facts.tasks import join_names
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Redraw, Timing, ToDo
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.ports.people import Conversation
from bot.views import Button, Card, Style, plain

MAX_ADD_BUTTONS = 3
_LEAD_REASON = gettext_noop("You are receiving this because you are in charge of this group.")


def link_channel(tx: Transaction, channel: Conversation, group: Group, languages: Sequence[str]) -> None:
    """Links a channel to a group, in place of its earlier one. The caller has checked that it may."""
    tx.conversations.follow(channel.id, group.id, languages)
    _settle_earlier_group(tx, channel)


def unlink_channel(tx: Transaction, channel: Conversation) -> None:
    tx.conversations.follow(channel.id, group_id=None, languages=())
    _settle_earlier_group(tx, channel)


def _settle_earlier_group(tx: Transaction, channel: Conversation) -> None:
    """Handles the end of a channel's link. `channel` is as it was before."""
    if channel.follows is None:
        return
    group = tx.groups.get(channel.follows)
    if group.is_private:
        tx.drawings.note_retraction()  # even its oldest cards there must stop showing it
    ask_about_privacy(tx, group)


def unlink_public_channel(tx: Transaction, channel: Conversation) -> None:
    """Unlinks a channel that has become public if its group is private, and tells the leads."""
    group = tx.groups.get(channel.follows) if channel.follows else None
    if group and group.is_private:
        notice = ChannelUnlinked(group.id, tx.rosters.find_name(channel.id))
        unlink_channel(tx, channel)
        notice.send(tx, list_people_to_ask(tx, group), key=join_key(notice.name, channel.id, tx.now))


def check_linked_channel(tx: Transaction, channel: Conversation, *, is_public: bool) -> None:
    """Acts on a linked channel's roster, which has just been stored."""
    if channel.follows is None:
        return
    group = tx.groups.get(channel.follows)
    if not group.is_private:
        ask_about_privacy(tx, group)
    elif is_public:
        unlink_public_channel(tx, channel)
    elif outsiders := list_channel_outsiders(tx, group, channel.id):
        # The same people lead to one message, however often the roster is read.
        digest = hash_text(repr([outsider.id for outsider in outsiders]))[:16]
        key = join_key(ChannelHasOutsiders.name, channel.id, group.id, digest)
        ChannelHasOutsiders(channel.id).send(tx, list_people_to_ask(tx, group), key=key)


def ask_about_privacy(tx: Transaction, group: Group) -> None:
    """Asks once whether an open group should be private, if all its channels are."""
    if group.privacy_question is None and needs_privacy_answer(tx, group):
        tx.groups.set_privacy_question(group.id, PrivacyQuestion.ASKED)
        PrivacyAsked(group.id).send(
            tx, list_people_to_ask(tx, group), key=join_key(PrivacyAsked.name, group.id)
        )


def list_people_to_ask(tx: Transaction, group: Group) -> set[int]:
    """Returns the ids of the group's leads, or of the secretaries if it has none."""
    return list_lead_ids(tx, group.id) or set(list_secretary_ids(tx))


def list_privacy_tasks(tx: Transaction, member: Member) -> list[Notification]:
    """Returns the questions about groups and channels that may be on a member's to-do list."""
    tasks: list[Notification] = []
    is_secretary = "secretary" in member.community_roles
    own_ids = tx.memberships.list_group_ids(member.id)
    for group in tx.groups.all():
        if group.is_private and (is_secretary or group.id in own_ids):
            tasks += (
                ChannelHasOutsiders(channel.id) for channel in tx.conversations.list_followers(group.id)
            )
        elif is_secretary or group.id in own_ids:
            tasks.append(PrivacyAsked(group.id))
    return tasks


def name_channel(tx: Transaction, channel: Conversation, l10n: Localizer) -> str:
    platform = channel.key.platform.value.capitalize()
    return tx.rosters.find_name(channel.id) or l10n.words("a {platform} channel", platform=platform)


class PrivacyAsked(Notification):
    """Asks the leads of an open group whose channels are all private whether the group should be too."""

    name = "privacy-asked"
    topic = gettext_noop("Private group")
    reason = _LEAD_REASON
    timing = Timing.IN_WORKING_HOURS
    to_do = ToDo.LISTED

    group_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        group = ctx.tx.groups.get(self.group_id)
        if not needs_privacy_answer(ctx.tx, group) or ctx.reader.id not in list_people_to_ask(ctx.tx, group):
            return None
        return l10n.card(
            l10n.words("Should {group} be a private group?", group=group),
            l10n.text("Its channels are private, but all members can read its updates and votes in Plenary."),
            l10n.button("Make private", "make private", group.slug),
            l10n.button("Share with all members", "make open", group.slug),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        group = ctx.tx.groups.get(self.group_id)
        if group.is_private:
            return ctx.l10n.card(ctx.l10n.words("{group} is now a private group", group=group))
        return ctx.l10n.card(ctx.l10n.words("{group} is open to all members", group=group))


class ChannelHasOutsiders(Notification):
    """Asks a private group's leads about the people who read it in a channel without being in it."""

    name = "channel-outsiders"
    topic = gettext_noop("Private group")
    reason = _LEAD_REASON
    timing = Timing.IN_WORKING_HOURS
    to_do = ToDo.LISTED

    channel_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        channel = tx.conversations.get_by_id(self.channel_id)
        if channel is None or channel.follows is None:
            return None
        group = tx.groups.get(channel.follows)
        is_asked = ctx.reader.id in list_people_to_ask(tx, group)
        outsiders = list_channel_outsiders(tx, group, channel.id) if is_asked else []
        if not outsiders:
            return None
        title = l10n.count_words(
            "{people} can read {group} in {channel}, but is not in the group",
            "{people} can read {group} in {channel}, but are not in the group",
            len(outsiders),
            people=plain(join_names([outsider.name for outsider in outsiders], l10n)),
            group=group,
            channel=name_channel(tx, channel, l10n),
        )
        addable = [outsider for outsider in outsiders if outsider.organisation_id is not None]
        return l10n.card(
            title,
            l10n.text("Add them to the group, remove them from the channel, or unlink the channel."),
            *(_add_button(group, outsider, l10n) for outsider in addable[:MAX_ADD_BUTTONS]),
            l10n.button("Unlink from channel", "unfollow", group.slug, str(channel.id)),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(l10n.words("Private group"), l10n.text("You no longer need to reply.", Style.MUTED))


def _add_button(group: Group, person: Member, l10n: Localizer) -> Button:
    role = Role.REPRESENTATIVE if group.kind in JOINABLE_KINDS else Role.OBSERVER
    return l10n.button(
        "Add {person}", "role", group.slug, f"#{person.id}", "as", role.value, person=person.name
    )


class ChannelUnlinked(Notification):
    """Tells a private group's leads that Plenary has unlinked a channel, because it has become public."""

    name = "channel-unlinked"
    reason = _LEAD_REASON
    redraw = Redraw.BUTTONS_ONLY

    group_id: int
    channel_name: str

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        group = ctx.tx.groups.get(self.group_id)
        channel = self.channel_name or l10n.words("a {platform} channel", platform="Slack")
        return l10n.card(
            l10n.words("{group} is no longer linked to {channel}", group=group, channel=channel),
            l10n.text(
                "The channel has become public, so Plenary has removed the group’s posts from it. "
                "Messages that people have written there themselves are still visible."
            ),
        )
