"""The command that previews a text as an update, also that of a message whose menu somebody has used."""

from __future__ import annotations

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.groups.updates import Update, UpdateContent
from bot.domain.people.people import IdentityKey, Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.text_limits import check_text
from bot.facts.groups import list_postable_groups
from bot.facts.people import find_account
from bot.files.attaching import list_offered_ids
from bot.groups.chat_updates import suggest_draft
from bot.groups.commands.new_update import (
    ANY_GROUP,
    TEXT,
    read_content,
    revise_text,
    show_posted,
    suggest_writing,
)
from bot.groups.destinations import require_destination
from bot.groups.previews import preview_text
from bot.requests import Reply

router = Router()


@router.command(
    "preview-update",
    Action.TAKE_PART,
    Action.BASICS,
    hidden=True,
    summary="Preview an update before posting it",
    example="preview-update {group} The module was tested in Dakar.",
    params=(ANY_GROUP, TEXT),
    title="Write an update",
    submit="Preview",
    requires=require_destination,
    takes_files=True,
)
def preview_update(ctx: Context) -> Reply:
    """The menu of a message leads here too. Only its author can post it, and only once."""
    ctx.authorise(Action.BASICS)
    request = ctx.request
    if request.is_edit:
        return revise_text(ctx, read_content(ctx))
    if request.author is None:
        return preview_text(ctx, read_content(ctx))
    _refuse_own_message(ctx)
    author = _find_author(ctx, request.author)
    posted = ctx.tx.updates.find_by_origin(author.id, request.origin)
    if author.id != ctx.member.id:
        ctx.authorise(Action.TAKE_PART)
        return _ask_author(ctx, author, posted)
    if posted and posted.withdrawn_at is None:
        return show_posted(ctx, posted)
    return preview_text(ctx, read_content(ctx))


def _refuse_own_message(ctx: Context) -> None:
    """A copy of one of Plenary's messages would repeat other people's words, and outlive them."""
    here = ctx.request.conversation
    if ctx.request.answers and (here.personal or ctx.tx.slots.find_key(here, ctx.request.answers)):
        refusal = Refusal("Messages from Plenary cannot be posted as updates.")
        raise suggest_writing(ctx, refusal)


def _find_author(ctx: Context, key: IdentityKey) -> Member:
    account = find_account(ctx.tx, key)
    author = ctx.tx.people.member(account.member_id) if account else None
    if author is None or not (author.id == ctx.member.id or list_postable_groups(ctx.tx, author)):
        refusal = Refusal(
            "You cannot post this message for its author, because the author has not joined a group yet.",
            remedy="You can write an update in your own words instead.",
        )
        raise suggest_writing(ctx, refusal)
    return author


def _ask_author(ctx: Context, author: Member, posted: Update | None) -> Reply:
    """Asks only once per message, even if several people suggest it."""
    if posted:
        group = ctx.tx.groups.get(posted.group_id)
        title = ctx.l10n.words("{person} has already posted this to {group}", person=author.name, group=group)
        return ctx.show(title, ctx.button("Read updates", "updates", group.slug))
    if ctx.tx.update_drafts.find_by_origin(author.id, ctx.request.origin):
        return ctx.show(
            ctx.l10n.words(
                "{person} has already been asked to post this message as an update", person=author.name
            )
        )
    content = UpdateContent(check_text(ctx.text("text")), file_ids=list_offered_ids(ctx))
    draft = ctx.tx.update_drafts.add(author.id, content, ctx.request.origin)
    suggest_draft(ctx.tx, draft, ctx.followed_group(), ctx.member)
    return ctx.show(
        ctx.l10n.words("I will ask {person} to post this message as an update", person=author.name),
        ctx.l10n.text("The update will appear under the name of the person who wrote the message."),
    )
