"""Decides whether a line that fits a command is meant as one.

A command with a free text fits any sentence that begins with its name. “name Ana Reyes” sets a name, but
“Name tags are printed” is an update. The text is *marked* as an argument by a colon, by quotation marks, or
because the line `is_addressed`: it follows `/wg` or a mention of Plenary.

- `match` is the line's words assigned to the command's parameters. It `is_only_text` if they all make one
  unquoted text.
- `literal` is the intent that runs that command as typed. An intent must be confirmed unless it `is_certain`.
- `message.guess` is a second opinion, from a classifier of sentences. Its `probable_intention` is what the
  sender probably wants, and its `certain_intention` needs a still higher probability.
- A command that `reads` changes nothing. One that `takes_question` has a question as its text, as a poll
  does.
- A command `is_offered` if the community has a use for it, and `is_in_use` if the community also uses the
  feature that it belongs to.
- `read_in_conversation` takes a line as a reply that Plenary awaits, or as a note for the minutes.
"""

from dataclasses import replace

from bot.args import Args
from bot.commands.command import Takes
from bot.commands.fitting import FREE_TEXT_TYPES, ParseAttempt
from bot.domain.policy import can_be_allowed
from bot.home.listed_commands import is_in_use
from bot.home.reading.guesses import offer_without_opening
from bot.meetings.reading import find_marked_note
from bot.reading import commands, wishes
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.requests import Reply
from bot.service.parser.alternatives import POSTING_COMMANDS, offer_literal_command
from bot.service.parser.conversations import read_awaited_reply, read_in_conversation
from bot.service.parser.faulty_commands import MIN_STATEMENT_WORDS
from bot.service.parser.message import Message
from bot.service.parser.sentences import keep_whole_text, read_as_sentence
from bot.service.parser.short_answers import read_text_answer
from bot.service.parser.unknown_commands import refuse_unknown_command
from bot.views import Button

_MAX_REQUEST_WORDS = 9
"""A longer line is the command's text, and not a request for something else."""
_MESSAGE_COMMANDS = ("announce", "contact", "item", "poll")
"""Commands whose texts are messages to people, which often sound like a request to Plenary."""


def read_command_line(message: Message) -> ParseResult | None:
    """Returns the command, or a more likely meaning of the line.

    Returns None if the line fits no command, or is a sentence such as a question to the bot.
    """
    line = message.line
    match = message.match
    if match is None or _fits_by_chance(line, match):
        return None
    if _may_be_question_to_bot(line, match):
        return _propose_command(message, match) if _takes_precedence(message, match) else None
    is_marked_note = find_marked_note(message.text, line)  # “note: …”, for the minutes
    note = read_in_conversation(message.text, line) if is_marked_note else None
    if note:
        return note
    if text_intent := _read_introduced_text(message, match):
        return text_intent

    literal = Intent(match.command.name, match.args, is_certain=commands.is_text_marked(line, match))
    if other_meaning := _weigh_guess(message, match, literal):
        return other_meaning
    has_all_arguments = set(match.command.required_params) <= set(match.given_params)
    is_clear = literal.is_certain and (line.is_addressed or has_all_arguments)
    if is_clear or not match.args.tokens:
        return literal  # the usual case
    return _read_as_text_or_command(message, match, literal)


def _read_as_text_or_command(message: Message, match: ParseAttempt, literal: Intent) -> Intent:
    """Decides about a command that is not clear.

    An awaited reply or a statement wins, and gets a button for the command. Otherwise the command stays.
    """
    line = message.line
    is_command = literal.is_certain or commands.begins_with_command(line, match)
    reply = None if is_command else read_awaited_reply(message.text, message.ctx)
    if reply:
        return offer_literal_command(reply, message, match)
    statement = _read_as_statement(message) if _is_statement(message, match) else None
    if statement:
        return offer_literal_command(statement, message, match)
    if commands.is_one_sentence(line, match):
        return _keep_first_word(message, match, literal)
    return literal


def _fits_by_chance(line: Line, match: ParseAttempt) -> bool:
    """Whether the line is a sentence, although its words fit the command.

    That is so if an article comes before a role. It is also so if the community does not use the command, and
    either the line does not begin with its exact name, or it goes on like a sentence and the command is not
    offered at all.
    """
    first_role_word, _, _ = match.values.get("role", "").partition(" ")
    if line.roles and first_role_word in line.vocabulary.words("single"):
        return True  # “as an observer”
    if is_in_use(line.ctx.tx, match.command):
        return False
    begins_with_name = line.attempt is not None and line.attempt.command is match.command
    if not begins_with_name:
        return True  # “we need to elect …”
    return commands.may_fit_by_chance(line, match) and not match.command.is_offered(line.ctx.tx)


def _may_be_question_to_bot(line: Line, match: ParseAttempt) -> bool:
    """Whether the command's text may be a question: “update on training?” only asks for updates."""
    if not line.is_question_or_remark or match.command.reads or not match.free_texts:
        return False
    # `has_separator_before(1)` finds a colon or a dash after the first word.
    is_marked = (
        line.has_quotes or line.has_separator_before(1) or (line.is_addressed and not match.is_only_text)
    )
    if is_marked or match.command.takes_question or match.command.name == "ask for news":
        return False
    return match.args.tokens[0].islower()  # a number or a capital letter begins an argument


def _takes_precedence(message: Message, match: ParseAttempt) -> bool:
    """Whether the command comes before any guess: “/wg item remind everybody of the fees”.

    The guess still wins if example sentences for it begin with the same word, as for “contact details of …”.
    """
    command = match.command
    if command.name not in _MESSAGE_COMMANDS or not command.is_offered(message.ctx.tx):
        return False
    is_explicit = message.line.is_addressed or command.takes_question
    return is_explicit and not message.guess.has_usual_first_word


def _propose_command(message: Message, match: ParseAttempt) -> Intent:
    """Returns the command as an intent that needs confirmation, with a button for the classifier's guess."""
    return Intent(
        match.command.name, match.args, alternatives=message.guess.build_buttons_instead_of(match.command)
    )


def _read_introduced_text(message: Message, match: ParseAttempt) -> Intent | None:
    """Parses a text that follows a few opening words: “poll in Training: Where do we meet?”."""
    line = message.line
    intent = None if line.has_quotes else wishes.read_introduced_text(line)
    if intent is None:
        return None
    is_same_command = intent.command == match.command.name
    if is_same_command and commands.is_text_marked(line, match):
        return replace(intent, is_certain=True)
    if is_same_command or match.is_only_text:
        return keep_whole_text(intent, message.text, line)
    return None


def _weigh_guess(message: Message, match: ParseAttempt, literal: Intent) -> ParseResult | None:
    """Returns the meaning to use if the classifier gives a reason to doubt the command, otherwise None."""
    if _is_contradicted(message, match):
        return _read_as_other_request(message, match, literal)
    if not _sounds_like_other_request(message, match):
        return None
    # A colon or a capital letter sets the text apart from the command's name, so the command stays.
    if not match.command.reads and commands.begins_with_command(message.line, match):
        if literal.command in POSTING_COMMANDS:  # “update My name is wrong” must not reach a group at once
            return _propose_command(message, match)
        return None
    if _takes_precedence(message, match):
        return _propose_command(message, match)
    return _read_as_other_request(message, match, literal)


def _is_contradicted(message: Message, match: ParseAttempt) -> bool:
    """Whether the command is unavailable or may fit by chance, and the classifier is certain of another."""
    guess = message.guess
    is_unavailable = not match.command.is_offered(message.ctx.tx)
    is_doubtful = is_unavailable or (
        commands.may_fit_by_chance(message.line, match) and guess.asks_for_command
    )
    return is_doubtful and guess.contradicts(match.command.name)


def _sounds_like_other_request(message: Message, match: ParseAttempt) -> bool:
    """Whether the classifier takes a command with a short text for another request: “update my time zone”."""
    line = message.line
    guess = message.guess
    command = match.command
    if not match.is_only_text or commands.is_text_delimited(line, match) or line.has_separator_before(1):
        return False
    min_words = 3 if command.reads else 2  # “find pumps” is always a search
    could_be_request = min_words <= len(line.words) <= _MAX_REQUEST_WORDS and "\n" not in line.text
    # `outweighs` says that the classifier is certain of a request that the command as typed would not fulfil.
    # The intention "news" means that the line itself is an update.
    return (
        could_be_request and guess.outweighs(command.name, fits=True) and guess.probable_intention != "news"
    )


def _read_as_other_request(message: Message, match: ParseAttempt, literal: Intent) -> ParseResult:
    """Parses the line as a sentence, and keeps the literal command as a button.

    A line that looks like a command needs a very likely guess. If the guess is too weak for that, this
    proposes the literal command instead, or refuses the line if the sender cannot use that command.
    """
    if message.guess.is_too_weak_to_show:
        has_rights = all(can_be_allowed(message.ctx.actor, action) for action in match.command.actions)
        is_usable = has_rights and match.command.is_offered(message.ctx.tx)
        return replace(literal, is_certain=False) if is_usable else refuse_unknown_command(message)
    sentence_meaning = read_as_sentence(message)
    if isinstance(sentence_meaning, Reply):
        return sentence_meaning
    if sentence_meaning.command == literal.command and not sentence_meaning.args:
        # That would open an empty form, and lose the words.
        return replace(literal, is_certain=False, alternatives=sentence_meaning.alternatives)
    return offer_literal_command(sentence_meaning, message, match)


def _is_statement(message: Message, match: ParseAttempt) -> bool:
    """Whether the command's name is only the first word of a sentence: “Name tags are printed”."""
    line = message.line
    if not _has_sentence_case(line, match) or len(line.words) < MIN_STATEMENT_WORDS or line.is_question:
        return False
    speaks_to_bot = line.has_word_class("personal")  # “you”, “me”, “my”, “I”
    sounds_like_command = speaks_to_bot or message.guess.certain_intention == match.command.name
    if not sounds_like_command:
        return True
    # Even so it is a statement if it has a use as a text, or if the sender cannot use the command.
    return (
        message.guess.may_be_update
        or message.ctx.last_question.awaits_text
        or read_in_conversation(message.text, line) is not None
        or not match.command.is_open_to(message.ctx.actor)
    )


def _has_sentence_case(line: Line, match: ParseAttempt) -> bool:
    """Whether the line begins with a capital letter, and goes on in lower case or as a heading.

    A heading is two words before a colon or a dash.
    """
    # Only a command with a title, such as `item`, has a keyword that `is_preposition` (“of”, “for”).
    takes_title = any(param.is_preposition for param in match.command.params)
    is_heading = takes_title and line.has_separator_before(2)  # « Point Niger : … »
    return line.text[:1].isupper() and (match.args.tokens[0][:1].islower() or is_heading)


def _read_as_statement(message: Message) -> Intent | None:
    """Takes the line as the text that the bot has just asked for, as a note, or as an update."""
    if continued := read_in_conversation(message.text, message.line):
        return continued
    if answer := read_text_answer(message.text, message.line):
        return answer
    return message.guess.read_as_update() if message.guess.can_post else None


def _keep_first_word(message: Message, match: ParseAttempt, literal: Intent) -> Intent:
    """Makes the command's name part of its text, as in “Update on the course”.

    If an update begins in lower case, a button offers to post it without that word.
    """
    is_lower_case = message.line.text[:1].islower()
    if is_lower_case and literal.command == "announce":  # no announcement begins with this verb
        return literal
    args = Args.from_names({match.given_params[0].name: message.text})
    alternatives: tuple[Button, ...] = ()
    if literal.command in POSTING_COMMANDS and is_lower_case:
        alternatives = offer_without_opening(message.line, group="", text=match.args.source)
    return replace(literal, args=args, alternatives=alternatives)


def doubt_question(meaning: ParseResult, message: Message) -> ParseResult:
    """Makes a command need confirmation if the line may only ask about it: “can I leave training”."""
    if isinstance(meaning, Intent) and meaning.is_certain and _may_only_ask(meaning, message.line):
        return replace(meaning, is_certain=False)
    return meaning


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
