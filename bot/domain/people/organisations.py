"""Organisations, their parents, and claims to work for one (RULES §2).

In a community of people, such as a club, each person's membership is also stored as an `Organisation`.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.people.people import check_name
from bot.domain.refusal import Refusal
from bot.domain.tables import FORMULA_PREFIXES


class UnlistedReason(StrEnum):
    """Why an organisation is not a member of the community."""

    NAMED = "named"
    """A newcomer has named it as theirs, and the secretariat has not added it."""
    ENDED = "ended"
    """Its membership has ended."""


@dataclass(frozen=True, slots=True)
class Organisation:
    """A member of the community: an organisation, or one person's membership."""

    id: int
    name: str
    kind: str
    """The slug of its class (its category of member)."""
    votes: bool
    """Whether it has a vote in the plenary."""
    parent_id: int | None = None
    constituency: str = ""
    """A constituency for elections to which it belongs, in addition to that of its class."""
    unlisted: UnlistedReason | None = None
    """Why it is not a member; None if it is one."""
    former_names: tuple[str, ...] = ()
    person_id: int | None = None
    """In a community of people, the person whose membership this is. It then has their name."""
    vote_ends_at: datetime | None = None
    """The earliest time at which that person loses their vote, if a secretary has removed it."""

    @property
    def is_person(self) -> bool:
        return self.person_id is not None

    @property
    def needs_adding(self) -> bool:
        """Whether the secretariat must add it to the community, with a class.

        That must happen before anybody is confirmed for it.
        """
        return self.unlisted is not None and not self.is_person


HINT_SEPARATOR = " · "
GUEST_HINT = "guest"


@dataclass(frozen=True, slots=True)
class Claim:
    """A member's unconfirmed statement that they work for an organisation."""

    id: int
    member_id: int
    organisation_id: int
    made_at: datetime
    hints: str = ""
    """Details of their account, which prove nothing.

    They are the platform and, if known, the tenant, `GUEST_HINT` and the email domain, joined by
    `HINT_SEPARATOR`.
    """


Organisations = Mapping[int, Organisation]
"""Organisations by id."""


def find_ancestors(organisation_id: int, organisations: Organisations) -> tuple[Organisation, ...]:
    """Returns the organisation itself and then its parents, the topmost last."""
    chain = [organisations[organisation_id]]
    parent_id = chain[-1].parent_id
    while parent_id is not None and parent_id not in {o.id for o in chain}:  # a cycle ends the chain
        chain.append(organisations[parent_id])
        parent_id = chain[-1].parent_id
    return tuple(chain)


def find_subtree(organisation_id: int, organisations: Organisations) -> frozenset[int]:
    """Returns the ids of the organisation and of all below it. People from any of them may act for it."""
    return frozenset(
        candidate_id
        for candidate_id in organisations
        if any(ancestor.id == organisation_id for ancestor in find_ancestors(candidate_id, organisations))
    )


def check_organisation_name(text: str) -> str:
    """Returns the cleaned name, or raises `Refusal` as `check_name` does.

    It also refuses a name that begins like a formula, because these names are exported to spreadsheets.
    """
    name = check_name(text)
    if name.startswith(FORMULA_PREFIXES):
        raise Refusal("This name cannot be used.", remedy="The name must start with a letter or a number.")
    return name
