"""Parses ballots in plain words: “put us down as a yes for 12”.

`read_ballot` is strict, and needs every word to make sense. `guess_vote` is the fallback, and uses the
classifier's *intention* for the line: "ballot" to cast one, "vote" to see a vote, "votes" to list them, or
"result". `offer_ballots` asks the sender to confirm a choice.

A *motion* is a vote with the choices yes, no and abstain. The command `vote` casts a ballot, or shows the
vote if it gets no choice. `format_stamped_number` returns a vote's number with a stamp, which tells it from
an earlier vote with the same number.

A parser returns an `Intent` (a command with its arguments, which runs at once only if it `is_certain`), a
reply or None. `line.ballot_text` is the line without the vote's number and the sender's organisation, and
`line.answer_text` also leaves out words such as “ok”. `line.before_reason` is the part before “because”, or
None.
"""

from collections.abc import Sequence

from bot.args import Args
from bot.commands.context import Context
from bot.commands.fitting import FREE_TEXT_TYPES
from bot.domain.counting.motion import ABSTAIN
from bot.domain.profiles import Kind
from bot.domain.typed_words import build_name_index
from bot.domain.votes.stamps import format_stamped_number, parse_vote_number
from bot.domain.votes.votes import COUNTED_STATES, MAX_RECENT_VOTES, Vote, VoteState
from bot.facts.votes import find_open_vote, list_open_votes
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.requests import Reply
from bot.votes.choices import build_ballot_reader, build_motion_reader, guess_choice
from bot.votes.reading.replies import (
    find_answered_vote,
    is_ballot_pending,
    list_matching_choices,
    offer_ballots,
    read_lone_choice,
)

_MAX_CHOICE_WORDS = 10
"""A longer sentence may reverse its choice, so the sender gets the vote with all its buttons instead."""
_MAX_NUMBER_DIGITS = 9
_NEUTRAL_INTENTIONS = ("", "other", "news")
"""The intentions of lines that ask for nothing in particular."""
_TOPIC_OFFSETS = range(-2, 4)
"""Where a vote's topic is, in words from the noun: “the work plan vote”, “the vote on the budget”."""


def read_ballot(line: Line) -> ParseResult | None:
    """Parses a ballot whose vote is clear, and whose other words all belong to one choice.

    It is only cast at once if the line has the vote's number and follows `/wg` or a mention.
    """
    # A non-decimal number is a character such as “½”.
    if line.is_question_or_remark or line.has_non_decimal_number or "?" in line.text or _begins_a_text(line):
        return None
    if line.vote_number and not line.folded_words[line.vote_number.indexes.start].isdecimal():
        return None  # “vote one no” may count something else
    if line.vote_number is None:
        return None if line.numbers else _read_unnumbered(line)
    vote = _find_numbered(line)
    reader = build_ballot_reader(line.ctx, vote.rule) if vote else build_motion_reader(line.ctx)
    # The line has other words than the choice, so filler words must not be read as options.
    choice = reader.read(line.ballot_text, is_whole_answer=False).choice
    if not choice:
        return None
    if vote and not line.is_addressed:
        return offer_ballots([(vote, choice)], line.ctx)
    number = format_stamped_number(vote) if vote else line.vote_number.value  # an unknown one is refused
    return Intent("vote", Args.from_button(number, choice), is_certain=True)


def _begins_a_text(line: Line) -> bool:
    """Whether the line begins like a command with a text for other people: `decide "We approve 12"`."""
    attempt = line.attempt
    if attempt is None or attempt.command.casts_ballot:
        return False
    if line.folded_words[0] in line.vocabulary.words("vote"):
        return False
    takes_text = any(p.takes in FREE_TEXT_TYPES and not p.keyword for p in attempt.command.params)
    return takes_text and bool(attempt.args.tokens)


def guess_vote(line: Line, intention: str, *, may_be_update: bool) -> ParseResult | None:
    """Proposes a ballot if the line is clearly a choice, or else shows the vote that it is about.

    Returns None if it seems to be about no vote. `may_be_update` says that the line may be news for a group.
    A mere hint at a vote, such as its number, is then not enough to show it.
    """
    likely_vote = find_likely_vote(line, default_to_only_open=intention == "ballot")
    if intention == "result" and line.is_question and not (likely_vote or line.numbers):
        return _read_only_result(line)
    is_for_own_organisation = not _names_other_organisation(line)
    allow_extra_words = is_for_own_organisation and _is_likely_choice(line, intention, likely_vote)
    choices = _guess_choices(line, allow_extra_words=allow_extra_words)
    if line.before_reason and not choices:
        choices = _find_stated_choices(line.before_reason)
    if choices and not (line.is_question_or_remark or line.has_non_decimal_number):
        reason = line.text if line.before_reason else ""
        return offer_ballots(choices, line.ctx, reason)

    # The line has no clear choice, so at most the vote is shown.
    asks_for_vote = intention == "vote" or (intention == "ballot" and is_for_own_organisation)
    hints_at_vote = intention == "votes" or _is_little_more_than_number(line, intention)
    if likely_vote and (asks_for_vote or (hints_at_vote and not may_be_update)):
        return Intent("vote", Args.from_button(format_stamped_number(likely_vote)))
    if line.vote_number and line.mentions_voting and asks_for_vote:  # there is no vote with this number
        return Intent("vote", Args.from_button(line.vote_number.value))
    return None


def _names_other_organisation(line: Line) -> bool:
    """Whether the line may tell of somebody else's choice: “Harbour Aid says yes”."""
    return len(line.organisations) != len(line.own_organisation_spans)


def _is_likely_choice(line: Line, intention: str, likely_vote: Vote | None) -> bool:
    """Whether the line is probably a ballot, even if it has more words than its choice.

    Either it has the number of a vote with named options. Or its intention is "ballot", and it is short or
    gives a reason after “because”.
    """
    may_choose = intention in (*_NEUTRAL_INTENTIONS, "ballot", "vote", "votes")
    if may_choose and line.vote_number and likely_vote and likely_vote.rule.kind is not Kind.MOTION:
        return True
    first_sentence, _, _ = line.text.partition(". ")
    is_short = len(first_sentence.split()) <= _MAX_CHOICE_WORDS
    return intention == "ballot" and (is_short or line.has_word_class("because"))


def _is_little_more_than_number(line: Line, intention: str) -> bool:
    """Whether a short line has a vote's number, and is neither a command nor any other request."""
    if not line.vote_number or len(line.words) >= 5:
        return False
    return intention in _NEUTRAL_INTENTIONS and not line.attempt


def _find_stated_choices(before_reason: Line) -> list[tuple[Vote, str]]:
    """Returns the choices in the part of a line before “because”.

    “I vote no” is a choice, whatever the reason after it seems to be about.
    """
    is_ballot = read_ballot(before_reason) is not None
    return _guess_choices(before_reason, allow_extra_words=is_ballot) if before_reason.mentions_voting else []


def _guess_choices(line: Line, *, allow_extra_words: bool) -> list[tuple[Vote, str]]:
    """Returns the open votes in which the line is a choice, each with that choice.

    With `allow_extra_words`, the line may say more than the choice.
    """
    numbers = {number.value for number in line.numbers}
    named_vote = None if numbers else _find_by_question(line)
    open_votes = list_open_votes(line.ctx.tx)
    names_closed_vote = named_vote is not None and named_vote not in open_votes
    candidates = [named_vote] if named_vote and not names_closed_vote else open_votes
    votes = [vote for vote in candidates if not numbers or str(vote.id) in numbers]
    exact_choices = [] if numbers else list_matching_choices(votes, line.ballot_text, line.ctx)
    if exact_choices:
        return exact_choices
    if not allow_extra_words or names_closed_vote:  # a sentence about a closed vote is no choice in another
        return []
    guesses = ((vote, guess_choice(line.ctx, vote.rule, line.ballot_text)) for vote in votes)
    return [(vote, choice) for vote, choice in guesses if choice]


def find_likely_vote(line: Line, *, default_to_only_open: bool = True) -> Vote | None:
    """Returns the vote that the line names by number or topic, even a closed one, or None.

    With `default_to_only_open`, a line that names none means the only open vote.
    """
    default_votes = () if line.numbers or not default_to_only_open else list_open_votes(line.ctx.tx)
    votes = _list_named(line) or default_votes
    numbered_vote = _find_numbered(line)
    # A topic wins over a number that may mean something else: “the charter, without article 4”.
    if numbered_vote and (line.mentions_voting or not votes or numbered_vote in votes):
        return numbered_vote
    return votes[0] if len(votes) == 1 else None


def _read_only_result(line: Line) -> Intent:
    """Answers “Did it pass?”, which may mean an open or a closed vote. If several fit, it lists the votes."""
    candidates = _list_recent_votes(line)
    votes = _match_questions(line, line.folded_words, candidates) or candidates
    if len(votes) == 1:
        return Intent("result", Args.from_button(format_stamped_number(votes[0])))
    return Intent("votes", Args.from_button())


def _find_numbered(line: Line) -> Vote | None:
    number = line.vote_number
    if number is None or len(number.value) > _MAX_NUMBER_DIGITS:
        return None
    return line.ctx.tx.votes.get(int(number.value))


def _find_by_question(line: Line) -> Vote | None:
    votes = _list_named(line)
    return votes[0] if len(votes) == 1 else None


def _list_named(line: Line) -> list[Vote]:
    """Returns the votes that the line names by topic: “where do I vote on the pilot module”.

    Open votes win over closed ones, and any word of their question names them. There are many closed votes,
    so an everyday word only names a closed vote if it is near a word such as “vote”.
    """
    vocabulary = line.vocabulary
    noun_indexes = [index for index, word in enumerate(line.folded_words) if word in vocabulary.words("vote")]
    topic_words = [
        word
        for index, word in enumerate(line.folded_words)
        if not vocabulary.is_ordinary_word(word)
        or any(index - noun_index in _TOPIC_OFFSETS for noun_index in noun_indexes)
    ]
    named_votes = _match_questions(line, topic_words, _list_recent_votes(line))
    if named_votes and all(vote.state is not VoteState.OPEN for vote in named_votes):
        return named_votes
    return _match_questions(line, line.folded_words, list_open_votes(line.ctx.tx))


def _match_questions(line: Line, words: Sequence[str], votes: Sequence[Vote]) -> list[Vote]:
    """Returns the votes whose questions have these words. A word that fits only one outweighs the others."""
    questions = {str(vote.id): [text for _, text in vote.rule.question] for vote in votes}
    mentions = build_name_index(questions, line.vocabulary.known_words).find_mentions(words)
    best_mentions = [mention for mention in mentions if len(mention.keys) == 1] or mentions
    return [vote for vote in votes if any(str(vote.id) in mention.keys for mention in best_mentions)]


def _list_recent_votes(line: Line) -> list[Vote]:
    """Returns the open votes and the latest closed ones."""
    tx = line.ctx.tx
    return [
        *list_open_votes(tx),
        *tx.votes.list_in_state(states=COUNTED_STATES, limit=MAX_RECENT_VOTES, latest=True),
    ]


def _read_unnumbered(line: Line) -> ParseResult | None:
    """Proposes a ballot without a vote number, if only one open vote has this choice.

    The line must also reply to that vote, name its topic, have a word such as “vote”, or abstain.
    """
    ctx = line.ctx
    answered_vote = find_answered_vote(ctx)
    candidates = [answered_vote] if answered_vote else list_open_votes(ctx.tx)
    own_votes = [vote for vote in candidates if _may_vote_in(vote, ctx)] or candidates
    # An option's name, unlike a yes or a no, needs a word such as “vote” in the line.
    likely_votes = [vote for vote in own_votes if vote.rule.kind is Kind.MOTION or line.mentions_voting]
    is_vote_named = answered_vote or _find_by_question(line) in candidates
    text = line.answer_text if ctx.request.conversation.personal else line.ballot_text
    # If nothing names the vote, only a plain answer counts: “we vote yes”, but not “yes it is”.
    choices = list_matching_choices(likely_votes, text, ctx, plain=not is_vote_named, correct_spelling=False)
    if len(choices) != 1:
        return None
    _, choice = choices[0]
    is_clear = is_vote_named or line.mentions_voting or choice == ABSTAIN
    return offer_ballots(choices, ctx) if is_clear else None


def refuse_unmatched_ballot(line: Line) -> Reply | None:
    """Refuses “vote yes” if no open vote has that choice. Returns None for any other line."""
    ctx = line.ctx
    begins_with_vote = line.attempt is not None and line.attempt.command.name == "vote"
    if not begins_with_vote or line.numbers or line.is_question_or_remark:
        return None
    text = " ".join(line.content_words)
    if not build_motion_reader(ctx).read(text, must_be_plain=True, correct_typos=False).choice:
        return None
    open_votes = list_open_votes(ctx.tx)
    if list_matching_choices(open_votes, text, ctx):
        return None
    if any(_may_vote_in(vote, ctx) for vote in open_votes):
        title = ctx.l10n.words("No yes/no vote is open for you")
    else:
        title = ctx.l10n.words("No vote is open for you")
    return Reply(ctx.l10n.card(title, ctx.button("See votes", "votes")), refused=True)


def _may_vote_in(vote: Vote, ctx: Context) -> bool:
    """Whether the sender votes for one of the organisations or people (units) that take part in this vote."""
    return ctx.tx.voters.find_unit_of(vote, ctx.member.id) is not None


def find_asked_vote(ctx: Context) -> Vote | None:
    """Returns the open vote that Plenary's last private message asks about, or None."""
    stamped_number = ctx.last_question.vote
    vote = find_open_vote(ctx.tx, parse_vote_number(stamped_number)) if stamped_number else None
    return vote if vote and stamped_number == format_stamped_number(vote) else None


def read_asked_ballot(line: Line) -> ParseResult | None:
    """Proposes the line as a choice in the vote that Plenary's last private message asks about."""
    vote = find_asked_vote(line.ctx)
    if vote is None or line.is_question_or_remark or "?" in line.text:
        return None
    if line.numbers and (line.mentions_voting or vote.rule.kind is Kind.MOTION):
        return None
    choice = read_lone_choice(line.answer_text.strip(" ,"), vote, line.ctx)
    return offer_ballots([(vote, choice)], line.ctx) if choice else None


def list_lone_choices(line: Line) -> list[tuple[Vote, str]]:
    """Returns the sender's open votes in which the line is a choice, each with that choice.

    Those in which they have not voted yet come first.
    """
    ctx = line.ctx
    own_votes = [vote for vote in list_open_votes(ctx.tx) if _may_vote_in(vote, ctx)]
    own_votes.sort(key=lambda vote: not is_ballot_pending(vote, ctx))
    return list_matching_choices(own_votes, line.answer_text, ctx, plain=True, correct_spelling=False)
