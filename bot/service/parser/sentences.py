"""Parses a line that fits no command: first with keyword rules, and last with the classifier's guess.

The keyword rules (the module `wishes`) only match if they explain every word, as in “please add me to
Training”. The classifier (`message.guess`) compares the line with example sentences. Its `probable_intention`
is what the sender probably wants, and its `certain_intention` needs a still higher probability. A guess
`is_too_weak_to_show` if the line looks like a command and the guess misses the even higher standard for such
lines.

A parser returns an `Intent` (a command with its arguments, and buttons for its `alternatives`), a `Reply`
that asks back, or None. An intent must be confirmed unless it `is_certain`.

- `keyword_meaning` is the result of the keyword rules.
- `conversation_intent` takes the line as a reply that Plenary awaits, or as a note in the running meeting.
- A command that `answers_questions` only shows something.
- A line `is_addressed` if it follows `/wg` or a mention of Plenary. `has_separator_before(1)` finds a colon
  or a dash after its first word.
- `ctx.last_question.awaits_text` is true if Plenary's last private message asks for a text.
"""

from dataclasses import replace

from bot.args import Args
from bot.commands.command import Takes
from bot.home.cards.impossible import explain_impossible
from bot.home.listed_commands import is_in_use
from bot.home.reading.guesses import offer_without_opening
from bot.meetings.reading import find_marked_note
from bot.reading import wishes
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import MAX_PARSED_LENGTH, Line
from bot.requests import Reply
from bot.service.parser.alternatives import (
    POSTING_COMMANDS,
    build_form_button,
    build_intent_button,
    may_be_secret_ballot,
)
from bot.service.parser.button_labels import read_label_in_sentence
from bot.service.parser.conversations import offer_awaited_reply, read_in_conversation, read_in_thread
from bot.service.parser.faulty_commands import (
    guess_ballot,
    may_be_command,
    read_faulty_command,
    read_near_command,
)
from bot.service.parser.message import Message
from bot.service.parser.short_answers import read_text_answer
from bot.votes.reading import ballots


def weigh_sentence(message: Message) -> ParseResult | None:
    """Chooses between a command with one wrong value, the open conversation and the keyword rules."""
    near_command = read_near_command(message) if may_be_command(message) else None
    if near_command and (near_command.is_certain or not message.ctx.last_question.awaits_text):
        return near_command
    return _weigh_conversation_and_keywords(message) or near_command


def read_as_sentence(message: Message) -> ParseResult:
    """Reads a line that fits a command only by chance. It tries the later readers, but no command."""
    return (
        _weigh_conversation_and_keywords(message)
        or read_in_thread(message.text, message.ctx)
        or read_label_in_sentence(message.line)
        or explain_impossible_wish(message)
        or read_by_classifier(message)
    )


def _weigh_conversation_and_keywords(message: Message) -> ParseResult | None:
    conversation_intent = read_in_conversation(message.text, message.line)
    if conversation_intent and find_marked_note(message.text, message.line):  # it begins with “note:”
        return conversation_intent
    keyword_meaning = _read_by_keywords(message)
    if conversation_intent:
        return _put_conversation_first(message, conversation_intent, keyword_meaning)
    return _read_awaited_text(message, keyword_meaning) or keyword_meaning


def _put_conversation_first(
    message: Message, conversation_intent: Intent, keyword_meaning: ParseResult | None
) -> ParseResult:
    """Proposes the line as a reply or a note, and offers the guesses next to it."""
    ctx = message.ctx
    if isinstance(keyword_meaning, Reply):  # it asks about a ballot
        return keyword_meaning
    if keyword_meaning:
        return _weigh_request(message, conversation_intent, keyword_meaning)
    if comment := read_in_thread(message.text, ctx):
        return comment
    ballot = guess_ballot(message)
    if ballot and may_be_secret_ballot(ballot, ctx):
        return ballot
    is_typed_as_command = message.text[:1].islower() and not ctx.last_question.awaits_text
    faulty_command = read_faulty_command(message) if is_typed_as_command and not ballot else None
    return faulty_command or replace(conversation_intent, alternatives=message.guess.build_command_buttons())


def _weigh_request(message: Message, conversation_intent: Intent, request: Intent) -> Intent:
    """Chooses between a request that the keyword rules have found and the reply or note.

    The request wins if it is certain, casts a ballot, posts an update, or names its command before a colon. A
    request to see something wins over a note, but not over an awaited reply.
    """
    ctx = message.ctx
    command = ctx.commands[request.command]
    if request.is_certain or command.casts_ballot:
        return request
    is_lookup = command.answers_questions and not ctx.last_question.awaits_text
    is_marked = "text" in request.args.named and message.line.has_separator_before(1)  # “decision: …”
    if is_lookup or is_marked or command.name in POSTING_COMMANDS:
        return replace(request, alternatives=(*offer_awaited_reply(message.text, ctx), *request.alternatives))
    return replace(conversation_intent, alternatives=(build_intent_button(request, ctx),))


def _read_by_keywords(message: Message) -> ParseResult | None:
    """Parses a request in which every word is known. If that fails, it tries with corrected spelling."""
    line = message.line
    if len(message.text) > MAX_PARSED_LENGTH:
        return _read_text_for_others(message.text, line)
    meaning = _apply_keyword_rules(message.text, line)
    if meaning is None:
        spell_checked = Line(line.text, line.fitter, correct_spelling=True)
        meaning = _apply_keyword_rules(message.text, spell_checked)
    if isinstance(meaning, Intent) and _is_overruled(meaning, message):
        return None
    return meaning


def _apply_keyword_rules(text: str, line: Line) -> ParseResult | None:
    """Returns the first match.

    A text for others goes before the general rules (`read_wish`), because it may contain any keyword.
    """
    return ballots.read_ballot(line) or _read_text_for_others(text, line) or wishes.read_wish(line)


def _read_text_for_others(text: str, line: Line) -> Intent | None:
    intent = wishes.read_introduced_text(line)
    return keep_whole_text(intent, text, line) if intent else None


def keep_whole_text(intent: Intent, text: str, line: Line) -> Intent:
    """Makes the whole line the text of an uncertain intent, so that a guess drops no words.

    “tell Training that we met” is previewed whole, with a button to post only “we met”.
    """
    if intent.is_certain or "text" not in intent.args.named:
        return intent
    whole_text_args = Args.from_names({**intent.args.named, "text": text})
    if intent.command in POSTING_COMMANDS:
        _, after_opening = line.split_off_text()
        shorten_buttons = offer_without_opening(line, intent.args.named["group"], after_opening)
        return replace(intent, args=whole_text_args, alternatives=shorten_buttons)
    if line.has_separator_before(1):  # in “decision: …”, the first word only names the command
        return intent
    return replace(intent, args=whole_text_args, alternatives=())


def _is_overruled(intent: Intent, message: Message) -> bool:
    """Whether the community lacks the command, or the classifier knows better than the keyword rules."""
    command = message.ctx.commands.get(intent.command)
    if command is None:
        return False
    if not is_in_use(message.ctx.tx, command):
        return True
    guess = message.guess
    if command.searches and len(message.line.content_words) > 3 and guess.probable_intention != command.name:
        return True  # “I am looking for the report of Training” asks for the report, not for a search
    is_about_meeting = any(param.takes is Takes.MEETING for param in command.params)
    # People also say “meeting” for a group's call.
    return is_about_meeting and guess.means_call and guess.contradicts(command.name)


def _read_awaited_text(message: Message, keyword_meaning: ParseResult | None) -> Intent | None:
    """Takes the line as the text that the bot has just asked for, unless it is clearly something else."""
    line = message.line
    if keyword_meaning and (line.is_addressed or line.is_question_or_remark):
        return None
    answer = read_text_answer(message.text, line)
    if answer is None or isinstance(keyword_meaning, Reply):
        return None
    # The classifier's request wins over an awaited text, unless that text is an update.
    if keyword_meaning is None:
        is_update_awaited = answer.command == "preview-update"
        if not is_update_awaited and message.guess.asks_for_command:
            return None
        return replace(answer, alternatives=message.guess.build_command_buttons())
    does_the_same = keyword_meaning.command in ("update", answer.command)
    if does_the_same or message.ctx.commands[keyword_meaning.command].answers_questions:
        return None
    # After “Any news?”, “we are away until Friday” may be news or an absence.
    return replace(answer, alternatives=(build_form_button(keyword_meaning, message.ctx),))


def explain_impossible_wish(message: Message) -> Reply | None:
    """Says that Plenary cannot do what the line asks for, and what the sender can do instead."""
    line = message.line
    guess = message.guess
    # A line speaks to the bot if it asks, or has “you”, “me”, “my” or “I”. Any other line needs the higher
    # probability.
    speaks_to_bot = line.is_question_or_remark or line.has_word_class("personal")
    intention = guess.probable_intention if speaks_to_bot else guess.certain_intention
    return explain_impossible(intention, message.text, message.ctx)


def read_by_classifier(message: Message) -> ParseResult:
    """Uses the classifier as the last resort. If no guess is good enough, it asks what the sender means."""
    guess = message.guess
    return guess.find_unknown_name() or guess.choose_intent() or guess.ask_for_meaning()
