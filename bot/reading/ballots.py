"""Reads ballots in plain words: “put us down as a yes for 12”."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from bot.commands.context import Context
from bot.domain.counting.motion import ABSTAIN
from bot.domain.profiles import BallotForm, Kind
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.votes.ballots import number_with_stamp, parse_vote_number
from bot.domain.votes.votes import Vote, VoteState
from bot.domain.words import cache_names
from bot.facts.votes import find_open_vote, find_silent_unit
from bot.reading.line import Line, Named
from bot.reading.sense import Meant, Sense
from bot.requests import Args
from bot.views import plain
from bot.votes.cards.ballots import choice_words
from bot.votes.cards.votes import question_words
from bot.votes.changing import ask_before_changing
from bot.votes.options import ballot_reader, motion_reader
from bot.votes.remarks import find_discussed_vote


def read_ballot(line: Line, sense: Sense) -> Meant | None:
    """A ballot, if its vote is clear and every other word belongs to one choice."""
    if line.is_unclear or "?" in line.text or sense.begins_a_text(line.text):
        return None
    if any(c.isnumeric() and not c.isdecimal() for c in line.text):
        return None  # “½” is not the number of a vote, and must not be ignored either
    if line.vote is None:
        return None if line.numbers else _read_unnumbered(line, sense)
    vote = _find_numbered(line.vote, sense)
    of = ballot_reader(sense.ctx, vote.rule) if vote else motion_reader(sense.ctx)
    choice = of.read(line.ballot, alone=False).choice
    number = number_with_stamp(vote) if vote else line.vote.value
    return ("vote", Args.from_button(number, choice)) if choice else None


def show_named_vote(line: Line, sense: Sense) -> Meant | None:
    """Shows the vote that a line names, with its buttons, or all votes if it names several."""
    vote = _find_numbered(line.vote, sense) or _find_by_question(line, sense)
    if vote is None and line.vote is None and len(line.numbers) > 1:
        return "votes", Args()
    return ("vote", Args.from_button(number_with_stamp(vote))) if vote else None


def ask_to_confirm(line: Line, sense: Sense) -> Meant | None:
    """Asks if a line contains a choice, but does not say enough about the vote."""
    if not line.numbers and not line.is_unclear:
        opened = sense.ctx.tx.votes.list_in_state(states=(VoteState.OPEN,))
        _ask_in_which(_find_matching(opened, line.ballot, sense), sense)
    return None


def guess_choice(line: Line, sense: Sense) -> Meant | None:
    """Asks if a line contains a choice among other words: “yep go for it”."""
    if not line.numbers:
        opened = sense.ctx.tx.votes.list_in_state(states=(VoteState.OPEN,))
        read = ((vote, ballot_reader(sense.ctx, vote.rule).read(line.text, alone=False)) for vote in opened)
        _ask_in_which([(vote, found.named[0]) for vote, found in read if len(found.named) == 1], sense)
    return None


def _find_answered(ctx: Context) -> tuple[str, str]:
    """The kind and the number of what is shown in the message that the typed words answer."""
    request = ctx.request
    shown = ctx.tx.slots.find_key(request.conversation, request.answers) if request.answers else ""
    kind, _, number = shown.partition(":")
    return kind, number


def find_answered_vote(ctx: Context) -> Vote | None:
    """The open vote whose notice the typed words answer."""
    kind, number = _find_answered(ctx)
    return find_open_vote(ctx.tx, int(number)) if kind == "vote" else None


def is_awaited(vote: Vote | None, ctx: Context) -> bool:
    """Whether somebody has not voted yet. Later, “yes” may answer another question."""
    acting = ctx.tx.ballots.find_unit_of(vote, ctx.member.id) if vote else None
    return bool(vote and acting and find_silent_unit(ctx.tx, vote, acting[0].id))


def is_choice_in(vote: Vote, line: Line, ctx: Context) -> bool:
    return bool(ballot_reader(ctx, vote.rule).read(line.ballot, mended=False).choice)


def read_comment(line: Line, sense: Sense) -> Meant | None:
    """A comment, if somebody writes something under a vote that is no command."""
    vote = find_discussed_vote(sense.ctx)
    return ("comment", Args.from_button(number_with_stamp(vote), line.text)) if vote else None


def _find_numbered(named: Named | None, sense: Sense) -> Vote | None:
    number = named.value if named else ""
    return sense.ctx.tx.votes.get(int(number)) if 0 < len(number) < 10 else None


def _find_by_question(line: Line, sense: Sense) -> Vote | None:
    """The open vote whose question has words of the line: “where do I vote on the pilot module”."""
    votes = {str(vote.id): vote for vote in sense.ctx.tx.votes.list_in_state(states=(VoteState.OPEN,))}
    questions = {key: [text for _, text in vote.rule.question] for key, vote in votes.items()}
    named = {one.value for one in line.find_named(cache_names(questions, line.vocabulary.known))}
    return votes[named.pop()] if len(named) == 1 else None


def _read_unnumbered(line: Line, sense: Sense) -> Meant | None:
    """The only open vote with this choice, if the line says that it votes or replies to that vote."""
    ctx = sense.ctx
    answered = find_answered_vote(ctx)
    every = [answered] if answered else ctx.tx.votes.list_in_state(states=(VoteState.OPEN,))
    mine = [vote for vote in every if ctx.tx.ballots.find_unit_of(vote, ctx.member.id)] or every
    likely = [vote for vote in mine if vote.rule.kind is Kind.MOTION or line.votes]
    is_named = answered or _find_by_question(line, sense)
    words = line.answer if ctx.request.conversation.personal else line.ballot
    found = _find_matching(likely, words, sense, plain=not is_named, mended=False)
    if len(found) == 1 and (is_named or line.votes or found[0][1] == ABSTAIN):
        return _cast_unless_changed(*found[0], ctx)
    return None


def read_asked_ballot(line: Line, asked: str, ctx: Context) -> Meant | None:
    """A choice in the vote that the conversation has just asked about."""
    vote = find_open_vote(ctx.tx, parse_vote_number(asked)) if asked else None
    if vote is None or line.is_unclear or "?" in line.text or asked != number_with_stamp(vote):
        return None
    if line.numbers and (line.votes or vote.rule.kind is Kind.MOTION):
        return None
    choice = _read_choice(line.answer.strip(" ,"), vote, ctx)
    return _cast_unless_changed(vote, choice, ctx) if choice else None


def _cast_unless_changed(vote: Vote, choice: str, ctx: Context) -> Meant:
    ask_before_changing(ctx, vote, choice)
    return "vote", Args.from_button(number_with_stamp(vote), choice)


def _find_matching(
    votes: Iterable[Vote], words: str, sense: Sense, *, plain: bool = False, mended: bool = True
) -> list[tuple[Vote, str]]:
    """The votes in which the line is a choice, with that choice."""
    readers = ((vote, ballot_reader(sense.ctx, vote.rule)) for vote in votes)
    read = ((vote, of.read(words, alone=False, plain=plain, mended=mended).choice) for vote, of in readers)
    return [(vote, choice) for vote, choice in read if choice]


def _ask_in_which(found: Sequence[tuple[Vote, str]], sense: Sense) -> None:
    if not found:
        return
    if len(found) == 1:
        ask_before_changing(sense.ctx, *found[0])
    speech, refusal = sense.ctx.speech, Refusal("Is this your vote?", remedy=phrase("Then choose in which."))
    for vote, choice in found:
        said, question = choice_words(vote.rule, choice, speech), plain(question_words(vote.rule, speech))
        label = f"{said}{speech.words(': ')}{question}"
        refusal.offer(phrase("{name}", name=label), "vote", number_with_stamp(vote), choice)
    raise refusal


_THUMBS = {"+1": "👍", "-1": "👎", ":+1:": "👍", ":-1:": "👎"}
_MARKED = re.compile(r"\W*(\w{1,2})[.):]\s+(\S.*)", re.DOTALL)
"""“B. Nairobi”, “2) Nairobi”"""


_GOES_ON = re.compile(r"[,;:.!?–—]\s*\w")
"""A sentence after the first words."""


def read_thread_answer(said: str, ctx: Context) -> Meant | None:
    """The answer, if the words are one choice and nothing else."""
    kind, number = _find_answered(ctx)
    line = Line(said, ctx) if kind in ("vote", "poll") else None
    if line is None or line.is_unclear:
        return None
    words = _THUMBS.get(said.strip(), said.strip())
    if kind == "vote":
        return _read_ballot(words, int(number), ctx)
    return _read_poll_answer(words, int(number), ctx)


def _read_ballot(words: str, vote_id: int, ctx: Context) -> Meant | None:
    vote = find_open_vote(ctx.tx, vote_id)
    if vote is None or not is_awaited(vote, ctx):
        return None
    choice = _read_choice(words, vote, ctx)
    return ("vote", Args.from_button(number_with_stamp(vote), choice)) if choice else None


def _read_choice(words: str, vote: Vote, ctx: Context) -> str:
    reader = ballot_reader(ctx, vote.rule)
    if marked := _MARKED.fullmatch(words):
        letter, choice = (reader.read(part, mended=False).choice for part in marked.groups())
        return choice if letter in (choice, "") else ""
    if _GOES_ON.search(words) and not ctx.request.conversation.personal:
        return ""  # “Yes, that is what Ana told me too” is said to the others
    read = reader.read(
        words, mended=False, plain=ctx.request.conversation.personal and vote.rule.kind is Kind.MOTION
    )
    if (
        read.choice
        or read.unsure
        or vote.rule.kind is Kind.MOTION
        or vote.rule.kind.ballot_form is not BallotForm.ONE
    ):
        return read.choice
    return _pick(words, [option.key for option in vote.rule.options])


def _read_poll_answer(words: str, poll_id: int, ctx: Context) -> Meant | None:
    poll = ctx.tx.quick_polls.get(poll_id)
    if poll is None or not poll.is_open(ctx.now):
        return None
    if marked := _MARKED.fullmatch(words):
        words = marked[2]
    numbers = [str(number) for number in range(1, len(poll.options) + 1)]
    by_name = {fold_text(option): number for option, number in zip(poll.options, numbers, strict=True)}
    number = by_name.get(fold_text(words)) or _pick(words, numbers)
    for key in ("yes", "no"):  # 👍 is a yes
        if not number and fold_text(words) in (spoken := ctx.list_spellings("choice", key)):
            number = next((found for name, found in by_name.items() if name in spoken), "")
    return ("answer", Args.from_button(str(poll.id), number)) if number else None


def _pick(words: str, keys: Sequence[str]) -> str:
    """The option with this number in the list."""
    return keys[int(words) - 1] if words.isdecimal() and 0 < int(words) <= len(keys) else ""
