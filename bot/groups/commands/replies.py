"""Commands to reply to an update or a report, and to read its replies.

A member's reply is stored as a `Remark`, like a comment on a vote. The class `Reply` is something else: the
answer that every command returns. Its `quotes` names the text that it repeats, so that the answer is edited
when that text changes.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.groups.updates import Update
from bot.domain.keys import Key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.domain.votes.remarks import FILES_ONLY_TEXT, Remark
from bot.facts.privacy import refuse_outsider
from bot.files.attaching import list_offered_ids
from bot.groups import replies
from bot.groups.cards import replies as cards
from bot.groups.cards.privacy import describe_reply_readers
from bot.requests import Reply
from bot.views import Element, Form, Style
from bot.votes.cards.remarks import render_remark_content, render_remark_text, render_unavailable_reply
from bot.votes.commands.remarks import REMARK_TEXT_PARAM

router = Router()

REPLIES_PER_PAGE = 10

UPDATE_PARAM = Param(
    "update",
    Takes.NUMBER,
    "Update",
    hint="The number of the update, as shown in the list",
    key=True,
    comes_from="updates",
)


def _require_update(ctx: Context) -> Update:
    update = ctx.tx.updates.get(ctx.number("update"))
    if update is None:
        refusal = Refusal("“{word}” is not a valid update number.", word=ctx.text("update"))
        raise refusal.offer("Read updates", "updates")
    return update


def _require_can_reply(ctx: Context) -> Update:
    """Returns the named update. Refuses if the sender may not reply, or if it was withdrawn."""
    ctx.authorise(Action.COMMENT, replies.build_reply_target(ctx))
    update = _require_update(ctx)
    refuse_outsider(ctx.tx, ctx.tx.groups.get(update.group_id))  # all members can read a report
    if update.withdrawn_at is not None:
        refusal = Refusal("This post is no longer available, so you cannot reply to it.")
        raise refusal.offer("Read updates", "updates")
    return update


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form.

    If the form is shown again after a refusal, it keeps the sender's text. It then skips
    `_require_can_reply`, so the text is not lost even if the update was withdrawn in the meantime.
    """
    if not ctx.text("update"):
        return build_form(ctx, ctx.command, values)
    text = values.get("text", "")
    has_text_to_keep = bool(text) and ctx.is_allowed(Action.SEE)
    update = _require_update(ctx) if has_text_to_keep else _require_can_reply(ctx)
    return cards.build_reply_form(ctx.tx, update, ctx.l10n, text)


@router.command(
    cards.REPLY_COMMAND,
    Action.COMMENT,
    hidden=True,
    summary="Reply to an update or a report",
    example="reply update 12 I can review it next week.",
    params=(UPDATE_PARAM, REMARK_TEXT_PARAM),
    title="Reply",
    submit="Post reply",
    form=_build_form,
    never_asks=True,
    requires=_require_can_reply,
    takes_files=True,
)
def reply_to_update(ctx: Context) -> Reply:
    update = _require_update(ctx)
    text = ctx.text("text")
    if not (text or list_offered_ids(ctx)):
        return Reply(open_form(ctx, ctx.raw_values))
    l10n = ctx.l10n
    # The sender sees this question only if the parser has guessed the command.
    ctx.propose(
        l10n.words("Post this reply?"),
        cards.render_about_line(ctx.tx, update, l10n),
        l10n.prose(text) if text else None,
        l10n.paragraph(describe_reply_readers(ctx.tx.groups.get(update.group_id), l10n), style=Style.MUTED),
        yes=l10n.words("Post reply"),
    )
    reply = replies.add_reply(ctx, update, text or FILES_ONLY_TEXT)
    return show_reply(ctx, l10n.words("Your reply has been posted"), update, reply)


def _show_unavailable(ctx: Context) -> Reply:
    card = render_unavailable_reply(ctx.l10n)
    return ctx.show(card.title, *card.body, ctx.button("Read updates", "updates"))


def show_reply(ctx: Context, title: str, update: Update, reply: Remark) -> Reply:
    """Shows one reply with its buttons, under `title`.

    If its update was withdrawn, it shows a notice instead.
    """
    if update.withdrawn_at is not None:
        return _show_unavailable(ctx)
    if list_offered_ids(ctx):  # the receipt gets a note about these files instead
        content: list[Element] = (
            [] if reply.text == FILES_ONLY_TEXT else [render_remark_text(reply, ctx.l10n)]
        )
    else:
        content = render_remark_content(ctx.tx, reply, ctx.l10n, ctx.url)
    return ctx.show(
        title,
        cards.render_about_line(ctx.tx, update, ctx.l10n),
        *content,
        *cards.list_reply_buttons(update, reply, ctx.actor, ctx.l10n, takes_files=ctx.stores_files),
        quotes=Key.REMARK.of(reply.id) if reply.is_visible else "",
    )


@router.command(
    "replies",
    Action.SEE,
    effect=Effect.READS,
    hidden=True,
    summary="Read the replies to an update or a report",
    example="replies 12",
    params=(
        replace(UPDATE_PARAM, key=False),
        Param(
            "before",
            Takes.NUMBER,
            "Show posts older than post number",
            optional=True,
            keyword="before",
            typed_only=True,
        ),
    ),
    title="Read replies",
)
def list_replies(ctx: Context) -> Reply:
    """Shows a page of the latest replies, oldest first. The replies to a withdrawn update are not shown."""
    update = _require_update(ctx)
    if update.withdrawn_at is not None:
        return _show_unavailable(ctx)
    refuse_outsider(ctx.tx, ctx.tx.groups.get(update.group_id))
    before_id = ctx.number("before")
    matching_replies = [
        reply for reply in ctx.tx.remarks.of_update(update.id) if not before_id or reply.id < before_id
    ]
    page = matching_replies[-REPLIES_PER_PAGE:]
    rows = cards.render_replies(ctx.tx, update, page, ctx.l10n, ctx.url, ctx.actor)
    older_button = None
    if len(matching_replies) > REPLIES_PER_PAGE:
        older_button = ctx.button("Earlier replies", "replies", str(update.id), "before", str(page[0].id))
    return ctx.show(
        ctx.l10n.words("Replies"),
        cards.render_about_line(ctx.tx, update, ctx.l10n),
        *(part for row in rows for part in row),
        None if rows else ctx.l10n.text("No one has commented yet."),
        cards.reply_button(update, ctx.l10n),
        older_button,
        # This key stands for all replies to the update.
        quotes=Key.THREAD.of(update.id),
    )


def require_reply_for_file(ctx: Context, reply_id: int) -> tuple[str, str]:
    """Returns the key and the title of a reply. Refuses unless it is the sender's, and others can read it."""
    reply = ctx.tx.remarks.get(reply_id)
    if reply is None or reply.update_id is None:
        raise Refusal("You cannot add a file here.")
    ctx.authorise(Action.EDIT_REMARK, Target(member_id=reply.member_id))
    update = expect(ctx.tx.updates.get(reply.update_id))
    ctx.tx.groups.lock(update.group_id)
    if update.withdrawn_at or not reply.is_visible:
        raise Refusal("This text is no longer available.")
    return Key.REMARK.of(reply.id), cards.name_reply(ctx.tx, reply, ctx.l10n)
