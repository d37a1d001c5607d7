"""What loading a list would change. The preview shows it, and loading carries it out."""

from __future__ import annotations

from dataclasses import dataclass, field

from bot.domain.community import OrganisationRow
from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Rank
from bot.domain.people.list_lines import Problems
from bot.domain.people.people import Member


@dataclass(eq=False, slots=True)
class Entry:
    """One person, however many lines name them."""

    name: str
    mail: str
    organisation: str
    """empty in a community of people, and for somebody who is not confirmed"""
    language: str = ""
    member: Member | None = None
    """None for somebody new"""
    rank: Rank | None = None
    """the rank that they would get"""
    places: dict[tuple[str, Role], None] = field(default_factory=dict)
    """the groups, by name, and the roles that they would get there"""

    @property
    def is_unconfirmed(self) -> bool:
        return self.member is not None and self.member.organisation_id is None

    @property
    def label(self) -> str:
        return f"{self.name} ({self.mail})" if self.mail else self.name


@dataclass(frozen=True, slots=True)
class SimilarName:
    """A name on the list that is nearly another one."""

    name: str
    other: str
    answer: str
    """`other`, `NEW`, or empty if nobody has answered yet"""
    labels: tuple[str, str]
    """both names, with the addresses of people"""


@dataclass(slots=True)
class Plan:
    organisations: list[OrganisationRow] = field(default_factory=list)
    """the new ones"""
    known: int = 0
    """how many organisations are registered already"""
    ended: list[str] = field(default_factory=list)
    """organisations whose membership has ended"""
    without_delegate: list[str] = field(default_factory=list)
    people: dict[Entry, None] = field(default_factory=dict)
    """everybody who is not left out"""
    groups: dict[str, None] = field(default_factory=dict)
    """the names of the new ones"""
    similar: list[SimilarName] = field(default_factory=list)
    notes: Problems = field(default_factory=Problems)
    """what is left out, and why"""

    @property
    def new_people(self) -> list[Entry]:
        return [entry for entry in self.people if entry.member is None]

    @property
    def open_questions(self) -> list[SimilarName]:
        return [similar for similar in self.similar if not similar.answer]

    def count_places(self) -> int:
        return sum(len(entry.places) for entry in self.people)
