"""The buttons of a preview: they post its text, change it or drop it."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.params import JOINABLE_GROUP_PARAM
from bot.commands.registry import Router
from bot.domain.groups.updates import Update, UpdateContent, UpdateDraft, read_objective
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.files.attaching import list_attached_ids
from bot.groups.commands.joining import join
from bot.groups.commands.new_update import (
    ANY_GROUP,
    DRAFT,
    DRAFT_FIELD,
    OBJECTIVE,
    build_update_form,
    find_copy,
    find_draft,
    offer_next_group,
    post_text,
    show_posted,
)
from bot.groups.destinations import must_join
from bot.groups.previews import list_further_groups, show_draft
from bot.requests import Reply

router = Router()


def _find_posted(ctx: Context, draft: UpdateDraft) -> Update | None:
    return ctx.tx.updates.get(draft.update_id) if draft.update_id else None


def _read_draft_content(ctx: Context, draft: UpdateDraft) -> UpdateContent:
    """The buttons of earlier versions carry the objective, which their drafts lack."""
    objective = read_objective(ctx.text("objective")) or draft.content.objective
    return replace(draft.content, objective=objective)


@router.command(
    "post-update",
    Action.TAKE_PART,
    hidden=True,
    summary="Post an update that you have previewed",
    example="post-update 12 {group}",
    params=(DRAFT, ANY_GROUP, OBJECTIVE),
    title="Write an update",
    never_asks=True,
    submit="Post",
)
def post_draft(ctx: Context) -> Reply:
    """Without a group, it asks for one. A posted text only goes on to the other groups that it names."""
    draft = find_draft(ctx, ctx.text("number"))
    group = ctx.optional_group()
    update = _find_posted(ctx, draft)
    if update is None:
        content = _read_draft_content(ctx, draft)
        if group and not must_join(ctx, group):
            return post_text(ctx, group, content, draft)
        if content != draft.content:
            ctx.tx.update_drafts.change(draft.id, content)
        return show_draft(ctx, draft, group)
    further = list_further_groups(ctx, update.text, ctx.tx.groups.get(update.group_id))
    if group not in further or update.withdrawn_at:
        return show_posted(ctx, update, offer_next_group(ctx, draft, update))
    if copy := find_copy(ctx, update, group):
        return show_posted(ctx, copy, offer_next_group(ctx, draft, copy))
    file_ids = list_attached_ids(ctx.tx, Key.UPDATE.of(update.id))
    return post_text(
        ctx, group, UpdateContent(update.markdown, file_ids=file_ids), replace(draft, origin=None)
    )


@router.command(
    "join-and-post",
    Action.TAKE_PART,
    hidden=True,
    summary="Join a group and post an update that you have previewed",
    example="join-and-post 12 {group}",
    params=(DRAFT, JOINABLE_GROUP_PARAM, OBJECTIVE),
    title="Write an update",
    never_asks=True,
    submit="Join and post",
)
def join_and_post(ctx: Context) -> Reply:
    draft = find_draft(ctx, ctx.text("number"))
    group = ctx.group()
    if draft.text and must_join(ctx, group):
        join(ctx)
        title = ctx.l10n.words("Join {group} and post this message?", group=group)
        ctx.propose(title, ctx.l10n.prose(draft.text), yes=ctx.l10n.words("Join and post"))
    return post_draft(ctx)


@router.command(
    "edit-preview",
    Action.TAKE_PART,
    hidden=True,
    effect=Effect.READS,
    summary="Edit an update before posting it",
    example="edit-preview 12 {group}",
    params=(DRAFT, ANY_GROUP, OBJECTIVE),
    title="Write an update",
)
def edit_draft(ctx: Context) -> Reply:
    draft = find_draft(ctx, ctx.text("number"))
    if update := _find_posted(ctx, draft):
        return show_posted(ctx, update)
    content = _read_draft_content(ctx, draft)
    form = build_update_form(
        ctx, {**ctx.raw_values, "text": content.text, "objective": str(content.objective or "")}
    )
    return Reply(replace(form, args=((DRAFT_FIELD, str(draft.id)),)), file_ids=content.file_ids)


@router.command(
    "drop-preview",
    Action.TAKE_PART,
    hidden=True,
    summary="Discard an update that you have previewed",
    example="drop-preview 12",
    params=(DRAFT,),
    title="Write an update",
)
def drop_draft(ctx: Context) -> Reply:
    draft = find_draft(ctx, ctx.text("number"))
    if update := _find_posted(ctx, draft):
        return show_posted(ctx, update)
    ctx.tx.update_drafts.change(draft.id, UpdateContent())
    return ctx.show(ctx.l10n.words("Not posted"), ctx.l10n.prose(draft.text))
