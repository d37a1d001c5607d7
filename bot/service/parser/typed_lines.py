"""Finds out what a typed line means. It tries several parsers in turn, and the first result wins.

A parser (`read_…`) returns an `Intent` (a command with its arguments), a `Reply` that asks back, or None if
the line is not its kind. Only an intent that `is_certain` may change something at once. Any other needs
confirmation.
"""

import re
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Takes
from bot.commands.context import Context
from bot.commands.fitting import FREE_TEXT_TYPES, Fitter, ParseAttempt
from bot.commands.registry import Registry
from bot.groups.reading import read_reply_to_notice, read_schedule_line
from bot.home.reading.labels import read_button_label
from bot.meetings.reading import read_new_date
from bot.people.start_codes import START_COMMAND_PATTERN
from bot.reading.commands import read_command
from bot.reading.forms import read_unknown_flag
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.service.parser.aliases import read_alias
from bot.service.parser.alternatives import offer_to_post_or_search
from bot.service.parser.command_lines import read_command_line
from bot.service.parser.message import Message, prepare_message
from bot.service.parser.nouns_and_verbs import read_noun_and_verb
from bot.service.parser.numbered_polls import read_numbered_poll
from bot.service.parser.numbered_texts import read_numbered_text
from bot.service.parser.plain_updates import read_plain_update
from bot.service.parser.sentences import read_sentence
from bot.service.parser.short_answers import read_courtesy, read_short_answer, read_text_answer
from bot.service.parser.subcommands import read_subcommand
from bot.votes.reading.ballots import refuse_unmatched_ballot
from bot.votes.reading.polls import preview_doubtful_poll, read_poll_line
from bot.votes.reading.questions import read_new_question, read_request_for_vote
from bot.votes.reading.replies import read_vote_or_poll_reply

_CODE_PATTERNS = {
    "start-code": START_COMMAND_PATTERN,  # “start” and a code
    # “K7MPQ-2XW9D”, without I, O, 0 and 1
    "link": re.compile(r"\W*([A-HJ-NP-Z2-9]{5}[-–—][A-HJ-NP-Z2-9]{5})\W*", re.IGNORECASE),
    # “A1B2-C3D4-E5F6”
    "receipt": re.compile(r"\W*([A-Z0-9]{4}(?:[-–—][A-Z0-9]{4}){2})\W*", re.IGNORECASE),
}
"""Codes that people paste alone, by the command that takes them."""


def read_line(text: str, ctx: Context, registry: Registry) -> ParseResult:
    """Returns the command that a typed message means, or the reply to give instead."""
    if update := read_plain_update(text, Fitter(ctx, registry)):  # “update training: We met”
        return update
    message = prepare_message(text, ctx, registry)
    # A new poll needs confirmation unless its line can mean nothing else. Other results pass through.
    return preview_doubtful_poll(_read_message(message), message.line)


def _read_message(message: Message) -> ParseResult:
    reply_intent = read_reply_to_notice(message.text, message.ctx)  # it quotes “Ana replied to your update”
    slash_command = None if reply_intent else _read_slash_command(message)
    if slash_command:
        return slash_command
    meaning = reply_intent or _read_special_line(message) or _read_ordinary_line(message)
    if replacement := read_subcommand(meaning, message):  # in “announce list”, the second word is no text
        return replacement
    if isinstance(meaning, Intent) and meaning.is_certain:
        if not _may_only_ask(meaning, message.line):
            return meaning
        meaning = replace(meaning, is_certain=False)  # “leave training?”, “can I leave training”
    # The meaning may be wrong, so it gets buttons to post the text as an update or to search for it.
    return offer_to_post_or_search(meaning, message)


def _read_slash_command(message: Message) -> ParseResult | None:
    """Parses the grammar of docs/commands.md, where it goes beyond a command's own name and parameters."""
    line = message.line
    return (
        read_alias(line)  # “undo”, “standup every Monday”
        or read_numbered_poll(line)  # “poll extend 3 by 2 days”
        or read_noun_and_verb(line)  # “poll close 3”
        or read_poll_line(line)  # “poll "Lunch?" "Pizza" "Curry" anonymous”
        or read_schedule_line(line)  # “ask for news every Friday 10:00”
        or read_unknown_flag(line)  # “update --group training …”
    )


def _read_special_line(message: Message) -> ParseResult | None:
    """Tries the parsers that take precedence over a command at the beginning of the line."""
    return (
        read_courtesy(message.line)  # “thanks”, “ok”
        or _read_quotation(message)
        or _read_reply_to_vote(message)
        or _read_pasted_code(message.text)
        or read_new_question(message.line)  # “vote Shall we meet in Goma?”
        or read_request_for_vote(message.line)  # “start a vote on the fees”
        or read_numbered_text(message)  # “decide 2 trucks are sold”
    )


def _read_ordinary_line(message: Message) -> ParseResult:
    line = message.line
    match = read_command(line)  # None unless it begins with a command, and each word fits a parameter
    return (
        _read_name_alone(message, match)  # “groups”
        or read_new_date(line)  # “meeting 1 by 2 weeks”
        or _read_answer(message, match)  # “yes”, to the bot's last question
        or read_button_label(line)  # “See groups”, the label of a button
        or (read_command_line(message, match) if match else None)  # “join training”
        or refuse_unmatched_ballot(line)  # “vote yes”, if no vote is open
        or read_sentence(message)  # “I would like to join Training”
    )


def _read_quotation(message: Message) -> ParseResult | None:
    """Parses a line that begins with “>”. It quotes somebody, so it is never a command."""
    if not message.text.lstrip().startswith(">"):
        return None
    return read_text_answer(message.text, message.line) or message.guess.ask_for_meaning()


def _read_reply_to_vote(message: Message) -> ParseResult | None:
    replies_to_bot = bool(message.ctx.request.answers)
    if not replies_to_bot or message.line.is_question_or_remark:
        return None
    return read_vote_or_poll_reply(message.text, message.ctx)


def _read_pasted_code(text: str) -> Intent | None:
    for command, pattern in _CODE_PATTERNS.items():
        if found := pattern.fullmatch(text):
            code = re.sub(r"[–—]", "-", found[1]).upper()
            return Intent(command, Args.from_button(code), is_certain=True)
    return None


def _read_name_alone(message: Message, match: ParseAttempt | None) -> Intent | None:
    is_one_word = len(message.text.split()) == len(message.line.words) == 1
    if match is None or match.args.tokens or not is_one_word:
        return None
    if message.ctx.last_question.awaits_confirmation:  # “join” may then mean the question's *Join* button
        return None
    return Intent(match.command.name, match.args, is_certain=True)


def _read_answer(message: Message, match: ParseAttempt | None) -> ParseResult | None:
    """Parses a short answer to a question.

    It does not if the line is a command with arguments, or a command that takes none.
    """
    is_complete_command = match is not None and (bool(match.args.tokens) or not match.command.params)
    return None if is_complete_command else read_short_answer(message.line)


def _may_only_ask(intent: Intent, line: Line) -> bool:
    """Whether a command that writes follows “can I” or the like, or has a question mark outside its texts."""
    command = line.ctx.commands.get(intent.command)
    if command is None or command.reads:
        return False
    if line.begins_with_request:
        return True
    if "?" not in line.text:
        return False
    values, _ = line.fitter.assign_words(command, intent.args)
    texts = [
        param
        for param in command.params
        if param.takes in (*FREE_TEXT_TYPES, Takes.LINK) and not param.options
    ]
    return not any("?" in values.get(param.name, "") for param in texts)
