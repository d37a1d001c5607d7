"""Replies to a line after `/wg` that is not a command, with a suggestion or some help."""

from collections.abc import Sequence

from bot.commands.command import Command
from bot.commands.context import Context
from bot.commands.params import format_current_example
from bot.domain.policy import Action
from bot.domain.spelling import spell_out_markup
from bot.home.cards.guesses import contact_secretariat_button
from bot.home.cards.help import render_main_commands, render_noun_help
from bot.requests import Reply
from bot.views import Button, Element, Typed

_MAX_QUOTE_LENGTH = 100
"""For the title. A longer line is also quoted in full below it."""


def suggest_command(ctx: Context, unknown_words: str, corrected_line: str, button: Button) -> Reply:
    """Refuses a misspelt command, and asks whether the sender meant `corrected_line`."""
    question = ctx.l10n.text("Did you mean {command}?", command=Typed(corrected_line))
    return _build_reply(ctx, unknown_words, (question,), (button, ctx.button("Help", "help")))


def refuse_command(
    ctx: Context, typed_text: str, topic: str | Command | None, buttons: Sequence[Button]
) -> Reply:
    """Refuses an unknown command, and shows help.

    The title quotes `typed_text`, and a button sends it to the secretariat. `topic` is the noun or command
    with which the line begins, if any. Its help is shown instead of the main commands.
    """
    l10n = ctx.l10n
    body: Sequence[Element] = ()
    if isinstance(topic, str):
        body = render_noun_help(ctx, topic).body
    elif topic:
        body = _render_example(ctx, topic)
    elif ctx.is_allowed(Action.SEE):
        body = tuple(render_main_commands(ctx))
    if len(typed_text) > _MAX_QUOTE_LENGTH:
        body = (l10n.text("You wrote: {text}", text=spell_out_markup(typed_text)), *body)
    contact = () if ctx.is_allowed(Action.ADMINISTER) else (contact_secretariat_button(typed_text, l10n),)
    return _build_reply(ctx, typed_text, body, (*buttons, ctx.button("Help", "help"), *contact))


def _render_example(ctx: Context, command: Command) -> Sequence[Element]:
    example = Typed(format_current_example(ctx, command))
    return ctx.l10n.text(command.summary), ctx.l10n.paragraph(example)


def _build_reply(
    ctx: Context, unknown_words: str, body: Sequence[Element], buttons: Sequence[Button]
) -> Reply:
    l10n = ctx.l10n
    title = l10n.words(
        "I do not know the command “{words}”", words=l10n.excerpt(unknown_words, _MAX_QUOTE_LENGTH)
    )
    return Reply(l10n.card(title, *body, *buttons), refused=True)
