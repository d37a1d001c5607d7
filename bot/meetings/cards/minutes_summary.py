"""What a version of the minutes stores next to its parts, and what no correction changes.

That is how many took part, and for each vote, election and decision its item, its result and its proof.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from bot.domain.elections.elections import Election, ElectionState
from bot.domain.meetings.meetings import Meeting
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.elections.cards.elections import name_election
from bot.facts.decisions import list_decisions
from bot.facts.minutes import list_minuted_elections
from bot.meetings.cards.minutes_attendance import say_participation
from bot.meetings.cards.minutes_parts import NO_ITEM, list_minuted_items, number_items
from bot.meetings.cards.minutes_persons import keep_person
from bot.meetings.cards.minutes_votes import list_election_votes, list_plain_votes, say_check, say_result
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Card, Fields, Link, Spans, Strong, Text, join_list, plain
from bot.votes.cards.questions import name_vote


@dataclass(frozen=True, slots=True)
class Outcome:
    item: str
    """the number of its item, or `NO_ITEM`"""
    result: Spans = ()
    """empty if it decides nothing, as a straw poll"""
    link: Spans = ()
    """leads to the arithmetic"""
    check: Spans = ()
    """the arithmetic itself, for readers who cannot follow the link"""


@dataclass(frozen=True, slots=True)
class Summary:
    """The outcomes by the words with which they begin in their part: “Vote 3”, or “1.2” for a decision."""

    participation: Spans
    votes: Mapping[str, Outcome]
    elections: Mapping[str, Outcome]
    decisions: Mapping[str, Outcome]


def render_outcomes(tx: Transaction, meeting: Meeting, speech: Speech) -> Card:
    """The summary as a card, which is how versions store it. `read_summary` reads it."""
    items = {
        vote.id: str(minuted.number)
        for minuted in list_minuted_items(tx, meeting)
        for vote in minuted.proceedings.votes
    }
    votes = {
        name_vote(vote, speech): _sum_up_vote(tx, vote, items.get(vote.id, NO_ITEM), speech)
        for vote in list_plain_votes(tx, meeting)
    }
    elections = {
        name_election(tx, election, speech): _sum_up_election(tx, meeting, election, items, speech)
        for election in list_minuted_elections(tx, meeting)
    }
    numbers = number_items(tx, meeting)
    agreed = speech.say("Agreed in the room")
    decisions = {
        entry.reference: Outcome(numbers.get(entry.item_id, NO_ITEM), agreed)
        for entry in list_decisions(tx, meeting)
    }
    lists = (Fields(tuple(_write_pairs(one)), speech.language) for one in (votes, elections, decisions))
    participation = speech.paragraph(*say_participation(tx, meeting, speech))
    return speech.card(speech.words("Decided"), participation, *lists)


def _write_pairs(outcomes: Mapping[str, Outcome]) -> Iterator[tuple[str, Spans]]:
    for name, outcome in outcomes.items():
        yield "name", (name,)
        yield "item", (outcome.item,)
        yield "result", outcome.result
        yield "link", outcome.link
        yield "check", outcome.check


def read_summary(card: Card | None) -> Summary | None:
    """None for a version that was drafted without item numbers."""
    match card.body if card else ():
        case (Text(spans=participation), Fields() as votes, Fields() as elections, Fields() as decisions):
            return Summary(participation, _read_pairs(votes), _read_pairs(elections), _read_pairs(decisions))
        case _:
            return None


def _read_pairs(fields: Fields) -> dict[str, Outcome]:
    entries: list[dict[str, Spans]] = []
    for key, value in fields.pairs:
        if key == "name":
            entries.append({})
        entries[-1][key] = value
    return {plain(e["name"]): Outcome(plain(e["item"]), e["result"], e["link"], e["check"]) for e in entries}


def _sum_up_vote(tx: Transaction, vote: Vote, item: str, speech: Speech) -> Outcome:
    decides = not vote.rule.straw and vote.state is not VoteState.VOID
    result = say_result(tx, vote, speech) if decides else ()
    if vote.state not in COUNTED_STATES:
        return Outcome(item, result)
    return Outcome(item, result, _link_count(vote, speech), say_check(tx, vote, speech))


def _link_count(vote: Vote, speech: Speech) -> Spans:
    return (Link(speech.words("Check this result"), f"/votes/{vote.id}"),)


def _sum_up_election(
    tx: Transaction, meeting: Meeting, election: Election, items: Mapping[int, str], speech: Speech
) -> Outcome:
    votes = list_election_votes(tx, meeting, election)
    item = items.get(votes[0].id, NO_ITEM) if votes else NO_ITEM
    result = _say_elected(tx, election, speech)
    counted = [vote for vote in votes if vote.state in COUNTED_STATES]
    if not counted:
        return Outcome(item, result)
    return Outcome(item, result, _link_count(counted[-1], speech), say_check(tx, counted[-1], speech))


def _say_elected(tx: Transaction, election: Election, speech: Speech) -> Spans:
    votes = [vote for held in tx.elections.votes(election.id) if (vote := tx.votes.get(held.vote_id))]
    votes = [vote for vote in votes if vote.state is not VoteState.VOID]  # such as a replaced draft
    seated = (candidate for candidate in tx.elections.candidates(election.id) if candidate.seat)
    people = join_list((keep_person(tx, c.member_id, c.organisation_id, speech),) for c in seated)
    if any(vote.result is None for vote in votes):
        word = speech.words("Still open")
    elif not all(map(is_final, votes)):
        word = speech.words("Not final yet")
    elif election.state is ElectionState.SETTLED and not people:
        word = speech.words("No seat filled")
    else:
        word = speech.words("Elected") if people else speech.words("Not decided")
    return speech.say("{label}: {text}", label=Strong(word), text=people) if people else (Strong(word),)
