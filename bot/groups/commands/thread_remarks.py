"""The command that stores a chat message in the thread of a vote or an update as a comment or reply.

The parser chooses this command for such messages. Storing one as a *remark* shares it with members who are
not in that channel. Plenary does not answer in the thread, so the writer gets a private message about
anything that is not shared.

It has two names, because a reply keeps the files of its message, and a comment only links to them.
"""

from collections.abc import Callable
from functools import partial

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.commands.rich_text import convert_to_markdown
from bot.domain.keys import Key, join_key, split_key
from bot.domain.markdown_writing import write_markdown
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import hash_text
from bot.domain.votes.remarks import FILES_ONLY_TEXT, MAX_REMARK_LENGTH, RemarkKind, accepts_comments
from bot.facts.votes import read_vote
from bot.files.attaching import list_offered_files, list_offered_ids
from bot.files.notices import notify_of_unsaved_file
from bot.groups import replies
from bot.groups.cards.replies import (
    RemarkCut,
    RemarkFileLinked,
    RemarkFileNotShared,
    ReplyNotShared,
    can_reply,
)
from bot.notifications.notification import Notification
from bot.phrases import Localizer
from bot.requests import Reply
from bot.votes import remarks

router = Router()

SHARE_MESSAGE_COMMAND = "share-message"
SHARE_REPLY_COMMAND = "share-reply"
_SHORTENING_STEP = 50
"""The number of characters by which a text is shortened in each attempt to make its Markdown fit."""

StoreRemark = Callable[[str], object]
"""Stores a text as a new remark, or as the new text of an existing one."""


@router.command(
    SHARE_MESSAGE_COMMAND,
    Action.BASICS,
    Action.COMMENT,
    Action.EDIT_REMARK,
    Action.CAST,
    hidden=True,
    summary="Share a message posted in the thread of a vote or an update",
    example="share-message I can review it next week.",
    params=(Param("text", Takes.TEXT, "Text", optional=True),),
    title="Reply",
    never_asks=True,
)
@router.command(
    SHARE_REPLY_COMMAND,
    Action.BASICS,
    Action.COMMENT,
    Action.EDIT_REMARK,
    Action.CAST,
    hidden=True,
    summary="Share a message and its files from the thread of an update",
    example="share-reply I can review it next week.",
    params=(Param("text", Takes.TEXT, "Text", optional=True),),
    title="Reply",
    never_asks=True,
    takes_files=True,
)
def share_message(ctx: Context) -> Reply:
    """Stores the message as a remark or, if the message was edited, changes the remark that it became.

    The parameter “text” deliberately does not set `is_rich_text`. The command handler would then convert the
    text to Markdown first, and refuse a long one instead of letting `_store_message` shorten it.
    """
    ctx.authorise(Action.BASICS)
    remark_origin = remarks.find_message_place(ctx)
    # The subject is the key of the vote or update whose thread this is, such as "vote:42".
    subject_kind, subject_id = split_key(remarks.find_discussed_subject(ctx))
    remark = ctx.tx.remarks.find_by_message(remark_origin) if remark_origin else None
    if remark and remarks.is_shared_from_here(ctx, remark.subject):
        remarks.authorise_remark_edit(ctx, remark)
        edit = (
            partial(replies.edit_reply, ctx) if remark.update_id else partial(remarks.reword_remark, ctx.tx)
        )
        _store_message(ctx, remark.kind, partial(edit, remark))
    elif remark_origin and subject_kind == Key.VOTE:
        _share_comment(ctx, int(subject_id))
    elif remark_origin and subject_kind == Key.UPDATE:
        _share_reply(ctx, int(subject_id))
    else:
        raise Refusal("To share a message, post it in the thread of a vote or an update.")
    return ctx.show(ctx.l10n.words("Done"))


def _share_comment(ctx: Context, vote_id: int) -> None:
    """Stores the message as a comment on the vote, unless the vote takes no more comments."""
    vote = read_vote(ctx.tx, vote_id)
    ctx.authorise(Action.COMMENT, remarks.build_comment_target(ctx.tx, vote, ctx.member))
    if accepts_comments(vote):
        _store_message(ctx, RemarkKind.COMMENT, partial(remarks.add_comment, ctx, vote, RemarkKind.COMMENT))


def _share_reply(ctx: Context, update_id: int) -> None:
    """Stores the message as a reply to the update, unless that was withdrawn.

    A sender who may not reply is notified only once, however often and wherever they write.
    """
    update = ctx.tx.updates.get(update_id)  # None for an outsider in a private group's channel
    if update and update.withdrawn_at is not None:
        return
    is_allowed = ctx.is_allowed(Action.COMMENT, replies.build_reply_target(ctx))
    if update and is_allowed and can_reply(ctx.tx, update):
        _store_message(ctx, RemarkKind.COMMENT, partial(replies.add_reply, ctx, update))
    else:
        ReplyNotShared(update_id).send(ctx.tx, [ctx.member.id], key=ReplyNotShared.name)


def _store_message(ctx: Context, kind: RemarkKind, store: StoreRemark) -> None:
    """Passes the message's Markdown to `store`, shortened if necessary, and says what is not shared."""
    full_text = convert_to_markdown(ctx, ctx.request.args.by_name.get("text", ""))
    text = _cut_markdown(full_text, MAX_REMARK_LENGTH[kind], ctx.l10n)
    if text or list_offered_ids(ctx):
        store(text or FILES_ONLY_TEXT)
    if text != full_text:
        _notify_writer(ctx, RemarkCut(MAX_REMARK_LENGTH[kind]))
    _notify_of_unshared_files(ctx)


def _notify_of_unshared_files(ctx: Context) -> None:
    """Tells the writer about each file that Plenary does not store. The downloader reports later failures."""
    for file in list_offered_files(ctx):
        if file.problem:
            notify_of_unsaved_file(ctx.tx, file)
    links = ctx.request.written.files if ctx.request.written else ()
    if not all(link.url for link in links):
        _notify_writer(ctx, RemarkFileNotShared())
    elif links:
        _notify_writer(ctx, RemarkFileLinked())


def _cut_markdown(markdown: str, limit: int, l10n: Localizer) -> str:
    """Returns the beginning of the text whose Markdown, including markup and URLs, fits the limit."""
    if len(markdown) <= limit:
        return markdown
    prose = l10n.prose(markdown)
    excerpts = (
        write_markdown(prose.cut(characters=length).lines) for length in range(limit, 0, -_SHORTENING_STEP)
    )
    return next((excerpt for excerpt in excerpts if len(excerpt) <= limit), "…")


def _notify_writer(ctx: Context, notification: Notification) -> None:
    """Sends the notification once per chat message, however often that is edited."""
    key = join_key(notification.name, hash_text(ctx.request.message)[:16])
    notification.send(ctx.tx, [ctx.member.id], key=key)
