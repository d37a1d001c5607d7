"""Reads a typed line: as a command, as the answer to the last question, or else with guesses.

Something is changed only if every word has a meaning. Otherwise the answer shows information or asks.
"""

from __future__ import annotations

import re

from bot.commands.context import Context
from bot.commands.fitting import Attempt, Sense
from bot.commands.registry import Registry
from bot.facts.questions import Question
from bot.reading import answers, ballots, commands, wishes
from bot.reading.deadlines import put_deadline_last
from bot.reading.guesses import Guess
from bot.reading.line import LONGEST_READ, Line
from bot.requests import Args, Meant, split_command
from bot.votes.replies import read_reply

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


def read_line(said: str, ctx: Context, registry: Registry) -> Meant:
    """The command and its arguments. Raises a refusal that asks if they are not certain."""
    line = put_deadline_last(Line(_STRAW.sub("", said), Sense(ctx, registry)))
    question, guess = answers.recall_question(ctx), Guess(line, said)
    if meant := answers.read_courtesy(line, question):
        return meant
    if said.lstrip().startswith(">"):  # a quotation, as in mails
        raise guess.ask()
    if ctx.request.answers and not line.is_unclear and (meant := read_reply(said, ctx)):
        return meant
    for command, pattern in _PASTED.items():
        if code := pattern.fullmatch(said):
            return command, Args.from_button(re.sub(r"[–—]", "-", code[1]).upper())
    wishes.ask_to_move(line)
    return _read_certain(said, line, question, guess) or _read_uncertain(said, line, guess)


def _read_certain(said: str, line: Line, question: Question, guess: Guess) -> Meant | None:
    exact = commands.read_command(line)
    if exact and _is_doubtful(exact, line, guess) and guess.contradicts(exact.command.name):
        return wishes.read_text(line) or answers.read_text_answer(said, line, question)
    told = None if line.has_quotes and exact else wishes.read_text(line)
    if exact and exact.is_only_text and (told or _is_sentence(said, line, exact, question, guess)):
        return told or wishes.read_wish(line) or answers.read_text_answer(said, line, question)
    if not (exact and (exact.args.tokens or not exact.command.params)) and (
        answer := answers.read_answer(line, question) or ballots.read_asked_ballot(line, question.vote)
    ):
        return answer
    if exact and not _may_ask_plenary(line, exact):
        return told if told and told[0] == exact.command.name else exact.meant  # “poll in Training: …”
    mistaken = commands.read_wrong_value(line) or wishes.read_question(line)
    if mistaken and not question.text:
        return mistaken
    # Spelling mistakes are corrected only if the words make no sense as they are.
    lines = (line, Line(line.text, line.sense, mended=True)) if len(said) <= LONGEST_READ else ()
    meant = next(filter(None, (read(words) for words in lines for read in _PLAIN_WORDS)), told)
    if meant and meant[0] == "find" and len(line.words) > 3 and guess.best != "find":
        return None  # “I am looking for the report of Training”
    meant = meant or answers.read_text_answer(said, line, question) or mistaken
    return meant or ballots.read_comment(said, line.ctx) or (exact.meant if exact else None)


def _is_doubtful(exact: Attempt, line: Line, guess: Guess) -> bool:
    """Whether a sentence may fit by chance: “action 2 is finished”, “vote 1 has a mistake, cancel it”."""
    command, first = exact.command, "".join(exact.args.tokens[:1])
    if line.has_quotes or len(exact.args.tokens) < 3:
        return False
    if command.casts:
        return guess.certain in ("void", "close", "extend", "why") and not ballots.read_ballot(line)
    if command.name == "update":
        return first.isdecimal() and len(first) < 10 and line.ctx.tx.updates.get(int(first)) is not None
    return command.name in ("find", "mail", "left") or not exact.values.keys() >= {
        p.name for p in command.required
    }


def _may_ask_plenary(line: Line, exact: Attempt) -> bool:
    """Whether a question may be for Plenary, and not part of a text for others: “update on training?”."""
    if not line.is_unclear or exact.command.reads or not exact.takes_text or line.has_quotes:
        return False
    is_numbered = "".join(exact.args.tokens[:1]).isdecimal()  # “comment 1 …”, though French asks “Comment ?”
    return not is_numbered and not wishes.takes_question(exact.command)


def _is_sentence(said: str, line: Line, exact: Attempt, question: Question, guess: Guess) -> bool:
    """Whether a line only begins like a command: “update my address”, “Note that the course is full”."""
    name = exact.command.name
    if name != "update" and question.text and said[0].isupper() and len(line.words) > 3:
        return True
    has_capital = any(word[:1].isupper() for word in exact.args.tokens[:2])
    is_own_setting = line.has("personal") and name != "contact"
    is_set_off = (said[0].islower() and has_capital and not is_own_setting) or "\n" in said
    if not 1 + exact.command.reads < len(line.words) <= _LONGEST_WISH or line.is_separated(1) or is_set_off:
        return False
    return guess.outweighs(name, fits=True) and not (
        name in ("update", "contact", "decide") and guess.sure == "news"
    )


def _read_uncertain(said: str, line: Line, guess: Guess) -> Meant:
    """Raises the question of what is meant, unless the answer can show it or say what is wrong."""
    refusable, is_short = commands.read_refusable(line), len(line.words) < 3
    if meant := (
        (refusable if line.has_odd_number or line.has_quotes else None)
        or commands.read_wrong_word(line)
        or ballots.guess_vote(line, guess.certain, may_be_news=guess.may_be_news)
        or (refusable if refusable and (is_short or not guess.outweighs(refusable[0])) else None)
        or guess.find_forbidden()
        or guess.find_unknown_name()
    ):
        return meant
    if guess.may_be_news and (guess.certain == "news" or len(said) > LONGEST_READ):
        return "preview-update", Args.from_form({"text": said})
    if is_short and not (line.attempt or any(map(line.vocabulary.is_word, line.said))) and not guess.sure:
        return split_command(said)  # the answer offers similar commands
    raise guess.ask()
