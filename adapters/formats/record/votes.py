"""The exported data of a vote. It contains no more than the result sheet shows to every member."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bot.domain.counting.figures import Contest
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.profiles import Kind, Secrecy
from bot.domain.votes.history import awaits_random_draw
from bot.domain.votes.receipts import format_receipt
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import COUNTED_STATES, Vote
from bot.facts import votes as facts
from bot.ports import Transaction
from bot.ports.record import Entry

CASTING = ("ballot-cast", "ballot-recorded")
BALLOTS = ("vote", "unit", "name", "ballot", "entry", "receipt")
SUMMARY = ("vote", "question", "state", "result", "voters", "voted", "winners")


@dataclass(frozen=True, slots=True)
class VoteRecord:
    """A vote, its entries in the record, and its line in `votes.jsonl`."""

    vote: Vote
    entries: Sequence[Entry]
    line: Mapping[str, Any]
    openly: bool
    """whether members can see how everybody voted"""

    def summary(self) -> tuple[str, ...]:
        """The row in `votes.csv`."""
        question = self.vote.rule.question[0][1] if self.vote.rule.question else ""
        outcome = (str(self.line.get(name, "")) for name in ("state", "result"))
        figures = str(len(self.line["roll"])), str(self.line.get("cast", ""))
        return str(self.vote.id), question, *outcome, *figures, ">".join(self.line.get("winners", ()))

    def ballots(self) -> Iterator[tuple[str, ...]]:
        """The rows in `ballots.csv`: the ballots that count, or only receipts if ballots are secret."""
        number = str(self.vote.id)
        if not self.openly:
            cast = (entry for entry in self.entries if entry.kind in CASTING and entry.canonical)
            yield from (
                (number, "", "", "", str(entry.number), format_receipt(entry.nonce)) for entry in cast
            )
            return
        counting = _find_counted_ballots(self.entries)
        for unit in self.vote.rule.units:
            entry, choice = counting.get(unit, (None, ""))
            receipt = (str(entry.number), format_receipt(entry.nonce)) if entry else ("", "")
            yield number, unit, self.line["roll"][unit], choice, *receipt


def record_vote(tx: Transaction, vote: Vote, entries: Sequence[Entry]) -> VoteRecord:
    """Describes a vote as members see it. Until the record contains its close, it appears as open."""
    counted = vote.state in COUNTED_STATES and not tx.record.has_unnumbered_events(Key.VOTE.of(vote.id))
    line = {
        "vote": vote.id,
        "code": vote.code,
        "rule": json.loads(vote.rule.canonical()),
        "people": _list_people(vote.rule),
        "roll": {unit.id: unit.name for unit in tx.rolls.of_vote(vote.id)},
        "opened": vote.root,
        "state": vote.state.value if counted or vote.state not in COUNTED_STATES else "open",
        "words": _list_reasons(tx, entries),
    }
    if witness := tx.record.find_witness(vote.id):
        line["closed"] = f"{witness.size}:{witness.root}"
    if counted and vote.result:
        line |= {"result": vote.result.value, **_describe_count(tx, vote)}
    openly = counted and vote.rule.secrecy is Secrecy.OPEN and vote.rule.kind is not Kind.CONSENSUS
    return VoteRecord(vote, entries, line, openly)


def _list_people(rule: Rule) -> dict[str, object]:
    """The names of people with the salts that prove them. Erased names have no salt."""
    return {veil.over: {"names": rule.names_under(veil.over), "salt": veil.salt} for veil in rule.veils}


def _list_reasons(tx: Transaction, entries: Iterable[Entry]) -> dict[str, object]:
    """The reasons that members gave, unless they were erased."""
    payloads = [json.loads(entry.canonical)["payload"] for entry in entries if entry.canonical]
    quotes = tx.record.quotes(
        str(payload[name]) for payload in payloads for name in ("reason", "letter") if name in payload
    )
    return {digest: {"salt": quote.salt, "words": quote.text} for digest, quote in quotes.items()}


def _describe_count(tx: Transaction, vote: Vote) -> dict[str, object]:
    figures, circumstances = facts.find_shown_figures(tx, vote), facts.find_circumstances(tx, vote)
    count: dict[str, object] = {
        "cast": tx.ballots.count_turnout(vote.id).cast,
        "present": circumstances.present,
    }
    if figures and vote.rule.secrecy is not Secrecy.OPEN:
        count["choices"] = dict(facts.count_choices(tx, vote))
    if isinstance(figures, Contest):
        count["winners"] = figures.count.winners
    if circumstances.draw_numbers and not awaits_random_draw(vote):
        count["lot"] = [
            str(number) for number in circumstances.draw_numbers
        ]  # too large for many JSON parsers
    return count


def _find_counted_ballots(entries: Iterable[Entry]) -> Mapping[str, tuple[Entry, str]]:
    """The last ballot of each unit. An alternate's only counts if the delegate has not voted."""
    latest: dict[tuple[str, bool], tuple[Entry, str]] = {}
    for entry in entries:
        payload = json.loads(entry.canonical)["payload"] if entry.canonical else {}
        if entry.kind in CASTING:
            latest[payload["unit"], payload.get("rank") != Rank.ALTERNATE] = entry, payload["choice"]
        elif entry.kind == "unit-recused":
            latest = {place: ballot for place, ballot in latest.items() if place[0] != payload["unit"]}
    return {unit: latest[unit, by_delegate] for unit, by_delegate in sorted(latest)}
