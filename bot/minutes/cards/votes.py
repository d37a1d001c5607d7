"""Votes in the minutes: the question, then the result in one sentence."""

from __future__ import annotations

from bot.domain.counting.figures import Contest
from bot.domain.counting.motion import Tally
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Kind
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind, gives_endorsement
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import COUNTED_STATES, Disclosure, Result, Vote, VoteState
from bot.elections.cards import elections
from bot.facts.minutes import list_minuted_votes
from bot.facts.votes import find_disclosure, find_shown_figures
from bot.minutes.cards.persons import keep_voters
from bot.minutes.cards.quorum import say_majority, say_vote_quorum
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Element, Spans, Strong, Style, Text, join_sentences, plain
from bot.votes.cards import consensus, endorsements, history, results
from bot.votes.cards.questions import describe_question, name_vote


def list_plain_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes in the minutes that belong to no election."""
    return [vote for vote in list_minuted_votes(tx, meeting) if tx.elections.of_vote(vote.id) is None]


def render_votes(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    body: list[Element] = []
    for vote in list_plain_votes(tx, meeting):
        body.append(l10n.paragraph(Strong(name_vote(vote, l10n)), style=Style.SUBHEADING))
        body.append(l10n.paragraph(_write_motion(tx, vote, l10n)))
        body += _render_result(tx, vote, l10n)
    return body


def write_question(vote: Vote, l10n: Localizer) -> str:
    return plain(describe_question(vote.rule, l10n))


def name_topic(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    """“Endorsement of …”, the name of an election, or the question of any other vote."""
    if election := tx.elections.of_vote(vote.id):
        return elections.name_election(tx, election, l10n)
    if not _seeks_endorsement(vote):
        return write_question(vote, l10n)
    return l10n.minutes.words("Endorsement of {subject}", subject=_name_subject(tx, vote, l10n))


def _write_motion(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    """A question that somebody has typed stays, because it can contain conditions."""
    question = write_question(vote, l10n)
    if not _seeks_endorsement(vote):
        return question
    usual = endorsements.list_generated_questions(tx, EndorsementSubject.parse(vote.rule.subject), l10n)
    is_usual = dict(vote.rule.question).get(l10n.language) in usual
    return name_topic(tx, vote, l10n) if is_usual else question


def _seeks_endorsement(vote: Vote) -> bool:
    return bool(vote.rule.endorses and vote.rule.subject and not vote.rule.withdraws)


def _name_subject(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    subject = EndorsementSubject.parse(vote.rule.subject)
    name = endorsements.name_subject(tx, subject, l10n)
    if subject.kind is SubjectKind.MANDATE:
        return l10n.minutes.words("the {mandate}", mandate=name)
    return l10n.minutes.words("“{title}”, version {version}", title=name, version=subject.version)


def say_endorsement(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """“The meeting endorsed …” once that is final, otherwise “Endorsement of …”. Nothing for other votes."""
    if not _seeks_endorsement(vote):
        return ()
    if not gives_endorsement(vote):
        return (name_topic(tx, vote, l10n),)
    return l10n.minutes.say("The meeting endorsed {subject}.", subject=_name_subject(tx, vote, l10n))


def _render_result(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Element, ...]:
    sentences = join_sentences(
        say_result(tx, vote, l10n), _say_turnout(tx, vote, l10n), _say_quorum(tx, vote, l10n)
    )
    body: list[Element] = [l10n.paragraph(*sentences)]
    if vote.state in COUNTED_STATES and vote.rule.kind is Kind.CONSENSUS:
        body += consensus.render_objections(tx, vote, l10n)
    elif vote.state in COUNTED_STATES and (figures := find_shown_figures(tx, vote)):
        body += history.render_vetoes(tx, vote, l10n)
        if isinstance(figures, Contest):
            body.append(_render_options(vote, figures, l10n))
    if vote.rule.subject:
        subject = endorsements.describe_subject(tx, EndorsementSubject.parse(vote.rule.subject), l10n)
        body.append(l10n.paragraph(*subject, style=Style.MUTED))
    render_history = history.render_state if vote.state is VoteState.VOID else history.render_reruns
    return keep_voters((*body, *render_history(tx, vote, l10n)), l10n)


def _render_options(vote: Vote, contest: Contest, l10n: Localizer) -> Text:
    """All options with their numbers, because the result only names the winner."""
    chart = results.render_chart(vote.rule, contest, l10n)
    numbers = " · ".join(f"{option} ({number})" for option, number in chart.bars)
    return l10n.minutes.text("{label}: {text}", label=chart.title, text=numbers)


def say_result(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """“Endorsed, with 21 for, 4 against and 2 abstained.” A result that can still change says so."""
    if vote.state is VoteState.VOID:
        return (Strong(l10n.minutes.words("Cancelled.")),)
    if vote.result is None:
        return l10n.minutes.say("It is open until {at}.", at=vote.closes_at)
    return join_sentences(
        _say_outcome(tx, vote, l10n), say_majority(vote.rule, l10n), _say_finality(vote, l10n)
    )


def say_tally(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """The numbers without the outcome; nothing if the vote keeps them secret."""
    tally = find_shown_figures(tx, vote)
    if not isinstance(tally, Tally):
        return ()
    return l10n.minutes.say(
        "{yes} for, {no} against, {abstain} abstained.", yes=tally.yes, no=tally.no, abstain=tally.abstain
    )


def _say_finality(vote: Vote, l10n: Localizer) -> Spans:
    return () if is_final(vote) else l10n.minutes.say("Not final yet.")


def _say_outcome(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    word = _name_outcome(vote, l10n)
    figures = find_shown_figures(tx, vote)
    if not word or figures is None or isinstance(figures, Contest):
        return results.describe_outcome(tx, vote, l10n)
    outcome = l10n.minutes.say(
        "{outcome}, with {yes} for, {no} against and {abstain} abstained.",
        outcome=Strong(word),
        yes=figures.yes,
        no=figures.no,
        abstain=figures.abstain,
    )
    return join_sentences(outcome, results.describe_entered_count(tx, vote, l10n))


def _name_outcome(vote: Vote, l10n: Localizer) -> str:
    """The word for a motion that has passed or was rejected; "" for any other result."""
    endorses = vote.rule.endorses and not vote.rule.withdraws and vote.state is VoteState.CERTIFIED
    if vote.result is Result.PASSED:
        return l10n.minutes.words("Endorsed") if endorses else l10n.minutes.words("Passed")
    return l10n.minutes.words("Rejected") if vote.result is Result.NOT_PASSED else ""


def _say_turnout(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    figures = find_shown_figures(tx, vote) if _has_count(vote) else None
    return join_sentences(*results.describe_turnout_sentences(figures, l10n)) if figures else ()


def _say_quorum(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    if not _has_count(vote) or find_disclosure(tx, vote) is Disclosure.NOTHING:
        return ()
    return say_vote_quorum(vote, tx.ballots.count_turnout(vote.id).eligible, l10n)


def _has_count(vote: Vote) -> bool:
    return vote.state in COUNTED_STATES and vote.rule.kind is not Kind.CONSENSUS
