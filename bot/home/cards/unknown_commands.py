"""Answers to a line after `/wg` that is no command."""

from __future__ import annotations

from collections.abc import Sequence

from bot.commands.command import Command
from bot.commands.context import Context
from bot.commands.params import format_example
from bot.domain.policy import Action
from bot.home.cards.guesses import offer_secretariat
from bot.home.cards.help import render_main_commands, render_noun_help
from bot.requests import Reply
from bot.views import Button, Element, Typed

_LONGEST_QUOTE = 50


def suggest_command(ctx: Context, unknown: str, corrected: str, button: Button) -> Reply:
    question = ctx.l10n.text("Did you mean {command}?", command=Typed(corrected))
    return _refuse(ctx, unknown, (question,), (button, ctx.button("Help", "help")))


def refuse_command(
    ctx: Context, unknown: str, typed: str, topic: str | Command | None, offers: Sequence[Button]
) -> Reply:
    """`topic` is the noun or command with which the line begins. Its help replaces the short help."""
    l10n = ctx.l10n
    body: Sequence[Element] = ()
    if isinstance(topic, str):
        body = render_noun_help(ctx, topic).body
    elif topic:
        body = _render_example(ctx, topic)
    elif ctx.is_allowed(Action.SEE):
        body = tuple(render_main_commands(ctx))
    contact = () if ctx.is_allowed(Action.ADMINISTER) else (offer_secretariat(typed, l10n),)
    return _refuse(ctx, unknown, body, (*offers, ctx.button("Help", "help"), *contact))


def _render_example(ctx: Context, command: Command) -> Sequence[Element]:
    example = Typed(format_example(ctx.l10n, command, ctx.tx.community))
    return ctx.l10n.text(command.summary), ctx.l10n.paragraph(example)


def _refuse(ctx: Context, unknown: str, body: Sequence[Element], buttons: Sequence[Button]) -> Reply:
    l10n = ctx.l10n
    title = l10n.words("I do not know the command “{words}”", words=l10n.excerpt(unknown, _LONGEST_QUOTE))
    return Reply(l10n.card(title, *body, *buttons), refused=True)
