"""Commands to make a group private or open, and to list who has been added to a private one or removed."""

from collections.abc import Iterator

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.params import CONFIRM_PARAM, GROUP_PARAM
from bot.commands.registry import Router
from bot.domain.groups.groups import Group, PrivacyQuestion
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.facts.channels import warn_if_private
from bot.facts.groups import list_member_ids
from bot.facts.privacy import list_channel_outsiders
from bot.groups.cards.privacy import render_access_changes, render_channel_outsiders
from bot.privacy import switching
from bot.privacy.channels import name_channel
from bot.requests import Reply
from bot.views import Text

router = Router()

MAX_NAMED_READERS = 100
"""How many people the preview of `make private`, and each line of the list of changes, names."""


def _require_can_be_private(ctx: Context) -> None:
    if not ctx.group().is_private:
        switching.require_can_be_private(ctx.tx, ctx.group())


@router.command(
    "make private",
    Action.RUN_GROUP,
    summary="Make a group private, so that only its members can read it",
    example="make private {group}",
    params=(GROUP_PARAM, CONFIRM_PARAM),
    title="Make a group private",
    submit="Make private",
    requires=_require_can_be_private,
    admits_outsiders=True,
)
def make_private(ctx: Context) -> Reply:
    group = ctx.tx.groups.lock(ctx.group().id)
    view_button = ctx.button("View group", "show", group.slug)
    if group.is_private:
        return ctx.show(ctx.l10n.words("{group} is already a private group", group=group), view_button)
    switching.require_can_be_private(ctx.tx, group)  # a vote may have opened before the lock was granted
    names_by_channel_id = {
        channel.id: name_channel(ctx.tx, channel, ctx.l10n)
        for channel in ctx.tx.conversations.list_followers(group.id)
    }
    switching.make_private(ctx.tx, group, ctx.member.id)
    ctx.confirm(
        ctx.l10n.words("Make {group} private?", group=group),
        _render_remaining_readers(ctx, group),
        *_render_channels(ctx, ctx.tx.groups.get(group.id), names_by_channel_id),
        ctx.muted(
            "Messages that people have written in a chat, and emails that have been sent, stay where they "
            "are. All members can still read the group’s reports and outputs, and published minutes."
        ),
        ctx.muted("A private group with content cannot become open again."),
        yes=ctx.l10n.words("Make private"),
        erases=True,
    )
    return ctx.show(ctx.l10n.words("{group} is now a private group", group=group), view_button)


def _render_remaining_readers(ctx: Context, group: Group) -> Text:
    readers = ctx.tx.people.list_by_ids(list_member_ids(ctx.tx, group.id))
    if not readers:
        return ctx.l10n.text("The group has no members, so nobody will be able to read it.")
    names = sorted((reader.name for reader in readers), key=fold_text)
    return ctx.l10n.text(
        "Only these people will be able to read it, including its earlier posts: {people}.",
        people=ctx.l10n.join_some(names[:MAX_NAMED_READERS], len(names)),
    )


def _render_channels(ctx: Context, group: Group, names_by_channel_id: dict[int, str]) -> Iterator[Text]:
    """Says which of the group's channels it has just lost, and who else can read the remaining ones."""
    linked_ids = {channel.id for channel in ctx.tx.conversations.list_followers(group.id)}
    for channel_id, name in names_by_channel_id.items():
        if channel_id not in linked_ids:
            yield ctx.l10n.text(
                "The link to {channel} will end. "
                "Only a private channel with a lead in it can show the group.",
                channel=name,
            )
        elif outsiders := list_channel_outsiders(ctx.tx, group, channel_id):
            yield render_channel_outsiders(outsiders, name, ctx.l10n)


def _require_can_be_open(ctx: Context) -> None:
    if ctx.group().is_private:
        switching.require_can_be_opened(ctx.tx, ctx.group())


@router.command(
    "make open",
    Action.RUN_GROUP,
    summary="Open a private group that has no content yet to all members",
    example="make open {group}",
    params=(GROUP_PARAM, CONFIRM_PARAM),
    title="Make a group open",
    submit="Share with all members",
    hidden=True,
    requires=_require_can_be_open,
    admits_outsiders=True,
)
def make_open(ctx: Context) -> Reply:
    """Opens a private group. For an open group, it answers the question whether that should be private."""
    group = ctx.tx.groups.lock(ctx.group().id)
    explanation = ctx.l10n.text("All members can read the group’s updates and votes.")
    if group.is_private:
        switching.require_can_be_opened(ctx.tx, group)
        switching.make_open(ctx.tx, group, ctx.member.id)
        for channel in ctx.tx.conversations.list_followers(group.id):
            warn_if_private(ctx.tx, channel.id, group.id)
        ctx.confirm(
            ctx.l10n.words("Share {group} with all members?", group=group),
            ctx.l10n.text("All members will be able to read the group’s updates and votes."),
            yes=ctx.l10n.words("Share with all members"),
            erases=True,
        )
    else:
        ctx.tx.groups.set_privacy_question(group.id, PrivacyQuestion.ANSWERED)
    return ctx.show(ctx.l10n.words("{group} is open to all members", group=group), explanation)


def _require_private_group(ctx: Context) -> None:
    if not ctx.group().is_private:
        raise Refusal("{group} is not a private group.", group=ctx.group())


@router.command(
    "membership-changes",
    Action.SEE,
    effect=Effect.READS,
    summary="See who has been added to a private group or removed from it",
    example="membership-changes {group}",
    params=(GROUP_PARAM,),
    title="Membership changes",
    hidden=True,
    is_never_cut=True,
    requires=_require_private_group,
    admits_outsiders=True,
)
def list_membership_changes(ctx: Context) -> Reply:
    group = ctx.group()
    changes = ctx.tx.access_changes.of_group(group.id)
    lines = render_access_changes(ctx.tx, changes, ctx.l10n, name_limit=MAX_NAMED_READERS)
    return ctx.show(
        ctx.l10n.words("Membership changes in {group}", group=group),
        *(lines or [ctx.l10n.text("No members yet")]),
        ctx.button("View group", "show", group.slug),
    )
