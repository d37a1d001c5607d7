"""Finds out what a typed line means. `READERS` is the whole path, and the first reader with a result wins.

A *reader* returns an `Intent` (a command with its arguments), a `Reply` that asks back, or None if the line
is not its kind. Its *revisers* then correct that result, one after the other. Only an intent that still
`is_certain` may change something at once. Any other needs confirmation.
"""

from collections.abc import Callable
from typing import NamedTuple

from bot.commands.context import Context
from bot.commands.fitting import Fitter
from bot.commands.registry import Registry
from bot.groups.reading import read_reply_to_notice, read_schedule_line
from bot.home.reading.labels import read_button_label
from bot.reading.forms import read_unknown_flag
from bot.reading.intents import ParseResult
from bot.service.parser.aliases import read_alias
from bot.service.parser.alternatives import offer_to_post_or_search
from bot.service.parser.button_labels import read_label_in_sentence
from bot.service.parser.command_lines import doubt_question, read_command_line
from bot.service.parser.conversations import read_in_thread
from bot.service.parser.faulty_commands import read_faulty_command
from bot.service.parser.message import Message
from bot.service.parser.nouns_and_verbs import read_noun_and_verb
from bot.service.parser.numbered_polls import read_numbered_poll
from bot.service.parser.numbered_texts import read_numbered_text
from bot.service.parser.pasted_codes import read_pasted_code
from bot.service.parser.plain_updates import read_plain_update
from bot.service.parser.sentences import explain_impossible_wish, read_by_classifier, weigh_sentence
from bot.service.parser.short_answers import read_courtesy, read_quotation, read_short_answer
from bot.service.parser.subcommands import catch_subcommand
from bot.service.parser.unknown_commands import read_unknown_command
from bot.votes.reading.ballots import refuse_unmatched_ballot
from bot.votes.reading.polls import preview_doubtful_poll, read_poll_line
from bot.votes.reading.questions import read_new_vote
from bot.votes.reading.replies import read_replied_choice

type Reviser = Callable[[ParseResult, Message], ParseResult]


def _doubt_poll(meaning: ParseResult, message: Message) -> ParseResult:
    return preview_doubtful_poll(meaning, message.line)


REVISERS: tuple[Reviser, ...] = (
    doubt_question,  # “leave training?” needs confirmation
    offer_to_post_or_search,  # whatever is uncertain gets buttons for its other meanings
    catch_subcommand,  # “update pin 1” must not post “pin 1”
    _doubt_poll,  # a new poll needs confirmation, unless its line can mean nothing else
)


class Reader(NamedTuple):
    name: str
    read: Callable[[Message], ParseResult | None]
    revisers: tuple[Reviser, ...] = REVISERS


READERS = (
    Reader("plain update", lambda message: read_plain_update(message.text, message.fitter), revisers=()),
    Reader("reply to a notice", lambda message: read_reply_to_notice(message.text, message.ctx)),
    # The grammar of docs/commands.md, where it goes beyond a command's own name and parameters.
    Reader("alias", lambda message: read_alias(message.line), revisers=(_doubt_poll,)),
    Reader("numbered poll", lambda message: read_numbered_poll(message.line), revisers=()),
    Reader("noun and verb", lambda message: read_noun_and_verb(message.line), revisers=(_doubt_poll,)),
    Reader("new poll", lambda message: read_poll_line(message.line), revisers=(_doubt_poll,)),
    Reader("schedule", lambda message: read_schedule_line(message.line), revisers=()),
    Reader("unknown flag", lambda message: read_unknown_flag(message.line), revisers=()),
    # Lines that may begin with a command's name, but mean something else.
    Reader("courtesy", lambda message: read_courtesy(message.line)),
    Reader("quotation", read_quotation),
    Reader("replied choice", lambda message: read_replied_choice(message.text, message.line)),
    Reader("pasted code", lambda message: read_pasted_code(message.text)),
    Reader("new vote", lambda message: read_new_vote(message.line)),
    Reader("numbered text", read_numbered_text),
    Reader("short answer", read_short_answer),
    Reader("button label", lambda message: read_button_label(message.line)),
    # The usual case.
    Reader("command line", read_command_line),
    # Lines that fit no command.
    Reader("unmatched ballot", lambda message: refuse_unmatched_ballot(message.line)),
    Reader("sentence", weigh_sentence),
    Reader("thread", lambda message: read_in_thread(message.text, message.ctx)),
    Reader("faulty command", read_faulty_command),
    Reader("label in a sentence", lambda message: read_label_in_sentence(message.line)),
    Reader("unknown command", read_unknown_command),
    Reader("impossible wish", explain_impossible_wish),
    Reader("classifier", read_by_classifier),
)
"""docs/architecture.md has an example for each."""


def read_line(text: str, ctx: Context, registry: Registry) -> ParseResult:
    """Returns the command that a typed message means, or the reply to give instead."""
    message = Message(text, Fitter(ctx, registry))
    reader, meaning = find_reader(message)
    for revise in reader.revisers:
        meaning = revise(meaning, message)
    return meaning


def find_reader(message: Message) -> tuple[Reader, ParseResult]:
    """Returns the first reader that has a result, with that result. The last reader always has one."""
    return next((reader, meaning) for reader in READERS if (meaning := reader.read(message)))
