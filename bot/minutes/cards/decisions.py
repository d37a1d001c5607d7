"""The outcome of a decision of the room in words, for the minutes and wherever else it is shown."""

from __future__ import annotations

from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.hands import HandCount, Headcount, RaisedHands
from bot.domain.votes.votes import Result
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Spans, Strong, join_facts, join_sentences

_OUTCOMES = {
    Result.PASSED: gettext_noop("Passed"),
    Result.NOT_PASSED: gettext_noop("Rejected"),
    Result.NO_QUORUM: gettext_noop("Not decided"),
}


def name_outcome(decision: Entry, l10n: Localizer) -> str:
    """Such as “Rejected”. It is empty if the room simply agreed, so that the text can stand alone."""
    if decision.count:
        return l10n.words(_OUTCOMES[decision.count.result])
    return l10n.words("Agreed without a quorum") if decision.lacks_quorum else ""


def name_badge(decision: Entry, l10n: Localizer) -> tuple[str, str]:
    """The label and the tone of a decision's badge on a page."""
    is_carried = decision.count.result is Result.PASSED if decision.count else not decision.lacks_quorum
    return name_outcome(decision, l10n) or l10n.words("Decided"), "good" if is_carried else ""


def label_with_outcome(decision: Entry, text: Spans, l10n: Localizer) -> Spans:
    """“Rejected: We go on tour”. `text` is the decision's text or a part of it."""
    outcome = name_outcome(decision, l10n)
    return l10n.say("{label}: {text}", label=Strong(outcome), text=text) if outcome else text


def say_with_hands(decision: Entry, l10n: Localizer) -> Spans:
    """The text and the hands, for a row whose badge names the outcome."""
    if decision.count is None:
        return (decision.text,)
    return join_facts((decision.text,), say_hands(decision.count, l10n))


def say_result(decision: Entry, l10n: Localizer) -> Spans:
    """The outcome with its hands, for a list in which the text is elsewhere."""
    outcome = name_outcome(decision, l10n)
    if decision.count is None:
        return (outcome,) if outcome else l10n.say("Agreed at the meeting")
    hands = decision.count.hands
    result = l10n.say(
        "{outcome} by show of hands: {yes} for, {no} against, {abstain} abstained.",
        outcome=Strong(outcome),
        yes=hands.yes,
        no=hands.no,
        abstain=hands.abstain,
    )
    return join_sentences(result, _say_majority(hands, l10n))


def say_numbers(tx: Transaction, decision: Entry, l10n: Localizer) -> Spans:
    """The hands, those present and the quorum, as far as they were stored."""
    count = decision.count
    headcount = decision.headcount
    sentences = [say_hands(count, l10n)] if count else []
    if headcount:
        sentences.append(say_headcount(tx, headcount, l10n))
    if count and count.needed and not decision.lacks_quorum:
        has_own_quorum = not (headcount and headcount.quorum) or count.result is Result.NO_QUORUM
        sentences.append(say_needed(count.needed, l10n) if has_own_quorum else ())
    return join_sentences(*sentences)


def say_hands(count: HandCount, l10n: Localizer) -> Spans:
    hands = count.hands
    numbers = l10n.say(
        "Vote by show of hands: {yes} for, {no} against, {abstain} abstained.",
        yes=hands.yes,
        no=hands.no,
        abstain=hands.abstain,
    )
    return join_sentences(numbers, _say_majority(hands, l10n))


def _say_majority(hands: RaisedHands, l10n: Localizer) -> Spans:
    return l10n.say("A two-thirds majority was required.") if hands.needs_two_thirds else ()


def say_needed(needed: int, l10n: Localizer) -> Spans:
    return l10n.count(
        "At least {count} vote was needed in total.", "At least {count} votes were needed in total.", needed
    )


def say_headcount(tx: Transaction, headcount: Headcount, l10n: Localizer) -> Spans:
    present = say_presence(tx, headcount, l10n)
    if headcount.lacks_quorum:
        return join_sentences(
            present, l10n.say("The quorum of {number} was not met.", number=headcount.quorum)
        )
    quorum = l10n.say("The quorum was {number}.", number=headcount.quorum) if headcount.quorum else ()
    return join_sentences(present, quorum)


def say_presence(tx: Transaction, headcount: Headcount, l10n: Localizer) -> Spans:
    """After the meeting, Plenary only knows who attended, and not who was there for this decision."""
    count = headcount.present
    if tx.community.is_club and headcount.is_late:
        return l10n.count(
            "{count} member attended the meeting.", "{count} members attended the meeting.", count
        )
    if tx.community.is_club:
        return l10n.count("{count} member was present.", "{count} members were present.", count)
    if headcount.is_late:
        return l10n.count(
            "{count} organisation attended the meeting.", "{count} organisations attended the meeting.", count
        )
    return l10n.count("{count} organisation was present.", "{count} organisations were present.", count)
