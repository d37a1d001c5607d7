"""Organisations, their parents, and claims to work for one (RULES §2)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.people.people import check_name
from bot.domain.refusal import Refusal
from bot.domain.tables import FORMULA


class Unlisted(StrEnum):
    """Why an organisation is not a member of the community."""

    NAMED = "named"
    """a newcomer has named it, and the secretariat has not added it"""
    ENDED = "ended"


@dataclass(frozen=True, slots=True)
class Organisation:
    """A member of the community: an organisation, or one person. `votes` is for the plenary."""

    id: int
    name: str
    kind: str
    votes: bool
    parent_id: int | None = None
    constituency: str = ""
    unlisted: Unlisted | None = None
    former_names: tuple[str, ...] = ()
    person_id: int | None = None
    """the person whose own membership it is, in a community of people. It has their name"""

    @property
    def is_person(self) -> bool:
        return self.person_id is not None

    @property
    def needs_adding(self) -> bool:
        """Whether the secretariat must give it a class and put it on the list before anybody is confirmed."""
        return self.unlisted is not None and not self.is_person


HINTS_APART = " · "
GUEST = "guest"


@dataclass(frozen=True, slots=True)
class Claim:
    """An unconfirmed claim to work for an organisation. `hints` (tenant, mail domain) prove nothing."""

    id: int
    member_id: int
    organisation_id: int
    made_at: datetime
    hints: str = ""
    """the platform and, if known, the tenant, GUEST and the mail domain, joined by HINTS_APART"""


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


def check_organisation_name(words: str) -> str:
    """The same for an organisation, whose name also goes into spreadsheets."""
    name = check_name(words)
    if name.startswith(FORMULA):
        raise Refusal("This name cannot be used.", remedy="The name must start with a letter or a number.")
    return name
