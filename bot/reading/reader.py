"""Reads a typed line: as a command, as the answer to the last question, or else with guesses.

Something is changed only if every word has a meaning. Otherwise the answer shows information or asks.
"""

from __future__ import annotations

import re

from bot.commands.context import Context
from bot.commands.fitting import FREE, Attempt, Fitter
from bot.commands.registry import Registry
from bot.domain.policy import can_be_allowed
from bot.domain.typed_words import split_texts
from bot.facts.questions import Question
from bot.reading import answers, ballots, commands, wishes
from bot.reading.deadlines import put_deadline_last
from bot.reading.guesses import Guess
from bot.reading.line import LONGEST_READ, Line
from bot.requests import Args, Meant, split_command
from bot.votes.replies import read_comment, read_reply

_LONGEST_WISH = 9
"""A line with more words after a command that takes a text is that text."""
_PASTED = {
    "link": re.compile(r"\W*([A-HJ-NP-Z2-9]{5}[-–—][A-HJ-NP-Z2-9]{5})\W*", re.IGNORECASE),
    "receipt": re.compile(r"\W*([A-Z0-9]{4}(?:[-–—][A-Z0-9]{4}){2})\W*", re.IGNORECASE),
}
"""Codes that people paste without their command."""
_STRAW = re.compile(r"^\s*straw[ -](?=poll\b)", re.IGNORECASE)
_PLAIN_WORDS = (ballots.read_ballot, commands.read_invitation, wishes.read_text, wishes.read_wish)
"""In this order, because a ballot is shorter than a text, and a text may contain any words."""


def read_line(typed: str, ctx: Context, registry: Registry) -> Meant:
    """The command and its arguments. Raises a refusal that asks if they are not certain."""
    line = put_deadline_last(Line(_STRAW.sub("", typed), Fitter(ctx, registry)))
    question, guess = ctx.question, Guess(line, typed)
    if meant := answers.read_courtesy(line, question):
        return meant
    if typed.lstrip().startswith(">"):  # a quotation, as in mails
        raise guess.ask()
    if ctx.request.answers and not line.is_unclear and (meant := read_reply(typed, ctx)):
        return meant
    for command, pattern in _PASTED.items():
        if code := pattern.fullmatch(typed):
            return command, Args.from_button(re.sub(r"[–—]", "-", code[1]).upper())
    wishes.ask_to_move(line)
    return _read_certain(typed, line, question, guess) or _read_uncertain(typed, line, guess)


def _read_certain(typed: str, line: Line, question: Question, guess: Guess) -> Meant | None:
    exact = commands.read_command(line)
    if exact and _is_doubtful(exact, line, guess) and guess.contradicts(exact.command.name):
        return wishes.read_text(line) or answers.read_text_answer(typed, line, question)
    wish = None if line.has_quotes and exact else wishes.read_text(line)
    if exact and exact.is_only_text and (wish or _is_sentence(typed, line, exact, question, guess)):
        return wish or wishes.read_wish(line) or answers.read_text_answer(typed, line, question)
    if not (exact and (exact.args.tokens or not exact.command.params)) and (
        answer := answers.read_answer(line, question) or ballots.read_asked_ballot(line, question.vote)
    ):
        return answer
    if exact and not _may_ask_plenary(line, exact):
        return wish if wish and wish[0] == exact.command.name else exact.meant  # “poll in Training: …”
    mistaken = commands.read_wrong_value(line) or wishes.read_question(line)
    if mistaken and not question.text:
        return mistaken
    # Spelling mistakes are corrected only if the words make no sense as they are.
    lines = (line, Line(line.text, line.fitter, mended=True)) if len(typed) <= LONGEST_READ else ()
    meant = next(filter(None, (read(words) for words in lines for read in _PLAIN_WORDS)), wish)
    if meant and meant[0] == "find" and sum(map(bool, line.plain)) > 3 and guess.sure != "find":
        return None  # “I am looking for the report of Training”
    meant = meant or answers.read_text_answer(typed, line, question) or mistaken
    return meant or read_comment(typed, line.ctx) or (exact.meant if exact else None)


def _is_doubtful(exact: Attempt, line: Line, guess: Guess) -> bool:
    """Whether a sentence may fit by chance: “action 2 is finished”, “vote 1 has a mistake, cancel it”."""
    command, first = exact.command, "".join(exact.args.tokens[:1])
    if line.has_quotes or len(exact.args.tokens) < 3 or any(param.after for param in exact.given):
        return False
    if command.casts:
        return guess.certain == "void" and not (guess.find_forbidden() or ballots.read_ballot(line))
    if command.name == "update":
        return first.isdecimal() and guess.certain in ("edit", "withdraw", "hide update")
    is_forbidden = not any(can_be_allowed(line.ctx.actor, action) for action in command.actions)
    is_loose = is_forbidden or command.name in ("find", "mail") or set(command.required) - set(exact.given)
    return bool(is_loose) and (not first.isdecimal() or exact.given[0].takes in FREE)


def _may_ask_plenary(line: Line, exact: Attempt) -> bool:
    """Whether a question may be for Plenary, and not part of a text for others: “update on training?”."""
    if not line.is_unclear or exact.command.reads or not exact.takes_text or line.has_quotes:
        return False
    is_numbered = "".join(exact.args.tokens[:1]).isdecimal()  # “comment 1 …”, though French asks “Comment ?”
    return not is_numbered and not exact.command.takes_question


def _is_sentence(typed: str, line: Line, exact: Attempt, question: Question, guess: Guess) -> bool:
    """Whether a line only begins like a command: “update my address”, “Note that the course is full”."""
    name = exact.command.name
    if name != "update" and question.text and typed[0].isupper() and len(line.words) > 3:
        return True
    has_capital = any(word[:1].isupper() for word in exact.args.tokens[:2])
    is_set_off = typed[0].islower() and has_capital and (name == "contact" or not line.has("personal"))
    if len(line.words) <= 1 + exact.command.reads or line.is_separated(1) or is_set_off or "\n" in typed:
        return False
    is_foreign = {*line.texts}.isdisjoint(split_texts(" ".join((name, *line.ctx.speech.names("verb", name)))))
    if is_foreign and len(line.vocabulary.own & {*line.texts}) > 3 and name not in ("update", guess.certain):
        return True  # “would you point me to …” has the French word for an item
    is_outweighed = len(line.words) <= _LONGEST_WISH and guess.outweighs(name, fits=True)
    return is_outweighed and not (name in ("update", "contact", "decide") and guess.sure == "news")


def _read_uncertain(typed: str, line: Line, guess: Guess) -> Meant:
    """Raises the question of what is meant, unless the answer can show it or say what is wrong."""
    refusable, is_short = commands.read_refusable(line), len(line.words) < 3
    is_overruled = guess.contradicts if is_short else guess.outweighs
    if meant := (
        (refusable if line.has_odd_number or line.has_quotes else None)
        or commands.read_wrong_word(line)
        or ballots.guess_vote(line, guess.certain, may_be_news=guess.may_be_news)
        or guess.find_shown()
        or (refusable if refusable and not is_overruled(refusable[0]) else None)
        or guess.find_forbidden()
        or guess.find_unknown_name()
    ):
        return meant
    if guess.may_be_news and (guess.certain == "news" or len(typed) > LONGEST_READ):
        return "preview-update", Args.from_form({"text": typed})
    is_known = line.attempt or line.people or any(map(line.vocabulary.is_word, line.texts))
    if is_short and not is_known and not guess.sure:
        return split_command(typed)  # the answer offers similar commands
    raise guess.ask()
