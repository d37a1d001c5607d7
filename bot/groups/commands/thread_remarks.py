"""The command that shares what somebody writes to others in the thread of a vote or an update.

Nobody gets an answer there, so the writer gets a private message about anything that is not shared.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.commands.rich_text import convert_to_markdown
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key, split_key
from bot.domain.policy import Action
from bot.domain.prose import write_markdown
from bot.domain.refusal import Refusal
from bot.domain.spelling import hash_text
from bot.domain.votes.remarks import MAX_REMARK_LENGTH, RemarkKind, accepts_comments
from bot.groups import replies
from bot.groups.cards.replies import RemarkCut, RemarkFileNotShared, ReplyNotShared
from bot.notifications.notification import Notification
from bot.phrases import Localizer
from bot.requests import Reply
from bot.votes import remarks

router = Router()

SHARE = "share-message"
_STEP = 50
"""Characters by which a text gets shorter until its Markdown fits."""

Keep = Callable[[str], object]
"""Stores a text as a new remark, or as the new words of one."""


@router.command(
    SHARE,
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
def share_message(ctx: Context) -> Reply:
    """The text is not `shaped` in advance, because one that is too long would then be refused."""
    ctx.authorise(Action.BASICS)
    place = remarks.find_message_place(ctx)
    kind, number = split_key(remarks.find_discussed_subject(ctx))
    if place and (remark := ctx.tx.remarks.find_by_message(place)):
        remarks.authorise_remark_edit(ctx, remark)
        _share(ctx, remark.kind, partial(remarks.reword_remark, ctx.tx, remark))
    elif place and kind == Key.VOTE:
        _share_comment(ctx, int(number))
    elif place and kind == Key.UPDATE:
        _share_reply(ctx, int(number))
    else:
        raise Refusal("To share a message, post it in the thread of a vote or an update.")
    return ctx.show(ctx.l10n.words("Done"))


def _share_comment(ctx: Context, vote_id: int) -> None:
    vote = expect(ctx.tx.votes.get(vote_id))
    ctx.authorise(Action.COMMENT, remarks.build_comment_target(ctx.tx, vote, ctx.member))
    if accepts_comments(vote):
        _share(ctx, RemarkKind.COMMENT, partial(remarks.add_comment, ctx, vote, RemarkKind.COMMENT))


def _share_reply(ctx: Context, update_id: int) -> None:
    """Somebody who may not reply hears of that once, however often and wherever they write."""
    update = expect(ctx.tx.updates.get(update_id))
    if update.withdrawn_at is not None:
        return
    if ctx.is_allowed(Action.COMMENT, replies.find_who_may_reply(ctx)):
        _share(ctx, RemarkKind.COMMENT, partial(replies.add_reply, ctx, update))
    else:
        ReplyNotShared(update.id).send(ctx.tx, [ctx.member.id], key=ReplyNotShared.name)


def _share(ctx: Context, kind: RemarkKind, keep: Keep) -> None:
    whole = convert_to_markdown(ctx, ctx.request.args.by_name.get("text", ""))
    text = _cut_markdown(whole, MAX_REMARK_LENGTH[kind], ctx.l10n)
    if text:
        keep(text)
    if text != whole:
        _tell_writer(ctx, RemarkCut(MAX_REMARK_LENGTH[kind]))
    written = ctx.request.written
    if written and not all(file.url for file in written.files):
        _tell_writer(ctx, RemarkFileNotShared())


def _cut_markdown(markdown: str, limit: int, l10n: Localizer) -> str:
    """The beginning that fits the limit together with its marks and addresses."""
    if len(markdown) <= limit:
        return markdown
    prose = l10n.prose(markdown)
    excerpts = (write_markdown(prose.cut(characters=room).lines) for room in range(limit, 0, -_STEP))
    return next((excerpt for excerpt in excerpts if len(excerpt) <= limit), "…")


def _tell_writer(ctx: Context, notification: Notification) -> None:
    """Once for each chat message, however often it is edited."""
    key = join_key(notification.name, hash_text(ctx.request.message)[:16])
    notification.send(ctx.tx, [ctx.member.id], key=key)
