"""Parses a text as part of an open conversation: a reply to an update, or a note in the running meeting.

`ctx.last_question` describes Plenary's last private message. After an announcement, or after somebody's reply
to an update, it awaits a reply. The sender's next text is then proposed as that reply.
"""

from bot.args import Args
from bot.commands.context import Context
from bot.commands.rich_text import convert_to_markdown
from bot.domain.keys import Key, split_key
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.domain.votes.stamps import format_stamped_number
from bot.groups.cards.replies import REPLY_COMMAND
from bot.meetings.reading import read_note
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.views import Button
from bot.votes.remarks import find_discussed_subject, find_discussed_vote


def read_in_conversation(typed: str, line: Line) -> Intent | None:
    """Proposes the text as the awaited reply or as a note for the minutes, or returns None.

    Only the person who runs a meeting can write a note. If the last message asks for a text, the line is
    never a note.
    """
    if line.ctx.last_question.awaits_text:
        return read_awaited_reply(typed, line.ctx)
    return read_note(typed, line)


def read_awaited_reply(typed: str, ctx: Context) -> Intent | None:
    """Proposes the text as a reply, if one is awaited. Text after `/wg` is for Plenary, and returns None."""
    awaited_text = ctx.last_question.text
    if awaited_text is None or awaited_text.command != REPLY_COMMAND or ctx.request.is_addressed:
        return None
    # Like a form, `awaited_text` has hidden values (`args`), and names the parameter for the text (`field`).
    hidden_values = dict(awaited_text.args)
    return Intent(REPLY_COMMAND, Args.from_names({**hidden_values, awaited_text.field: typed}))


def offer_awaited_reply(typed: str, ctx: Context) -> tuple[Button, ...]:
    """Returns a *Send as reply* button, for text that Plenary answers itself.

    Empty if no reply is awaited.
    """
    text = convert_to_markdown(ctx, typed)
    reply = read_awaited_reply(text, ctx)
    if reply is None or len(text) > MAX_BUTTON_ARGUMENT_LENGTH:
        return ()
    return (ctx.button("Send as reply", REPLY_COMMAND, *reply.args.to_button()),)


def read_in_thread(typed: str, ctx: Context) -> Intent | None:
    """Reads a text that mentions Plenary as a comment under a vote, or as a reply under an update."""
    if vote := find_discussed_vote(ctx):
        return Intent("comment", Args.from_button(format_stamped_number(vote), typed), is_certain=True)
    kind, number = split_key(find_discussed_subject(ctx))  # a key such as "update:12"
    if kind == Key.UPDATE:
        return Intent(REPLY_COMMAND, Args.from_button(number, typed), is_certain=True)
    return None
