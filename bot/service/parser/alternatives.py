"""Adds buttons for the other things that a message may mean, so that a wrong guess costs only one press.

A message's `meaning` is an `Intent` (a command with its arguments, which must be confirmed unless it
`is_certain`), or a `Reply` that asks back. While the message is parsed, the buttons are collected in
`Intent.alternatives`. `add_alternatives` later puts them on the reply.

`message.guess` is a classifier's opinion on the text. Its `offer_…` methods return tuples of buttons, which
are empty if the button does not apply. A command that `answers_questions` only shows something, and one that
`searches` does so for any words.
"""

from dataclasses import replace

from bot.args import Args
from bot.commands.command import Command
from bot.commands.context import Context
from bot.commands.fitting import ParseAttempt
from bot.commands.forms import format_form_title, format_submit_label
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.rich_text import convert_to_markdown
from bot.domain.profiles import Secrecy
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.facts.votes import list_open_votes
from bot.home.listed_commands import is_in_use
from bot.phrases import Localizers
from bot.reading.intents import Intent, ParseResult
from bot.requests import PROPOSE_LINE_COMMAND, Reply
from bot.service.parser.message import Message
from bot.sources import Sent
from bot.views import Actions, Button, Form, Style

POSTING_COMMANDS = ("update", "preview-update")
"""The commands that post a text as an update."""


def add_alternatives(reply: Reply, alternatives: tuple[Button, ...], localizers: Localizers) -> Reply:
    """Adds those of the buttons that the reply does not have yet, by label or by action. A form gets none."""
    card = reply.view
    if isinstance(card, Form):
        return reply
    new_buttons = tuple(button for button in alternatives if not any(map(button.is_like, card.buttons)))
    if not new_buttons:
        return reply
    # If a request for confirmation ends with a row of buttons, the alternatives join that row.
    row = card.body[-1] if reply.is_question else None
    if isinstance(row, Actions) and not row.menu:
        body = (*card.body[:-1], Actions((*row.buttons, *new_buttons)))
    else:
        question = localizers(card.language).text("Did you mean something else?", Style.MUTED)
        body = (*card.body, question, Actions(new_buttons))
    return replace(reply, view=replace(card, body=body))


def offer_to_post_or_search(meaning: ParseResult, message: Message) -> ParseResult:
    """Adds buttons to post the text as an update or to search for it, in case the guess is wrong."""
    ctx = message.ctx
    guess = message.guess
    is_certain = isinstance(meaning, Intent) and meaning.is_certain
    if is_certain or not isinstance(ctx.request.source, Sent) or may_be_secret_ballot(meaning, ctx):
        return meaning
    if isinstance(meaning, Reply):
        return add_alternatives(meaning, guess.build_update_buttons(), ctx.localizers)
    command = ctx.commands.get(meaning.command)
    if command is None:
        return replace(meaning, alternatives=(*meaning.alternatives, *guess.build_update_buttons()))

    answers_question = message.line.is_question and command.answers_questions and not command.searches
    # A question that Plenary answers needs no buttons, unless it has several long words outside Plenary's
    # vocabulary (`has_topic`). Such a question is seldom meant for Plenary.
    if command.name in POSTING_COMMANDS or (answers_question and not guess.has_topic):
        return meaning
    alternatives = meaning.alternatives or guess.build_buttons_instead_of(command)
    search_buttons = guess.build_search_buttons() if command.reads and not command.searches else ()
    return replace(meaning, alternatives=(*alternatives, *guess.build_update_buttons(), *search_buttons))


def may_be_secret_ballot(meaning: ParseResult, ctx: Context) -> bool:
    """Whether `meaning` casts or offers a ballot while a secret vote is open.

    No button may then carry the typed text. Plenary stores the buttons of its last reply, so it would store
    the voter's choice.
    """
    if isinstance(meaning, Intent):
        command_names = {meaning.command}
    else:
        command_names = {button.command for button in meaning.view.buttons}
    if not any(ctx.commands[name].casts_ballot for name in command_names & ctx.commands.keys()):
        return False
    return any(vote.rule.secrecy is not Secrecy.OPEN for vote in list_open_votes(ctx.tx))


def offer_literal_command(preferred: Intent, message: Message, match: ParseAttempt) -> Intent:
    """Marks `preferred` as uncertain, and adds a button for the command that the line begins with.

    `match` is the line parsed as that command. The button is left out if the sender cannot use the command,
    or if the line is too long for a button.
    """
    ctx = message.ctx
    command_line = _restore_formatting(message, match)
    is_available = match.command.is_open_to(ctx.actor) and is_in_use(ctx.tx, match.command)
    if not is_available or len(command_line) > MAX_BUTTON_ARGUMENT_LENGTH:
        return replace(preferred, is_certain=False)
    # A press parses `line` as the command that it begins with, and asks for confirmation.
    button = Button(_choose_button_label(match.command, ctx), PROPOSE_LINE_COMMAND, (command_line,))
    return replace(preferred, is_certain=False, alternatives=(button, *preferred.alternatives))


def _restore_formatting(message: Message, match: ParseAttempt) -> str:
    """Returns the line with its formatted texts in Markdown, because a button can only carry a string.

    The line itself is plain text, without the lists, tables and links of the chat message.
    """
    line = message.line.text
    texts = [match.values[param.name] for param in match.given_params if param.is_rich_text]
    for text in texts:
        before, found, after = line.rpartition(text)
        if found:
            line = f"{before}{convert_to_markdown(message.ctx, text)}{after}"
    return line


def build_intent_button(intent: Intent, ctx: Context) -> Button:
    """Returns a button that runs the intent's command if that only reads, and otherwise opens its form."""
    command = ctx.commands[intent.command]
    if not command.answers_questions:
        return build_form_button(intent, ctx)
    return Button(format_form_title(command, ctx.l10n), command.name, intent.args.to_button())


def build_form_button(intent: Intent, ctx: Context) -> Button:
    """Returns a button that opens the form of the intent's command, with its values filled in."""
    label = _choose_button_label(ctx.commands[intent.command], ctx)
    values = Args.from_names({**intent.args.named, OPEN_FORM_FIELD: "yes"})
    return Button(label, intent.command, values.to_button(), form=True)


def _choose_button_label(command: Command, ctx: Context) -> str:
    """Returns the command's submit label, or its form's title if that label is one word such as “Preview”."""
    label = format_submit_label(command, ctx.l10n)
    return label if " " in label else format_form_title(command, ctx.l10n)
