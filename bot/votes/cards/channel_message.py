"""The message about a vote in a conversation, from its opening to its result."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.community import choose_name
from bot.domain.profiles import Kind, Secrecy
from bot.domain.votes.endorsements import is_undecided
from bot.domain.votes.history import is_final
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import COUNTED_STATES, Disclosure, Result, Vote, VoteState
from bot.facts import votes as facts
from bot.facts.early_close import closes_when_all_voted
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Card, Element, Link, Own, Spans, Style, join_facts, join_sentences, plain
from bot.votes.cards import consensus, endorsements, questions, result_bars, votes
from bot.votes.cards.ballots import build_ballot_buttons, render_option_line, render_seat_count
from bot.votes.cards.poll_results import offer_call_after_vote
from bot.votes.cards.results import render_outage, say_outcome
from bot.votes.cards.rule_words import say_one_vote, say_short_secrecy


def render_notice(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Card:
    """A vote's message in a conversation: the question, later the result. Voters may see their own ballot."""
    if vote.rule.kind is Kind.CONSENSUS:
        return _render_call(tx, vote, l10n, url)
    if vote.state not in (VoteState.OPEN, *COUNTED_STATES):
        return votes.render_vote(tx, vote, l10n, url)
    if vote.state is not VoteState.OPEN:
        return l10n.card(result_bars.name_result(vote, l10n), *_render_counted(tx, vote, l10n, url))
    readers = tuple((key.platform.value, key.tenant, key.user) for key in tx.voters.list_accounts(vote))
    return Card(
        questions.name_question(vote.rule, l10n),
        tuple(_render_open(tx, vote, l10n, url)),
        l10n.language,
        Own("own", (format_stamped_number(vote),), readers),
    )


def _render_call(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Card:
    if vote.state is not VoteState.OPEN:
        return questions.put_question_first(votes.render_vote(tx, vote, l10n, url), vote, l10n)
    return l10n.card(
        questions.name_question(vote.rule, l10n),
        *questions.render_context(tx, vote, l10n, url),
        consensus.render_clock(facts.read_consensus_call(tx, vote), l10n),
        *render_outage(tx, vote, l10n),
        *consensus.render_objections(tx, vote, l10n),
        *build_ballot_buttons(tx, vote, l10n).buttons,
        questions.build_details_button(vote, l10n),
    )


def _render_open(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Iterator[Element]:
    yield from questions.render_context(tx, vote, l10n, url)
    yield from render_seat_count(tx, vote, l10n)
    yield from render_option_line(tx, vote, l10n)
    who = questions.say_how_decided(tx, vote, l10n)
    turnout = votes.say_turnout(tx.ballots.count_turnout(vote.id), l10n)
    until = (
        l10n.say("open until {at}, or until everyone has voted", at=vote.closes_at)
        if closes_when_all_voted(tx, vote)
        else l10n.say("until {at}", at=vote.closes_at)
    )
    yield l10n.paragraph(*join_facts(who, turnout, until))
    yield Actions((*build_ballot_buttons(tx, vote, l10n).buttons, questions.build_details_button(vote, l10n)))
    yield from result_bars.render_running_tally(tx, vote, l10n)
    if not vote.rule.people or vote.rule.secrecy is Secrecy.OPEN:
        small = join_sentences(say_one_vote(vote.rule, l10n), say_short_secrecy(vote.rule, l10n))
        yield l10n.paragraph(*small, style=Style.MUTED)


def _render_counted(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Iterator[Element]:
    yield from questions.render_link(choose_name(vote.rule.question, l10n.language), l10n)
    yield from result_bars.render_below_title(tx, vote, l10n)
    yield from offer_call_after_vote(tx, vote, l10n)
    yield from endorsements.render_subject(tx, vote, l10n, url)
    group = (tx.groups.get(vote.group_id).title_in(l10n.language),)
    turnout = result_bars.say_final_turnout(tx, vote, l10n)
    worth = [text.spans for text in endorsements.render_worth(tx, vote, l10n)]
    yield l10n.paragraph(*join_facts(group, turnout, _say_pending(vote, l10n), *worth), style=Style.MUTED)
    yield Actions((questions.build_details_button(vote, l10n),))


def _say_pending(vote: Vote, l10n: Localizer) -> Spans:
    """An endorsement has words of its own for this."""
    is_said = vote.rule.endorses and is_undecided(vote)
    return () if is_final(vote) or vote.rule.straw or is_said else l10n.say("Not final yet")


def render_announcement(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Card:
    """The reply under the message of a vote that tells people in the thread how it ended."""
    if vote.rule.kind is Kind.CONSENSUS or vote.state not in COUNTED_STATES:
        return render_result(tx, vote, l10n, url)
    question = l10n.paragraph(questions.name_question(vote.rule, l10n), style=Style.MUTED)
    return l10n.card(
        plain(say_outcome(tx, vote, l10n)), question, *result_bars.render_final_bars(tx, vote, l10n)
    )


_ENDED = {
    Result.PASSED: gettext_noop("Vote {number} passed"),
    Result.NOT_PASSED: gettext_noop("Vote {number} was rejected"),
    Result.NO_QUORUM: gettext_noop("Vote {number} did not reach quorum"),
    Result.TIED: gettext_noop("Vote {number} ended in a tie"),
    Result.DECIDED: gettext_noop("Vote {number} has been decided"),
}


def render_result(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Card:
    """The message that announces a result. On our own web pages, `url` is empty."""
    card = votes.render_vote(tx, vote, l10n, url)
    secret = facts.find_disclosure(tx, vote) is Disclosure.NOTHING
    short = not secret and not vote.rule.straw and vote.result in _ENDED
    title = _name_news(tx, vote, vote.result, l10n) if vote.result and short else _name_result(vote, l10n)
    link = (l10n.paragraph(Link(l10n.words("Details"), f"{url}/votes/{vote.id}")),) if url else ()
    return l10n.card(title, *card.body, *link)


def _name_news(tx: Transaction, vote: Vote, ended: Result, l10n: Localizer) -> str:
    if settled := endorsements.name_endorsement(tx, vote, l10n):
        return settled
    if vote.rule.subject and ended is Result.PASSED and vote.rule.endorses and is_undecided(vote):
        return l10n.words("Vote {number} passed but is not final yet", number=vote.id)
    return l10n.words(_ENDED[ended], number=vote.id)


def _name_result(vote: Vote, l10n: Localizer) -> str:
    if vote.result is Result.VOID:
        return l10n.words("{vote} ended without a result", vote=questions.name_vote(vote, l10n))
    if vote.rule.kind is Kind.CONSENSUS:
        return l10n.words("Result of consensus call {number}", number=vote.id)
    if vote.rule.straw:
        return l10n.words("Result of straw poll {number}", number=vote.id)
    return l10n.words("Result of vote {number}", number=vote.id)
