#!/usr/bin/env python3
"""Checks an export of Plenary's record, without Plenary and without a network.

    python3 verify.py FOLDER                        a folder or a ZIP, as downloaded
    python3 verify.py FOLDER --root 1834:3f2a…      the root in a vote's message: was anything changed since?
    python3 verify.py FOLDER --key 9c41…            the key in the same message: is it this community's?
    python3 verify.py FOLDER --receipt 3NP5-P4NY-E5MJ        is my vote in it?
    python3 verify.py receipt.json                  a receipt by itself

It needs Python 3.11 or newer and nothing else. It shares no code with Plenary: it is written from the rules
(docs/rules.md, docs/counting.md) and the description of the files (docs/record.md). The exit code is 0 if
everything is correct, 1 if something is wrong, and 2 if the path is not an export.
"""

from __future__ import annotations

import argparse
import csv
import hashlib
import io
import json
import sys
import zipfile
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from fractions import Fraction
from functools import partial
from pathlib import Path
from typing import Any

Json = dict[str, Any]

# ------------------------------------------------------------------------------------------------------------
# Counting: from ballots to a result
# ------------------------------------------------------------------------------------------------------------

Places = list[list[str]]
"""Options, the most preferred first; those in one place are equal."""
Choices = Mapping[str, int]
"""How many made each choice."""
Ballots = list[tuple[Places, list[str], int]]
"""Of each different ballot its places, the options it has no opinion on, and how many say so."""
Above = Callable[[str, str], bool]
"""Whether the first of two options stands above the second."""
Pile = list[tuple[Places, int, Fraction]]
"""Ballots that a candidate holds: what they say, how many there are, what each is worth now."""


@dataclass
class Outcome:
    """What ballots come to."""

    result: str
    words: str
    winners: list[str] = field(default_factory=list)
    places: Places = field(default_factory=list)


def decide(
    rule: Json,
    choices: Choices,
    eligible: int,
    present: int,
    lot: Sequence[str],
    without: Sequence[str] = (),
    kept: Sequence[str] = (),
) -> Outcome:
    """What the choices come to, `without` some candidates. The `kept` ones have won before, and win again."""
    cast, abstain = sum(choices.values()), choices.get("abstain", 0)
    options = [option["key"] for option in rule["options"] if option["key"] not in without]
    seats = rule.get("seats", 1)
    if rule["kind"] == "motion":
        found = Outcome("", "{yes} for, {no} against, {abstain} abstained".format_map(Counter(choices)))
    else:
        ballots = [(only(places, options), unsure, n) for places, unsure, n in read_ballots(choices)]
        winners, places = elect(rule["kind"], ballots, options, seats, lot, kept)
        found = Outcome("", f"first: {', '.join(winners) or 'nobody'}", winners, places)
    found.words += f"; {cast} of {eligible} voted"
    if rule.get("straw"):
        found.result = "polled"
    elif not quorum_met(rule["quorum"], eligible, cast, cast - abstain, present):
        found.result = "no-quorum"
    elif rule["kind"] == "motion":
        found.result = motion(rule, choices.get("yes", 0), choices.get("no", 0), cast, eligible, present)
    elif cast == abstain:
        found.result = "not-passed"
    else:
        found.result = "decided" if len(found.winners) == min(seats, len(options)) else "tied"
    return found


def reaches(share: Json, part: int, whole: int) -> bool:
    """Whether a part is "at least", or "more than", a share of the whole."""
    needed = Fraction(share["of"]) * whole
    return part >= needed if share["at_least"] else part > needed


def quorum_met(quorum: Json, eligible: int, cast: int, decided: int, present: int) -> bool:
    """Whether enough voted, said yes or no, or were present."""
    counted = {"decided": decided, "present": present}.get(quorum["of"], cast)
    if quorum["of"] == "none":
        return True
    return reaches(quorum["share"], counted, eligible) if quorum["share"] else counted >= quorum["number"]


def motion(rule: Json, yes: int, no: int, cast: int, eligible: int, present: int) -> str:
    """Yes or no: the threshold with its further conditions, then the tie that a chair may break."""
    threshold, against = rule["threshold"], rule["threshold"]["at_most_against"]
    base = {"decided": yes + no, "cast": cast, "present": present, "eligible": eligible}[threshold["base"]]
    able = (
        yes + no > 0
        and yes >= threshold["minimum_for"]
        and not (threshold["veto"] and no)
        and not (threshold["unanimous"] and yes != base)
        and (against is None or no <= Fraction(against["of"]) * eligible)
    )
    if able and base and reaches(threshold["share"], yes, base):
        return "passed"
    simple = threshold["share"] == {"at_least": False, "of": "1/2"} and threshold["base"] == "decided"
    return "tied" if able and rule["tie_break"] and simple and yes == no else "not-passed"


def read_ballots(choices: Choices) -> Ballots:
    """Ballots as they are written: "c>a=b?d" puts c first, then a and b as equals; no opinion on d."""
    said = [
        (*choice.partition("?")[::2], number) for choice, number in choices.items() if choice != "abstain"
    ]
    return [([p.split("=") for p in order.split(">")], without.split("="), n) for order, without, n in said]


def only(places: Places, options: Sequence[str]) -> Places:
    """The places with only these options. Later preferences move up."""
    return [some for place in places if (some := [one for one in place if one in options])]


def elect(
    kind: str, ballots: Ballots, options: list[str], seats: int, lot: Sequence[str], kept: Sequence[str] = ()
) -> tuple[list[str], Places]:
    """The winners in order, and all options in places."""
    if kind in ("stv", "stv-scottish", "irv"):
        return transferable(ballots, options, seats, kind, drawn(lot, options), kept)
    is_above = pairs(ballots, options) if kind == "schulze" else scores(ballots, options, kind)
    rest = [one for one in options if one not in kept]
    above = {one: sum(is_above(other, one) for other in kept) for one in kept}
    above |= {one: len(kept) + sum(is_above(other, one) for other in rest) for one in rest}
    places = [[one for one in options if above[one] == number] for number in sorted(set(above.values()))]
    winners: list[str] = []
    for place in places:
        if len(winners) + len(place) > seats:
            break  # a tie for the last seats
        winners += place
    return winners, places


def scores(ballots: Ballots, options: list[str], kind: str) -> Above:
    """Plurality gives a vote to the option in the first place, approval to every option in any."""
    votes = dict.fromkeys(options, 0)
    for places, _, number in ballots:
        for option in (one for place in (places if kind == "approval" else places[:1]) for one in place):
            votes[option] += number
    return lambda one, other: votes[one] > votes[other]


def pairs(ballots: Ballots, options: list[str]) -> Above:
    """Schulze compares every two options; a path between them is as strong as its weakest win."""
    wins = {(one, other): 0 for one in options for other in options}
    for places, without, number in ballots:
        below = [option for option in options if option not in without]
        for place in places:
            below = [option for option in below if option not in place]
            for one in place:
                for other in below:
                    wins[one, other] += number
    path = {(one, other): won if won > wins[other, one] else 0 for (one, other), won in wins.items()}
    for over in options:
        for one in options:
            for other in options:
                path[one, other] = max(path[one, other], min(path[one, over], path[over, other]))
    return lambda one, other: path[one, other] > path[other, one]


def transferable(
    ballots: Ballots, options: list[str], seats: int, kind: str, lot: list[str], safe: Sequence[str]
) -> tuple[list[str], Places]:
    """STV and IRV: surpluses, and the ballots of who is excluded, go on to the next preferences.

    The `safe` candidates are never excluded, and nobody else takes their seats.
    """
    papers = [(unequal(places) if kind == "stv-scottish" else places, n) for places, _, n in ballots]
    papers = [(places, number) for places, number in papers if places]
    quota = sum(number for _, number in papers) // (seats + 1) + 1
    hopeful, elected, excluded = list(options), list[str](), list[str]()
    piles: dict[str, Pile] = {option: [] for option in options}
    surpluses: dict[str, Pile] = {}
    kept: dict[str, Fraction] = {}  # by those whose pile, or its surplus, has gone on
    stages: list[dict[str, Fraction]] = []

    def give(going: Pile) -> None:
        for places, number, value in going:
            to = next((some for place in places if (some := [o for o in place if o in hopeful])), [])
            for option in to:
                piles[option].append((places, number, value / len(to)))

    def standing(option: str) -> list[Fraction]:
        """The votes now, then before: a tie is settled by the last stage that differs."""
        return [stage[option] for stage in reversed(stages)]

    def highest(some: Iterable[str]) -> list[str]:
        """The highest first; what no stage tells apart is in the order of the lot."""
        return sorted(sorted(some, key=lot.index), key=standing, reverse=True)

    give([(places, number, Fraction(1)) for places, number in papers])
    while True:
        totals = {o: kept.get(o, sum((n * v for _, n, v in piles[o]), Fraction(0))) for o in options}
        stages.append(totals)
        half = sum(totals.values()) / 2
        enough = [o for o in hopeful if (totals[o] > half if kind == "irv" else totals[o] >= quota)]
        free = seats - len({*safe, *elected})
        too_many = highest(o for o in enough if o not in safe)[free:]
        enough = [o for o in enough if o not in too_many]
        vacant = min(seats, len(options)) - len(elected)
        for option in highest(hopeful if len(hopeful) <= vacant else enough):
            elected.append(option)
            hopeful.remove(option)
            if totals[option] > quota:
                surpluses[option] = piles[option]
        if len(elected) == min(seats, len(options)):
            winners = [*safe, *(option for option in elected if option not in safe)]
            return winners, [[option] for option in (*winners, *highest(hopeful), *reversed(excluded))]
        if surpluses:
            option = highest(surpluses)[0]
            share, kept[option] = (totals[option] - quota) / totals[option], Fraction(quota)
            going = [(places, number, value * share) for places, number, value in surpluses.pop(option)]
            if kind == "stv-scottish":  # cut to five decimals
                going = [(places, number, Fraction(int(v * 10**5), 10**5)) for places, number, v in going]
            give(going)
        else:
            option = min(sorted(set(hopeful) - set(safe), key=lot.index), key=standing)
            hopeful.remove(option)
            excluded.append(option)
            kept[option] = Fraction(0)
            give(piles[option])


def unequal(places: Places) -> Places:
    """The preferences before the first equal ones, which the Scottish rules do not know."""
    return places[: next((at for at, place in enumerate(places) if len(place) > 1), len(places))]


def drawn(numbers: Sequence[str], options: list[str]) -> list[str]:
    """The order of a lot by RFC 3797, which these numbers alone make."""
    key, pool, order = "".join(f"{number}./" for number in numbers).encode(), sorted(options), list[str]()
    while pool:
        turn = len(order).to_bytes(2, "big")
        digest = hashlib.md5(turn + key + turn, usedforsecurity=False).digest()
        order.append(pool.pop(int.from_bytes(digest, "big") % len(pool)))
    return order


def seated(places: Places, seats: int, cap: int, units: Json, held: Json) -> list[str]:
    """Fills seats from the top, passing over whoever's organisation has its cap; a tie for them stops it."""
    taken, elected = Counter(held), list[str]()
    for place in places:
        able = [one for one in place if not cap or taken[units[one]] < cap]
        after = taken + Counter(units[one] for one in able)
        if len(elected) + len(able) > seats or (cap and any(after[units[one]] > cap for one in able)):
            break
        elected, taken = elected + able, after
    return elected


# ------------------------------------------------------------------------------------------------------------
# Hashes and signatures
# ------------------------------------------------------------------------------------------------------------


def sha256(said: bytes | str) -> str:
    """The hash in hexadecimal."""
    return hashlib.sha256(said.encode() if isinstance(said, str) else said).hexdigest()


def leaf_of(entry: str) -> str:
    """What an entry hashes to (RFC 6962)."""
    return sha256(b"\0" + entry.encode())


def node_of(left: str, right: str) -> str:
    """What two parts of the tree hash to together."""
    return sha256(b"\1" + bytes.fromhex(left + right))


def split(size: int) -> int:
    """How many leaves of a tree are on its left side: the largest power of two below its size."""
    return 1 << (size - 1).bit_length() - 1


def canonical(value: object) -> str:
    """JSON with sorted keys and no blanks: the same text for the same value."""
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


P, ORDER = 2**255 - 19, 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, -1, P) % P
Point = tuple[int, int, int, int]


def is_signed(key: bytes, said: bytes, signature: bytes) -> bool:
    """Whether a signature is the key's: Ed25519, RFC 8032, 5.1.7."""
    public, r, s = point(key), point(signature[:32]), int.from_bytes(signature[32:], "little")
    base = point((4 * pow(5, -1, P) % P).to_bytes(32, "little"))
    if len(key) != 32 or len(signature) != 64 or not (base and public and r) or s >= ORDER:
        return False
    digest = int.from_bytes(hashlib.sha512(signature[:32] + key + said).digest(), "little") % ORDER
    (x, y, z, _), (u, v, w, _) = times(s, base), add(r, times(digest, public))
    return (x * w - u * z) % P == 0 == (y * w - v * z) % P


def point(written: bytes) -> Point | None:
    """The point that 32 bytes name (RFC 8032, 5.1.3); none where they name none."""
    y = int.from_bytes(written, "little")
    odd, y = y >> 255, y & (1 << 255) - 1
    square = (y * y - 1) * pow(D * y * y + 1, -1, P) % P
    x = pow(square, (P + 3) // 8, P)
    x = x if x * x % P == square else x * pow(2, (P - 1) // 4, P) % P
    if y >= P or x * x % P != square or (odd and x == 0):
        return None
    x = x if x & 1 == odd else P - x
    return x, y, 1, x * y % P


def add(p: Point, q: Point) -> Point:
    """The sum of two points of the curve (RFC 8032, 5.1.4)."""
    a, b = (p[1] - p[0]) * (q[1] - q[0]), (p[1] + p[0]) * (q[1] + q[0])
    c, d = 2 * p[3] * q[3] * D, 2 * p[2] * q[2]
    e, f, g, h = b - a, d - c, d + c, b + a
    return e * f % P, g * h % P, f * g % P, e * h % P


def times(number: int, p: Point) -> Point:
    """A point added to itself so many times."""
    total: Point = (0, 1, 1, 0)
    while number:
        total = add(total, p) if number & 1 else total
        p, number = add(p, p), number >> 1
    return total


# ------------------------------------------------------------------------------------------------------------
# The record: its entries, their tree, what was erased
# ------------------------------------------------------------------------------------------------------------

BALLOTS = ("ballot-cast", "ballot-recorded")


class Record:
    """`log.jsonl`, and all that is wrong with an export."""

    def __init__(self, size: int, text: str) -> None:
        self.size = size
        self.wrong: list[str] = []
        self.entries: dict[int, Json] = {}
        self.leaves: dict[int, Json] = {}
        """entries of which only the hash is shown"""
        self.hashes: dict[tuple[int, int], str] = {}
        """over parts of the tree, by their first entry and their size"""
        following = 0
        for line in text.splitlines():
            first, count = self._read(line)
            if first > following:
                self.wrong.append(f"The part of the record before entry {first} is missing.")
            elif first < following:
                self.wrong.append(f"Entry {first} appears twice or is out of order.")
            following = max(following, first + count)
        if following != size:
            self.wrong.append(f"The record has {following} entries, not {size} as signed.")

    def _read(self, line: str) -> tuple[int, int]:
        """Keeps what a line says; the first entry it stands for, and for how many."""
        said: Json = json.loads(line)
        if "node" in said:
            self.hashes[said["first"], said["size"]] = said["node"]
            return said["first"], said["size"]
        number: int = said.get("entry", said)["number"]
        self.hashes.setdefault((number, 1), said["leaf"])
        if "entry" not in said:
            self.leaves[number] = said
            return number, 1
        self.entries.setdefault(number, said["entry"])
        if (
            leaf_of(line.removeprefix('{"entry":').removesuffix(f',"leaf":"{said["leaf"]}"}}'))
            != said["leaf"]
        ):
            self.wrong.append(f"Entry {number} was changed: it does not match its hash.")
        return number, 1

    def root(self, first: int, size: int) -> str:
        """The hash over so many entries; raises LookupError where too little of them is shown."""
        if size < 2 or (first, size) in self.hashes:
            return self.hashes[first, size]
        left = split(size)
        found = node_of(self.root(first, left), self.root(first + left, size - left))
        return self.hashes.setdefault((first, size), found)

    def check_root(self, shown: str, where: str) -> None:
        """Compares "SIZE:ROOT" with the tree as it was at that size."""
        size, _, root = shown.partition(":")
        try:
            found = self.root(0, int(size)) if int(size) else sha256(b"")
        except LookupError:
            found = "not shown in this export"
        if found != root:
            self.wrong.append(
                f"The first {size} entries do not match the root {root} {where}. Their root is {found}."
            )

    def about(self, subject: str) -> list[Json]:
        """The whole entries about something, in order."""
        return [entry for _, entry in sorted(self.entries.items()) if entry["subject"] == subject]

    def erased(self) -> set[int]:
        """The entries of which a later one says that they were erased."""
        found: set[int] = set()
        for entry in (one for one in self.entries.values() if one["kind"] == "entries-erased"):
            for part in filter(None, entry["payload"]["entries"].split(",")):
                first, _, last = part.partition("-")
                found.update(range(int(first), min(int(last or first) + 1, entry["number"])))
        return found


# ------------------------------------------------------------------------------------------------------------
# One vote
# ------------------------------------------------------------------------------------------------------------


class Vote:
    """A line of `votes.jsonl`, held against the record. What is wrong is added to that."""

    def __init__(self, record: Record, told: Json) -> None:
        self.record, self.told, self.rule = record, told, told["rule"]
        self.name, self.subject = f"Vote {told['vote']}", f"vote:{told['vote']}"
        self.entries = record.about(self.subject)
        self.hidden = [leaf for leaf in record.leaves.values() if leaf["subject"] == self.subject]
        self.counted = "result" in told and self.rule["kind"] != "consensus"
        self.is_told = self.counted and self.rule["secrecy"] == "open"
        self.counting: dict[str, Json] = {}
        """of each unit the ballot that counts"""
        self.found = [told.get("result", told["state"])]
        self._check()
        steps = {"open": "opened by Plenary", "final": "made final by Plenary"}
        self.found += [steps[said["step"]] for said in self.payloads("routine-step")]

    def refuse(self, problem: str) -> None:
        """Notes what is wrong."""
        self.record.wrong.append(f"{self.name}: {problem}.")

    def payloads(self, kind: str) -> list[Json]:
        """What the record says of a kind of event."""
        return [entry["payload"] for entry in self.entries if entry["kind"] == kind]

    def _check(self) -> None:
        for when in ("opened", "closed"):
            if when in self.told:
                self.record.check_root(self.told[when], f"that was shown when {self.name.lower()} {when}")
        opened = next(iter(self.payloads("vote-opened")), {})
        if opened:
            self._check_frozen(opened)
        elif any(leaf["kind"] == "vote-opened" for leaf in self.hidden):
            self.found.append("its rules were erased from the record and can no longer be verified")
        else:
            self.refuse("the record does not show that it opened")
        if set(self.told["roll"]) != set(self.rule["units"]):
            self.refuse("the voter list is not the one that was frozen when it opened")
        for digest, quote in self.told["words"].items():
            if sha256(f"{quote['salt']}:{quote['words']}") != digest:
                self.refuse("the text of a reason was changed")
        if "result" in self.told:
            self._check_result(opened)

    def _check_frozen(self, opened: Json) -> None:
        code = sha256(opened["rule"]).upper()
        if opened["rule"] != canonical(self.rule):
            self.refuse("its question, options or rules have changed since it opened")
        if not f"{code[:4]}-{code[4:8]}-{code[8:12]}" == opened["code"] == self.told["code"]:
            self.refuse("its verification code does not match its rules")
        if opened.get("roll") not in (None, sha256(canonical(self.told["roll"]))):
            self.refuse("the names on the voter list have changed since it opened")
        digests = {"question": self.rule["question"], **{o["key"]: o["names"] for o in self.rule["options"]}}
        for over, person in self.told["people"].items():
            if not person["salt"]:
                self.found.append("the name of a candidate was erased")
            elif sha256(f"{person['salt']}:{canonical(person['names'])}") != digests.get(over):
                self.refuse("a candidate has changed since it opened")

    def _check_result(self, opened: Json) -> None:
        """The published result is the last that the record tells, and what the ballots give."""
        results = [entry["payload"]["result"] for entry in self.entries if "result" in entry["payload"]]
        if self.payloads("put-to-vote"):
            results.append("put-to-vote")
        if results[-1:] != [self.told["result"]]:
            self.refuse("its result does not match the record")
        if not self.counted:
            objecting = {said["unit"]: True for said in self.payloads("objected")}
            for entry in self.entries:
                if entry["kind"] in ("objected", "objection-withdrawn"):
                    objecting[entry["payload"]["unit"]] = entry["kind"] == "objected"
            if (self.told["result"] == "agreed") is any(objecting.values()):
                self.refuse("its result does not follow from the objections")
            return
        choices = self.told.get("choices")
        if self.is_told:
            self.counting = self._ballots(opened.get("closes"))
            choices = dict(Counter(entry["payload"]["choice"] for entry in self.counting.values()))
        self._check_close(choices, next(iter(self.payloads("vote-closed")), {}))
        if choices is None:
            self.found.append("too few secret ballots were cast for the count to be shown")
        elif self.told["result"] == "tied" and "lot" in opened:
            self.found.append("a random draw is pending, so it was not recounted")
        else:
            self._recount(choices, opened)

    def _ballots(self, closes: str | None) -> dict[str, Json]:
        """The last ballot of each unit; an alternate's only where the delegate has not voted."""
        stands: dict[tuple[str, bool], Json] = {}
        for entry in self.entries:
            said = entry["payload"]
            if entry["kind"] in BALLOTS:
                if said["unit"] not in self.rule["units"]:
                    self.refuse(
                        f"entry {entry['number']} is a ballot for {said['unit']}, who was "
                        "not eligible to vote"
                    )
                at = datetime(1970, 1, 1, tzinfo=UTC) + timedelta(microseconds=entry["at"])
                if closes and at >= datetime.fromisoformat(closes):
                    self.refuse(f"entry {entry['number']} is a ballot that was cast after voting closed")
                stands[said["unit"], said.get("rank") != "alternate"] = entry
            elif entry["kind"] == "unit-recused":
                stands = {place: other for place, other in stands.items() if place[0] != said["unit"]}
            elif entry["kind"] in ("vote-extended", "vote-shortened"):
                closes = said["closes"]
        return {unit: stands[unit, by_delegate] for unit, by_delegate in sorted(stands)}

    def _check_close(self, choices: Mapping[str, int] | None, closed: Json) -> None:
        """What is published is what the record held of the count when the vote closed."""
        cast = self.told["cast"] if choices is None else sum(choices.values())
        if not cast == self.told["cast"] == closed.get("cast", cast):
            self.refuse(f"{cast} ballots are shown, but {closed.get('cast', self.told['cast'])} were counted")
        elif choices is not None and closed.get("choices") not in (None, sha256(canonical(choices))):
            self.refuse("the ballots are not those that were counted when it closed")
        if closed.get("present", self.told["present"]) != self.told["present"]:
            self.refuse("the number present does not match the number recorded when it closed")
        ballots = sum(entry["kind"] in BALLOTS for entry in (*self.entries, *self.hidden))
        if ballots < cast or ballots != closed.get("ballots", ballots):
            self.refuse(f"{closed.get('ballots', cast)} ballots were recorded, but {ballots} are shown")

    def _recount(self, choices: Mapping[str, int], opened: Json) -> None:
        recused, lot = {said["unit"] for said in self.payloads("unit-recused")}, self.told.get("lot", [])
        eligible = len(self.rule["units"]) - len(recused)
        found = self._follow_withdrawals(
            partial(decide, self.rule, choices, eligible, self.told["present"], lot)
        )
        self.found.append(found.words)
        if lot and opened.get("lot") not in (None, sha256(f"{self.told['code']}:{lot[0]}")):
            self.refuse("its random draw did not use the number committed to when it opened")
        if any(said.get("number", lot[-1]) != lot[-1] for said in self.payloads("vote-lot-drawn")):
            self.refuse("its random draw did not use the number that the chair entered")
        if found.result != self.told["result"] and not (
            found.result == "tied" and self.payloads("vote-tie-broken")
        ):
            self.refuse(f"the ballots give “{found.result}”, not “{self.told['result']}” ({found.words})")
        elif found.winners != self.told.get("winners", []):
            self.refuse(f"the ballots elect {found.winners}, not {self.told.get('winners', [])}")

    def _follow_withdrawals(self, count: Callable[[list[str], list[str]], Outcome]) -> Outcome:
        """Counts again after each withdrawal, and checks the seats against the count of their time."""
        without: list[str] = []
        found = count(without, [])
        for entry in self.entries:
            kind, said = entry["kind"], entry["payload"]
            if kind in ("candidates-struck", "vote-recounted"):
                without += said["without"].split(",")
                announced = found.winners if kind == "vote-recounted" else []
                found = count(without, [one for one in announced if one not in without])
            elif kind == "seats-filled":
                self._check_seats(said, found.places, "recount" if without else "ranking")
        if without:
            self.found.append(f"counted without {', '.join(without)}")
        return found

    def _check_seats(self, said: Json, places: Places, rule: str) -> None:
        if said.get("rule", rule) != rule:
            self.refuse(f"the seats should be filled by “{rule}”, not by “{said['rule']}”")
        units, held = (dict(p.split("=") for p in said[of].split(",") if p) for of in ("units", "held"))
        passed = [*said["gone"].split(","), *said.get("seated", "").split(",")]
        staying = [[one for one in place if one not in passed] for place in places]
        numbers = {unit: int(number) for unit, number in held.items()}
        elected = seated(staying, said["seats"], self.rule.get("cap", 0), units, numbers)
        if ",".join(elected) != said["elected"]:
            self.refuse(f"the seats go to {elected}, not to {said['elected']}")


# ------------------------------------------------------------------------------------------------------------
# Tables and receipts
# ------------------------------------------------------------------------------------------------------------


def ballot_rows(vote: Vote) -> Iterator[list[str]]:
    """What `ballots.csv` says of a vote: each unit's ballot; of a secret one the receipts alone."""
    number = str(vote.told["vote"])
    for unit in vote.rule["units"] if vote.is_told else ():
        entry = vote.counting.get(unit)
        said = (
            (entry["payload"]["choice"], str(entry["number"]), receipt_of(entry)) if entry else ("", "", "")
        )
        yield [number, unit, vote.told["roll"].get(unit, ""), *said]
    for leaf in vote.hidden:
        if "receipt" in leaf:
            yield [number, "", "", "", str(leaf["number"]), leaf["receipt"]]


def vote_row(vote: Vote) -> list[str]:
    """What `votes.csv` says of a vote."""
    told = vote.told
    asked = told["people"].get("question", {}).get("names", vote.rule["question"])
    question = asked[0][1] if isinstance(asked, list) and asked else ""
    figures = [str(len(told["roll"])), str(told.get("cast", "")), ">".join(told.get("winners", []))]
    return [str(told["vote"]), question, told["state"], told.get("result", ""), *figures]


def is_table(content: bytes, rows: Iterable[list[str]]) -> bool:
    """Whether a table says this. Before what a spreadsheet takes for a formula stands an apostrophe."""
    shown = list(csv.reader(io.StringIO(content.decode(), newline="")))[1:]
    return [[c.removeprefix("'") for c in row] for row in shown] == [
        [c.removeprefix("'") for c in row] for row in rows
    ]


def receipt_of(entry: Json) -> str:
    """The code that a voter was given: 52 bits of the entry's nonce, and a sign that shows slips."""
    number, digits = int(entry["nonce"][:13], 16), list[int]()
    for _ in range(11):
        number, digit = divmod(number, 31)
        digits.insert(0, digit)
    total = sum(place * digit for place, digit in enumerate(digits, 1))
    digits.append(next(last for last in range(31) if (total + 12 * last) % 31 == 0))
    code = "".join("23456789ABCDEFGHJKMNPQRSTUVWXYZ"[digit] for digit in digits)
    return f"{code[:4]}-{code[4:8]}-{code[8:]}"


def find(code: str, record: Record) -> str:
    """The ballot that has a receipt."""
    for number, entry in record.entries.items():
        if entry["kind"] in BALLOTS and receipt_of(entry) == code.upper():
            said = entry["payload"]
            return f"Receipt {code}: entry {number}, {entry['subject']}, {said['unit']}: {said['choice']}."
    for number, leaf in record.leaves.items():
        if leaf.get("receipt") == code.upper():
            return f"Receipt {code}: entry {number}, {leaf['subject']}. The ballot is secret."
    record.wrong.append(f"No ballot in this export has the receipt {code}.")
    return ""


def leads_to(receipt: Json) -> str:
    """The root to which a receipt leads by itself: from its entry up the tree."""

    def over(number: int, size: int, beside: Sequence[str]) -> str:
        if size == 1:
            return leaf_of(receipt["entry"])
        left = split(size)
        if number < left:
            return node_of(over(number, left, beside[:-1]), beside[-1])
        return node_of(beside[-1], over(number - left, size - left, beside[:-1]))

    return over(json.loads(receipt["entry"])["number"], receipt["size"], receipt["proof"])


# ------------------------------------------------------------------------------------------------------------
# The whole
# ------------------------------------------------------------------------------------------------------------


def check(files: Mapping[str, bytes], roots: Iterable[str] = (), key: str = "") -> tuple[Record, list[Vote]]:
    """Checks everything about an export; what is wrong stands in the record."""
    manifest: Json = json.loads(files["record.json"])
    record = Record(manifest["size"], files["log.jsonl"].decode())
    signature = bytes.fromhex(files["record.sig"].decode())
    if not is_signed(bytes.fromhex(manifest["key"]), files["record.json"], signature):
        record.wrong.append("The signature does not match the key in record.json.")
    if not manifest["key"].startswith(key.replace(" ", "").lower()):
        record.wrong.append("The export is signed with a different key from the one you provided.")
    for name, digest in manifest["files"].items():
        if sha256(files[name]) != digest:
            record.wrong.append(f"{name} is not the file that was signed.")
    record.check_root(f"{manifest['size']}:{manifest['root']}", "that was signed")
    for root in roots:
        record.check_root(root, "that you provided")
    votes = [Vote(record, json.loads(line)) for line in files["votes.jsonl"].decode().splitlines()]
    told = {vote.subject for vote in votes if vote.is_told}
    for number in sorted(record.leaves.keys() - record.erased()):
        if "receipt" not in record.leaves[number] or record.leaves[number]["subject"] in told:
            record.wrong.append(
                f"Entry {number} is missing, and the record does not show that it was erased."
            )
    if not is_table(files["ballots.csv"], (row for vote in votes for row in ballot_rows(vote))):
        record.wrong.append("ballots.csv does not match the record.")
    if not is_table(files["votes.csv"], map(vote_row, votes)):
        record.wrong.append("votes.csv does not match the record.")
    return record, votes


def read(path: Path) -> dict[str, bytes]:
    """The files of a folder or a ZIP."""
    if path.is_dir():
        return {file.name: file.read_bytes() for file in path.iterdir() if file.is_file()}
    with zipfile.ZipFile(path) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def report(given: argparse.Namespace) -> tuple[list[str], list[str]]:
    """What was found, and what is wrong."""
    if given.path.suffix == ".json":
        receipt: Json = json.loads(given.path.read_bytes())
        wrong = (
            []
            if leads_to(receipt) == receipt["root"]
            else ["The receipt's proof does not lead to the root that it states."]
        )
        root = f"{receipt['size']}:{receipt['root']}"
        return [str(receipt["entry"]), f"This entry is in the record with the root {root}."], wrong
    files = read(given.path)
    record, votes = check(files, given.root, given.key)
    found = [f"{vote.name}: {'; '.join(map(str, vote.found))}." for vote in votes]
    found += [find(code, record) for code in given.receipt]
    if erased := sorted(record.erased() & record.leaves.keys()):
        found.append(f"The record shows that these entries were erased: {', '.join(map(str, erased))}.")
    manifest: Json = json.loads(files["record.json"])
    found.append(f"Root {manifest['size']}:{manifest['root']}, key {manifest['key']}.")
    return found, record.wrong


def main(arguments: Sequence[str] | None = None) -> int:
    """Checks what the command line names, and says what it found."""
    parser = argparse.ArgumentParser(
        description="Verifies an export of Plenary's voting record, or a receipt."
    )
    parser.add_argument("path", type=Path, help="a folder, a ZIP, or a receipt (.json)")
    parser.add_argument(
        "--root", action="append", default=[], help="SIZE:ROOT, from the link in a vote's message"
    )
    parser.add_argument("--key", default="", help="the key from the same link, or its first characters")
    parser.add_argument("--receipt", action="append", default=[], help="the receipt code of a ballot")
    given = parser.parse_args(arguments)
    try:
        found, wrong = report(given)
    except (OSError, LookupError, ValueError, TypeError, AttributeError, zipfile.BadZipFile) as error:
        print(f"REFUSED: {given.path} cannot be read as an export: {error!r}", file=sys.stderr)
        return 2
    verdict = (
        ["REFUSED:", *wrong]
        if wrong
        else ["ACCEPTED: the record is complete, and the results match the ballots."]
    )
    print("\n".join([*filter(None, found), *verdict]))
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
