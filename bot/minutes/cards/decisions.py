"""Describes the outcome of a decision that was taken at a meeting, for the minutes, pages and messages.

Such a decision is recorded without a formal vote. It can have a `count`, the result of a show of hands, and a
`headcount`, the number of voters who were present. Without a `count`, the person who recorded it has
chosen whether the room agreed or rejected it.

There are two minimums: `headcount.quorum` is how many had to be present, and `count.needed` is how many had
to take part in the show of hands. Each is 0 if there is none.
"""

from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.hands import HandCount, Headcount, RaisedHands
from bot.domain.votes.votes import Result
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Spans, Strong, join_facts, join_sentences

_OUTCOME_LABELS = {
    Result.PASSED: gettext_noop("Passed"),
    Result.NOT_PASSED: gettext_noop("Rejected"),
    Result.NO_QUORUM: gettext_noop("Not decided"),
}


def format_decision_outcome(decision: Entry, l10n: Localizer) -> str:
    """Returns a label such as “Rejected”, or "" if the room simply agreed and the text needs none."""
    if decision.result:
        return l10n.words(_OUTCOME_LABELS[decision.result])
    return l10n.words("Agreed without a quorum") if decision.lacks_quorum else ""


def build_decision_badge(decision: Entry, l10n: Localizer) -> tuple[str, str]:
    """Returns the label and the tone (the style) of a decision's badge on a web page."""
    is_carried = decision.result is Result.PASSED if decision.result else not decision.lacks_quorum
    label = format_decision_outcome(decision, l10n) or l10n.words("Decided")
    tone = "good" if is_carried else ""
    return label, tone


def label_with_outcome(decision: Entry, text: Spans, l10n: Localizer) -> Spans:
    """Puts the outcome, if any, before the decision's text or a part of it: “Rejected: We go on tour”."""
    outcome = format_decision_outcome(decision, l10n)
    return l10n.say("{label}: {text}", label=Strong(outcome), text=text) if outcome else text


def describe_decision_with_hands(decision: Entry, l10n: Localizer) -> Spans:
    """Returns the decision's text and any show of hands, for a row whose badge names the outcome."""
    if decision.count is None:
        return (decision.text,)
    return join_facts((decision.text,), describe_show_of_hands(decision.count, l10n))


def describe_decision_result(decision: Entry, l10n: Localizer) -> Spans:
    """Returns the outcome and any show of hands, for a list that has the decision's text elsewhere."""
    outcome = format_decision_outcome(decision, l10n)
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
    return join_sentences(result, _describe_majority(hands, l10n))


def describe_decision_numbers(tx: Transaction, decision: Entry, l10n: Localizer) -> Spans:
    """Describes the show of hands, the headcount and the quorum, as far as they were stored."""
    count = decision.count
    headcount = decision.headcount
    sentences = [describe_show_of_hands(count, l10n)] if count else []
    if headcount:
        sentences.append(describe_headcount(tx, headcount, l10n))
    if count and count.needed and not decision.lacks_quorum:
        is_quorum_stated = headcount and headcount.quorum
        has_too_few_votes = count.result is Result.NO_QUORUM
        if has_too_few_votes or not is_quorum_stated:
            sentences.append(describe_votes_needed(count.needed, l10n))
    return join_sentences(*sentences)


def describe_show_of_hands(count: HandCount, l10n: Localizer) -> Spans:
    hands = count.hands
    numbers = l10n.say(
        "Vote by show of hands: {yes} for, {no} against, {abstain} abstained.",
        yes=hands.yes,
        no=hands.no,
        abstain=hands.abstain,
    )
    return join_sentences(numbers, _describe_majority(hands, l10n))


def _describe_majority(hands: RaisedHands, l10n: Localizer) -> Spans:
    return l10n.say("A two-thirds majority was required.") if hands.needs_two_thirds else ()


def describe_votes_needed(needed: int, l10n: Localizer) -> Spans:
    return l10n.count(
        "At least {count} vote was needed in total.", "At least {count} votes were needed in total.", needed
    )


def describe_headcount(tx: Transaction, headcount: Headcount, l10n: Localizer) -> Spans:
    """Describes how many were present, and the quorum if there is one."""
    present = describe_number_present(tx, headcount, l10n)
    if headcount.lacks_quorum:
        return join_sentences(
            present, l10n.say("The quorum of {number} was not met.", number=headcount.quorum)
        )
    quorum = l10n.say("The quorum was {number}.", number=headcount.quorum) if headcount.quorum else ()
    return join_sentences(present, quorum)


def describe_number_present(tx: Transaction, headcount: Headcount, l10n: Localizer) -> Spans:
    """Describes how many were present, as in “12 members were present”.

    For a decision recorded after the meeting (`is_late`), Plenary only knows who attended, and not who was
    there for this decision.
    """
    count = headcount.present
    if headcount.represented:
        return l10n.say(
            "Members present: {present}. Represented by proxy: {represented}.",
            present=count,
            represented=headcount.represented,
        )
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
