"""Collects the data of one vote for an export of the record (docs/record.md).

It contains no more than the result sheet shows to every member. A unit is whoever has one vote, such as an
organisation, and the roll lists the units that could vote. An entry's `canonical` is its JSON text, or None
if the entry was erased.
"""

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
from bot.facts import vote_figures
from bot.ports import Transaction
from bot.ports.record import Entry

BALLOT_ENTRY_KINDS = ("ballot-cast", "ballot-recorded")
BALLOTS_CSV_HEADER = ("vote", "unit", "name", "ballot", "entry", "receipt")
VOTES_CSV_HEADER = ("vote", "question", "state", "result", "voters", "voted", "winners")


@dataclass(frozen=True, slots=True)
class VoteRecord:
    """A vote, its entries in the record, and its line in `votes.jsonl`."""

    vote: Vote
    entries: Sequence[Entry]
    line: Mapping[str, Any]
    has_public_ballots: bool
    """Whether members can see how everybody voted."""

    def build_summary_row(self) -> tuple[str, ...]:
        """Returns the vote's row in `votes.csv`."""
        question = self.vote.rule.question[0][1] if self.vote.rule.question else ""
        outcome = (str(self.line.get(name, "")) for name in ("state", "result"))
        figures = str(len(self.line["roll"])), str(self.line.get("cast", ""))
        return str(self.vote.id), question, *outcome, *figures, ">".join(self.line.get("winners", ()))

    def list_ballot_rows(self) -> Iterator[tuple[str, ...]]:
        """Yields the rows in `ballots.csv`: each unit with the ballot that counts, or only receipts if
        ballots are secret.
        """
        number = str(self.vote.id)
        if not self.has_public_ballots:
            ballot_entries = (
                entry for entry in self.entries if entry.kind in BALLOT_ENTRY_KINDS and entry.canonical
            )
            yield from (
                (number, "", "", "", str(entry.number), format_receipt(entry.nonce))
                for entry in ballot_entries
            )
            return
        counted_ballots = _find_counted_ballots(self.entries)
        for unit in self.vote.rule.units:
            entry, choice = counted_ballots.get(unit, (None, ""))
            receipt = (str(entry.number), format_receipt(entry.nonce)) if entry else ("", "")
            yield number, unit, self.line["roll"][unit], choice, *receipt


def build_vote_record(tx: Transaction, vote: Vote, entries: Sequence[Entry]) -> VoteRecord:
    """Describes a vote as members see it.

    A closed vote appears as open until the record has all its entries.
    """
    is_counted = vote.state in COUNTED_STATES and not tx.record.has_unnumbered_events(Key.VOTE.of(vote.id))
    line = {
        "vote": vote.id,
        "code": vote.code,
        "rule": json.loads(vote.rule.canonical()),
        "people": _list_people(vote.rule),
        "roll": {unit.id: unit.name for unit in tx.rolls.of_vote(vote.id)},
        "opened": vote.root,
        "state": vote.state.value if is_counted or vote.state not in COUNTED_STATES else "open",
        "words": _list_reasons(tx, entries),
    }
    if witness := tx.record.find_witness(vote.id):
        line["closed"] = f"{witness.size}:{witness.root}"
    if is_counted and vote.result:
        line |= {"result": vote.result.value, **_describe_count(tx, vote)}
    has_public_ballots = (
        is_counted and vote.rule.secrecy is Secrecy.OPEN and vote.rule.kind is not Kind.CONSENSUS
    )
    return VoteRecord(vote, entries, line, has_public_ballots)


def _list_people(rule: Rule) -> dict[str, object]:
    """Returns the people's names in a vote's question and options, with their salts.

    The rule contains only salted hashes of names, which the salts let others check. Erased names have no
    salt.
    """
    return {veil.over: {"names": rule.names_under(veil.over), "salt": veil.salt} for veil in rule.veils}


def _list_reasons(tx: Transaction, entries: Iterable[Entry]) -> dict[str, object]:
    """Returns the entries' reasons and letters with their salts, by hash. Erased ones are left out."""
    payloads = [json.loads(entry.canonical)["payload"] for entry in entries if entry.canonical]
    quotes = tx.record.quotes(
        str(payload[name]) for payload in payloads for name in ("reason", "letter") if name in payload
    )
    return {digest: {"salt": quote.salt, "words": quote.text} for digest, quote in quotes.items()}


def _describe_count(tx: Transaction, vote: Vote) -> dict[str, object]:
    """Returns the numbers that a recount needs, as further fields of the vote's line."""
    figures, circumstances = (
        vote_figures.find_shown_figures(tx, vote),
        vote_figures.find_circumstances(tx, vote),
    )
    count: dict[str, object] = {
        "cast": tx.ballots.count_turnout(vote.id).cast,
        "present": circumstances.present,
    }
    if figures and vote.rule.secrecy is not Secrecy.OPEN:
        count["choices"] = dict(vote_figures.count_choices(tx, vote))
    if isinstance(figures, Contest):
        count["winners"] = figures.count.winners
    if circumstances.draw_numbers and not awaits_random_draw(vote):
        count["lot"] = [
            str(number) for number in circumstances.draw_numbers
        ]  # too large for many JSON parsers
    return count


def _find_counted_ballots(entries: Iterable[Entry]) -> Mapping[str, tuple[Entry, str]]:
    """Returns the entry and the choice of each unit's last ballot.

    An alternate's ballot only counts if the delegate has not voted. A recusal cancels the unit's earlier
    ballots.
    """
    latest: dict[tuple[str, bool], tuple[Entry, str]] = {}
    for entry in entries:
        payload = json.loads(entry.canonical)["payload"] if entry.canonical else {}
        if entry.kind in BALLOT_ENTRY_KINDS:
            latest[payload["unit"], payload.get("rank") != Rank.ALTERNATE] = entry, payload["choice"]
        elif entry.kind == "unit-recused":
            latest = {key: ballot for key, ballot in latest.items() if key[0] != payload["unit"]}
    # True sorts after False, so the delegate's ballot overwrites the alternate's.
    return {unit: latest[unit, by_delegate] for unit, by_delegate in sorted(latest)}
