"""The changes that importing a list would make. The preview shows them, and the import applies them.

Dictionaries whose values are None serve as ordered sets.
"""

from dataclasses import dataclass, field

from bot.domain.community import OrganisationRow
from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Rank
from bot.domain.people.list_lines import ProblemCollector
from bot.domain.people.people import Member


@dataclass(eq=False, slots=True)
class PlannedPerson:
    """One person to import, merged from all the lines that name them."""

    name: str
    mail: str
    organisation: str
    """Empty in a community of people, and for somebody who is not confirmed."""
    language: str = ""
    member: Member | None = None
    """The existing member; None for a new person."""
    rank: Rank | None = None
    """The rank, delegate or alternate, that they would get."""
    places: dict[tuple[str, Role], None] = field(default_factory=dict)
    """The memberships that they would get, as (group name, role)."""
    votes: bool | None = None
    """Whether a club's new member would have a vote. None if no line says."""

    @property
    def is_unconfirmed(self) -> bool:
        return self.member is not None and self.member.organisation_id is None

    @property
    def label(self) -> str:
        return f"{self.name} ({self.mail})" if self.mail else self.name


@dataclass(frozen=True, slots=True)
class SimilarName:
    """A name in the list that is almost the same as `other`, so that the user is asked which is meant."""

    name: str
    other: str
    answer: str
    """The user's answer; "" until they have given one.

    It is the value of `other` if both names mean the same, and "+" (`NEW_NAME`) if `name` is a new one.
    """
    labels: tuple[str, str]
    """Both names for display, with email addresses if they are people."""


@dataclass(slots=True)
class ImportPlan:
    new_organisations: list[OrganisationRow] = field(default_factory=list)
    known_count: int = 0
    """How many of the list's organisations are already registered."""
    ended: list[str] = field(default_factory=list)
    """The names of organisations that are skipped because their membership has ended."""
    without_delegate: list[str] = field(default_factory=list)
    """The names of the list's organisations that need a delegate and would have none."""
    people: dict[PlannedPerson, None] = field(default_factory=dict)
    """Everybody who is not left out, whether new or known."""
    new_groups: dict[str, None] = field(default_factory=dict)
    """The names of the groups to create."""
    similar: list[SimilarName] = field(default_factory=list)
    notes: ProblemCollector = field(default_factory=ProblemCollector)
    """What is left out, and why."""

    @property
    def new_people(self) -> list[PlannedPerson]:
        return [entry for entry in self.people if entry.member is None]

    @property
    def open_questions(self) -> list[SimilarName]:
        return [similar for similar in self.similar if not similar.answer]

    def count_memberships(self) -> int:
        return sum(len(entry.places) for entry in self.people)
