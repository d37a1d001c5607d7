"""Adds buttons for the other things that a message may mean, so that a wrong guess costs only one press."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Command
from bot.commands.context import Context
from bot.commands.fitting import ParseAttempt
from bot.commands.forms import format_form_title, format_submit_label
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.rich_text import convert_to_markdown
from bot.domain.profiles import Secrecy
from bot.domain.text_limits import LONGEST_ARGUMENT
from bot.facts.votes import list_open_votes
from bot.home.listed_commands import is_in_use
from bot.phrases import Localizers
from bot.reading.intents import Intent, Understood
from bot.requests import PROPOSE_LINE_COMMAND, Args, Reply
from bot.service.parser.message import Message
from bot.views import Actions, Button, Form, Style

POSTING = ("update", "preview-update")
"""The commands that post a text as an update."""


def add_alternatives(reply: Reply, alternatives: tuple[Button, ...], localizers: Localizers) -> Reply:
    """Adds those of the buttons that the reply does not have yet."""
    card = reply.view
    if isinstance(card, Form):
        return reply
    new = tuple(button for button in alternatives if not any(map(button.is_like, card.buttons)))
    if not new:
        return reply
    if reply.is_question and isinstance(row := card.body[-1], Actions) and not row.menu:
        body = (*card.body[:-1], Actions((*row.buttons, *new)))
    else:
        question = localizers(card.language).text("Did you mean something else?", Style.MUTED)
        body = (*card.body, question, Actions(new))
    return replace(reply, view=replace(card, body=body))


def offer_to_post_or_search(meaning: Understood, message: Message) -> Understood:
    """If the guess is wrong, the sender can still post their text as an update, or search for it."""
    ctx = message.ctx
    guess = message.guess
    if ctx.request.unasked or ctx.request.is_edit or may_be_secret_ballot(meaning, ctx):
        return meaning
    if isinstance(meaning, Reply):
        return add_alternatives(meaning, guess.offer_as_news(), ctx.localizers)
    command = ctx.commands.get(meaning.command)
    if command is None:
        return replace(meaning, others=(*meaning.others, *guess.offer_as_news()))

    answers_question = message.line.is_question and command.answers_questions and not command.searches
    if command.name in POSTING or (answers_question and not guess.has_topic):
        return meaning
    others = meaning.others or guess.offer_instead_of(command)
    search = guess.offer_search() if command.reads and not command.searches else ()
    return replace(meaning, others=(*others, *guess.offer_as_news(), *search))


def may_be_secret_ballot(meaning: Understood, ctx: Context) -> bool:
    """No button may carry such a text, because the buttons of the last reply are stored."""
    if isinstance(meaning, Intent):
        names = {meaning.command}
    else:
        names = {button.command for button in meaning.view.buttons}
    if not any(ctx.commands[name].casts_ballot for name in names & ctx.commands.keys()):
        return False
    return any(vote.rule.secrecy is not Secrecy.OPEN for vote in list_open_votes(ctx.tx))


def offer_literal_command(preferred: Intent, message: Message, match: ParseAttempt) -> Intent:
    """Makes `preferred` a guess, and adds a button for the command that the line begins with."""
    ctx = message.ctx
    line = _restore_formatting(message, match)
    is_available = match.command.is_open_to(ctx.actor) and is_in_use(ctx.tx, match.command)
    if not is_available or len(line) > LONGEST_ARGUMENT:
        return replace(preferred, is_certain=False)
    button = Button(_label_command(match.command, ctx), PROPOSE_LINE_COMMAND, (line,))
    return replace(preferred, is_certain=False, others=(button, *preferred.others))


def _restore_formatting(message: Message, match: ParseAttempt) -> str:
    """Returns the line with its texts in Markdown, because a button can only carry a string."""
    line = message.line.text
    texts = [match.values[param.name] for param in match.given_params if param.is_rich_text]
    for text in texts:
        before, found, after = line.rpartition(text)
        if found:
            line = f"{before}{convert_to_markdown(message.ctx, text)}{after}"
    return line


def offer_request(intent: Intent, ctx: Context) -> Button:
    """A button that shows what the reading asks for, or else opens its form."""
    command = ctx.commands[intent.command]
    if not command.answers_questions:
        return offer_form(intent, ctx)
    return Button(format_form_title(command, ctx.l10n), command.name, intent.args.to_button())


def offer_form(intent: Intent, ctx: Context) -> Button:
    """A button that opens the form of the reading's command, with its values filled in."""
    label = _label_command(ctx.commands[intent.command], ctx)
    values = Args.from_names({**intent.args.named, OPEN_FORM_FIELD: "yes"})
    return Button(label, intent.command, values.to_button(), form=True)


def _label_command(command: Command, ctx: Context) -> str:
    """The label of its submit button, or its form's title if that label is one word such as “Preview”."""
    label = format_submit_label(command, ctx.l10n)
    return label if " " in label else format_form_title(command, ctx.l10n)
