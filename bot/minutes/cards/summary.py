"""What a version of the minutes stores next to its parts, and what no correction changes.

That is how many took part, the quorum, and for each vote, election and decision its item, its result and
its proof. It also has the day of each item, and the items that were not reached.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from bot.domain.elections.elections import Election
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.votes.endorsements import gives_endorsement
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.elections.cards.elections import name_election
from bot.facts.decisions import list_decisions
from bot.facts.minutes import list_minuted_elections
from bot.minutes.cards import decisions as decision_words
from bot.minutes.cards.attendance import say_participation
from bot.minutes.cards.course import Course, Day, read_course
from bot.minutes.cards.elections import list_election_votes, say_elected
from bot.minutes.cards.parts import NO_ITEM, list_minuted_items, number_items
from bot.minutes.cards.quorum import say_meeting_quorum
from bot.minutes.cards.votes import list_plain_votes, say_endorsement, say_result, say_tally
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Element, Fields, Language, Link, Spans, Text, join_sentences, plain
from bot.votes.cards.questions import name_vote


@dataclass(frozen=True, slots=True)
class Outcome:
    item: str
    """the number of its item, or `NO_ITEM`"""
    result: Spans = ()
    """empty if it decides nothing, as a straw poll"""
    link: Spans = ()
    """leads to the arithmetic"""
    statement: Spans = ()
    """replaces the question in the list of decisions"""
    label: str = ""
    """of a decision of the room, such as “Rejected”. It replaces the word “Decision” under the item"""
    numbers: Spans = ()
    """of a decision of the room: its hands, those present and the quorum"""


@dataclass(frozen=True, slots=True)
class Summary:
    """The outcomes by the words with which they begin in their part: “Vote 3”, or “1.2” for a decision."""

    participation: Spans
    votes: Mapping[str, Outcome]
    elections: Mapping[str, Outcome]
    decisions: Mapping[str, Outcome]
    course: Course


def render_outcomes(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Card:
    """The summary as a card, which is how versions store it. `read_summary` reads it."""
    l10n = l10n.minutes
    items = {
        vote.id: str(minuted.number)
        for minuted in list_minuted_items(tx, meeting)
        for vote in minuted.proceedings.votes
    }
    votes = {
        name_vote(vote, l10n): _sum_up_vote(tx, vote, items.get(vote.id, NO_ITEM), l10n)
        for vote in list_plain_votes(tx, meeting)
    }
    numbers = number_items(tx, meeting)
    elections = {
        name_election(tx, election, l10n): _sum_up_election(
            tx, meeting, election, items, numbers.get(election.item_id, NO_ITEM), l10n
        )
        for election in list_minuted_elections(tx, meeting)
    }
    decisions = {
        entry.reference: _sum_up_decision(tx, entry, numbers.get(entry.item_id, NO_ITEM), l10n)
        for entry in list_decisions(tx, meeting)
    }
    participation = join_sentences(
        say_participation(tx, meeting, l10n), say_meeting_quorum(tx, meeting, l10n)
    )
    summary = Summary(participation, votes, elections, decisions, read_course(tx, meeting, l10n))
    return l10n.card(l10n.minutes.words("Decided"), *_write_summary(summary, l10n.language))


def replace_summary(card: Card, summary: Summary) -> Card:
    """An unchanged summary keeps its stored form, so that the hash of its version stays."""
    if summary == read_summary(card):
        return card
    return replace(card, body=_write_summary(summary, card.language))


def _write_summary(summary: Summary, language: Language) -> tuple[Element, ...]:
    outcomes = map(_write_pairs, (summary.votes, summary.elections, summary.decisions))
    days = ((number, (day.date.isoformat(), day.title)) for number, day in summary.course.days.items())
    lists = (Fields(tuple(pairs), language) for pairs in (*outcomes, days, summary.course.unreached.items()))
    return Text(summary.participation, language), *lists


def _read_course(stored: Sequence[Element]) -> Course:
    """Earlier versions have none."""
    match stored:
        case (Fields(pairs=pairs), Fields(pairs=unreached)):
            days = {key: Day(date.fromisoformat(plain(day[:1])), plain(day[1:])) for key, day in pairs}
            return Course(days, dict(unreached))
        case _:
            return Course({}, {})


def _write_pairs(outcomes: Mapping[str, Outcome]) -> Iterator[tuple[str, Spans]]:
    for name, outcome in outcomes.items():
        yield "name", (name,)
        yield "item", (outcome.item,)
        yield "result", outcome.result
        yield "link", outcome.link
        yield "statement", outcome.statement
        if outcome.numbers:  # other outcomes keep the stored form of earlier releases
            yield "label", (outcome.label,)
            yield "numbers", outcome.numbers


def read_summary(card: Card | None) -> Summary | None:
    """None for a version that was drafted without item numbers."""
    match card.body if card else ():
        case (Text(spans=participation), Fields() as votes, Fields() as elections, Fields() as agreed, *more):
            outcomes = (_read_pairs(votes), _read_pairs(elections), _read_pairs(agreed))
            return Summary(participation, *outcomes, _read_course(more))
        case _:
            return None


def _read_pairs(fields: Fields) -> dict[str, Outcome]:
    entries: list[dict[str, Spans]] = []
    for key, value in fields.pairs:
        if key == "name":
            entries.append({})
        entries[-1][key] = value
    return {
        plain(e["name"]): Outcome(
            plain(e["item"]),
            e["result"],
            e["link"],
            e.get("statement", ()),
            plain(e.get("label", ())),
            e.get("numbers", ()),
        )
        for e in entries
    }


def _sum_up_decision(tx: Transaction, decision: Entry, item: str, l10n: Localizer) -> Outcome:
    result = decision_words.say_result(decision, l10n)
    label = decision_words.name_outcome(decision, l10n)
    return Outcome(item, result, label=label, numbers=decision_words.say_numbers(tx, decision, l10n))


def _sum_up_vote(tx: Transaction, vote: Vote, item: str, l10n: Localizer) -> Outcome:
    decides = not vote.rule.straw and vote.state is not VoteState.VOID
    result = say_result(tx, vote, l10n) if decides else ()
    if vote.state not in COUNTED_STATES:
        return Outcome(item, result)
    statement = say_endorsement(tx, vote, l10n)
    if statement and gives_endorsement(vote):
        result = say_tally(tx, vote, l10n) or result
    return Outcome(
        item, result, (Link(l10n.minutes.words("Check this result"), f"/votes/{vote.id}"),), statement
    )


def _sum_up_election(
    tx: Transaction,
    meeting: Meeting,
    election: Election,
    items: Mapping[int, str],
    own_item: str,
    l10n: Localizer,
) -> Outcome:
    votes = list_election_votes(tx, meeting, election)
    item = items.get(votes[0].id, NO_ITEM) if votes else own_item
    result = say_elected(tx, election, l10n)
    counted = [vote for vote in votes if vote.state in COUNTED_STATES]
    if len(counted) == 1:
        return Outcome(item, result, (Link(l10n.minutes.words("See the count"), f"/votes/{counted[0].id}"),))
    links = (
        Link(l10n.minutes.words("Count of vote {number}", number=one.id), f"/votes/{one.id}")
        for one in counted
    )
    return Outcome(item, result, tuple(links))
