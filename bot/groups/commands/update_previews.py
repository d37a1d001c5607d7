"""Commands behind the buttons of an update's preview: post, edit or discard its text.

The text is stored as an `UpdateDraft`, and the buttons carry its number. Posting empties the draft and stores
the id of the update that it became, so a second press shows that update instead of posting again.

If the text names several of the author's groups, the receipt has a button that posts a copy (a *cross-post*)
to the next one.
"""

from dataclasses import replace

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.params import JOINABLE_GROUP_PARAM
from bot.commands.registry import Router
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update, UpdateContent, UpdateDraft
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.files.attaching import list_attached_ids
from bot.groups.commands.joining import join
from bot.groups.commands.new_update import (
    DRAFT_PARAM,
    OPTIONAL_GROUP_PARAM,
    build_update_form,
    find_cross_post,
    next_group_button,
    post_text,
    require_own_draft,
    show_posted_update,
)
from bot.groups.destinations import must_join
from bot.groups.previews import DRAFT_FIELD, list_further_groups, show_draft
from bot.requests import Reply

router = Router()


def _find_posted_update(ctx: Context, draft: UpdateDraft) -> Update | None:
    return ctx.tx.updates.get(draft.update_id) if draft.update_id else None


@router.command(
    "post-update",
    Action.TAKE_PART,
    hidden=True,
    summary="Post an update that you have previewed",
    example="post-update 12 {group}",
    params=(DRAFT_PARAM, OPTIONAL_GROUP_PARAM),
    title="Write an update",
    never_asks=True,
    submit="Post",
)
def post_draft(ctx: Context) -> Reply:
    """Posts the draft. If no group is given, or the sender must join it first, it shows the preview again."""
    draft = require_own_draft(ctx, ctx.text("number"))
    group = ctx.optional_group()
    if update := _find_posted_update(ctx, draft):
        return _post_to_further_group(ctx, draft, update, group)
    if group and not must_join(ctx, group):
        return post_text(ctx, group, draft.content, draft)
    return show_draft(ctx, draft, group)


def _post_to_further_group(ctx: Context, draft: UpdateDraft, update: Update, group: Group | None) -> Reply:
    """Posts a copy of `update`, which the draft has become, if `group` is another group that its text names.

    Otherwise it only shows the receipt again, as it does if the update is withdrawn or the copy exists.
    """
    other_groups = list_further_groups(ctx, update.text, ctx.tx.groups.get(update.group_id))
    if group not in other_groups or update.withdrawn_at:
        return show_posted_update(ctx, update, next_group_button(ctx, draft, update))
    if cross_post := find_cross_post(ctx, update, group):
        return show_posted_update(ctx, cross_post, next_group_button(ctx, draft, cross_post))
    content = UpdateContent(update.markdown, file_ids=list_attached_ids(ctx.tx, Key.UPDATE.of(update.id)))
    # The `origin` links an update to the chat message in which it was typed. The copy gets none, so an edit
    # of that message changes only the first update.
    return post_text(ctx, group, content, replace(draft, origin=None))


@router.command(
    "join-and-post",
    Action.TAKE_PART,
    hidden=True,
    summary="Join a group and post an update that you have previewed",
    example="join-and-post 12 {group}",
    params=(DRAFT_PARAM, JOINABLE_GROUP_PARAM),
    title="Write an update",
    never_asks=True,
    submit="Join and post",
)
def join_and_post(ctx: Context) -> Reply:
    draft = require_own_draft(ctx, ctx.text("number"))
    group = ctx.group()
    if draft.text and must_join(ctx, group):
        join(ctx)
        title = ctx.l10n.words("Join {group} and post this message?", group=group)
        # If the command was guessed, the sender is asked this instead of the question of `join`. The joining
        # is then rolled back.
        ctx.propose(title, ctx.l10n.prose(draft.text), yes=ctx.l10n.words("Join and post"))
    return post_draft(ctx)


@router.command(
    "edit-preview",
    Action.TAKE_PART,
    hidden=True,
    effect=Effect.READS,
    summary="Edit an update before posting it",
    example="edit-preview 12 {group}",
    params=(DRAFT_PARAM, OPTIONAL_GROUP_PARAM),
    title="Write an update",
)
def edit_draft(ctx: Context) -> Reply:
    draft = require_own_draft(ctx, ctx.text("number"))
    if update := _find_posted_update(ctx, draft):
        return show_posted_update(ctx, update)
    content = draft.content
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
    params=(DRAFT_PARAM,),
    title="Write an update",
)
def discard_draft(ctx: Context) -> Reply:
    draft = require_own_draft(ctx, ctx.text("number"))
    if update := _find_posted_update(ctx, draft):
        return show_posted_update(ctx, update)
    # An empty content marks the draft as discarded.
    ctx.tx.update_drafts.change(draft.id, UpdateContent())
    return ctx.show(ctx.l10n.words("Not posted"), ctx.l10n.prose(draft.text))
