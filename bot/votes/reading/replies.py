"""Parses a choice in a typed reply to the message of a vote or a poll, such as “yes” in its thread.

A ballot is proposed for confirmation, but an answer to a poll counts at once. `find_unit_of` returns the unit
(the organisation or person on the vote's roll) for which a member may vote. `format_stamped_number` returns a
vote's number with a stamp, which tells it from an earlier vote with the same number.
"""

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
from bot.votes.remarks import find_discussed_vote, find_replied_to_key

_THUMBS = {"+1": "👍", "-1": "👎", ":+1:": "👍", ":-1:": "👎"}
_LETTERED_CHOICE = re.compile(r"\W*(\w{1,2})[.):]\s+(\S.*)", re.DOTALL)
"""A letter or a number, and then an option: “B. Nairobi”, “2) Nairobi”."""
_FURTHER_CLAUSE = re.compile(r"[,;:.!?–—]\s*\w")
"""Punctuation that more words follow."""


def find_answered_vote(ctx: Context) -> Vote | None:
    """Returns the open vote whose message the typed text replies to, or None."""
    kind, number = find_replied_to_key(ctx)
    return find_open_vote(ctx.tx, int(number)) if kind == "vote" else None


def is_ballot_pending(vote: Vote | None, ctx: Context) -> bool:
    """Whether the sender still has to vote. After they have voted, “yes” may answer another question."""
    unit_and_rank = ctx.tx.voters.find_unit_of(vote, ctx.member.id) if vote else None
    return bool(vote and unit_and_rank and find_silent_unit(ctx.tx, vote, unit_and_rank[0].id))


def offer_ballots(choices: Sequence[tuple[Vote, str]], ctx: Context, reason: str = "") -> ParseResult:
    """Asks the sender to confirm a ballot, given as pairs of a vote and a choice.

    If they cannot vote in any of these votes, it returns the command `vote`, whose refusal explains why.
    """
    castable_choices = [
        (v, choice)
        for v, choice in choices
        if find_open_vote(ctx.tx, v.id) and ctx.tx.voters.find_unit_of(v, ctx.member.id)
    ]
    if castable_choices and not ctx.request.is_edit:
        return propose_ballots(ctx, castable_choices, reason)
    vote, choice = choices[0]
    # An edit can change only the ballot that its own message has cast.
    return Intent(
        "vote", Args.from_button(format_stamped_number(vote), choice), is_certain=ctx.request.is_edit
    )


def read_vote_or_poll_reply(typed: str, ctx: Context) -> ParseResult | None:
    """Parses a reply to a vote or a poll. Returns None unless it is one choice and nothing else."""
    (kind, number), text = find_replied_to_key(ctx), _THUMBS.get(typed.strip(), typed.strip())
    if kind == "poll":
        return _read_poll_answer(text, int(number), ctx)
    vote = find_answered_vote(ctx)
    choice = read_lone_choice(text, vote, ctx) if vote and is_ballot_pending(vote, ctx) else ""
    return offer_ballots([(vote, choice)], ctx) if vote and choice else None


def read_comment(typed: str, ctx: Context) -> Intent | None:
    """Returns the text as a comment if it is written under a vote, otherwise None."""
    vote = find_discussed_vote(ctx)
    return (
        Intent("comment", Args.from_button(format_stamped_number(vote), typed), is_certain=True)
        if vote
        else None
    )


def list_matching_choices(
    votes: Iterable[Vote], text: str, ctx: Context, *, plain: bool = False, correct_spelling: bool = True
) -> list[tuple[Vote, str]]:
    """Returns the votes in which the text is a choice, each with that choice.

    With `plain`, only a plain answer counts: “we vote yes”, but not “yes it is”. With `correct_spelling`,
    typing mistakes are corrected.
    """
    if len(text) > MAX_PHRASE_LENGTH:
        return []
    readers = ((vote, build_ballot_reader(ctx, vote.rule)) for vote in votes)
    choices = (
        (
            vote,
            reader.read(
                text, is_whole_answer=False, must_be_plain=plain, correct_typos=correct_spelling
            ).choice,
        )
        for vote, reader in readers
    )
    return [(vote, choice) for vote, choice in choices if choice]


def read_lone_choice(text: str, vote: Vote, ctx: Context) -> str:
    """Returns the choice in this vote if the text is nothing but a choice, otherwise ""."""
    reader, is_motion = build_ballot_reader(ctx, vote.rule), vote.rule.kind is Kind.MOTION
    is_private = ctx.request.conversation.personal
    if marked := _LETTERED_CHOICE.fullmatch(text):
        letter, choice = (reader.read(part, correct_typos=False).choice for part in marked.groups())
        # The letter must not name a different option.
        return choice if letter in (choice, "") else ""
    if _FURTHER_CLAUSE.search(text) and not is_private:
        return ""  # “Yes, that is what Ana told me too” is said to the others
    parsed_choice = reader.read(text, correct_typos=False, must_be_plain=is_private and is_motion)
    if (
        parsed_choice.choice
        or parsed_choice.is_ambiguous
        or is_motion
        or vote.rule.kind.ballot_form is not BallotForm.ONE
    ):
        return parsed_choice.choice
    return _pick_by_number(text, [option.key for option in vote.rule.options])


def _read_poll_answer(text: str, poll_id: int, ctx: Context) -> Intent | None:
    """Returns the answer to an open poll if the text is an option's name or number, otherwise None."""
    poll = ctx.tx.quick_polls.get(poll_id)
    if poll is None or not poll.is_open(ctx.now):
        return None
    if marked := _LETTERED_CHOICE.fullmatch(text):
        text = marked[2]
    numbers = [str(number) for number in range(1, len(poll.options) + 1)]
    by_name = {fold_text(option): str(number) for number, option in poll.options_by_number.items()}
    number = by_name.get(fold_text(text)) or _pick_by_number(text, numbers)
    for key in ("yes", "no"):  # 👍 is a yes
        if not number and fold_text(text) in (spellings := ctx.list_spellings("choice", key)):
            number = next((option_number for name, option_number in by_name.items() if name in spellings), "")
    if not number:
        return None
    return Intent("answer", Args.from_button(*poll.build_answer_args(int(number))), is_certain=True)


def find_lettered_dates(typed: str, buttons: Iterable[Button], ctx: Context) -> list[Button]:
    """Returns the buttons of the date that a typed letter means in a poll.

    Messages that version 0.3.0 sent call the dates A, B and C.
    """
    letter = typed.strip(" .").casefold()
    if len(letter) != 1 or letter not in ascii_lowercase:
        return []
    number = ascii_lowercase.index(letter) + 1
    answers = (b for b in buttons if b.command == "answer" and b.args[1:2] == (str(number),))
    polls = ((button, ctx.tx.quick_polls.get(int(button.args[0]))) for button in answers)
    return [button for button, poll in polls if poll and number in poll.times_by_number]


def _pick_by_number(text: str, keys: Sequence[str]) -> str:
    """Returns the key at the typed position, counted from 1, or "" if the text is no such number."""
    return keys[int(text) - 1] if text.isdecimal() and 0 < int(text) <= len(keys) else ""
