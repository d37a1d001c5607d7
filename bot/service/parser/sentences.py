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
- An `attempt` is the line's words assigned to a command's parameters.
- A command that `answers_questions` only shows something.
- A line `is_addressed` if it follows `/wg` or a mention of Plenary. `has_separator_before(1)` finds a colon
  or a dash after its first word.
- `ctx.last_question.awaits_text` is true if Plenary's last private message asks for a text.
"""

from dataclasses import replace

from bot.args import Args, split_command
from bot.commands.command import Takes
from bot.commands.fitting import ParseAttempt
from bot.commands.rich_text import convert_to_markdown
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.groups.reading import read_reply_in_thread
from bot.home.cards.impossible import explain_impossible
from bot.home.listed_commands import is_in_use
from bot.home.reading.guesses import offer_without_opening
from bot.meetings.reading import find_marked_note
from bot.people.reading import read_invitation
from bot.reading import commands, wishes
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
from bot.service.parser.conversations import offer_awaited_reply, read_in_conversation
from bot.service.parser.message import Message
from bot.service.parser.short_answers import read_text_answer, read_thanks
from bot.service.parser.unknown_commands import read_misspelt_command, refuse_unknown_command
from bot.votes.reading import ballots
from bot.votes.reading.replies import read_comment

MIN_STATEMENT_WORDS = 4
"""A shorter line is not taken for a statement if it begins with a command's name."""


def read_sentence(message: Message, *, may_be_command: bool = True) -> ParseResult:
    """Returns the most likely meaning of the line, or a reply that asks what the sender means.

    With `may_be_command`, it also tries the line as a command that has a mistake.
    """
    attempt = message.line.attempt
    if attempt and _looks_like_prose(message.line) and not is_in_use(message.ctx.tx, attempt.command):
        may_be_command = False
    conversation_intent = read_in_conversation(message.text, message.line)
    # The line begins with “note:”.
    if conversation_intent and find_marked_note(message.text, message.line):
        return conversation_intent
    near_command = _read_near_command(message) if may_be_command else None
    if near_command and (near_command.is_certain or not message.ctx.last_question.awaits_text):
        return near_command
    keyword_meaning = _read_by_keywords(message)
    if conversation_intent:
        return _put_conversation_first(message, conversation_intent, keyword_meaning)
    return (
        _read_awaited_text(message, keyword_meaning)
        or keyword_meaning
        or near_command
        or read_comment(message.text, message.ctx)
        or read_reply_in_thread(message.text, message.ctx)
        or (_explain_mistake(message) if may_be_command else None)
        or _read_by_classifier(message)
    )


def _explain_mistake(message: Message) -> ParseResult | None:
    """Answers a command that has a mistake, or a line that only looks like a command."""
    return _read_faulty_command(message) or _refuse_doubtful_command(message)


def _put_conversation_first(
    message: Message, conversation_intent: Intent, keyword_meaning: ParseResult | None
) -> ParseResult:
    """Proposes the line as a reply or a note, and offers the guesses next to it."""
    ctx = message.ctx
    if isinstance(keyword_meaning, Reply):  # it asks about a ballot
        return keyword_meaning
    if keyword_meaning and keyword_meaning.command != "thanks":
        return _weigh_request(message, conversation_intent, keyword_meaning)
    if comment := read_comment(message.text, ctx):
        return comment
    ballot = _guess_ballot(message)
    if ballot and may_be_secret_ballot(ballot, ctx):
        return ballot
    is_typed_as_command = message.text[:1].islower() and not ctx.last_question.awaits_text
    faulty_command = _read_faulty_command(message) if is_typed_as_command and not ballot else None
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


def _read_near_command(message: Message) -> Intent | None:
    """Parses a command in which only a date or a name is wrong, or a new vote or poll that names no group."""
    line = message.line
    guess = message.guess
    is_update = _looks_like_prose(line) and guess.may_be_update and not guess.asks_for_command
    attempt = None if is_update else commands.read_wrong_value(line)
    if attempt:
        return _convert_attempt(line, attempt)
    return wishes.read_question_without_group(line)


def _read_by_keywords(message: Message) -> ParseResult | None:
    """Parses a request in which every word is known. If that fails, it tries with corrected spelling."""
    line = message.line
    if len(message.text) > MAX_PARSED_LENGTH:
        return _read_text_for_others(message.text, line)
    meaning = _apply_keyword_rules(message.text, line) or read_thanks(line)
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
    return (
        ballots.read_ballot(line)
        or read_invitation(line)
        or _read_text_for_others(text, line)
        or wishes.read_wish(line)
    )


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


def _read_faulty_command(message: Message) -> ParseResult | None:
    """Parses a command with wrong or extra words. It is run so that its refusal can explain the mistake."""
    line = message.line
    guess = message.guess
    faulty_attempt = None if _looks_like_prose(line) else commands.read_faulty_attempt(line)
    # A character such as “½”, or quotation marks, keep the line from being guessed as anything else.
    if faulty_attempt and (line.has_non_decimal_number or line.has_quotes):
        return _convert_attempt(line, faulty_attempt)
    if one_wrong_word := commands.read_wrong_word(line):
        return _convert_attempt(line, one_wrong_word)
    if ballot := _guess_ballot(message):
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


def _guess_ballot(message: Message) -> ParseResult | None:
    """Returns the ballot or the vote that the line seems to be about, or None."""
    guess = message.guess
    if guess.numbers_are_dates:
        return None
    ballot = ballots.guess_vote(message.line, guess.certain_intention, may_be_update=guess.may_be_update)
    ends_with_number = message.text.rstrip()[-1:].isdecimal()  # “reopen 1” need not be about vote 1
    is_doubtful = isinstance(ballot, Intent) and ends_with_number and not message.line.mentions_voting
    return None if is_doubtful and guess.is_too_weak_to_show else ballot


def _refuse_doubtful_command(message: Message) -> ParseResult | None:
    """Answers a line that looks like a command but is none. Returns None if the guess may be shown.

    After `/wg`, a wrong guess costs more trust than none.
    """
    guess = message.guess
    if not message.line.looks_like_command:
        return None
    if meaning := read_label_in_sentence(message.line) or guess.find_unknown_name():
        return meaning
    if suggestion := read_misspelt_command(message):
        return suggestion
    if not guess.is_too_weak_to_show:
        # There is an explanation if the sender certainly wants something that Plenary cannot do for them. If
        # there is a button for the guess instead (`has_offer`), `explanation` is None and the guess is shown.
        explanation = explain_impossible(guess.certain_intention, message.text, message.ctx)
        if explanation or guess.has_offer:
            return explanation
    return refuse_unknown_command(message)


def _read_by_classifier(message: Message) -> ParseResult:
    """Uses the classifier as the last resort. If no guess is good enough, it asks what the sender means."""
    line = message.line
    guess = message.guess
    speaks_to_bot = line.is_question_or_remark or line.has_word_class("personal")
    # A line speaks to the bot if it asks, or has “you”, “me”, “my” or “I”. Any other line needs the higher
    # probability.
    intention = guess.probable_intention if speaks_to_bot else guess.certain_intention
    return (
        read_label_in_sentence(line)
        or explain_impossible(intention, message.text, message.ctx)
        or _read_unknown_command(message)
        or guess.find_unknown_name()
        or guess.choose_intent()
        or guess.ask_for_meaning()
    )


def _read_unknown_command(message: Message) -> Intent | None:
    """Takes one or two unknown words as a mistyped command, whose refusal suggests similar ones."""
    line = message.line
    has_known_word = (
        line.attempt or line.people or any(map(line.vocabulary.is_ordinary_word, line.folded_words))
    )
    if (
        len(line.words) > 2
        or has_known_word
        or message.guess.probable_intention
        or line.is_question_or_remark
    ):
        return None
    return Intent(*split_command(message.text))
