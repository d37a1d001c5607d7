"""Collects the data of one vote for an export of the record (docs/record.md).

It contains no more than the result sheet shows to every member. An entry's `canonical` is its JSON text, or
None if the entry was erased.
"""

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
"""The entries for a ballot that a voter has cast, and for one that the secretariat has entered."""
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
        translations = [text for _language, text in self.vote.rule.question]
        question = translations[0] if translations else ""
        state = str(self.line.get("state", ""))
        result = str(self.line.get("result", ""))
        voters = str(len(self.line["roll"]))
        voted = str(self.line.get("cast", ""))
        winners = ">".join(self.line.get("winners", ()))
        return str(self.vote.id), question, state, result, voters, voted, winners

    def list_ballot_rows(self) -> Iterator[tuple[str, ...]]:
        """Yields the rows in `ballots.csv`.

        They list each unit with the ballot that counts, or only receipts if ballots are secret.
        """
        number = str(self.vote.id)
        if not self.has_public_ballots:
            for ballot in self.entries:
                if ballot.kind in BALLOT_ENTRY_KINDS and ballot.canonical:
                    # The unit, its name and its choice stay empty.
                    yield number, "", "", "", str(ballot.number), format_receipt(ballot.nonce)
            return
        counted_ballots = _find_counted_ballots(self.entries)
        for unit in self.vote.rule.units:
            entry, choice = counted_ballots.get(unit, (None, ""))
            receipt = (str(entry.number), format_receipt(entry.nonce)) if entry else ("", "")
            yield number, unit, self.line["roll"][unit], choice, *receipt


def build_vote_record(tx: Transaction, vote: Vote, entries: Sequence[Entry]) -> VoteRecord:
    """Describes a vote as members see it. docs/record.md explains the fields of its line.

    An event is first logged, and only later numbered, which makes it an entry of the record. A closed vote
    appears as open until all its events are entries.
    """
    has_count = vote.state in COUNTED_STATES
    lacks_entries = has_count and tx.record.has_unnumbered_events(Key.VOTE.of(vote.id))
    is_counted = has_count and not lacks_entries
    line = {
        "vote": vote.id,
        # The verification code of the rule.
        "code": vote.code,
        "rule": json.loads(vote.rule.canonical()),
        "people": _list_people(vote.rule),
        "roll": {unit.id: unit.name for unit in tx.rolls.of_vote(vote.id)},
        "opened": vote.root,  # the record's size and root hash at that time, as "SIZE:ROOT"
        "state": "open" if lacks_entries else vote.state.value,
        "words": _list_reasons(tx, entries),
    }
    # The witness has the size and root hash that were published with the result.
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

    The exported rule contains only salted hashes of names, and the salts let others check these hashes. A
    veil marks a text that contains a name, and its `over` says which text: the question, or one option. An
    erased name has no salt.
    """
    return {veil.over: {"names": rule.names_under(veil.over), "salt": veil.salt} for veil in rule.veils}


def _list_reasons(tx: Transaction, entries: Iterable[Entry]) -> dict[str, object]:
    """Returns the texts that the entries refer to by hash, with their salts. Erased texts are left out.

    They are reasons, and the letters from which the secretariat entered ballots. These “quotes” are stored
    outside the record, so that they can be erased.
    """
    payloads = [json.loads(entry.canonical)["payload"] for entry in entries if entry.canonical]
    quotes = tx.record.quotes(
        str(payload[name]) for payload in payloads for name in ("reason", "letter") if name in payload
    )
    return {digest: {"salt": quote.salt, "words": quote.text} for digest, quote in quotes.items()}


def _describe_count(tx: Transaction, vote: Vote) -> dict[str, object]:
    """Returns the numbers that a recount needs, as further fields of the vote's line."""
    figures = vote_figures.find_shown_figures(tx, vote)  # None if members may not see them
    # What the count depends on besides the ballots: how many units were present, and any random draw.
    circumstances = vote_figures.find_circumstances(tx, vote)
    count: dict[str, object] = {
        "cast": tx.ballots.count_turnout(vote.id).cast,
        "present": circumstances.present,
    }
    if figures and vote.rule.secrecy is not Secrecy.OPEN:
        count["choices"] = dict(vote_figures.count_choices(tx, vote))
    if isinstance(figures, Contest):  # a vote between options, and not a motion
        count["winners"] = figures.count.winners
    if circumstances.draw_numbers and not awaits_random_draw(vote):
        # The numbers that seed the random draw are strings, because they are too large for many JSON parsers.
        count["lot"] = [str(number) for number in circumstances.draw_numbers]
    return count


def _find_counted_ballots(entries: Iterable[Entry]) -> Mapping[str, tuple[Entry, str]]:
    """Returns the entry and the choice of the ballot that counts for each unit.

    An organisation votes through its delegate or their stand-in, the alternate. The delegate's last ballot
    counts, or the alternate's if the delegate has not voted. A recusal cancels the unit's earlier ballots.
    """
    latest: dict[tuple[str, bool], tuple[Entry, str]] = {}  # the key is (unit, by_delegate)
    for entry in entries:
        payload = json.loads(entry.canonical)["payload"] if entry.canonical else {}
        if entry.kind in BALLOT_ENTRY_KINDS:
            by_delegate = payload.get("rank") != Rank.ALTERNATE
            latest[payload["unit"], by_delegate] = entry, payload["choice"]
        elif entry.kind == "unit-recused":
            latest = {
                (unit, by_delegate): ballot
                for (unit, by_delegate), ballot in latest.items()
                if unit != payload["unit"]
            }
    # True sorts after False, so the delegate's ballot overwrites the alternate's.
    return {unit: latest[unit, by_delegate] for unit, by_delegate in sorted(latest)}
