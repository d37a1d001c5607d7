"""Answers a line that looks like a command but is none: with the nearest one by spelling, or the help.

An *alias* is a command name from other bots, such as “standup”, and `DESTINATIONS` maps it to a command. A
*noun* is a word such as “poll” in “poll close 3”. A *bot term* is a command's name, an alias or a noun.
`line.attempt` is the line parsed as the command that it begins with, or None. The catalogues have the names
of commands under the context "verb".
"""

from collections.abc import Iterator
from difflib import get_close_matches

from bot.args import Args
from bot.commands.command import Command
from bot.commands.context import Context
from bot.domain.spelling import fold_text
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.home.aliases import DESTINATIONS, Alias
from bot.home.cards.impossible import explain_impossible
from bot.home.cards.unknown_commands import refuse_command, suggest_command
from bot.home.listed_commands import is_in_use, is_listed
from bot.reading.intents import ParseResult
from bot.reading.line import Line
from bot.requests import PROPOSE_LINE_COMMAND, TYPED_LINE_COMMAND, Reply
from bot.service.parser.message import Message
from bot.service.parser.pairs import begins_with_bot_term, find_noun, slice_words
from bot.views import Button

_MIN_SIMILARITY = 0.8
"""How similar a misspelt name must be, from 0 to 1. “version” and “session” have 0.71."""
_MIN_KNOWN_WORD_SIMILARITY = 0.92
"""The threshold for a correctly spelt word.

“results” reaches it for “result”, but “stats” not for “status”.
"""


def read_unknown_command(message: Message) -> ParseResult | None:
    """Answers a line that looks like a command but is none. Returns None if the guess may be shown.

    After `/wg`, a wrong guess costs more trust than none.
    """
    line = message.line
    guess = message.guess
    if not line.looks_like_command:
        return _suggest_spelling(message) if _is_unknown_word(message) else None
    if guess.find_unknown_name():
        return None
    if suggestion := _suggest_spelling(message):
        return suggestion
    if not guess.is_too_weak_to_show:
        # There is an explanation if the sender certainly wants something that Plenary cannot do for them. If
        # there is a button for the guess instead (`has_offer`), `explanation` is None and the guess is shown.
        explanation = explain_impossible(guess.certain_intention, message.text, message.ctx)
        if explanation or guess.has_offer:
            return explanation
    return refuse_unknown_command(message)


def _is_unknown_word(message: Message) -> bool:
    """Whether the line is one word that means nothing to the classifier, such as “delgte”."""
    return len(message.line.words) == 1 and not message.guess.probable_intention


def _suggest_spelling(message: Message) -> Reply | None:
    """Suggests the most similar command or alias that the sender may use."""
    line = message.line
    ctx = line.ctx
    words = Args.from_text(line.text)
    is_spelt_correctly = line.attempt or begins_with_bot_term(words, line.fitter.registry)
    if is_spelt_correctly or len(line.text) > MAX_BUTTON_ARGUMENT_LENGTH // 2:
        return None
    rest = slice_words(words, 1).source
    closest = _find_closest_name(fold_text(words.tokens[0]), line, has_rest=bool(rest))
    if closest is None:
        return None
    name, target = closest
    # `TYPED_LINE_COMMAND` parses the corrected line as if it were typed. `PROPOSE_LINE_COMMAND` takes it as
    # the command that it begins with, and asks for confirmation.
    if isinstance(target, Alias):
        corrected = f"{name} {rest}".strip()
        button = Button(name.capitalize(), TYPED_LINE_COMMAND, (corrected,))
    elif rest and not target.casts_ballot:  # a button must not carry a ballot's choice
        corrected = f"{name} {rest}"
        attempt = line.fitter.try_command(corrected)
        if attempt is None or not attempt.fits:
            return None
        button = Button(name.capitalize(), PROPOSE_LINE_COMMAND, (corrected,))
    else:
        corrected = ctx.l10n.name("verb", target.name)
        button = Button(corrected.capitalize(), target.name)
    return suggest_command(ctx, words.tokens[0], corrected, button)


def _find_closest_name(word: str, line: Line, *, has_rest: bool) -> tuple[str, Command | Alias] | None:
    """Returns the most similar name with the same first letter, and its command or alias, or None."""
    targets_by_name = {
        name: target for name, target in _list_names(line.ctx, has_rest=has_rest) if name[:1] == word[:1]
    }
    threshold = _MIN_KNOWN_WORD_SIMILARITY if line.vocabulary.is_ordinary_word(word) else _MIN_SIMILARITY
    names = get_close_matches(word, targets_by_name, n=1, cutoff=threshold)
    return (names[0], targets_by_name[names[0]]) if names else None


def _list_names(ctx: Context, *, has_rest: bool) -> Iterator[tuple[str, Command | Alias]]:
    """Yields each name that may be suggested to the sender, with its command or alias.

    An alias that only shows something is suggested as its command. `has_rest` says whether more words follow
    the misspelt one.
    """
    for alias, destination in DESTINATIONS.items():
        command = ctx.commands[destination.command]
        if command.is_open_to(ctx.actor) and is_in_use(ctx.tx, command):
            if has_rest and not destination.takes_arguments:
                continue
            only_shows = command.reads and not (command.required_params or has_rest)
            target = command if only_shows else alias
            yield from ((name, target) for name in ctx.list_spellings("alias", alias) if " " not in name)
    for command in ctx.commands.values():
        if command.is_open_to(ctx.actor) and is_listed(ctx.tx, command):
            yield from ((name, command) for name in ctx.list_spellings("verb", command.name))


def refuse_unknown_command(message: Message, *offers: Button) -> Reply:
    """Returns the refusal of an unknown command, with help on the noun or command that the line begins with.

    `offers` are its first buttons. By default that is a button to post the line as an update, if the line is
    long enough and the sender can post.
    """
    line = message.line
    ctx = line.ctx
    words = Args.from_text(line.text)
    noun, _ = find_noun(words, start=0, registry=line.fitter.registry)
    command = line.attempt.command if line.attempt else None
    is_usable = command is not None and command.is_open_to(ctx.actor) and is_listed(ctx.tx, command)
    topic = noun or (command if is_usable else None)
    offers = offers or message.guess.build_update_buttons()
    return refuse_command(ctx, message.text, topic, offers)
