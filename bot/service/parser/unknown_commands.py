"""Answers a line after `/wg` that is no command: with the nearest one by spelling, or else with the help."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from difflib import get_close_matches

from bot.commands.command import Command
from bot.commands.context import Context
from bot.commands.preconditions import predict_refusal
from bot.domain.policy import Action
from bot.domain.refusal import NotAllowed
from bot.domain.spelling import fold_text
from bot.domain.text_limits import LONGEST_ARGUMENT
from bot.home.aliases import DESTINATIONS, Alias
from bot.home.cards.unknown_commands import refuse_command, suggest_command
from bot.home.listed_commands import is_in_use, is_listed
from bot.reading.intents import Intent, Understood
from bot.reading.line import Line
from bot.requests import PROPOSE_LINE_COMMAND, TYPED_LINE_COMMAND, Args, Reply
from bot.service.parser.message import Message
from bot.service.parser.pairs import cut_words, find_noun, find_verb, is_own_word
from bot.views import Button

_ALIKE = 0.8
"""How similar a misspelt name must be, from 0 to 1. “version” and “session” have 0.71."""
_NEARLY_SAME = 0.92
"""The same for a word that exists. “results” is that close to “result”, but “stats” is not to “status”."""
_QUOTED_WORDS = 3


def read_misspelt_command(message: Message) -> Reply | None:
    """Suggests the most similar command or alias that the sender may use."""
    line = message.line
    ctx = line.ctx
    words = Args.from_text(line.text)
    if line.attempt or is_own_word(words, line.fitter.registry) or len(line.text) > LONGEST_ARGUMENT // 2:
        return None
    word = fold_text(words.tokens[0])
    rest = cut_words(words, 1).source
    known = {name: meant for name, meant in _list_names(ctx, has_rest=bool(rest)) if name[:1] == word[:1]}
    close = get_close_matches(word, known, 1, _NEARLY_SAME if line.vocabulary.is_word(word) else _ALIKE)
    if not close:
        return None
    meant = known[close[0]]
    if isinstance(meant, Alias):
        corrected = f"{close[0]} {rest}".strip()
        button = Button(close[0].capitalize(), TYPED_LINE_COMMAND, (corrected,))
    elif rest and not meant.casts_ballot:  # a button must not carry a ballot's choice
        corrected = f"{close[0]} {rest}"
        attempt = line.fitter.try_command(corrected)
        if attempt is None or not attempt.fits:
            return None
        button = Button(close[0].capitalize(), PROPOSE_LINE_COMMAND, (corrected,))
    else:
        corrected = ctx.l10n.name("verb", meant.name)
        button = Button(corrected.capitalize(), meant.name)
    return suggest_command(ctx, words.tokens[0], corrected, button)


def _list_names(ctx: Context, *, has_rest: bool) -> Iterator[tuple[str, Command | Alias]]:
    """An alias that only shows its command is suggested as that command."""
    for alias, destination in DESTINATIONS.items():
        command = ctx.commands[destination.command]
        if command.is_open_to(ctx.actor) and is_in_use(ctx.tx, command):
            is_plain = command.reads and not (command.required_params or has_rest)
            names = ctx.list_spellings("alias", alias) if destination.takes_words or not has_rest else ()
            yield from ((name, command if is_plain else alias) for name in names if " " not in name)
    for command in ctx.commands.values():
        if command.is_open_to(ctx.actor) and is_listed(ctx.tx, command):
            yield from ((name, command) for name in ctx.list_spellings("verb", command.name))


def refuse_unknown_command(message: Message, *offers: Button) -> Reply:
    """A longer line can still be posted as an update, with the first button."""
    line = message.line
    ctx = line.ctx
    words = Args.from_text(line.text)
    noun, _ = find_noun(words, 0, line.fitter.registry)
    command = line.attempt.command if line.attempt else None
    is_usable = command is not None and command.is_open_to(ctx.actor) and is_listed(ctx.tx, command)
    topic = noun or (command if is_usable else None)
    offers = offers or message.guess.offer_as_news()
    return refuse_command(ctx, _quote_command(words, line), message.text, topic, offers)


def _quote_command(words: Args, line: Line) -> str:
    """A short line whole. Of a longer one, as many words as show what is unknown."""
    if len(words.tokens) <= _QUOTED_WORDS:
        return words.source
    registry = line.fitter.registry
    if is_own_word(words, registry) or find_verb(words.tokens[0], registry):
        return f"{words.raw_text(range(_QUOTED_WORDS))} …"
    return words.tokens[0]


def refuse_forbidden_guess(meaning: Understood, message: Message) -> Reply | None:
    """The answer instead of “Only the secretariat can do that”, if the command was only guessed.

    Somebody who is not confirmed yet still gets the command's refusal, which says what to do first.
    """
    line = message.line
    if not (isinstance(meaning, Intent) and line.is_addressed and line.ctx.is_allowed(Action.SEE)):
        return None
    is_guess = line.attempt.command.name != meaning.command if line.attempt else not meaning.is_certain
    return refuse_unknown_command(message) if is_guess and _is_forbidden(meaning, line) else None


def _is_forbidden(intent: Intent, line: Line) -> bool:
    command = line.ctx.commands.get(intent.command)
    if command is None or command.is_for_ballot:
        return False
    if not command.is_open_to(line.ctx.actor):
        return True
    values, _ = line.fitter.assign_words(command, intent.args)
    return isinstance(predict_refusal(replace(line.ctx, command=command), values), NotAllowed)
