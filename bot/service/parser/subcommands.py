"""Catches lines after `/wg` whose second word is meant as a subcommand that does not exist.

In `/wg announce list`, the word “list” fits the command as its text, although nobody wants to announce it.
This check revises `meaning`, a reader's result. That is usually an `Intent`: a command with its arguments,
which gets a preview unless it `is_certain`.

`attempt` is the line's words assigned to the parameters of the command that it begins with. `given_params`
have a value, and `invalid_params` have one that does not fit. A *verb* is a word such as “list”, “add” or
“delete”, which follows one of the `NOUNS` in lines such as “poll close 3”. A *bot term* is a command's name,
a noun or an alias.
"""

from dataclasses import replace

from bot.args import Args
from bot.commands.command import Takes
from bot.commands.fitting import FREE_TEXT_TYPES, ParseAttempt
from bot.domain.spelling import fold_text, read_number
from bot.home.grammar import NOUNS, Verb
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.service.parser.alternatives import offer_literal_command
from bot.service.parser.message import Message
from bot.service.parser.new_things import read_new_thing
from bot.service.parser.pairs import (
    VERBS_WITH_SYNONYMS,
    begins_with_bot_term,
    find_verb,
    index_translations,
    slice_words,
)
from bot.service.parser.unknown_commands import refuse_unknown_command

_MAX_INSTRUCTION_WORDS = 3
"""Counted after the command's name."""


def catch_subcommand(meaning: ParseResult, message: Message) -> ParseResult:
    """Returns a refusal or a preview in place of `meaning`, unless that is fine.

    Without this check, `update pin 1` would be published.
    """
    line = message.line
    attempt = line.attempt
    if not (isinstance(meaning, Intent) and line.is_addressed and attempt) or line.ctx.request.is_edit:
        return meaning
    if meaning.command != attempt.command.name:
        # The parsers have chosen another command than the typed one. If the typed one only shows something,
        # the other needs confirmation: “unsubscribe training” need not mean leaving that group.
        return replace(meaning, is_certain=False) if attempt.command.reads else meaning
    if not _begins_with_bare_word(attempt.args):
        return meaning
    if meaning.args.tokens == attempt.args.tokens and _has_word_instead_of_subject(attempt, line):
        return refuse_unknown_command(message)
    return _read_text(meaning, attempt, message) if _begins_text(attempt) else meaning


def _begins_with_bare_word(args: Args) -> bool:
    """Whether the first argument is in lower case or begins with @, without a colon or quotation marks."""
    if not args.tokens or args.follows_colon or args.is_quoted(0):
        return False
    first = args.tokens[0]
    return first.startswith("@") or (first.islower() and first.replace("-", "").isalpha())


def _has_word_instead_of_subject(attempt: ParseAttempt, line: Line) -> bool:
    """Whether a plain word takes the place of a number or a group: “meeting join”, “show my votes”."""
    first = next(iter(attempt.command.params), None)
    if first is None or first not in attempt.invalid_params:
        return False
    word = fold_text(attempt.args.tokens[0])
    if first.takes is Takes.GROUP:
        # Only a word such as “my” counts. For a wrong name, the command's own refusal lists the groups.
        return not (attempt.takes_text or line.groups) and word in line.vocabulary.words("personal")
    (digits,) = line.vocabulary.convert_number_words([word])
    if first.takes not in (Takes.NUMBER, Takes.MEETING) or digits.isdecimal():
        return False
    # “attend online” leaves out the meeting, and gives the next value.
    return not (first.takes is Takes.MEETING and _is_option_of_second_param(word, attempt, line))


def _is_option_of_second_param(word: str, attempt: ParseAttempt, line: Line) -> bool:
    """Whether the word is the value or the label of one of that parameter's options."""
    params = attempt.command.params
    list_options = params[1].options if len(params) > 1 else None
    if list_options is None:
        return False
    return any(word in (fold_text(value), fold_text(label)) for value, label in list_options(line.ctx))


def _begins_text(attempt: ParseAttempt) -> bool:
    """Whether the first word begins a text that the command would store."""
    first = next(iter(attempt.given_params), None)
    if attempt.command.takes_question:  # such as a poll
        begins_with_group = first is not None and first.takes is Takes.GROUP and attempt.fits
        return not begins_with_group
    if attempt.command.reads or first is None or first.takes not in FREE_TEXT_TYPES or first.options:
        return False
    return attempt.values[first.name].startswith(attempt.args.tokens[0])


def _read_text(meaning: Intent, attempt: ParseAttempt, message: Message) -> ParseResult:
    """Handles a text whose first word may be a subcommand."""
    line = message.line
    args = attempt.args
    if _has_needless_verb(attempt, line):
        intent_without_verb = read_new_thing(attempt.command, slice_words(args, 1), line)
        return offer_literal_command(intent_without_verb, message, attempt)
    if "?" in args.source:
        return meaning
    if _is_instruction(attempt, line):
        # The refusal keeps one button, which runs the line as it was typed.
        literal = offer_literal_command(meaning, message, attempt)
        return refuse_unknown_command(message, *literal.alternatives[:1])
    return replace(meaning, is_certain=False) if _is_doubtful(attempt, line) else meaning


def _has_needless_verb(attempt: ParseAttempt, line: Line) -> bool:
    """Whether a verb such as “add” comes before the real text.

    “item add Customs delays” has one, and “announce new trucks are here” has none.
    """
    args = attempt.args
    # A command that is also a noun has verbs of its own, as in “poll add …”.
    if attempt.command.name in NOUNS or len(args.tokens) < 2:
        return False
    verb = find_verb(args.tokens[0], line.fitter.registry)
    is_adding = verb is Verb.NEW or _find_any_verb(args.tokens[0], line) is Verb.EDIT
    return is_adding and _starts_new_text(slice_words(args, 1))


def _is_instruction(attempt: ParseAttempt, line: Line) -> bool:
    """Whether the words look like a subcommand rather than a text: “announce list”, “poll export 1”."""
    args = attempt.args
    word_count = len(args.tokens)
    if word_count > _MAX_INSTRUCTION_WORDS or (word_count == 1 and attempt.command.name == "update"):
        return False
    if attempt.command.takes_question:
        has_options = (
            line.has_quotes or line.has_word_class("or") or any(mark in args.source for mark in ",;|")
        )
        # A few words without options are no poll.
        return not has_options
    has_number = word_count > 1 and bool(read_number(args.tokens[1]))
    is_verb = _find_any_verb(args.tokens[0], line) is not None
    is_known_word = is_verb or begins_with_bot_term(args, line.fitter.registry)
    if word_count == 1:
        return is_known_word
    return has_number and (word_count == 2 or is_known_word)


def _is_doubtful(attempt: ParseAttempt, line: Line) -> bool:
    """Whether a text needs a preview, because it may be an instruction."""
    args = attempt.args
    registry = line.fitter.registry
    if len(args.tokens) == 1 or find_verb(args.tokens[0], registry):
        return True
    if attempt.command.name != "update":
        return False
    # “update” is also a verb: “update my status”, “update poll 3 …”.
    word = fold_text(args.tokens[0])
    rest = slice_words(args, 1)
    # Of the words that begin sentences, only “my” and the like are doubtful, and only before a bot term.
    if line.opens_sentence(word):
        return word in line.vocabulary.words("personal") and begins_with_bot_term(rest, registry)
    # The first word may be an unknown verb if one word follows it, or if it is an everyday word before a
    # separate text.
    may_be_verb = len(args.tokens) == 2 or (_starts_new_text(rest) and line.vocabulary.is_ordinary_word(word))
    return may_be_verb or begins_with_bot_term(args, registry)


def _find_any_verb(word: str, line: Line) -> Verb | None:
    """Returns the verb that a word means, including the synonyms from other bots."""
    registry = line.fitter.registry
    other = index_translations("other verb", VERBS_WITH_SYNONYMS, registry).get(fold_text(word))
    return find_verb(word, registry) or (Verb(other) if other else None)


def _starts_new_text(text: Args) -> bool:
    """Whether the words follow a colon, are quoted, or begin with a capital letter."""
    return text.follows_colon or text.is_quoted(0) or text.source[:1].isupper()
