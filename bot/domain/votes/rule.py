"""The rule of a vote: everything except ballots that a result depends on, frozen at the opening."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import MISSING, dataclass, fields, replace
from datetime import date, timedelta
from fractions import Fraction
from typing import Any

from bot.domain.community import Names, read_names
from bot.domain.profiles import Base, Body, Kind, Profile, Quorum, QuorumOf, Roll, Secrecy, Share, Threshold
from bot.domain.spelling import canonical_json, hash_salted, hash_text


@dataclass(frozen=True, slots=True)
class Option:
    """An option of a vote. Counting uses `key`, members read `names`."""

    key: str
    names: Names


QUESTION = "question"


@dataclass(frozen=True, slots=True)
class Veil:
    """A salted digest that is hashed instead of a person's name, so that the name can be erased later."""

    over: str
    """key of the option that contains the name, or `QUESTION`"""
    digest: str
    salt: str


@dataclass(frozen=True, slots=True)
class Rule:
    question: Names
    options: tuple[Option, ...]
    kind: Kind
    body: str
    quorum: Quorum
    threshold: Threshold
    secrecy: Secrecy
    profile: str
    tie_break: bool
    endorses: bool
    units: tuple[str, ...] = ()
    seats: int = 1
    straw: bool = False
    challenge: timedelta = timedelta(0)
    certified: bool = False
    early_close: bool = False
    recorded: bool = False
    recusal: bool = True
    subject: str = ""
    """the version to endorse ("output:3:2", "mandate:training:1")"""
    withdraws: bool = False
    """whether the vote ends an endorsement instead of giving one"""
    expires: str = ""
    """last day of the endorsement, as an ISO date"""
    cap: int = 0
    """maximum number of elected seats per organisation; 0 means no limit"""
    veils: tuple[Veil, ...] = ()
    people: bool = False
    """whether the members on its roll are people, and not organisations"""
    roll: Roll = Roll.SIGNED_UP
    closes_when_all_voted: bool = False
    room_minutes: int = 0
    """after how many minutes a club's meeting can end the vote; 0 if it cannot"""
    entered_in_room: bool = False
    """whether a secretary can enter the ballots of present members while a club's meeting runs"""

    @property
    def last_day(self) -> date | None:
        """The last day of the endorsement, if one is set."""
        return date.fromisoformat(self.expires) if self.expires else None

    def canonical(self) -> str:
        """The rule as canonical JSON for the log and the hash, with digests instead of veiled names."""
        fields, veiled = self._json_fields(), {veil.over: veil.digest for veil in self.veils}
        fields.pop("veils", None)
        fields[QUESTION] = veiled.get(QUESTION, fields[QUESTION])
        for option in fields["options"]:
            option["names"] = veiled.get(option["key"], option["names"])
        return canonical_json(fields)

    def to_json(self) -> str:
        """The rule as JSON with all names, as it is stored."""
        return canonical_json(self._json_fields())

    def _json_fields(self) -> dict[str, Any]:
        """The fields to serialise. Newer fields are left out at their default, to keep older codes valid."""
        unsaid = {name for name, usual in _LATER.items() if getattr(self, name) == usual}
        return {name: _convert_value(getattr(self, name)) for name in self.__slots__ if name not in unsaid}

    def with_veils(self, salts: Mapping[str, str]) -> Rule:
        """Adds a veil to the question or the options that have a salt in `salts`."""
        veils = (
            Veil(o, hash_salted(salt, canonical_json(self.names_under(o))), salt) for o, salt in salts.items()
        )
        return replace(self, veils=tuple(veils))

    def names_under(self, over: str) -> Names:
        """The names that a veil hides or could hide."""
        names = {QUESTION: self.question, **{option.key: option.names for option in self.options}}
        return names[over]

    def without_name(self, over: str, instead: Names) -> Rule:
        """Replaces a veiled name and deletes its salt. The rule's code stays the same."""
        veils = (replace(veil, salt="") if veil.over == over else veil for veil in self.veils)
        options = (replace(o, names=instead) if o.key == over else o for o in self.options)
        question = instead if over == QUESTION else self.question
        return replace(self, question=question, options=tuple(options), veils=tuple(veils))

    def for_new_draft(self) -> Rule:
        """The rule for a new draft, without the parts that are added at its opening."""
        return replace(self, units=(), veils=(), room_minutes=0, entered_in_room=False)

    @property
    def shows_tally(self) -> bool:
        """Only open straw polls do. Otherwise a growing tally of few ballots would reveal who chose what."""
        return self.straw and self.secrecy is Secrecy.OPEN

    @property
    def personal(self) -> bool:
        """Whether people vote for themselves, not for an organisation or a seat."""
        return self.people or self.body == Body.PERSONS

    def searchable_text(self, *, people: bool) -> str:
        """Question and options in all languages, for searching; names of people only with `people`."""
        told = () if people or self.kind in (Kind.MOTION, Kind.CONSENSUS) else self.options
        names = (*self.question, *(name for option in told for name in option.names))
        return "\n".join(text for _, text in names)

    @property
    def is_choice_of_two(self) -> bool:
        """Whether a club ranks two options for one place, so that the first choice says everything."""
        return bool(self.people) and self.kind.draws_lots and len(self.options) == 2 and self.seats == 1

    def option(self, key: str) -> Option:
        """The option with this key. Raises LookupError if there is none."""
        for option in self.options:
            if option.key == key:
                return option
        raise LookupError(f"no option {key}")

    def code(self) -> str:
        """A short code from the rule's hash, shown with the ballot and with the result."""
        digest = hash_text(self.canonical()).upper()
        return f"{digest[:4]}-{digest[4:8]}-{digest[8:12]}"


_LATER = {f.name: f.default for f in fields(Rule) if f.default is not MISSING and f.name != "units"}


def draft_rule(profile: Profile, question: Names, options: tuple[Option, ...], seats: int = 0) -> Rule:
    """The rule for a question under a profile, without a roll. `seats` overrides the profile's number."""
    return Rule(
        question,
        options,
        profile.kind,
        profile.body.value,
        profile.quorum,
        profile.threshold,
        profile.secrecy,
        profile.slug,
        profile.tie_break,
        profile.endorses,
        seats=seats or profile.seats,
        straw=profile.straw,
        challenge=profile.challenge,
        certified=profile.certified,
        early_close=profile.early_close,
        recorded=profile.recorded,
        recusal=profile.recusal,
        people=profile.people,
        roll=profile.roll,
        closes_when_all_voted=profile.closes_when_all_voted,
    )


def follow_profile(rule: Rule, profile: Profile) -> Rule:
    """The rule of a draft whose profile has got another roll or close since. It then also ends that way."""
    if (rule.roll, rule.closes_when_all_voted) == (profile.roll, profile.closes_when_all_voted):
        return rule
    return replace(
        rule,
        roll=profile.roll,
        closes_when_all_voted=profile.closes_when_all_voted,
        certified=profile.certified,
        challenge=profile.challenge,
    )


def takes_entered_ballots(rule: Rule, profile: Profile) -> bool:
    """`Rule.entered_in_room` for a vote that opens now."""
    is_club_vote = rule.people and rule.body == Body.PLENARY and rule.kind is not Kind.CONSENSUS
    return profile.entered_in_room and is_club_vote and rule.secrecy is Secrecy.OPEN and not rule.recorded


def _convert_value(value: object) -> Any:  # noqa: ANN401 - JSON has no narrower type
    match value:
        case Option() | Quorum() | Threshold() | Share() | Veil():
            return {name: _convert_value(getattr(value, name)) for name in value.__slots__}
        case timedelta():
            return value // timedelta(seconds=1)
        case Fraction():
            return f"{value.numerator}/{value.denominator}"
        case tuple() | list():
            return [_convert_value(item) for item in value]
        case _:
            return value


def read_rule(stored: str) -> Rule:
    data = json.loads(stored)
    threshold = data["threshold"]
    later = {name: data[name] for name in _LATER if name in data}
    if "challenge" in later:
        later["challenge"] = timedelta(seconds=later["challenge"])
    if "roll" in later:
        later["roll"] = Roll(later["roll"])
    if "veils" in later:
        later["veils"] = tuple(Veil(**veil) for veil in later["veils"])
    return Rule(
        question=read_names(data["question"]),
        options=tuple(Option(o["key"], read_names(o["names"])) for o in data["options"]),
        kind=Kind(data["kind"]),
        body=data["body"],
        quorum=read_quorum(data["quorum"]),
        threshold=Threshold(
            _read_share(threshold["share"]),
            Base(threshold["base"]),
            threshold["unanimous"],
            _read_optional_share(threshold["at_most_against"]),
            threshold["minimum_for"],
            threshold["veto"],
        ),
        secrecy=Secrecy(data["secrecy"]),
        profile=data["profile"],
        tie_break=data["tie_break"],
        endorses=data["endorses"],
        units=tuple(data["units"]),
        **later,
    )


def write_quorum(quorum: Quorum) -> dict[str, Any]:
    return dict(_convert_value(quorum))


def read_quorum(data: dict[str, Any]) -> Quorum:
    return Quorum(QuorumOf(data["of"]), _read_optional_share(data["share"]), data["number"])


def _read_optional_share(data: dict[str, Any] | None) -> Share | None:
    return _read_share(data) if data else None


def _read_share(data: dict[str, Any]) -> Share:
    return Share(Fraction(data["of"]), data["at_least"])
