"""The rule of a vote: everything except the ballots that its result depends on.

A rule copies the settings of a `Profile` from the community file, and adds the question, the options and the
voters. It is frozen when the vote opens. Members can verify that by its `code`, a hash of its JSON, so the
JSON of an existing rule must never change. A person's name can still be erased, because a `Veil` is hashed in
its place.
"""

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


QUESTION_KEY = "question"
"""The question's key in the JSON, and in `Veil.over`."""


@dataclass(frozen=True, slots=True)
class Veil:
    """A salted digest that is hashed instead of a person's name, so that the name can be erased later.

    Only the votes of elections have veils. The candidates' names are in the options, or in the question if it
    is a yes-or-no vote on one candidate.
    """

    over: str
    """The key of the option that contains the name, or `QUESTION_KEY`."""
    digest: str
    salt: str
    """Empty once the name is erased."""


@dataclass(frozen=True, slots=True)
class Rule:
    question: Names
    options: tuple[Option, ...]
    kind: Kind
    body: str
    """Who votes: the value of a `Body`."""
    quorum: Quorum
    threshold: Threshold
    secrecy: Secrecy
    profile: str
    """The slug of the profile that it was drafted from."""
    tie_break: bool
    """Whether the chair decides a tie."""
    endorses: bool
    units: tuple[str, ...] = ()
    """The ids of the voters on its roll, such as "o12" for an organisation. Empty until the vote opens."""
    seats: int = 1
    """How many options win."""
    straw: bool = False
    """Whether it is a straw poll, which decides nothing."""
    challenge: timedelta = timedelta(0)
    """How long the result can be challenged."""
    certified: bool = False
    """Whether the result is final only once the secretariat has certified it."""
    early_close: bool = False
    """Whether the vote can be closed early when everybody has voted."""
    recorded: bool = False
    """Whether the secretariat can enter the ballots that organisations send in writing."""
    recusal: bool = True
    """Whether voters can recuse themselves because of a conflict of interest."""
    subject: str = ""
    """The version to endorse, such as "output:3:2" or "mandate:training:1"."""
    withdraws: bool = False
    """Whether the vote ends an endorsement instead of giving one."""
    expires: str = ""
    """The last day of the endorsement as an ISO date, or ""."""
    cap: int = 0
    """The maximum number of elected seats per organisation, or 0 for no limit."""
    veils: tuple[Veil, ...] = ()
    people: bool = False
    """Whether the community's members are people, as in a club, and not organisations."""
    roll: Roll = Roll.SIGNED_UP
    """Which members may vote, if it is a vote of the plenary."""
    closes_when_all_voted: bool = False
    room_minutes: int = 0
    """How many minutes the vote must be open before a club's meeting can close it early.

    It is 0 if the meeting cannot close the vote early.
    """
    entered_in_room: bool = False
    """Whether a secretary can enter the ballots of present members while a club's meeting runs."""

    @property
    def last_day(self) -> date | None:
        """The last day of the endorsement, if one is set."""
        return date.fromisoformat(self.expires) if self.expires else None

    def canonical(self) -> str:
        """Returns the rule as canonical JSON for the log and the hash.

        Each veiled text is replaced by its digest.
        """
        data = self._json_fields()
        data.pop("veils", None)
        digests = {veil.over: veil.digest for veil in self.veils}
        data[QUESTION_KEY] = digests.get(QUESTION_KEY, data[QUESTION_KEY])
        for option in data["options"]:
            option["names"] = digests.get(option["key"], option["names"])
        return canonical_json(data)

    def to_json(self) -> str:
        """Returns the rule as JSON with all names, as it is stored."""
        return canonical_json(self._json_fields())

    def _json_fields(self) -> dict[str, Any]:
        """Returns the fields to serialise.

        Optional fields are left out if they have their default, so that the codes of older rules stay valid.
        """
        omitted = {name for name, default in _OPTIONAL_FIELDS.items() if getattr(self, name) == default}
        return {name: _to_json_value(getattr(self, name)) for name in self.__slots__ if name not in omitted}

    def with_veils(self, salts: Mapping[str, str]) -> Rule:
        """Returns the rule with a veil for each key in `salts`: an option's key, or `QUESTION_KEY`."""
        veils = (
            Veil(key, hash_salted(salt, canonical_json(self.names_under(key))), salt)
            for key, salt in salts.items()
        )
        return replace(self, veils=tuple(veils))

    def names_under(self, key: str) -> Names:
        """Returns the texts that a veil with this key covers: those of an option, or of the question."""
        names = {QUESTION_KEY: self.question, **{option.key: option.names for option in self.options}}
        return names[key]

    def without_name(self, key: str, replacement: Names) -> Rule:
        """Returns the rule with a veiled text replaced and its salt deleted.

        The rule's code stays the same.
        """
        veils = (replace(veil, salt="") if veil.over == key else veil for veil in self.veils)
        options = (replace(o, names=replacement) if o.key == key else o for o in self.options)
        question = replacement if key == QUESTION_KEY else self.question
        return replace(self, question=question, options=tuple(options), veils=tuple(veils))

    def for_new_draft(self) -> Rule:
        """Returns the rule without the parts that are added when a vote opens."""
        return replace(self, units=(), veils=(), room_minutes=0, entered_in_room=False)

    @property
    def shows_tally(self) -> bool:
        """Whether the counts are shown while the vote is open.

        Only non-secret straw polls show them. Otherwise a growing tally of few ballots would reveal who chose
        what.
        """
        return self.straw and self.secrecy is Secrecy.OPEN

    @property
    def personal(self) -> bool:
        """Whether people vote for themselves, not for an organisation or a seat."""
        return self.people or self.body == Body.PERSONS

    def searchable_text(self, *, people: bool) -> str:
        """Returns the question and the options in all languages, for the search index.

        The options are left out for a motion or a consensus call. They are also left out if the argument
        `people` says that they are people's names. That argument is unrelated to the field `people`.
        """
        options = () if people or self.kind in (Kind.MOTION, Kind.CONSENSUS) else self.options
        names = (*self.question, *(name for option in options for name in option.names))
        return "\n".join(text for _, text in names)

    @property
    def is_choice_of_two(self) -> bool:
        """Whether a club ranks two options for one seat.

        The first choice then determines the whole ranking.
        """
        # Instant-runoff and single transferable vote, which use rankings, are the kinds that may need a draw.
        is_irv_or_stv = self.kind.may_need_draw
        return bool(self.people) and is_irv_or_stv and len(self.options) == 2 and self.seats == 1

    def option(self, key: str) -> Option:
        """Returns the option with this key. Raises LookupError if there is none."""
        for option in self.options:
            if option.key == key:
                return option
        raise LookupError(f"no option {key}")

    def code(self) -> str:
        """Returns a short code from the rule's hash, which is shown with the ballot and with the result."""
        digest = hash_text(self.canonical()).upper()
        return f"{digest[:4]}-{digest[4:8]}-{digest[8:12]}"


_OPTIONAL_FIELDS = {f.name: f.default for f in fields(Rule) if f.default is not MISSING and f.name != "units"}
"""The fields that a stored rule may lack, with their defaults."""


def draft_rule(profile: Profile, question: Names, options: tuple[Option, ...], seats: int = 0) -> Rule:
    """Returns the rule for a question under a profile, without voters.

    `seats` overrides the profile's, unless 0.
    """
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
    """Returns a draft's rule, updated to follow its profile.

    The rule is updated if the profile's `roll` or `closes_when_all_voted` has changed since the drafting.

    In that case the rule also takes the profile's current settings for certification and challenges.
    """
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
    """Whether a secretary can enter ballots in the room, for a vote that opens now.

    It becomes `Rule.entered_in_room`.
    """
    is_club_vote = rule.people and rule.body == Body.PLENARY and rule.kind is not Kind.CONSENSUS
    return profile.entered_in_room and is_club_vote and rule.secrecy is Secrecy.OPEN and not rule.recorded


def _to_json_value(value: object) -> Any:  # noqa: ANN401 - JSON has no narrower type
    match value:
        case Option() | Quorum() | Threshold() | Share() | Veil():
            return {name: _to_json_value(getattr(value, name)) for name in value.__slots__}
        case timedelta():
            return value // timedelta(seconds=1)
        case Fraction():
            return f"{value.numerator}/{value.denominator}"
        case tuple() | list():
            return [_to_json_value(item) for item in value]
        case _:
            return value


def read_rule(stored: str) -> Rule:
    """Parses the JSON that `Rule.to_json` has written."""
    data = json.loads(stored)
    threshold = data["threshold"]
    optional = {name: data[name] for name in _OPTIONAL_FIELDS if name in data}
    if "challenge" in optional:
        optional["challenge"] = timedelta(seconds=optional["challenge"])
    if "roll" in optional:
        optional["roll"] = Roll(optional["roll"])
    if "veils" in optional:
        optional["veils"] = tuple(Veil(**veil) for veil in optional["veils"])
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
        **optional,
    )


def write_quorum(quorum: Quorum) -> dict[str, Any]:
    return dict(_to_json_value(quorum))


def read_quorum(data: dict[str, Any]) -> Quorum:
    return Quorum(QuorumOf(data["of"]), _read_optional_share(data["share"]), data["number"])


def _read_optional_share(data: dict[str, Any] | None) -> Share | None:
    return _read_share(data) if data else None


def _read_share(data: dict[str, Any]) -> Share:
    return Share(Fraction(data["of"]), data["at_least"])


def takes_proxies(rule: Rule | Profile) -> bool:
    """Whether this is a club's vote of those present. A ballot with an alternate's rank is then by proxy."""
    is_for_room = rule.roll is Roll.PRESENT and rule.people and rule.body == Body.PLENARY
    return is_for_room and rule.kind is not Kind.CONSENSUS
