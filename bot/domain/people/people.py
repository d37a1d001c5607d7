"""Members, their accounts and profiles, and whether two are the same person (RULES §2)."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import Enum, StrEnum

from bot.domain.people.hours import DEFAULT_HOURS, Hours
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import clean_text, fold_text, is_printable


class Platform(StrEnum):
    SLACK = "slack"
    TEAMS = "teams"
    WEB = "web"


OFFICES = ("chair", "secretary")
"""Roles in the whole community, not in a group (RULES §2)."""
_ADDRESS = re.compile(r"\S@[^\s@]+\.\w")


@dataclass(frozen=True, slots=True)
class IdentityKey:
    """An account on a platform. `tenant` is the person's home, not that of the channel where they write."""

    platform: Platform
    tenant: str
    user: str


@dataclass(frozen=True, slots=True)
class Member:
    """A person. `organisation_id` is None until a claim is confirmed."""

    id: int
    name: str
    language: str
    zone: str
    organisation_id: int | None = None
    mail: str = ""
    hours: Hours = DEFAULT_HOURS
    away_until: datetime | None = None
    community_roles: frozenset[str] = frozenset()
    snoozed_until: datetime | None = None
    """no reminders until then"""
    own: frozenset[str] = frozenset()
    """which of name, mail, language and zone were set here, so that platforms do not change them"""
    wants_fewer: bool = False
    """whether they have asked for fewer messages: no news that needs nothing from them"""
    has_only_seat: bool = False
    """whether they hold a seat, or stand in for one, without being confirmed for an organisation"""
    has_stopped_mail: bool = False
    """whether they get no mail except the links and codes that they ask for"""
    wants_invitations: bool | None = None
    """whether they want calendar invitations. If they have not said, they get them unless they use a chat"""

    @property
    def has_name(self) -> bool:
        """Whether they have a name. Without a chat, a mail address takes its place until they give one."""
        return _ADDRESS.search(self.name) is None

    @property
    def is_in_community(self) -> bool:
        """Whether they are confirmed for an organisation, or hold an office or a seat of the community.

        Only they may read what members write. An office is enough, because the first secretary is named
        before any organisation exists that could confirm them.
        """
        return self.organisation_id is not None or bool(self.community_roles) or self.has_only_seat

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
    STOPPED = "stopped"
    """they have no chat, and have stopped all mails"""
    INVITED = "invited"
    """invited by mail, and they have not come yet"""
    NEW = "new"
    """not invited, and they have not come yet"""
    ADDRESSLESS = "addressless"
    """no mail address is known"""


class Closure(StrEnum):
    """What has become of a closed account."""

    ASKED = "asked"
    """its sign-ins have ended, and the secretaries have to say whether its owner has left"""
    GIVEN_UP = "given-up"
    """its owner stays, and counts as somebody without this account"""


@dataclass(frozen=True, slots=True)
class Identity:
    id: int
    key: IdentityKey
    member_id: int
    unreachable: Unreachable | None = None
    contact: str = ""
    """the messenger's note on how to open a private chat"""
    closure: Closure | None = None

    @property
    def is_in_chat(self) -> bool:
        return self.key.platform is not Platform.WEB

    @property
    def is_closed(self) -> bool:
        return self.unreachable is Unreachable.CLOSED

    @property
    def is_given_up(self) -> bool:
        return self.closure is Closure.GIVEN_UP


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
    """The fields that `kept` takes from `gone` in a merge. `listed` says that `kept` had no account.

    Fields that somebody set come first, then guesses from an account, then guesses from a list.
    """
    taken = {}
    for field in PROFILE:
        is_better = field not in kept.own and (field in gone.own or listed)
        if getattr(gone, field) and (is_better or not getattr(kept, field)):
            taken[field] = getattr(gone, field)
    return taken


def check_name(words: str) -> str:
    """The name to store. Refuses one that cannot be shown."""
    name = clean_text(words)
    if not fold_text(name) or len(name) > LONGEST_NAME or not is_printable(name):
        raise Refusal(
            "This name cannot be used.",
            remedy=phrase(
                "Enter the name on one line, using no more than {limit} characters.", limit=LONGEST_NAME
            ),
        )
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


def have_two_organisations(member: Member, other: Member) -> bool:
    """Whether both are confirmed, but for different organisations."""
    return len({member.organisation_id, other.organisation_id} - {None}) == 2


def are_namesakes(one: Member, other: Member) -> bool:
    """Whether two people of one organisation have the same name, and no different addresses."""
    return fold_text(one.name) == fold_text(other.name) and (
        not (one.mail and other.mail) or fold_text(one.mail) == fold_text(other.mail)
    )
