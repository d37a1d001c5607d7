"""Members, their identities, organisations, claims and delegations (RULES §2)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, time
from enum import Enum, StrEnum

from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import clean_text, fold_text, is_printable
from bot.domain.tables import FORMULA


class Platform(StrEnum):
    SLACK = "slack"
    TEAMS = "teams"
    WEB = "web"


OFFICES = ("chair", "secretary")
"""Roles in the whole community, not in a group (RULES §2)."""


@dataclass(frozen=True, slots=True)
class IdentityKey:
    """An account on a platform. `tenant` is the person's home, not that of the channel where they write."""

    platform: Platform
    tenant: str
    user: str


class Rank(StrEnum):
    """Whose ballot it is. The delegate's counts; the alternate's is a reserve."""

    DELEGATE = "delegate"
    ALTERNATE = "alternate"


class Unlisted(StrEnum):
    """Why an organisation is not a member of the community."""

    NAMED = "named"
    """a newcomer has named it, and the secretariat has not added it"""
    ENDED = "ended"


@dataclass(frozen=True, slots=True)
class Organisation:
    """An organisation. `votes` says whether it votes in the plenary."""

    id: int
    name: str
    kind: str
    votes: bool
    parent_id: int | None = None
    constituency: str = ""
    unlisted: Unlisted | None = None
    former_names: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Hours:
    """The hours in which somebody wants messages, in their own zone. The end is not included."""

    start: time = time(8)
    end: time = time(19)
    weekends: bool = True
    """whether messages may come on Saturdays and Sundays"""


@dataclass(frozen=True, slots=True)
class Member:
    """A person. `organisation_id` is None until a claim is confirmed."""

    id: int
    name: str
    language: str
    zone: str
    organisation_id: int | None = None
    mail: str = ""
    hours: Hours = Hours()
    away_until: datetime | None = None
    community_roles: frozenset[str] = frozenset()
    snoozed_until: datetime | None = None
    """no reminders until then"""
    own: frozenset[str] = frozenset()
    """which of name, mail, language and zone were set here, so that platforms do not change them"""
    wants_fewer: bool = False
    """whether they have asked for fewer messages: no news that needs nothing from them"""

    @property
    def is_in_community(self) -> bool:
        """Whether they are confirmed for an organisation, or hold an office of the community."""
        return self.organisation_id is not None or bool(self.community_roles)

    def find_absence_end(self, now: datetime) -> datetime | None:
        """The end of their absence; None if they are not away. Until then their alternates vote."""
        return self.away_until if self.away_until is not None and self.away_until > now else None


class Unreachable(StrEnum):
    """Why messages do not reach somebody. The first four are stored with an account, others worked out."""

    CLOSED = "closed"
    BLOCKED = "blocked"
    BOUNCED = "bounced"
    REFUSED = "refused"
    CUT = "cut"
    """their workspace accepts no messages from us at the moment"""
    UNMAILED = "unmailed"
    """they get mail, and the mail server accepts none at the moment"""
    INVITED = "invited"
    """invited by mail, and they have not come yet"""
    NEW = "new"
    """not invited, and they have not come yet"""
    ADDRESSLESS = "addressless"
    """no mail address is known"""


@dataclass(frozen=True, slots=True)
class Identity:
    id: int
    key: IdentityKey
    member_id: int
    unreachable: Unreachable | None = None


@dataclass(frozen=True, slots=True)
class Claim:
    """An unconfirmed claim to work for an organisation. `hints` (tenant, mail domain) prove nothing."""

    id: int
    member_id: int
    organisation_id: int
    made_at: datetime
    hints: str = ""


@dataclass(frozen=True, slots=True)
class Delegation:
    """A member's mandate to vote for an organisation, in the plenary (`group_id` is None) or in one group."""

    id: int
    organisation_id: int
    member_id: int
    rank: Rank
    group_id: int | None
    since: datetime
    until: datetime | None = None
    reference: str = ""
    awaited: bool = False
    """whether they have no account yet, so that the present holder goes on until they come"""

    @property
    def is_plenary_delegate(self) -> bool:
        return self.group_id is None and self.rank is Rank.DELEGATE


Organisations = Mapping[int, Organisation]


def find_ancestors(organisation_id: int, organisations: Organisations) -> tuple[Organisation, ...]:
    """The organisation and its parents, the topmost last."""
    line = [organisations[organisation_id]]
    while (parent := line[-1].parent_id) is not None and parent not in {o.id for o in line}:
        line.append(organisations[parent])
    return tuple(line)


def find_subtree(organisation_id: int, organisations: Organisations) -> frozenset[int]:
    """The organisation and all below it. People of any of them may act for it."""
    return frozenset(
        o
        for o in organisations
        if any(above.id == organisation_id for above in find_ancestors(o, organisations))
    )


PROFILE = ("name", "mail", "language", "zone")
"""Fields that come from a platform, and that the person or the secretariat can set."""


LONGEST_NAME = 100
"""In code points."""


def find_profile_changes(member: Member, before: Mapping[str, str], now: Mapping[str, str]) -> dict[str, str]:
    """The fields to update from a platform. What somebody or another account has changed stays."""
    return {
        field: value
        for field, value in now.items()
        if value and field not in member.own and getattr(member, field) == before[field] != value
    }


def merge_profiles(gone: Member, kept: Member, *, listed: bool) -> dict[str, str]:
    """The fields that the remaining member takes from the one merged into them. `listed` means that the other
    had no account.

    Fields that somebody set take precedence over guesses, and guesses from an account over guesses from a
    list.
    """
    taken = {}
    for field in PROFILE:
        guessed = field not in kept.own
        better = field in gone.own if not listed else field in gone.own or guessed
        if getattr(gone, field) and (not getattr(kept, field) or (guessed and better)):
            taken[field] = getattr(gone, field)
    return taken


def check_name(words: str) -> str:
    """The name to store. Refuses one that cannot be shown."""
    name = clean_text(words)
    if not fold_text(name) or len(name) > LONGEST_NAME or not is_printable(name):
        raise Refusal(
            "I cannot show this name.",
            remedy=phrase("Write it on one line, in at most {limit} characters.", limit=LONGEST_NAME),
        )
    return name


def check_organisation_name(words: str) -> str:
    """The same for an organisation, whose name also goes into spreadsheets."""
    name = check_name(words)
    if name.startswith(FORMULA):
        raise Refusal("I cannot show this name.", remedy="Begin it with a letter or a digit.")
    return name


class Likeness(Enum):
    """Whether two members are the same person."""

    SAME = "same"
    DOUBTFUL = "doubtful"
    OTHER = "other"


def compare_members(member: Member, listed: Member, *, has_account: bool, said_by: int | None) -> Likeness:
    """Compares two members with the same mail address (RULES §2).

    It identifies a listed person without an account. For everybody else it is only a hint, as it is if a
    workspace of another organisation gives the address. `said_by` is the organisation that owns the
    workspace, if any.
    """
    if listed.organisation_id is None or member.organisation_id not in (None, listed.organisation_id):
        return Likeness.OTHER
    foreign = said_by not in (None, listed.organisation_id)
    return Likeness.DOUBTFUL if has_account or foreign else Likeness.SAME


def are_namesakes(one: Member, other: Member) -> bool:
    """Whether two people of one organisation have the same name, and no different addresses."""
    return fold_text(one.name) == fold_text(other.name) and (
        not (one.mail and other.mail) or fold_text(one.mail) == fold_text(other.mail)
    )
