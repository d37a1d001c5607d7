"""The command that previews a text as an update, which is also behind *Post as update* in a message's menu.

If it comes from that menu, `request.origin` identifies the chosen chat message, and `request.author` is the
person who wrote it. Only the author can post a message, and only once. If somebody else has chosen it, the
author gets a private message that suggests posting it.
"""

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
    OPTIONAL_GROUP_PARAM,
    UPDATE_TEXT_PARAM,
    add_write_update_button,
    apply_message_edit,
    read_update_content,
    show_posted_update,
)
from bot.groups.destinations import require_destination
from bot.groups.previews import preview_text
from bot.groups.publishing import find_origin
from bot.requests import Reply

router = Router()


@router.command(
    "preview-update",
    Action.TAKE_PART,
    Action.BASICS,
    hidden=True,
    summary="Preview an update before posting it",
    example="preview-update {group} The module was tested in Dakar.",
    params=(OPTIONAL_GROUP_PARAM, UPDATE_TEXT_PARAM),
    title="Write an update",
    submit="Preview",
    requires=require_destination,
    takes_files=True,
)
def preview_update(ctx: Context) -> Reply:
    """Shows the preview of the sender's own text, or asks another message's author to post it."""
    ctx.authorise(Action.BASICS)
    request = ctx.request
    if request.is_edit:
        return apply_message_edit(ctx, read_update_content(ctx))
    if request.author is None:
        return preview_text(ctx, read_update_content(ctx))
    _refuse_bot_message(ctx)
    author = _require_author(ctx, request.author)
    posted_update = ctx.tx.updates.find_by_origin(author.id, request.origin)
    if author.id != ctx.member.id:
        ctx.authorise(Action.TAKE_PART)
        return _ask_author_to_post(ctx, author, posted_update)
    if posted_update and posted_update.withdrawn_at is None:
        return show_posted_update(ctx, posted_update)
    return preview_text(ctx, read_update_content(ctx))


def _refuse_bot_message(ctx: Context) -> None:
    """Refuses if the chosen message is one of Plenary's own.

    A copy of it would repeat other people's words, and would remain after they have withdrawn them.
    """
    conversation = ctx.request.conversation
    # For a message's menu, the adapters set `answers` only if no person wrote that message.
    message_reference = ctx.request.answers
    if not message_reference:
        return
    # In a private chat, such a message is Plenary's. In a channel it may be another bot's, so look it up
    # among Plenary's channel messages (`tx.slots`).
    if conversation.personal or ctx.tx.slots.find_key(conversation, message_reference):
        refusal = Refusal("Messages from Plenary cannot be posted as updates.")
        raise add_write_update_button(ctx, refusal)


def _require_author(ctx: Context, key: IdentityKey) -> Member:
    """Returns the member who wrote the message. Refuses if that is somebody else who can post in no group."""
    account = find_account(ctx.tx, key)
    author = ctx.tx.people.member(account.member_id) if account else None
    if author is None or not (author.id == ctx.member.id or list_postable_groups(ctx.tx, author)):
        refusal = Refusal(
            "You cannot post this message for its author, because the author has not joined a group yet.",
            remedy="You can write an update in your own words instead.",
        )
        raise add_write_update_button(ctx, refusal)
    return author


def _ask_author_to_post(ctx: Context, author: Member, posted_update: Update | None) -> Reply:
    """Stores the message as a draft of its author, and asks them to post it.

    It asks only once per message, even if several people suggest it.
    """
    if posted_update:
        group = ctx.tx.groups.get(posted_update.group_id)
        title = ctx.l10n.words("{person} has already posted this to {group}", person=author.name, group=group)
        return ctx.show(title, ctx.button("Read updates", "updates", group.slug))
    if ctx.tx.update_drafts.find_by_origin(author.id, ctx.request.origin):
        return ctx.show(
            ctx.l10n.words(
                "{person} has already been asked to post this message as an update", person=author.name
            )
        )
    content = UpdateContent(check_text(ctx.text("text")), file_ids=list_offered_ids(ctx))
    draft = ctx.tx.update_drafts.add(author.id, content, find_origin(ctx))
    suggest_draft(ctx.tx, draft, ctx.followed_group(), ctx.member)
    return ctx.show(
        ctx.l10n.words("I will ask {person} to post this message as an update", person=author.name),
        ctx.l10n.text("The update will appear under the name of the person who wrote the message."),
    )
