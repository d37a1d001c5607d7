"""Reads a choice in words that reply to a vote or a poll."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from string import ascii_lowercase

from bot.commands.context import Context
from bot.domain.profiles import BallotForm, Kind
from bot.domain.spelling import fold_text
from bot.domain.text_limits import MAX_PHRASE_LENGTH
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Vote
from bot.facts.votes import find_open_vote, find_silent_unit
from bot.reading.intents import Intent, ParseResult
from bot.requests import Args
from bot.views import Button
from bot.votes.cards.proposals import propose_ballots
from bot.votes.choices import build_ballot_reader
from bot.votes.remarks import find_answered, find_discussed_vote

_THUMBS = {"+1": "👍", "-1": "👎", ":+1:": "👍", ":-1:": "👎"}
_MARKED = re.compile(r"\W*(\w{1,2})[.):]\s+(\S.*)", re.DOTALL)
"""“B. Nairobi”, “2) Nairobi”"""
_GOES_ON = re.compile(r"[,;:.!?–—]\s*\w")
"""A sentence after the first words."""


def find_answered_vote(ctx: Context) -> Vote | None:
    """The open vote whose notice the typed words answer."""
    kind, number = find_answered(ctx)
    return find_open_vote(ctx.tx, int(number)) if kind == "vote" else None


def is_awaited(vote: Vote | None, ctx: Context) -> bool:
    """Whether the reader still has to vote. After that, “yes” may answer another question."""
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id) if vote else None
    return bool(vote and acting and find_silent_unit(ctx.tx, vote, acting[0].id))


def offer_ballots(choices: Sequence[tuple[Vote, str]], ctx: Context, reason: str = "") -> ParseResult:
    """Proposes the choices. Somebody who cannot vote there gets the command's explanation instead."""
    own = [
        (v, choice)
        for v, choice in choices
        if find_open_vote(ctx.tx, v.id) and ctx.tx.voters.find_unit_of(v, ctx.member.id)
    ]
    if own and not ctx.request.is_edit:
        return propose_ballots(ctx, own, reason)
    vote, choice = choices[0]
    # An edit can change only the ballot that its own message has cast.
    return Intent(
        "vote", Args.from_button(format_stamped_number(vote), choice), is_certain=ctx.request.is_edit
    )


def read_reply(typed: str, ctx: Context) -> ParseResult | None:
    """The answer to the vote or poll that the words reply to, if they are one choice and nothing else."""
    (kind, number), words = find_answered(ctx), _THUMBS.get(typed.strip(), typed.strip())
    if kind == "poll":
        return _read_poll_answer(words, int(number), ctx)
    vote = find_answered_vote(ctx)
    choice = read_lone_choice(words, vote, ctx) if vote and is_awaited(vote, ctx) else ""
    return offer_ballots([(vote, choice)], ctx) if vote and choice else None


def read_comment(typed: str, ctx: Context) -> Intent | None:
    """A comment, if somebody writes something under a vote that is no command."""
    vote = find_discussed_vote(ctx)
    return (
        Intent("comment", Args.from_button(format_stamped_number(vote), typed), is_certain=True)
        if vote
        else None
    )


def find_matching(
    votes: Iterable[Vote], words: str, ctx: Context, *, plain: bool = False, mended: bool = True
) -> list[tuple[Vote, str]]:
    """The votes in which the words are a choice, with that choice."""
    if len(words) > MAX_PHRASE_LENGTH:
        return []
    readers = ((vote, build_ballot_reader(ctx, vote.rule)) for vote in votes)
    choices = (
        (vote, reader.read(words, is_whole_answer=False, must_be_plain=plain, correct_typos=mended).choice)
        for vote, reader in readers
    )
    return [(vote, choice) for vote, choice in choices if choice]


def read_lone_choice(words: str, vote: Vote, ctx: Context) -> str:
    reader, is_motion = build_ballot_reader(ctx, vote.rule), vote.rule.kind is Kind.MOTION
    is_private = ctx.request.conversation.personal
    if marked := _MARKED.fullmatch(words):
        letter, choice = (reader.read(part, correct_typos=False).choice for part in marked.groups())
        return choice if letter in (choice, "") else ""
    if _GOES_ON.search(words) and not is_private:
        return ""  # “Yes, that is what Ana told me too” is said to the others
    intent = reader.read(words, correct_typos=False, must_be_plain=is_private and is_motion)
    if intent.choice or intent.is_ambiguous or is_motion or vote.rule.kind.ballot_form is not BallotForm.ONE:
        return intent.choice
    return _pick(words, [option.key for option in vote.rule.options])


def _read_poll_answer(words: str, poll_id: int, ctx: Context) -> Intent | None:
    poll = ctx.tx.quick_polls.get(poll_id)
    if poll is None or not poll.is_open(ctx.now):
        return None
    if marked := _MARKED.fullmatch(words):
        words = marked[2]
    numbers = [str(number) for number in range(1, len(poll.options) + 1)]
    by_name = {fold_text(option): str(number) for number, option in poll.options_by_number.items()}
    number = by_name.get(fold_text(words)) or _pick(words, numbers)
    for key in ("yes", "no"):  # 👍 is a yes
        if not number and fold_text(words) in (spoken := ctx.list_spellings("choice", key)):
            number = next((place for name, place in by_name.items() if name in spoken), "")
    if not number:
        return None
    return Intent("answer", Args.from_button(*poll.build_answer_args(int(number))), is_certain=True)


def find_lettered_dates(typed: str, buttons: Iterable[Button], ctx: Context) -> list[Button]:
    """The button of the date that a letter stands for. Messages of 0.3.0 call the dates A, B and C."""
    letter = typed.strip(" .").casefold()
    if len(letter) != 1 or letter not in ascii_lowercase:
        return []
    number = ascii_lowercase.index(letter) + 1
    answers = (b for b in buttons if b.command == "answer" and b.args[1:2] == (str(number),))
    polls = ((button, ctx.tx.quick_polls.get(int(button.args[0]))) for button in answers)
    return [button for button, poll in polls if poll and number in poll.times_by_number]


def _pick(words: str, keys: Sequence[str]) -> str:
    """The option with this number in the list."""
    return keys[int(words) - 1] if words.isdecimal() and 0 < int(words) <= len(keys) else ""
