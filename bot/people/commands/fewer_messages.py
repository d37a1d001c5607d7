"""The command to get only the messages that need an answer."""

from __future__ import annotations

from bot.commands.context import Context, Param, Takes
from bot.commands.registry import Router
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.requests import Reply

router = Router()


@router.command(
    "fewer",
    Action.OWN_SETTINGS,
    summary="Fewer messages: only those that need you",
    example="fewer",
    params=(Param("answer", Takes.WORD, "Answer", optional=True),),
)
def set_fewer_messages(ctx: Context) -> Reply:
    """Leaves out the optional news. “back” brings it back."""
    word = fold_text(ctx.text("answer"))
    if word and word not in ctx.list_spellings("choice", "back"):
        raise Refusal("I do not understand “{word}” here.", word=ctx.text("answer")).offer(
            "Fewer messages", "fewer"
        )
    ctx.tx.people.set(ctx.member.id, wants_fewer=not word)
    if word:
        return ctx.done("You get all messages again", ctx.button("Fewer messages", "fewer"))
    by_mail = ctx.tx.mailboxes.get(ctx.member.id).address and not ctx.in_chat
    return ctx.show(
        ctx.speech.words("You get fewer messages"),
        ctx.speech.text("I leave out the week’s news, results and minutes. You still get what needs you."),
        ctx.button("Undo", "fewer", "back"),
        ctx.button("No more mail", "mail", "off") if by_mail else None,
    )
