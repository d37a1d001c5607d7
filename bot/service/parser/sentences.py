"""Reads a line that fits no command: first with keyword rules, and last with the classifier's guess."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Takes
from bot.commands.fitting import ParseAttempt
from bot.commands.rich_text import convert_to_markdown
from bot.domain.text_limits import LONGEST_ARGUMENT
from bot.groups.reading import read_under_update
from bot.home.cards.impossible import explain_impossible
from bot.home.listed_commands import is_in_use
from bot.home.reading.guesses import offer_without_opening
from bot.meetings.reading import find_marked_note
from bot.people.reading import read_invitation
from bot.reading import commands, wishes
from bot.reading.intents import Intent, Understood
from bot.reading.line import LONGEST_READ, Line
from bot.requests import Args, Reply, split_command
from bot.service.parser.alternatives import POSTING, may_be_secret_ballot, offer_form, offer_request
from bot.service.parser.conversations import offer_awaited_reply, read_in_conversation
from bot.service.parser.message import Message
from bot.service.parser.short_answers import read_spoken_label, read_text_answer, read_thanks
from bot.service.parser.unknown_commands import read_misspelt_command, refuse_unknown_command
from bot.votes.reading import ballots
from bot.votes.reading.replies import read_comment

SHORTEST_STATEMENT = 4
"""In words."""


def read_sentence(message: Message, *, may_be_command: bool = True) -> Understood:
    """With `may_be_command`, it also tries the line as a command that has a mistake."""
    attempt = message.line.attempt
    if attempt and _looks_like_prose(message.line) and not is_in_use(message.ctx.tx, attempt.command):
        may_be_command = False
    continued = read_in_conversation(message.text, message.line)
    if continued and find_marked_note(message.text, message.line):
        return continued
    near_command = _read_near_command(message) if may_be_command else None
    if near_command and (near_command.is_certain or not message.ctx.last_question.awaits_text):
        return near_command
    by_keywords = _read_by_keywords(message)
    if continued:
        return _put_conversation_first(message, continued, by_keywords)
    return (
        _read_awaited_text(message, by_keywords)
        or by_keywords
        or near_command
        or read_comment(message.text, message.ctx)
        or read_under_update(message.text, message.ctx)
        or (_read_faulty_command(message) if may_be_command else None)
        or (_refuse_doubtful_command(message) if may_be_command else None)
        or _guess(message)
    )


def _put_conversation_first(
    message: Message, continued: Intent, by_keywords: Understood | None
) -> Understood:
    """Proposes the line as a reply or a note, and offers the guesses next to it."""
    ctx = message.ctx
    if isinstance(by_keywords, Reply):  # it asks about a ballot
        return by_keywords
    if by_keywords and by_keywords.command != "thanks":
        return _weigh_request(message, continued, by_keywords)
    if comment := read_comment(message.text, ctx):
        return comment
    ballot = _guess_ballot(message)
    if ballot and may_be_secret_ballot(ballot, ctx):
        return ballot
    is_typed_as_command = message.text[:1].islower() and not ctx.last_question.awaits_text
    if is_typed_as_command and not ballot and (faulty := _read_faulty_command(message)):
        return faulty
    return replace(continued, others=message.guess.offer_commands())


def _weigh_request(message: Message, continued: Intent, request: Intent) -> Intent:
    """If every word of a request is known, it wins if it votes or says where its text goes.

    The person who runs a meeting can also ask to see something.
    """
    ctx = message.ctx
    command = ctx.commands[request.command]
    if request.is_certain or command.casts_ballot:
        return request
    is_lookup = command.answers_questions and not ctx.last_question.awaits_text
    is_marked = "text" in request.args.named and message.line.is_separated(1)
    if is_lookup or is_marked or command.name in POSTING:
        return replace(request, others=(*offer_awaited_reply(message.text, ctx), *request.others))
    return replace(continued, others=(offer_request(request, ctx),))


def _read_near_command(message: Message) -> Intent | None:
    """A command in which only a date or a name is wrong, or a motion that names no group."""
    line = message.line
    guess = message.guess
    is_news = _looks_like_prose(line) and guess.may_be_news and not guess.asks_for_command
    if not is_news and (attempt := commands.read_wrong_value(line)):
        return _convert_attempt(line, attempt)
    return wishes.read_question(line)


def _read_by_keywords(message: Message) -> Understood | None:
    """A request in which every word is known: “please add me to Training”."""
    line = message.line
    if len(message.text) > LONGEST_READ:
        return _read_text_for_others(message.text, line)
    meaning = _apply_keyword_rules(message.text, line) or read_thanks(line)
    if meaning is None:
        spell_checked = Line(line.text, line.fitter, mended=True)
        meaning = _apply_keyword_rules(message.text, spell_checked)
    if isinstance(meaning, Intent) and _is_overruled(meaning, message):
        return None
    return meaning


def _apply_keyword_rules(text: str, line: Line) -> Understood | None:
    """A text for others is tried before a wish, because it may contain any keyword."""
    return (
        ballots.read_ballot(line)
        or read_invitation(line)
        or _read_text_for_others(text, line)
        or wishes.read_wish(line)
    )


def _read_text_for_others(text: str, line: Line) -> Intent | None:
    intent = wishes.read_text(line)
    return keep_whole_text(intent, text, line) if intent else None


def keep_whole_text(intent: Intent, text: str, line: Line) -> Intent:
    """A guess drops no words: “tell Training that we met” is shown whole, with a button to shorten it."""
    if intent.is_certain or "text" not in intent.args.named:
        return intent
    whole = Args.from_names({**intent.args.named, "text": text})
    if intent.command in POSTING:
        _, after_opening = line.split_text()
        shorter = offer_without_opening(line, intent.args.named["group"], after_opening)
        return replace(intent, args=whole, others=shorter)
    if line.is_separated(1):  # in “decision: …”, the first word only names the command
        return intent
    return replace(intent, args=whole, others=())


def _is_overruled(intent: Intent, message: Message) -> bool:
    """Whether the community lacks the command, or the classifier knows better than the keyword rules."""
    command = message.ctx.commands.get(intent.command)
    if command is None:
        return False
    if not is_in_use(message.ctx.tx, command):
        return True
    guess = message.guess
    words = [word for word in message.line.plain if word]
    if command.searches and len(words) > 3 and guess.sure != command.name:
        return True  # “I am looking for the report of Training” asks for the report, not for a search
    is_about_meeting = any(param.takes is Takes.MEETING for param in command.params)
    return is_about_meeting and guess.means_call and guess.contradicts(command.name)


def _read_awaited_text(message: Message, by_keywords: Understood | None) -> Intent | None:
    """Takes the line as the text that the bot has just asked for, unless it is clearly something else."""
    line = message.line
    if by_keywords and (line.is_addressed or line.is_unclear):
        return None
    answer = read_text_answer(message.text, line)
    if answer is None or isinstance(by_keywords, Reply):
        return None
    if by_keywords is None:
        if answer.command != "preview-update" and message.guess.asks_for_command:
            return None
        return replace(answer, others=message.guess.offer_commands())
    does_the_same = by_keywords.command in ("update", answer.command)
    if does_the_same or message.ctx.commands[by_keywords.command].answers_questions:
        return None
    # After “Any news?”, “we are away until Friday” may be news or an absence.
    return replace(answer, others=(offer_form(by_keywords, message.ctx),))


def _read_faulty_command(message: Message) -> Understood | None:
    """A command with wrong or extra words. It is run so that its refusal can explain the mistake."""
    line = message.line
    guess = message.guess
    faulty = None if _looks_like_prose(line) else commands.read_refusable(line)
    if faulty and (line.has_odd_number or line.has_quotes):
        return _convert_attempt(line, faulty)
    if one_wrong_word := commands.read_wrong_word(line):
        return _convert_attempt(line, one_wrong_word)
    if ballot := _guess_ballot(message):
        return ballot
    if faulty is None:
        return None
    name = faulty.command.name
    means_something_else = guess.contradicts(name) if len(line.words) < 3 else guess.outweighs(name)
    return None if means_something_else else _convert_attempt(line, faulty)


def _convert_attempt(line: Line, attempt: ParseAttempt) -> Intent:
    """If the first word is no known group, a button offers to take it as part of the text."""
    intent = Intent(attempt.command.name, attempt.args, commands.is_marked(line, attempt))
    has_unknown_group = any(param.precedes_text for param in attempt.invalid_params)
    if not has_unknown_group:
        return intent
    text = convert_to_markdown(line.ctx, attempt.args.source)
    if len(text) > LONGEST_ARGUMENT:
        return intent
    args = Args.from_names({"text": text}).to_button()
    previewing = "preview-update" if intent.command in POSTING else intent.command
    return replace(intent, others=(line.ctx.button("Use my whole message as the text", previewing, *args),))


def _looks_like_prose(line: Line) -> bool:
    is_long = len(line.words) > SHORTEST_STATEMENT
    return line.text[:1].isupper() and is_long and not (line.has_quotes or line.is_addressed)


def _guess_ballot(message: Message) -> Understood | None:
    guess = message.guess
    if guess.numbers_are_dates:
        return None
    ballot = ballots.guess_vote(message.line, guess.certain, may_be_news=guess.may_be_news)
    ends_with_number = message.text.rstrip()[-1:].isdecimal()  # “reopen 1” need not be about vote 1
    is_doubtful = isinstance(ballot, Intent) and ends_with_number and not message.line.votes
    return None if is_doubtful and guess.is_withheld else ballot


def _refuse_doubtful_command(message: Message) -> Understood | None:
    """After `/wg`, a wrong guess costs more trust than none. Returns None if the guess may be shown."""
    guess = message.guess
    if not message.line.looks_like_command:
        return None
    if meaning := read_spoken_label(message.line) or guess.find_unknown_name():
        return meaning
    if suggestion := read_misspelt_command(message):
        return suggestion
    if not guess.is_withheld:
        explanation = explain_impossible(guess.certain, message.text, message.ctx)
        if explanation or guess.has_offer:
            return explanation
    return refuse_unknown_command(message)


def _guess(message: Message) -> Understood:
    """The last resort. If no guess is good enough, the reply asks what the sender means."""
    line = message.line
    guess = message.guess
    speaks_to_bot = line.is_unclear or line.has("personal")
    intention = guess.sure if speaks_to_bot else guess.certain  # `certain` needs a higher probability
    return (
        read_spoken_label(line)
        or explain_impossible(intention, message.text, message.ctx)
        or _read_unknown_command(message)
        or guess.find_unknown_name()
        or guess.read()
        or guess.ask()
    )


def _read_unknown_command(message: Message) -> Intent | None:
    """One or two unknown words are probably a mistyped command. Its refusal suggests similar ones."""
    line = message.line
    has_known_word = line.attempt or line.people or any(map(line.vocabulary.is_word, line.texts))
    if len(line.words) > 2 or has_known_word or message.guess.sure or line.is_unclear:
        return None
    return Intent(*split_command(message.text))
