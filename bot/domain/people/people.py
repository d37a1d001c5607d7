"""Members, their accounts and profiles, and whether two are the same person (RULES §2).

A `Member` is a person, and an `Identity` is one of their accounts on a platform. A member who was imported
from a list may have no account yet. A tenant is a Slack workspace or a Teams tenant.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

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
"""Finds an email address in a text, by the part around its @: “a@example.o” in “ana@example.org”."""


def is_real_name(name: str) -> bool:
    """Whether this is a name, and not an email address that stands in for one."""
    return _ADDRESS.search(name) is None


@dataclass(frozen=True, slots=True)
class IdentityKey:
    """Identifies an account. `tenant` is the account's home, which may differ from that of a channel."""

    platform: Platform
    tenant: str
    user: str


@dataclass(frozen=True, slots=True)
class Member:
    """A person. `organisation_id` is None until it is confirmed that they belong to an organisation."""

    id: int
    name: str
    language: str
    zone: str
    """Their IANA time zone."""
    organisation_id: int | None = None
    mail: str = ""
    hours: Hours = DEFAULT_HOURS
    away_until: datetime | None = None
    community_roles: frozenset[str] = frozenset()
    """Those of `OFFICES` that they hold."""
    snoozed_until: datetime | None = None
    """Their reminders are paused until this time."""
    own: frozenset[str] = frozenset()
    """Those of `PROFILE_FIELDS` that were set in Plenary. A platform's profile does not overwrite them."""
    wants_fewer: bool = False
    """Whether they asked for fewer messages, and so get none that need no action from them."""
    has_only_seat: bool = False
    """Whether they hold a seat, or are its alternate, without being confirmed for an organisation."""
    has_stopped_mail: bool = False
    """Whether they get no email except the links and codes that they request."""
    wants_invitations: bool | None = None
    """Whether they want calendar invitations.

    None means that they have not chosen. They then get invitations only if they use no chat platform.
    """

    @property
    def has_name(self) -> bool:
        """Whether `name` is a real name.

        People without a chat have their email address there until they give one.
        """
        return is_real_name(self.name)

    @property
    def is_in_community(self) -> bool:
        """Whether they are confirmed for an organisation, or hold an office or a seat of the community.

        Only they may read what members write. An office is enough, because the first secretary is named
        before any organisation exists that could confirm them.
        """
        return self.organisation_id is not None or bool(self.community_roles) or self.has_only_seat

    def find_absence_end(self, now: datetime) -> datetime | None:
        """Returns the end of their absence, or None if they are not away.

        Until then their alternates vote.
        """
        return self.away_until if self.away_until is not None and self.away_until > now else None


class UnreachableReason(StrEnum):
    """Why messages do not reach somebody. The first four are stored with an account; the rest are derived."""

    CLOSED = "closed"
    """The platform has closed their account."""
    BLOCKED = "blocked"
    """They have removed or blocked the app."""
    BOUNCED = "bounced"
    """Emails to them bounce."""
    REFUSED = "refused"
    """The chat platform rejects messages to them."""
    DISCONNECTED = "cut"
    """The connection to their workspace is broken, so it currently accepts no messages from Plenary."""
    UNMAILED = "unmailed"
    """They get messages by email, and the email server currently accepts none."""
    STOPPED = "stopped"
    """They have no chat account, and have stopped all emails."""
    INVITED = "invited"
    """They were invited by email, and have no account yet."""
    NEW = "new"
    """They have no account, and were not invited."""
    ADDRESSLESS = "addressless"
    """No email address is known."""


class ClosureState(StrEnum):
    """How an account that its platform has closed was dealt with."""

    ASKED = "asked"
    """Its browser sessions have ended, and the secretaries have to say whether its owner has left."""
    GIVEN_UP = "given-up"
    """Its owner stays in the community, and is treated as not having this account."""


@dataclass(frozen=True, slots=True)
class Identity:
    """One account of a member."""

    id: int
    key: IdentityKey
    member_id: int
    unreachable: UnreachableReason | None = None
    contact: str = ""
    """Details that the platform's messenger needs to open a private chat."""
    closure: ClosureState | None = None

    @property
    def is_in_chat(self) -> bool:
        return self.key.platform is not Platform.WEB

    @property
    def is_closed(self) -> bool:
        return self.unreachable is UnreachableReason.CLOSED

    @property
    def is_given_up(self) -> bool:
        return self.closure is ClosureState.GIVEN_UP


PROFILE_FIELDS = ("name", "mail", "language", "zone")
"""Fields that come from a platform, and that the person or the secretariat can set."""


MAX_NAME_LENGTH = 100
"""In code points."""


def find_profile_changes(
    member: Member, old_profile: Mapping[str, str], new_profile: Mapping[str, str]
) -> dict[str, str]:
    """Returns the fields of a member to update after the profile of one of their accounts has changed.

    A field is left alone if somebody set it in Plenary. It is also left alone if the member's value differs
    from `old_profile`, because it then comes from another account.
    """
    changes = {}
    for field, value in new_profile.items():
        if not value or field in member.own:
            continue
        follows_this_account = getattr(member, field) == old_profile[field]
        if follows_this_account and value != old_profile[field]:
            changes[field] = value
    return changes


def merge_profiles(duplicate: Member, survivor: Member, *, survivor_is_listed: bool) -> dict[str, str]:
    """Returns the fields that `survivor` takes over from `duplicate` when two members are merged.

    A value that somebody set has priority, then one from an account, then one from an imported list.
    `survivor_is_listed` says that `survivor` had no account, and so has its values from a list.
    """
    changes = {}
    for field in PROFILE_FIELDS:
        is_better = field not in survivor.own and (field in duplicate.own or survivor_is_listed)
        if getattr(duplicate, field) and (is_better or not getattr(survivor, field)):
            changes[field] = getattr(duplicate, field)
    return changes


def check_name(text: str) -> str:
    """Returns the cleaned name. Raises `Refusal` if it is empty, too long or not printable."""
    name = clean_text(text)
    if not fold_text(name) or len(name) > MAX_NAME_LENGTH or not is_printable(name):
        raise Refusal(
            "This name cannot be used.",
            remedy=phrase(
                "Enter the name on one line, using no more than {limit} characters.", limit=MAX_NAME_LENGTH
            ),
        )
    return name


def have_two_organisations(member: Member, other: Member) -> bool:
    """Whether both are confirmed, but for different organisations."""
    return len({member.organisation_id, other.organisation_id} - {None}) == 2
