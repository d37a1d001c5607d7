"""The command with which a secretary or a lead makes an announcement."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.domain.community import GroupKind
from bot.domain.groups.groups import FINAL_GROUP_STATES, Group
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal
from bot.domain.spelling import fold_text
from bot.groups.announcing import find_announcement_reach, post_announcement
from bot.groups.commands.new_update import show_posted
from bot.notifications.audience import list_group_member_ids
from bot.notifications.reach import render_reach
from bot.requests import Reply
from bot.views import Form, Text

router = Router()


def _list_groups(ctx: Context) -> list[Group]:
    """The groups to which the sender can write. The plenary stands for everybody, and comes first."""
    groups = (
        group
        for group in ctx.tx.groups.all()
        if group.state not in FINAL_GROUP_STATES and ctx.may_run_group(group.id)
    )
    return sorted(groups, key=lambda group: group.kind is not GroupKind.PLENARY)


def _list_audiences(ctx: Context) -> list[tuple[str, str]]:
    everybody = ctx.l10n.words("All members")
    return [
        (group.slug, everybody if group.kind is GroupKind.PLENARY else group.title_in(ctx.language))
        for group in _list_groups(ctx)
    ]


AUDIENCE = Param("group", Takes.GROUP, "Recipients", options=_list_audiences)
TEXT = Param(
    "text",
    Takes.TEXT,
    "Announcement",
    hint="The first line is also used as the email subject.",
    is_rich_text=True,
)


def _find_audience(ctx: Context, words: str) -> Group | None:
    """Reads the words before a colon: “everybody”, “to all”, “to Training”."""
    first, _, rest = words.strip().partition(" ")
    is_addressed = ctx.is_word_for("audience", "to", first)
    if ctx.is_word_for("audience", "everybody", rest if is_addressed else words):
        return ctx.tx.groups.plenary
    named = (one for one in ctx.tx.groups.all() if fold_text(rest) in map(fold_text, one.entry.list_names()))
    return next(named, None) if is_addressed else None


def _split_audience(ctx: Context) -> tuple[Group | None, str]:
    """The named audience and the text. Only a typed line can have the audience in its text."""
    args = ctx.request.args
    heading, _, rest = ctx.text("text").partition(":")
    is_whole = ctx.optional_group() or args.by_name or args.follows_colon or not rest.strip()
    if is_whole or args.is_quoted(0) or (audience := _find_audience(ctx, heading)) is None:
        return ctx.optional_group(), ctx.text("text")
    return audience, rest.strip()


def authorise_announcing(ctx: Context, group: Group) -> None:
    if group.kind is GroupKind.PLENARY and not ctx.may_run_group(group.id):
        raise NotAllowed(
            "Only the secretariat can send announcements to all members, and leads can only send "
            "them to their own group."
        )
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))


def _choose_group(ctx: Context) -> Group:
    """The named group, the channel's, or else the sender's first. The preview names it."""
    own = _list_groups(ctx)
    here = ctx.implied_group()
    usual = here if here and here in own else next(iter(own), ctx.tx.groups.plenary)
    named, _ = _split_audience(ctx)
    group = named or usual
    authorise_announcing(ctx, group)
    if group.state in FINAL_GROUP_STATES:
        raise Refusal("{group} is closed.", group=group).offer("See groups", "groups")
    if not (ctx.member.organisation_id or ctx.tx.organisations.all_listed()):
        raise Refusal("{group} has no members yet.", group=group)
    return group


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    group = values.get("group") or _choose_group(ctx).slug
    return build_form(ctx, replace(ctx.command, params=(AUDIENCE, TEXT)), {**values, "group": group})


@router.command(
    "announce",
    Action.RUN_GROUP,
    summary="Send a message to all members or to your group",
    example="announce The workshop is closed tomorrow",
    params=(replace(AUDIENCE, optional=True, precedes_text=True), TEXT),
    title="Make an announcement",
    submit="Preview",
    form=_build_form,
    writes_if=lambda ctx: ctx.has_confirmed,  # so that no ballot waits for a preview
    is_heading=lambda ctx, words: _find_audience(ctx, words) is not None,
    requires=_choose_group,
    takes_files=True,
)
def announce(ctx: Context) -> Reply:
    group = _choose_group(ctx)
    _, text = _split_audience(ctx)
    if not ctx.agrees_to_recipients:
        _ask_first(ctx, group, text)
    return show_posted(ctx, post_announcement(ctx, group, text, is_urgent=ctx.has_chosen_variant))


def _ask_first(ctx: Context, group: Group, text: str) -> None:
    l10n = ctx.l10n
    reach = find_announcement_reach(ctx, group)
    size = len(list_group_member_ids(ctx.tx, group.id))
    if group.kind is GroupKind.PLENARY:
        title = l10n.count_words("Send this to {count} member?", "Send this to all {count} members?", size)
    else:
        title = l10n.count_words(
            "Send this to {count} person in {group}?",
            "Send this to the {count} people in {group}?",
            size,
            group=group,
        )
    ctx.pinned_values |= {"group": group.slug, "text": text}
    ctx.confirm(
        title,
        l10n.prose(text),
        render_reach(reach, l10n, ctx.member.zone),
        _explain_newcomers(ctx) if reach.has_newcomers else None,
        yes=l10n.words("Send"),
        variant=l10n.words("Send to everyone now") if reach.delayed_times else "",
    )


def _explain_newcomers(ctx: Context) -> Text:
    if ctx.can_send_email:
        return ctx.muted(
            "People can only receive announcements after they have signed in or been invited by email."
        )
    return ctx.muted("People can only receive announcements after they have signed in.")
