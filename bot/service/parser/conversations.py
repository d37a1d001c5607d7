"""Reads a text as part of an open conversation: a reply to an update, or a note in the running meeting."""

from __future__ import annotations

from bot.commands.context import Context
from bot.commands.rich_text import convert_to_markdown
from bot.domain.text_limits import LONGEST_ARGUMENT
from bot.groups.cards.replies import REPLY
from bot.meetings.reading import read_note
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.requests import Args
from bot.views import Button


def read_in_conversation(typed: str, line: Line) -> Intent | None:
    """If the last message asks for a text, that comes before the meeting."""
    if line.ctx.last_question.awaits_text:
        return read_awaited_reply(typed, line.ctx)
    return read_note(typed, line)


def read_awaited_reply(typed: str, ctx: Context) -> Intent | None:
    """Proposes the words after an announcement or a reply. Those after `/wg` are for Plenary."""
    asked = ctx.last_question.text
    if asked is None or asked.command != REPLY or ctx.request.is_addressed:
        return None
    return Intent(REPLY, Args.from_names({**dict(asked.args), asked.field: typed}))


def offer_awaited_reply(typed: str, ctx: Context) -> tuple[Button, ...]:
    """The same as a button, for words that Plenary answers itself."""
    text = convert_to_markdown(ctx, typed)
    reply = read_awaited_reply(text, ctx)
    if reply is None or len(text) > LONGEST_ARGUMENT:
        return ()
    return (ctx.button("Send as reply", REPLY, *reply.args.to_button()),)
