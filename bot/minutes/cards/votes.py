"""Renders the votes in the minutes: each with its name, its question and its result.

A vote can endorse a subject, such as a group's mandate or a version of a document. It is then called
“Endorsement of …”, and its result reads “Endorsed” once it is final (certified). A void vote was cancelled.

A vote's figures are a `Tally` of yes, no and abstentions, or a `Contest` between options. They are None if
they may not be shown.
"""

from bot.domain.counting.figures import Contest
from bot.domain.counting.motion import Tally
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Kind
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind, gives_endorsement
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import COUNTED_STATES, Disclosure, Result, Vote, VoteState
from bot.elections.cards import elections
from bot.facts.minutes import list_minuted_votes
from bot.facts.vote_figures import find_disclosure, find_shown_figures
from bot.minutes.cards.persons import anonymise_voters
from bot.minutes.cards.quorum import describe_required_majority, describe_vote_quorum
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Element, Spans, Strong, Style, Text, join_sentences, plain
from bot.votes.cards import consensus, endorsements, history, results
from bot.votes.cards.questions import describe_question, name_vote


def list_non_election_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """Returns the votes in the minutes that belong to no election."""
    return [vote for vote in list_minuted_votes(tx, meeting) if tx.elections.of_vote(vote.id) is None]


def render_votes(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    body: list[Element] = []
    for vote in list_non_election_votes(tx, meeting):
        body.append(l10n.paragraph(Strong(name_vote(vote, l10n)), style=Style.SUBHEADING))
        body.append(l10n.paragraph(_format_motion(tx, vote, l10n)))
        body += _render_result(tx, vote, l10n)
    return body


def format_plain_question(vote: Vote, l10n: Localizer) -> str:
    return plain(describe_question(vote.rule, l10n))


def describe_vote_topic(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    """Returns “Endorsement of …”, the name of the vote's election, or the question of any other vote."""
    if election := tx.elections.of_vote(vote.id):
        return elections.name_election(tx, election, l10n)
    if not _seeks_endorsement(vote):
        return format_plain_question(vote, l10n)
    return l10n.minutes.words("Endorsement of {subject}", subject=_name_subject(tx, vote, l10n))


def _format_motion(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    """Returns the question to print. The standard question of an endorsement becomes “Endorsement of …”.

    A question that somebody has typed stays, because it can contain conditions.
    """
    question = format_plain_question(vote, l10n)
    if not _seeks_endorsement(vote):
        return question
    standard_questions = endorsements.list_generated_questions(
        tx, EndorsementSubject.parse(vote.rule.subject), l10n
    )
    is_standard = dict(vote.rule.question).get(l10n.language) in standard_questions
    return describe_vote_topic(tx, vote, l10n) if is_standard else question


def _seeks_endorsement(vote: Vote) -> bool:
    """Whether the vote is to endorse a subject, as opposed to withdrawing an endorsement or anything else."""
    return bool(vote.rule.endorses and vote.rule.subject and not vote.rule.withdraws)


def _name_subject(tx: Transaction, vote: Vote, l10n: Localizer) -> str:
    subject = EndorsementSubject.parse(vote.rule.subject)
    name = endorsements.name_subject(tx, subject, l10n)
    if subject.kind is SubjectKind.MANDATE:
        return l10n.minutes.words("the {mandate}", mandate=name)
    return l10n.minutes.words("“{title}”, version {version}", title=name, version=subject.version)


def describe_endorsement(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Returns “The meeting endorsed …” once that is final, and otherwise “Endorsement of …”.

    It is empty for a vote that is not about an endorsement.
    """
    if not _seeks_endorsement(vote):
        return ()
    if not gives_endorsement(vote):
        return (describe_vote_topic(tx, vote, l10n),)
    return l10n.minutes.say("The meeting endorsed {subject}.", subject=_name_subject(tx, vote, l10n))


def _render_result(tx: Transaction, vote: Vote, l10n: Localizer) -> tuple[Element, ...]:
    sentences = join_sentences(
        describe_vote_result(tx, vote, l10n),
        _describe_turnout(tx, vote, l10n),
        _describe_quorum(tx, vote, l10n),
    )
    body: list[Element] = [l10n.paragraph(*sentences)]
    if vote.state in COUNTED_STATES and vote.rule.kind is Kind.CONSENSUS:
        body += consensus.render_objections(tx, vote, l10n)
    elif vote.state in COUNTED_STATES:
        figures = find_shown_figures(tx, vote)
        if figures:
            body += history.render_vetoes(tx, vote, l10n)
        if isinstance(figures, Contest):
            body.append(_render_options(vote, figures, l10n))
    if vote.rule.subject:
        subject = endorsements.describe_subject(tx, EndorsementSubject.parse(vote.rule.subject), l10n)
        body.append(l10n.paragraph(*subject, style=Style.MUTED))
    if vote.state is VoteState.VOID:
        body += history.render_state(tx, vote, l10n)
    else:
        body += history.render_reruns(tx, vote, l10n)
    return anonymise_voters(body, l10n)


def _render_options(vote: Vote, contest: Contest, l10n: Localizer) -> Text:
    """Lists all options with their numbers, because the result only names the winner."""
    chart = results.render_chart(vote.rule, contest, l10n)
    numbers = " · ".join(f"{option} ({number})" for option, number in chart.bars)
    return l10n.minutes.text("{label}: {text}", label=chart.title, text=numbers)


def describe_vote_result(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Describes the result, as in “Endorsed, with 21 for, 4 against and 2 abstained”.

    A result that can still change says so.
    """
    if vote.state is VoteState.VOID:
        return (Strong(l10n.minutes.words("Cancelled.")),)
    if vote.result is None:
        return l10n.minutes.say("It is open until {at}.", at=vote.closes_at)
    return join_sentences(
        _describe_outcome(tx, vote, l10n),
        describe_required_majority(vote.rule, l10n),
        _describe_finality(vote, l10n),
    )


def describe_tally(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Returns the numbers for, against and abstaining, or nothing if there are none or they are secret."""
    tally = find_shown_figures(tx, vote)
    if not isinstance(tally, Tally):
        return ()
    return l10n.minutes.say(
        "{yes} for, {no} against, {abstain} abstained.", yes=tally.yes, no=tally.no, abstain=tally.abstain
    )


def _describe_finality(vote: Vote, l10n: Localizer) -> Spans:
    return () if is_final(vote) else l10n.minutes.say("Not final yet.")


def _describe_outcome(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    label = _name_outcome(vote, l10n)
    figures = find_shown_figures(tx, vote)
    if not label or figures is None or isinstance(figures, Contest):
        return results.describe_outcome(tx, vote, l10n)
    outcome = l10n.minutes.say(
        "{outcome}, with {yes} for, {no} against and {abstain} abstained.",
        outcome=Strong(label),
        yes=figures.yes,
        no=figures.no,
        abstain=figures.abstain,
    )
    return join_sentences(outcome, results.describe_count_notes(tx, vote, l10n))


def _name_outcome(vote: Vote, l10n: Localizer) -> str:
    """Returns “Endorsed”, “Passed” or “Rejected”, or "" for any other result."""
    endorses = vote.rule.endorses and not vote.rule.withdraws and vote.state is VoteState.CERTIFIED
    if vote.result is Result.PASSED:
        return l10n.minutes.words("Endorsed") if endorses else l10n.minutes.words("Passed")
    return l10n.minutes.words("Rejected") if vote.result is Result.NOT_PASSED else ""


def _describe_turnout(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    figures = find_shown_figures(tx, vote) if _has_count(vote) else None
    return join_sentences(*results.describe_turnout_sentences(figures, l10n)) if figures else ()


def _describe_quorum(tx: Transaction, vote: Vote, l10n: Localizer) -> Spans:
    """Describes the quorum.

    It does not if the vote has no count, or if secrecy forbids showing anything of its result.
    """
    if not _has_count(vote) or find_disclosure(tx, vote) is Disclosure.NOTHING:
        return ()
    return describe_vote_quorum(vote, tx.ballots.count_turnout(vote.id).eligible, l10n)


def _has_count(vote: Vote) -> bool:
    """Whether ballots were counted. A consensus call has only objections."""
    return vote.state in COUNTED_STATES and vote.rule.kind is not Kind.CONSENSUS
