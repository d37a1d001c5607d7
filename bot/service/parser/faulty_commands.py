"""Reads a line that begins with a command but does not fit it. The command's refusal explains the mistake.

An `attempt` is the line's words assigned to a command's parameters, and `message.guess` is the classifier's
opinion on the line.
"""

from dataclasses import replace

from bot.args import Args
from bot.commands.fitting import ParseAttempt
from bot.commands.rich_text import convert_to_markdown
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.home.listed_commands import is_in_use
from bot.reading import commands, wishes
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.service.parser.alternatives import POSTING_COMMANDS
from bot.service.parser.message import Message
from bot.votes.reading import ballots

MIN_STATEMENT_WORDS = 4
"""A shorter line is not taken for a statement if it begins with a command's name."""


def may_be_command(message: Message) -> bool:
    """False for a sentence that begins with the name of a command that the community does not use."""
    attempt = message.line.attempt
    if attempt is None or not _looks_like_prose(message.line):
        return True
    return is_in_use(message.ctx.tx, attempt.command)


def read_near_command(message: Message) -> Intent | None:
    """Parses a command in which only a date or a name is wrong, or a new vote or poll that names no group."""
    line = message.line
    guess = message.guess
    is_update = _looks_like_prose(line) and guess.may_be_update and not guess.asks_for_command
    attempt = None if is_update else commands.read_wrong_value(line)
    if attempt:
        return _convert_attempt(line, attempt)
    return wishes.read_question_without_group(line)


def read_faulty_command(message: Message) -> ParseResult | None:
    """Parses a command with wrong or extra words. It is run so that its refusal can explain the mistake."""
    if not may_be_command(message):
        return None
    line = message.line
    guess = message.guess
    faulty_attempt = None if _looks_like_prose(line) else commands.read_faulty_attempt(line)
    # A character such as “½”, or quotation marks, keep the line from being guessed as anything else.
    if faulty_attempt and (line.has_non_decimal_number or line.has_quotes):
        return _convert_attempt(line, faulty_attempt)
    if one_wrong_word := commands.read_wrong_word(line):
        return _convert_attempt(line, one_wrong_word)
    if ballot := guess_ballot(message):
        return ballot
    if faulty_attempt is None:
        return None
    name = faulty_attempt.command.name
    # `contradicts` needs a certain guess of another command. `outweighs` accepts a probable guess, if the
    # line is an ordinary sentence that the command would not fulfil.
    means_something_else = guess.contradicts(name) if len(line.words) < 3 else guess.outweighs(name)
    return None if means_something_else else _convert_attempt(line, faulty_attempt)


def _convert_attempt(line: Line, attempt: ParseAttempt) -> Intent:
    """Turns an attempt into an intent.

    If the word in the group's position is no known group, a button offers to take it as part of the text.
    """
    intent = Intent(attempt.command.name, attempt.args, is_certain=commands.is_text_marked(line, attempt))
    # A parameter that `precedes_text` is the group before a text, as in “update training We met”.
    has_unknown_group = any(param.precedes_text for param in attempt.invalid_params)
    if not has_unknown_group:
        return intent
    text = convert_to_markdown(line.ctx, attempt.args.source)
    if len(text) > MAX_BUTTON_ARGUMENT_LENGTH:
        return intent
    args = Args.from_names({"text": text}).to_button()
    button_command = "preview-update" if intent.command in POSTING_COMMANDS else intent.command
    whole_text_button = line.ctx.button("Use my whole message as the text", button_command, *args)
    return replace(intent, alternatives=(whole_text_button,))


def _looks_like_prose(line: Line) -> bool:
    is_long = len(line.words) > MIN_STATEMENT_WORDS
    return line.text[:1].isupper() and is_long and not (line.has_quotes or line.is_addressed)


def guess_ballot(message: Message) -> ParseResult | None:
    """Returns the ballot or the vote that the line seems to be about, or None."""
    guess = message.guess
    if guess.numbers_are_dates:
        return None
    ballot = ballots.guess_vote(message.line, guess.certain_intention, may_be_update=guess.may_be_update)
    ends_with_number = message.text.rstrip()[-1:].isdecimal()  # “reopen 1” need not be about vote 1
    is_doubtful = isinstance(ballot, Intent) and ends_with_number and not message.line.mentions_voting
    return None if is_doubtful and guess.is_too_weak_to_show else ballot
