"""Renders a vote's shared message in a channel, from its opening to its result.

The same message is redrawn as the vote proceeds. When the vote ends, a reply in its thread announces the
result. A consensus call is a vote without ballots, which is agreed unless somebody objects. An endorsement is
the whole community's approval of a document, and only takes effect once the result is final (can no longer
change).

A straw poll (`rule.straw`) is a vote that decides nothing. A vote is counted (`COUNTED_STATES`) once it has
closed with a result. A secret vote with too few ballots hides even its outcome (`Disclosure.NOTHING`). An
endorsement vote `is_undecided` until its result is final.
"""

from collections.abc import Iterator

from bot.domain.community import choose_name
from bot.domain.profiles import Kind, Secrecy
from bot.domain.votes.endorsements import is_undecided
from bot.domain.votes.history import is_final
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import COUNTED_STATES, Disclosure, Result, Vote, VoteState
from bot.facts import vote_figures
from bot.facts import votes as facts
from bot.facts.early_close import closes_when_all_voted
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Card, Element, Link, Own, Spans, Style, join_facts, join_sentences, plain
from bot.votes.cards import consensus, endorsements, questions, result_bars, votes
from bot.votes.cards.ballots import build_ballot_buttons, render_option_line, render_seat_count
from bot.votes.cards.poll_results import build_vote_call_actions
from bot.votes.cards.results import describe_outcome, render_outage_note
from bot.votes.cards.rule_descriptions import describe_one_vote_each, describe_secrecy_briefly


def render_channel_message(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Card:
    """Renders the vote's message: the question while it is open, and later the result.

    On platforms that support it, each voter sees a personal version with their own ballot.
    """
    if vote.rule.kind is Kind.CONSENSUS:
        return _render_consensus_call(tx, vote, l10n, url)
    if vote.state in COUNTED_STATES:
        return l10n.card(result_bars.build_result_title(vote, l10n), *_render_counted(tx, vote, l10n, url))
    if vote.state is not VoteState.OPEN:
        return votes.render_vote(tx, vote, l10n, url)
    voter_accounts = tuple(
        (key.platform.value, key.tenant, key.user) for key in tx.voters.list_accounts(vote)
    )
    return Card(
        questions.name_question(vote.rule, l10n),
        tuple(_render_open(tx, vote, l10n, url)),
        l10n.language,
        # These accounts see the reply to the command `own` instead of this card.
        Own("own", (format_stamped_number(vote),), voter_accounts),
    )


def _render_consensus_call(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Card:
    if vote.state is not VoteState.OPEN:
        return questions.put_question_first(votes.render_vote(tx, vote, l10n, url), vote, l10n)
    return l10n.card(
        questions.name_question(vote.rule, l10n),
        *questions.render_question_context(tx, vote, l10n, url),
        consensus.render_countdown(facts.read_consensus_call(tx, vote), l10n),
        *render_outage_note(tx, vote, l10n),
        *consensus.render_objections(tx, vote, l10n),
        *build_ballot_buttons(tx, vote, l10n).buttons,
        questions.build_details_button(vote, l10n),
    )


def _render_open(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Iterator[Element]:
    yield from questions.render_question_context(tx, vote, l10n, url)
    yield from render_seat_count(tx, vote, l10n)
    yield from render_option_line(tx, vote, l10n)
    deciders = questions.describe_how_decided(tx, vote, l10n)
    turnout = votes.describe_turnout(tx.ballots.count_turnout(vote.id), l10n)
    deadline = (
        l10n.say("open until {at}, or until everyone has voted", at=vote.closes_at)
        if closes_when_all_voted(tx, vote)
        else l10n.say("until {at}", at=vote.closes_at)
    )
    yield l10n.paragraph(*join_facts(deciders, turnout, deadline))
    yield from render_outage_note(tx, vote, l10n)
    yield Actions((*build_ballot_buttons(tx, vote, l10n).buttons, questions.build_details_button(vote, l10n)))
    yield from result_bars.render_running_tally(tx, vote, l10n)
    # `rule.people` means that the community is a club: its members are people, not organisations.
    is_secret_club_vote = vote.rule.people and vote.rule.secrecy is not Secrecy.OPEN
    if not is_secret_club_vote:
        small_print = join_sentences(
            describe_one_vote_each(vote.rule, l10n), describe_secrecy_briefly(vote.rule, l10n)
        )
        yield l10n.paragraph(*small_print, style=Style.MUTED)


def _render_counted(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Iterator[Element]:
    yield from questions.render_question_link(choose_name(vote.rule.question, l10n.language), l10n)
    yield from result_bars.render_result_body(tx, vote, l10n)
    # If a straw poll has chosen a date, this offers to schedule the group's call (its meeting) for it.
    yield from build_vote_call_actions(tx, vote, l10n)
    yield from endorsements.render_subject(tx, vote, l10n, url)
    group = (tx.groups.get(vote.group_id).title_in(l10n.language),)
    turnout = result_bars.describe_final_turnout(tx, vote, l10n)
    endorsement_notes = [text.spans for text in endorsements.render_endorsement_note(tx, vote, l10n)]
    yield l10n.paragraph(
        *join_facts(group, turnout, _describe_if_not_final(vote, l10n), *endorsement_notes), style=Style.MUTED
    )
    yield Actions((questions.build_details_button(vote, l10n),))


def _describe_if_not_final(vote: Vote, l10n: Localizer) -> Spans:
    """Returns “Not final yet” where that applies. An endorsement vote has its own sentence for this."""
    has_endorsement_note = vote.rule.endorses and is_undecided(vote)
    if is_final(vote) or vote.rule.straw or has_endorsement_note:
        return ()
    return l10n.say("Not final yet")


def render_announcement(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Card:
    """Renders the reply in the vote's thread that announces how it ended."""
    if vote.rule.kind is Kind.CONSENSUS or vote.state not in COUNTED_STATES:
        return render_result(tx, vote, l10n, url)
    question = l10n.paragraph(questions.name_question(vote.rule, l10n), style=Style.MUTED)
    return l10n.card(
        plain(describe_outcome(tx, vote, l10n)), question, *result_bars.render_final_bars(tx, vote, l10n)
    )


_RESULT_TITLES = {
    Result.PASSED: gettext_noop("Vote {number} passed"),
    Result.NOT_PASSED: gettext_noop("Vote {number} was rejected"),
    Result.NO_QUORUM: gettext_noop("Vote {number} did not reach quorum"),
    Result.TIED: gettext_noop("Vote {number} ended in a tie"),
    Result.DECIDED: gettext_noop("Vote {number} has been decided"),
}


def render_result(tx: Transaction, vote: Vote, l10n: Localizer, url: str) -> Card:
    """Renders the vote's full card under a title that announces its result.

    `url` is empty on Plenary's own web pages, where the card gets no *Details* link.
    """
    card = votes.render_vote(tx, vote, l10n, url)
    is_result_hidden = vote_figures.find_disclosure(tx, vote) is Disclosure.NOTHING
    can_name_outcome = not is_result_hidden and not vote.rule.straw and vote.result in _RESULT_TITLES
    title = (
        _build_outcome_title(tx, vote, vote.result, l10n)
        if vote.result and can_name_outcome
        else _build_neutral_title(vote, l10n)
    )
    link = (l10n.paragraph(Link(l10n.words("Details"), f"{url}/votes/{vote.id}")),) if url else ()
    return l10n.card(title, *card.body, *link)


def _build_outcome_title(tx: Transaction, vote: Vote, result: Result, l10n: Localizer) -> str:
    """Returns a title that states the outcome, such as “Vote 12 passed”."""
    if endorsement_title := endorsements.name_endorsement_result(tx, vote, l10n):
        return endorsement_title
    # `rule.subject` is the version of the document that the vote is about, or "".
    endorses_document = vote.rule.subject and vote.rule.endorses
    if endorses_document and result is Result.PASSED and is_undecided(vote):
        return l10n.words("Vote {number} passed but is not final yet", number=vote.id)
    return l10n.words(_RESULT_TITLES[result], number=vote.id)


def _build_neutral_title(vote: Vote, l10n: Localizer) -> str:
    """Returns a title that does not say what was decided, such as “Result of vote 12”."""
    if vote.result is Result.VOID:
        return l10n.words("{vote} ended without a result", vote=questions.name_vote(vote, l10n))
    if vote.rule.kind is Kind.CONSENSUS:
        return l10n.words("Result of consensus call {number}", number=vote.id)
    if vote.rule.straw:
        return l10n.words("Result of straw poll {number}", number=vote.id)
    return l10n.words("Result of vote {number}", number=vote.id)
