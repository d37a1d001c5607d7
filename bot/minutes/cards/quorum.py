"""Describes the quorum of a meeting or a vote, and any special majority, for the minutes.

Only a club, a community whose members are people, has a quorum for the meeting itself.
"""

from collections.abc import Iterator

from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import MAJORITY, Kind
from bot.domain.votes.quorum import Gathering, count_needed
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Result, Vote
from bot.facts.meeting_quorum import QuorumCount, SessionCount, count_quorum
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans, join_sentences
from bot.votes.cards.rule_descriptions import THRESHOLD_BASE_PHRASES, describe_conditions, name_share


def describe_meeting_quorum(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Spans:
    """Returns “Quorum: 8 of 15 members. It was met, with 9 present.”, or nothing if Plenary does not know."""
    quorum = count_quorum(tx, meeting)
    if quorum is None:
        return ()
    if not quorum.needed:
        return join_sentences(l10n.minutes.say("No quorum needed."), *_describe_proxies(quorum, l10n))
    sentences = [
        l10n.minutes.say("Quorum: {needed} of {all} members.", needed=quorum.needed, all=quorum.eligible)
    ]
    for number, session in enumerate(quorum.sessions, 1):
        sentence = _describe_session(session, l10n)
        if len(quorum.sessions) > 1:
            sentence = l10n.minutes.say(
                "{label}: {text}", label=l10n.minutes.words("Session {number}", number=number), text=sentence
            )
        sentences.append(sentence)
    return join_sentences(*sentences, *_describe_proxies(quorum, l10n))


def _describe_proxies(quorum: QuorumCount, l10n: Localizer) -> Iterator[Spans]:
    """Yields “15 present, 4 represented” where the sentences about the quorum do not say that."""
    for gathering in (session.total for session in quorum.sessions if session):
        if gathering.represented and not quorum.needed:
            yield (_format_represented(gathering, l10n), ".")
        elif gathering.represented and not gathering.counts_represented:
            yield l10n.minutes.say("Proxies do not count towards the quorum.")
            return


def _format_represented(gathering: Gathering, l10n: Localizer) -> str:
    return l10n.minutes.words(
        "{present} present, {represented} represented",
        present=gathering.present,
        represented=gathering.represented,
    )


def _describe_session(session: SessionCount | None, l10n: Localizer) -> Spans:
    """Describes whether a session met the quorum, and whether it lost it because people left early.

    `total` counts everybody who came, `peak` the most who were there at the same time, and `remaining`
    those who stayed to the end.
    """
    if session is None:
        return l10n.minutes.say("Attendance was not taken.")
    if session.total.missing and session.peak.missing:
        if session.total.represented:
            return l10n.minutes.say(
                "It was not met, with {numbers}.", numbers=_format_represented(session.total, l10n)
            )
        return l10n.minutes.count(
            "It was not met, with {count} present.",
            "It was not met, with {count} present.",
            session.total.present,
        )
    sentences = []
    if not session.peak.missing:
        sentences.append(_describe_quorum_met(session, l10n))
    if session.remaining.missing:
        lost = l10n.minutes.count(
            "After some had left early, only {count} was present.",
            "After some had left early, only {count} were present.",
            session.remaining.present,
        )
        sentences.append(lost)
    return join_sentences(*sentences)


def _describe_quorum_met(session: SessionCount, l10n: Localizer) -> Spans:
    """Says that the quorum was met, with the most who were there at the same time.

    That number is below the total if some left before others came.
    """
    if session.peak.represented:
        return l10n.minutes.say(
            "It was met, with {numbers}.", numbers=_format_represented(session.peak, l10n)
        )
    if session.peak.present < session.total.present:
        return l10n.minutes.count(
            "It was met, with {count} present at the same time.",
            "It was met, with {count} present at the same time.",
            session.peak.present,
        )
    return l10n.minutes.count(
        "It was met, with {count} present.", "It was met, with {count} present.", session.peak.present
    )


def describe_vote_quorum(vote: Vote, eligible: int, l10n: Localizer) -> Spans:
    """Describes whether a counted vote met its quorum. It is empty for a straw poll, or without a quorum."""
    needed = count_needed(vote.rule.quorum, eligible)
    if not needed or vote.rule.straw:
        return ()
    if vote.result is Result.NO_QUORUM:
        return l10n.minutes.say("The vote’s quorum of {needed} was not met.", needed=needed)
    return l10n.minutes.say("The vote’s quorum of {needed} was met.", needed=needed)


def describe_required_majority(rule: Rule, l10n: Localizer) -> Spans:
    """Describes the majority that a motion needs.

    It is empty for a simple majority, and for other kinds of vote.
    """
    threshold = rule.threshold
    if rule.kind is not Kind.MOTION or rule.straw or threshold == MAJORITY:
        return ()
    base = THRESHOLD_BASE_PHRASES[threshold.base]
    if threshold.unanimous:
        required = l10n.minutes.say("Required majority: unanimity, counting {base}.", base=base)
    else:
        required = l10n.minutes.say(
            "Required majority: {share} of {base}.", share=name_share(threshold.share), base=base
        )
    return join_sentences(required, *describe_conditions(threshold, l10n))
