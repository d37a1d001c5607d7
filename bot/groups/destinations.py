"""Finds the groups to which a member's text can go."""

from __future__ import annotations

from collections.abc import Sequence

from bot.commands.context import Context
from bot.commands.params import list_own_group_ids
from bot.domain.community import GroupKind
from bot.domain.groups.groups import FINAL_GROUP_STATES, Group, can_be_joined
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.groups import list_postable_groups
from bot.groups import publishing
from bot.groups.cards.report_messages import ReportReminder
from bot.groups.joining import build_outsider_refusal
from bot.groups.unposted import ANSWERED_WITHIN, list_awaiting_news
from bot.phrases import gettext_noop
from bot.reading.group_names import list_named_groups


def list_postable(ctx: Context) -> list[Group]:
    return list_postable_groups(ctx.tx, ctx.member)


def must_join(ctx: Context, group: Group) -> bool:
    """Whether the writer is not in a group, and can join it."""
    return can_be_joined(group) and group.id not in list_own_group_ids(ctx)


def list_destinations(ctx: Context, group: Group | None) -> list[Group]:
    """The group, or else those to choose from. It is refused if joining would not let the writer post."""
    if group is None:
        groups = list_postable(ctx) or [*filter(can_be_joined, ctx.tx.groups.all())]
        if not groups:
            raise Refusal("There are no groups for you to join yet.").offer("See groups", "groups")
        return groups
    if not must_join(ctx, group):
        require_group(ctx, group)
    return [group]


def require_group(ctx: Context, group: Group) -> None:
    """Refuses a group in which the reader cannot post."""
    if group.kind is GroupKind.PLENARY:
        raise Refusal("Updates must be posted in a group.").offer("See groups", "groups")
    if group.state in FINAL_GROUP_STATES:
        raise Refusal("{group} is closed.", group=group).offer("See groups", "groups")
    if group.id not in list_own_group_ids(ctx):
        raise build_outsider_refusal(
            gettext_noop("You cannot post updates to {group} because you are not a member."), group
        )


def list_addressed_groups(ctx: Context, text: str) -> list[Group]:
    """The writer's groups that a text names, or else those that they could join.

    A single other group is only the text's topic if the writer has a group: “Procurement of tents is done”.
    """
    own = list_postable(ctx)
    named = list_named_groups(ctx, text)
    others = [group for group in named if must_join(ctx, group)]
    return [group for group in named if group in own] or (others if len(others) > 1 or not own else [])


def find_channel_group(ctx: Context) -> Group | None:
    followed = ctx.implied_group()
    return followed if followed and followed.id != ctx.tx.groups.plenary.id else None


def find_usual_group(ctx: Context) -> Group | None:
    """The channel's group, the reader's only group, or the one that they were asked about."""
    if followed := find_channel_group(ctx):
        return followed
    own = list_postable(ctx)
    candidates = own if len(own) == 1 else [group for group in _list_asked_groups(ctx) if group in own]
    return candidates[0] if len(candidates) == 1 else None


def _list_asked_groups(ctx: Context) -> Sequence[Group]:
    """The groups whose request for news or for a report waits for the reader's answer."""
    if awaiting := list_awaiting_news(ctx.tx, ctx.member):
        return awaiting
    requests = ctx.tx.messages.list_sent_to(ctx.member.id, 1, [ReportReminder.name])
    groups = (
        ctx.tx.groups.get(p.subject_id) for p, sent_at in requests if sent_at >= ctx.now - ANSWERED_WITHIN
    )
    return [group for group in groups if publishing.find_awaiting_meeting(ctx, group)]


def require_destination(ctx: Context) -> None:
    """Refuses a named group in which the sender could not post, even after joining it. A token joins none."""
    group = ctx.optional_group()
    if group and ctx.request.token:
        require_group(ctx, group)
    elif group and ctx.is_allowed(Action.TAKE_PART) and not ctx.request.is_edit:
        list_destinations(ctx, group)
