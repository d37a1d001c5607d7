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
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.home.aliases import DESTINATIONS, Alias
from bot.home.cards.unknown_commands import refuse_command, suggest_command
from bot.home.listed_commands import is_in_use, is_listed
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.requests import PROPOSE_LINE_COMMAND, TYPED_LINE_COMMAND, Args, Reply
from bot.service.parser.message import Message
from bot.service.parser.pairs import begins_with_bot_term, find_noun, find_verb, slice_words
from bot.views import Button

_MIN_SIMILARITY = 0.8
"""How similar a misspelt name must be, from 0 to 1. “version” and “session” have 0.71."""
_MIN_KNOWN_WORD_SIMILARITY = 0.92
"""The threshold for a correctly spelt word.

“results” reaches it for “result”, but “stats” not for “status”.
"""
_MAX_QUOTED_WORDS = 3


def read_misspelt_command(message: Message) -> Reply | None:
    """Suggests the most similar command or alias that the sender may use."""
    line = message.line
    ctx = line.ctx
    words = Args.from_text(line.text)
    if (
        line.attempt
        or begins_with_bot_term(words, line.fitter.registry)
        or len(line.text) > MAX_BUTTON_ARGUMENT_LENGTH // 2
    ):
        return None
    word = fold_text(words.tokens[0])
    rest = slice_words(words, 1).source
    candidates = {
        name: target for name, target in _list_names(ctx, has_rest=bool(rest)) if name[:1] == word[:1]
    }
    closest_names = get_close_matches(
        word,
        candidates,
        1,
        _MIN_KNOWN_WORD_SIMILARITY if line.vocabulary.is_ordinary_word(word) else _MIN_SIMILARITY,
    )
    if not closest_names:
        return None
    target = candidates[closest_names[0]]
    if isinstance(target, Alias):
        corrected = f"{closest_names[0]} {rest}".strip()
        button = Button(closest_names[0].capitalize(), TYPED_LINE_COMMAND, (corrected,))
    elif rest and not target.casts_ballot:  # a button must not carry a ballot's choice
        corrected = f"{closest_names[0]} {rest}"
        attempt = line.fitter.try_command(corrected)
        if attempt is None or not attempt.fits:
            return None
        button = Button(closest_names[0].capitalize(), PROPOSE_LINE_COMMAND, (corrected,))
    else:
        corrected = ctx.l10n.name("verb", target.name)
        button = Button(corrected.capitalize(), target.name)
    return suggest_command(ctx, words.tokens[0], corrected, button)


def _list_names(ctx: Context, *, has_rest: bool) -> Iterator[tuple[str, Command | Alias]]:
    """Yields each name that may be suggested to the sender, with its command or alias.

    An alias that only shows something is suggested as its command. `has_rest` says whether more words follow
    the misspelt one.
    """
    for alias, destination in DESTINATIONS.items():
        command = ctx.commands[destination.command]
        if command.is_open_to(ctx.actor) and is_in_use(ctx.tx, command):
            is_plain = command.reads and not (command.required_params or has_rest)
            names = ctx.list_spellings("alias", alias) if destination.takes_arguments or not has_rest else ()
            yield from ((name, command if is_plain else alias) for name in names if " " not in name)
    for command in ctx.commands.values():
        if command.is_open_to(ctx.actor) and is_listed(ctx.tx, command):
            yield from ((name, command) for name in ctx.list_spellings("verb", command.name))


def refuse_unknown_command(message: Message, *offers: Button) -> Reply:
    """Returns the refusal of an unknown command, with help on the noun or command that the line begins with.

    Unless `offers` gives other buttons, the first button posts a longer line as an update.
    """
    line = message.line
    ctx = line.ctx
    words = Args.from_text(line.text)
    noun, _ = find_noun(words, 0, line.fitter.registry)
    command = line.attempt.command if line.attempt else None
    is_usable = command is not None and command.is_open_to(ctx.actor) and is_listed(ctx.tx, command)
    topic = noun or (command if is_usable else None)
    offers = offers or message.guess.offer_as_update()
    return refuse_command(ctx, _quote_command(words, line), message.text, topic, offers)


def _quote_command(words: Args, line: Line) -> str:
    """Returns the part of the line to quote: all of a short one, or enough words to show what is unknown."""
    if len(words.tokens) <= _MAX_QUOTED_WORDS:
        return words.source
    registry = line.fitter.registry
    if begins_with_bot_term(words, registry) or find_verb(words.tokens[0], registry):
        return f"{words.raw_text(range(_MAX_QUOTED_WORDS))} …"
    return words.tokens[0]


def refuse_forbidden_guess(meaning: ParseResult, message: Message) -> Reply | None:
    """Refuses the line as unknown if its command was only guessed, and the sender may not use that command.

    This replaces “Only the secretariat can do that”. Somebody who is not confirmed yet still gets the
    command's refusal, which says what to do first. Returns None if `meaning` can stay.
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
