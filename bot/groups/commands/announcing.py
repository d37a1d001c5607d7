"""The command with which a secretary or a lead makes an announcement.

The *audience* of an announcement is one group, or all members, for whom the plenary group is used. People can
name it like any group, or before a colon: “announce to Training: We meet at ten”. The sender sees a preview
before anything is sent.
"""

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
from bot.groups.commands.new_update import show_posted_update
from bot.notifications.audience import list_group_member_ids
from bot.notifications.reach import render_reach
from bot.requests import Reply
from bot.views import Form, Text

router = Router()


def _list_audience_groups(ctx: Context) -> list[Group]:
    """Returns the groups to which the sender can announce. The plenary, which means all members, is first."""
    groups = (
        group
        for group in ctx.tx.groups.all()
        if group.state not in FINAL_GROUP_STATES and ctx.may_run_group(group.id)
    )
    return sorted(groups, key=lambda group: group.kind is not GroupKind.PLENARY)


def _list_audience_options(ctx: Context) -> list[tuple[str, str]]:
    everybody_label = ctx.l10n.words("All members")
    return [
        (group.slug, everybody_label if group.kind is GroupKind.PLENARY else group.label_in(ctx.language))
        for group in _list_audience_groups(ctx)
    ]


AUDIENCE_PARAM = Param("group", Takes.GROUP, "Recipients", options=_list_audience_options)
ANNOUNCEMENT_TEXT_PARAM = Param(
    "text",
    Takes.TEXT,
    "Announcement",
    hint="The first line is also used as the email subject.",
    is_rich_text=True,
)


def _find_audience(ctx: Context, heading: str) -> Group | None:
    """Returns the group that the text before a colon names, or None if that text is no audience.

    Examples are “everybody”, “to all” and “to Training”. A group's name counts only after “to”.
    """
    first_word, _, rest = heading.strip().partition(" ")
    starts_with_to = ctx.is_word_for("audience", "to", first_word)
    if ctx.is_word_for("audience", "everybody", rest if starts_with_to else heading):
        return ctx.tx.groups.plenary
    matching_groups = (
        group for group in ctx.tx.groups.all() if fold_text(rest) in map(fold_text, group.entry.list_names())
    )
    return next(matching_groups, None) if starts_with_to else None


def _begins_with_everybody(ctx: Context) -> bool:
    """Whether the typed name of a group is also a word for all members. Only older groups have one."""
    args = ctx.request.args
    name = ctx.raw_values.get("group", "")
    is_typed = bool(args.line) and args.source.startswith(name)
    return is_typed and ctx.is_word_for("audience", "everybody", name)


def _split_audience(ctx: Context) -> tuple[Group | None, str]:
    """Returns the audience that the sender has named (or None), and the announcement's text without it."""
    named_group = ctx.optional_group()
    full_text = ctx.text("text")
    if named_group and _begins_with_everybody(ctx):
        return ctx.tx.groups.plenary, full_text
    heading, _, rest = full_text.partition(":")
    if named_group or not rest.strip():
        return named_group, full_text
    # Only a typed line can begin with an audience, and not if its text is marked as free text by quotation
    # marks or by a colon after the command's name: “announce: To all: We meet at ten”.
    args = ctx.request.args
    is_from_form_or_parser = bool(args.by_name)
    if is_from_form_or_parser or args.follows_colon or args.is_quoted(0):
        return None, full_text
    if audience := _find_audience(ctx, heading):
        return audience, rest.strip()
    return None, full_text


def authorise_announcing(ctx: Context, group: Group) -> None:
    """Refuses unless the sender may make announcements to this group."""
    if group.kind is GroupKind.PLENARY and not ctx.may_run_group(group.id):
        raise NotAllowed(
            "Only the secretariat can send announcements to all members, and leads can only send "
            "them to their own group."
        )
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))


def _choose_audience(ctx: Context) -> Group:
    """Returns the group that gets the announcement, and refuses if the sender cannot send it one.

    It is the named group, otherwise the channel's group, otherwise the first one to which the sender can
    announce. The preview shows which one was chosen.
    """
    allowed_groups = _list_audience_groups(ctx)
    channel_group = ctx.implied_group()
    if channel_group and channel_group in allowed_groups:
        default_group = channel_group
    else:
        # If no group is allowed, `authorise_announcing` refuses the plenary below.
        default_group = next(iter(allowed_groups), ctx.tx.groups.plenary)
    named_group, _ = _split_audience(ctx)
    group = named_group or default_group
    require_can_announce(ctx, group)
    return group


def require_can_announce(ctx: Context, group: Group) -> None:
    authorise_announcing(ctx, group)
    if group.state in FINAL_GROUP_STATES:
        raise Refusal("{group} is closed.", group=group).offer("See groups", "groups")
    # In a new community, the sender may have no organisation and none may be listed yet.
    if not (ctx.member.organisation_id or ctx.tx.organisations.all_listed()):
        raise Refusal("{group} has no members yet.", group=group)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    group = values.get("group") or _choose_audience(ctx).slug
    return build_form(
        ctx,
        replace(ctx.command, params=(AUDIENCE_PARAM, ANNOUNCEMENT_TEXT_PARAM)),
        {**values, "group": group},
    )


@router.command(
    "announce",
    Action.RUN_GROUP,
    summary="Send a message to all members or to your group",
    example="announce The workshop is closed tomorrow",
    params=(replace(AUDIENCE_PARAM, optional=True, precedes_text=True), ANNOUNCEMENT_TEXT_PARAM),
    title="Make an announcement",
    submit="Preview",
    form=_build_form,
    # Only a confirmed request needs a write transaction. The preview only reads, so no ballot has to wait for
    # it.
    writes_if=lambda ctx: ctx.has_confirmed,
    # Tells the parser that the words before a colon, such as “to Training”, are not free text.
    is_heading=lambda ctx, words: _find_audience(ctx, words) is not None,
    requires=_choose_audience,
    takes_files=True,
)
def announce(ctx: Context) -> Reply:
    group = _choose_audience(ctx)
    _, text = _split_audience(ctx)
    if not ctx.agrees_to_recipients:  # a person agrees by confirming the preview; an API token always does
        confirm_announcement(ctx, group, text)
    is_urgent = ctx.has_chosen_variant  # the preview's second button, *Send to everyone now*
    return show_posted_update(ctx, post_announcement(ctx, group, text, is_urgent=is_urgent))


def confirm_announcement(ctx: Context, group: Group, text: str) -> None:
    """Shows the text and who would get it when, and asks the sender to confirm."""
    l10n = ctx.l10n
    reach = find_announcement_reach(ctx, group)
    audience_size = len(list_group_member_ids(ctx.tx, group.id))
    if group.kind is GroupKind.PLENARY:
        title = l10n.count_words(
            "Send this to {count} member?", "Send this to all {count} members?", audience_size
        )
    else:
        title = l10n.count_words(
            "Send this to {count} person in {group}?",
            "Send this to the {count} people in {group}?",
            audience_size,
            group=group,
        )
    # The question's buttons carry the chosen group and the text, instead of the typed words.
    ctx.pinned_values |= {"group": group.slug, "text": text}
    # The second button (`variant`) is only needed if some messages would wait for working hours.
    ctx.confirm(
        title,
        l10n.prose(text),
        render_reach(reach, l10n, ctx.member.zone),
        _explain_newcomers(ctx) if reach.has_newcomers else None,
        yes=l10n.words("Send"),
        variant=l10n.words("Send to everyone now") if reach.delayed_times else "",
    )


def _explain_newcomers(ctx: Context) -> Text:
    """Returns the note that explains why people who have never signed in do not get the announcement."""
    if ctx.can_send_email:
        return ctx.muted(
            "People can only receive announcements after they have signed in or been invited by email."
        )
    return ctx.muted("People can only receive announcements after they have signed in.")
