"""Parses a choice in a typed reply to the message of a vote or a poll, such as “yes” in its thread.

A ballot is proposed for confirmation, but an answer to a poll counts at once, because its `Intent` (the
command with its arguments) `is_certain`.

A *motion* is a vote with the choices yes, no and abstain. A vote's *stamped* number has a check code, which
tells it from an earlier vote with the same number.
"""

import re
from collections.abc import Iterable, Mapping, Sequence

from bot.args import Args
from bot.commands.context import Context
from bot.domain.profiles import BallotForm, Kind
from bot.domain.spelling import fold_text
from bot.domain.text_limits import MAX_PHRASE_LENGTH
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Vote
from bot.facts.votes import find_open_vote, find_silent_unit
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.votes.cards.proposals import propose_ballots
from bot.votes.choices import build_ballot_reader
from bot.votes.remarks import find_replied_to_key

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
    if vote is None:
        return False
    found = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    if found is None:
        return False
    unit, _ = found
    return find_silent_unit(ctx.tx, vote, unit.id) is not None  # it has neither voted nor recused itself


def offer_ballots(choices: Sequence[tuple[Vote, str]], ctx: Context, reason: str = "") -> ParseResult:
    """Asks the sender to confirm a ballot, given as pairs of a vote and a choice.

    If they cannot vote in any of these votes, it returns the command `vote`, whose refusal explains why.
    """
    castable_choices = [
        (vote, choice)
        for vote, choice in choices
        if find_open_vote(ctx.tx, vote.id) and ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    ]
    if castable_choices and not ctx.request.is_edit:
        return propose_ballots(ctx, castable_choices, reason)
    vote, choice = choices[0]
    args = Args.from_button(format_stamped_number(vote), choice)
    # An edited message needs no confirmation, because the command `vote` refuses it unless this same message
    # has cast the ballot that counts.
    return Intent("vote", args, is_certain=ctx.request.is_edit)


def read_replied_choice(typed: str, line: Line) -> ParseResult | None:
    """Parses a reply to a vote or a poll. Returns None unless it is one choice and nothing else."""
    ctx = line.ctx
    if not ctx.request.answers or line.is_question_or_remark:
        return None
    kind, number = find_replied_to_key(ctx)
    text = _THUMBS.get(typed.strip(), typed.strip())
    if kind == "poll":
        return _read_poll_answer(text, int(number), ctx)
    vote = find_answered_vote(ctx)
    if vote is None or not is_ballot_pending(vote, ctx):
        return None
    choice = read_lone_choice(text, vote, ctx)
    return offer_ballots([(vote, choice)], ctx) if choice else None


def list_matching_choices(
    votes: Iterable[Vote], text: str, ctx: Context, *, plain: bool = False, correct_spelling: bool = True
) -> list[tuple[Vote, str]]:
    """Returns the votes in which the text is a choice, each with that choice.

    With `plain`, only a plain answer counts: “we vote yes”, but not “yes it is”. With `correct_spelling`,
    typing mistakes are corrected.
    """
    if len(text) > MAX_PHRASE_LENGTH:
        return []
    choices = []
    for vote in votes:
        reader = build_ballot_reader(ctx, vote.rule)
        parsed = reader.read(text, is_whole_answer=False, must_be_plain=plain, correct_typos=correct_spelling)
        if parsed.choice:
            choices.append((vote, parsed.choice))
    return choices


def read_lone_choice(text: str, vote: Vote, ctx: Context) -> str:
    """Returns the choice in this vote if the text is nothing but a choice, otherwise ""."""
    reader = build_ballot_reader(ctx, vote.rule)
    if lettered := _LETTERED_CHOICE.fullmatch(text):
        letter, option = lettered.groups()
        choice_by_letter = reader.read(letter, correct_typos=False).choice
        choice = reader.read(option, correct_typos=False).choice
        names_two_options = choice_by_letter and choice_by_letter != choice
        return "" if names_two_options else choice

    is_private = ctx.request.conversation.personal
    if _FURTHER_CLAUSE.search(text) and not is_private:
        return ""  # “Yes, that is what Ana told me too” is said to the others
    is_motion = vote.rule.kind is Kind.MOTION
    # In a private chat, a yes or a no may answer something else. “we vote yes” is plain, “yes it is” is not.
    parsed = reader.read(text, correct_typos=False, must_be_plain=is_private and is_motion)
    if parsed.choice or parsed.is_ambiguous:
        return parsed.choice

    # The text names no option, but it may be an option's position: “2”.
    picks_one_option = not is_motion and vote.rule.kind.ballot_form is BallotForm.ONE
    return _pick_by_number(text, [option.key for option in vote.rule.options]) if picks_one_option else ""


def _read_poll_answer(text: str, poll_id: int, ctx: Context) -> Intent | None:
    """Returns the answer to an open poll if the text is an option's name or number, otherwise None."""
    poll = ctx.tx.quick_polls.get(poll_id)
    if poll is None or not poll.is_open(ctx.now):
        return None
    if lettered := _LETTERED_CHOICE.fullmatch(text):
        _, text = lettered.groups()
    numbers = [str(number) for number in range(1, len(poll.options) + 1)]
    numbers_by_name = {fold_text(option): str(number) for number, option in poll.options_by_number.items()}
    number = (
        numbers_by_name.get(fold_text(text))
        or _pick_by_number(text, numbers)
        or _pick_yes_or_no(text, numbers_by_name, ctx)
    )
    if not number:
        return None
    return Intent("answer", Args.from_button(*poll.build_answer_args(int(number))), is_certain=True)


def _pick_yes_or_no(text: str, numbers_by_name: Mapping[str, str], ctx: Context) -> str:
    """Returns the number of the option that is another spelling of the typed yes or no, or "".

    For example, 👍 picks the option “Yes”.
    """
    for key in ("yes", "no"):
        spellings = ctx.list_spellings("choice", key)
        if fold_text(text) in spellings:
            for name, number in numbers_by_name.items():
                if name in spellings:
                    return number
    return ""


def _pick_by_number(text: str, keys: Sequence[str]) -> str:
    """Returns the key at the typed position, counted from 1, or "" if the text is no such number."""
    return keys[int(text) - 1] if text.isdecimal() and 0 < int(text) <= len(keys) else ""
