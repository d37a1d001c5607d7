"""Reads ballots in plain words: “put us down as a yes for 12”."""

from __future__ import annotations

from collections.abc import Sequence

from bot.commands.context import Context
from bot.commands.fitting import FREE_TEXT_TYPES
from bot.domain.counting.motion import ABSTAIN
from bot.domain.profiles import Kind
from bot.domain.typed_words import build_name_index
from bot.domain.votes.stamps import format_stamped_number, parse_vote_number
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.facts.votes import find_open_vote, list_open_votes
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.requests import Args
from bot.votes.choices import build_ballot_reader, build_motion_reader, guess_choice
from bot.votes.reading.replies import (
    find_answered_vote,
    find_matching,
    is_awaited,
    offer_ballots,
    read_lone_choice,
)

_LONGEST_CHOICE = 10
"""In words. A longer sentence may turn its choice round, and gets the vote with all its buttons."""
_NO_WISH = ("", "other", "news")
"""The intentions of lines that ask for nothing in particular."""
_NEXT_TO_NOUN = range(-2, 4)
"""Where a vote's topic is, counted from its noun: “the work plan vote”, “the vote on the budget”."""


def read_ballot(line: Line) -> ParseResult | None:
    """A ballot, if its vote is clear and every other word belongs to one choice."""
    if line.is_question_or_remark or line.has_non_decimal_number or "?" in line.text or _begins_a_text(line):
        return None
    if line.vote_number and not line.folded_words[line.vote_number.indexes.start].isdecimal():
        return None  # “vote one no” may count something else
    if line.vote_number is None:
        return None if line.numbers else _read_unnumbered(line)
    vote = _find_numbered(line)
    reader = build_ballot_reader(line.ctx, vote.rule) if vote else build_motion_reader(line.ctx)
    choice = reader.read(line.ballot_text, is_whole_answer=False).choice
    if not choice:
        return None
    if vote and not line.is_addressed:
        return offer_ballots([(vote, choice)], line.ctx)
    return Intent(
        "vote",
        Args.from_button(format_stamped_number(vote) if vote else line.vote_number.value, choice),
        True,
    )


def _begins_a_text(line: Line) -> bool:
    """Whether it begins like a command with a text for others: “decide “We approve 12””."""
    attempt = line.attempt
    if (
        attempt is None
        or attempt.command.casts_ballot
        or line.folded_words[0] in line.vocabulary.words("vote")
    ):
        return False
    return bool(attempt.args.tokens) and any(
        p.takes in FREE_TEXT_TYPES and not p.keyword for p in attempt.command.params
    )


def guess_vote(line: Line, intention: str, *, may_be_news: bool) -> ParseResult | None:
    """Asks if the line is clearly a choice. Otherwise shows the vote that it is about."""
    named = find_likely_vote(line, may_be_only=intention == "ballot")
    if intention == "result" and line.is_question and not (named or line.numbers):
        return _read_only_result(line)
    may_choose = intention in (*_NO_WISH, "ballot", "vote", "votes")
    has_options = may_choose and bool(line.vote_number and named and named.rule.kind is not Kind.MOTION)
    is_own = len(line.organisations) == len(line.own_organisation_spans)  # not “Harbour Aid says yes”
    is_plain = len(line.text.partition(". ")[0].split()) <= _LONGEST_CHOICE or line.has_word_class("because")
    choices = _guess_choices(line, loosely=is_own and (has_options or (intention == "ballot" and is_plain)))
    if line.before_reason and not choices:
        choices = _find_stated_choices(line.before_reason)
    if choices and not (line.is_question_or_remark or line.has_non_decimal_number):
        return offer_ballots(choices, line.ctx, line.text if line.before_reason else "")
    is_short = line.vote_number and len(line.words) < 5 and intention in _NO_WISH and not line.attempt
    is_choice = intention == "vote" or (intention == "ballot" and is_own)
    if named and (is_choice or (not may_be_news and (intention == "votes" or is_short))):
        return Intent("vote", Args.from_button(format_stamped_number(named)))
    return (
        Intent("vote", Args.from_button(line.vote_number.value))
        if line.vote_number and line.mentions_voting and is_choice
        else None
    )


def _find_stated_choices(wish: Line) -> list[tuple[Vote, str]]:
    """“I vote no” is a choice, whatever the reason after it seems to be about."""
    is_ballot = read_ballot(wish) is not None
    return _guess_choices(wish, loosely=is_ballot) if wish.mentions_voting else []


def _guess_choices(line: Line, *, loosely: bool) -> list[tuple[Vote, str]]:
    """The open votes in which the line is a choice. `loosely`, it may say more than that."""
    numbers = {number.value for number in line.numbers}
    asked = None if numbers else _find_by_question(line)
    opened = list_open_votes(line.ctx.tx)
    every = [asked] if asked and asked in opened else opened
    loosely &= asked is None or asked in opened  # a sentence about a closed vote is no choice in another
    votes = [vote for vote in every if not numbers or str(vote.id) in numbers]
    exact = [] if numbers else find_matching(votes, line.ballot_text, line.ctx)
    guesses = ((vote, guess_choice(line.ctx, vote.rule, line.ballot_text)) for vote in votes if loosely)
    return exact or [(vote, choice) for vote, choice in guesses if choice]


def find_likely_vote(line: Line, *, may_be_only: bool = True) -> Vote | None:
    """The vote that the line names, also a closed one. If it names none, the only open one."""
    unnamed = () if line.numbers or not may_be_only else list_open_votes(line.ctx.tx)
    votes = _list_named(line) or unnamed
    numbered = _find_numbered(line)
    if numbered and (
        line.mentions_voting or not votes or numbered in votes
    ):  # not “the charter, without article 4”
        return numbered
    return votes[0] if len(votes) == 1 else None


def _read_only_result(line: Line) -> Intent:
    """“Did it pass?” may mean an open or a closed vote. If there are several, the reader chooses."""
    searched = _list_searched(line)
    votes = _match_questions(line, line.folded_words, searched) or searched
    if len(votes) == 1:
        return Intent("result", Args.from_button(format_stamped_number(votes[0])))
    return Intent("votes", Args.from_button())


def _find_numbered(line: Line) -> Vote | None:
    number = line.vote_number.value if line.vote_number else ""
    return line.ctx.tx.votes.get(int(number)) if 0 < len(number) < 10 else None


def _find_by_question(line: Line) -> Vote | None:
    votes = _list_named(line)
    return votes[0] if len(votes) == 1 else None


def _list_named(line: Line) -> list[Vote]:
    """The votes that the line names: “where do I vote on the pilot module”. Open ones win over closed ones.

    Closed votes are many, so an everyday word names one only next to a word such as “vote”.
    """
    known = line.vocabulary
    nouns = [at for at, word in enumerate(line.folded_words) if word in known.words("vote")]
    telling = [
        word
        for at, word in enumerate(line.folded_words)
        if not known.is_ordinary_word(word) or any(at - noun in _NEXT_TO_NOUN for noun in nouns)
    ]
    named = _match_questions(line, telling, _list_searched(line))
    if named and all(vote.state is not VoteState.OPEN for vote in named):
        return named
    return _match_questions(line, line.folded_words, list_open_votes(line.ctx.tx))


def _match_questions(line: Line, words: Sequence[str], votes: Sequence[Vote]) -> list[Vote]:
    """The votes whose questions have these words. A word that fits only one of them outweighs the others."""
    questions = {str(vote.id): [text for _, text in vote.rule.question] for vote in votes}
    mentions = build_name_index(questions, line.vocabulary.known_words).find_mentions(words)
    clear = [mention for mention in mentions if len(mention.keys) == 1] or mentions
    return [vote for vote in votes if any(str(vote.id) in mention.keys for mention in clear)]


def _list_searched(line: Line) -> list[Vote]:
    """The open votes and the latest closed ones."""
    tx = line.ctx.tx
    return [*list_open_votes(tx), *tx.votes.list_in_state(states=COUNTED_STATES, latest=True)]


def _read_unnumbered(line: Line) -> ParseResult | None:
    """The only open vote with this choice, if the line says that it votes or replies to that vote."""
    ctx, answered = line.ctx, find_answered_vote(line.ctx)
    every = [answered] if answered else list_open_votes(line.ctx.tx)
    mine = [vote for vote in every if ctx.tx.voters.find_unit_of(vote, ctx.member.id)] or every
    likely = [vote for vote in mine if vote.rule.kind is Kind.MOTION or line.mentions_voting]
    is_named = answered or _find_by_question(line) in every
    words = line.answer_text if ctx.request.conversation.personal else line.ballot_text
    choices = find_matching(likely, words, ctx, plain=not is_named, mended=False)
    if len(choices) == 1 and (is_named or line.mentions_voting or choices[0][1] == ABSTAIN):
        return offer_ballots(choices, ctx)
    return None


def find_asked_vote(ctx: Context) -> Vote | None:
    """The open vote that the conversation has just asked about."""
    asked = ctx.last_question.vote
    vote = find_open_vote(ctx.tx, parse_vote_number(asked)) if asked else None
    return vote if vote and asked == format_stamped_number(vote) else None


def read_asked_ballot(line: Line) -> ParseResult | None:
    """A choice in that vote."""
    vote = find_asked_vote(line.ctx)
    if vote is None or line.is_question_or_remark or "?" in line.text:
        return None
    if line.numbers and (line.mentions_voting or vote.rule.kind is Kind.MOTION):
        return None
    choice = read_lone_choice(line.answer_text.strip(" ,"), vote, line.ctx)
    return offer_ballots([(vote, choice)], line.ctx) if choice else None


def list_lone_choices(line: Line) -> list[tuple[Vote, str]]:
    """The reader's open votes in which the line is a choice, first those that still wait for them."""
    ctx = line.ctx
    own = [vote for vote in list_open_votes(ctx.tx) if ctx.tx.voters.find_unit_of(vote, ctx.member.id)]
    own.sort(key=lambda vote: not is_awaited(vote, ctx))
    return find_matching(own, line.answer_text, ctx, plain=True, mended=False)
