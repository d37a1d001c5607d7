"""Groups, their members and roles, and finding a group by name."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from difflib import get_close_matches
from enum import StrEnum

from bot.domain.community import GroupEntry, GroupKind, Names, choose_name
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text


class Role(StrEnum):
    LEAD = "lead"
    COLEAD = "co-lead"
    FOCAL_POINT = "focal-point"
    REPRESENTATIVE = "representative"
    OBSERVER = "observer"
    GUEST = "guest"


LEADING = frozenset({Role.LEAD, Role.COLEAD})
IN_CHARGE = LEADING | {Role.FOCAL_POINT}
"""Roles that need a successor and a hand-over."""
WITHOUT_VOTE = frozenset({Role.OBSERVER, Role.GUEST})
"""Roles whose holders do not vote in their group, even as delegates."""


class GroupState(StrEnum):
    PROPOSED = "proposed"
    APPROVED = "approved"
    ACTIVE = "active"
    UNDER_REVIEW = "under-review"
    EXTENDED = "extended"
    DORMANT = "dormant"
    CLOSING = "closing"
    """decided to close, waits for its last open vote"""
    COMPLETING = "completing"
    """decided to complete, waits for its last open vote"""
    COMPLETED = "completed"
    CLOSED = "closed"


JOINABLE = frozenset({GroupKind.WORKING, GroupKind.INFORMATION})
"""Kinds that people can join and that can end. The others last as long as the community."""
ACTIVE_STATES = frozenset(
    {GroupState.APPROVED, GroupState.ACTIVE, GroupState.UNDER_REVIEW, GroupState.EXTENDED}
)
WINDING_UP = frozenset({GroupState.CLOSING, GroupState.COMPLETING})
OVER = frozenset({GroupState.COMPLETED, GroupState.CLOSED})
ENDED_STATES = WINDING_UP | OVER


@dataclass(frozen=True, slots=True)
class GroupStep:
    state: GroupState
    at: datetime
    member_id: int | None = None
    """None if it happened automatically"""
    decision: str = ""
    reason: str = ""
    report: str = ""
    """the final report, or the outcome of a review"""


@dataclass(frozen=True, slots=True)
class Group:
    """A group of the running community, named by the community's file or by a proposal."""

    id: int
    entry: GroupEntry
    state: GroupState
    founded_at: datetime
    """when it was first loaded or approved; before that, when it was proposed"""

    @property
    def kind(self) -> GroupKind:
        return self.entry.kind

    @property
    def slug(self) -> str:
        return self.entry.slug

    @property
    def names(self) -> Names:
        return self.entry.names

    def name_in(self, language: str) -> str:
        return choose_name(self.names, language)

    def purpose_in(self, language: str) -> str:
        """Empty if the group has no purpose of its own."""
        return choose_name(self.entry.purpose, language) if self.entry.purpose else ""

    def title_in(self, language: str) -> str:
        """The name at the beginning of a line: “The global meeting”."""
        name = self.name_in(language)
        return name[:1].upper() + name[1:]


def can_be_joined(group: Group) -> bool:
    return group.kind in JOINABLE and group.state in ACTIVE_STATES


def can_be_amended(group: Group) -> bool:
    return group.kind is GroupKind.WORKING and group.state not in ENDED_STATES


def can_have_outputs(group: Group) -> bool:
    return group.kind is not GroupKind.PLENARY and group.state in ACTIVE_STATES


def require_active(group: Group, language: str) -> None:
    name = group.name_in(language)
    if group.state in WINDING_UP:
        raise Refusal(
            "{group} is closing and no longer accepts new members or votes.",
            group=name,
            remedy="Open votes will continue until their deadlines. After that, the group will be closed.",
        )
    if group.state in ENDED_STATES:
        raise Refusal("{group} is closed.", group=name).offer("See groups", "groups")
    if group.state is GroupState.PROPOSED:
        raise Refusal(
            "{group} is still awaiting approval.",
            group=name,
            remedy="You can join once the secretariat has approved the group.",
        )
    if group.state not in ACTIVE_STATES:
        raise Refusal(
            "{group} is dormant.", group=name, remedy="A new update from a member will reactivate the group."
        )


MOST_LINKS = 5


@dataclass(frozen=True, slots=True)
class GroupLink:
    """A link that the leads keep for their group, such as its shared folder."""

    title: str
    url: str


MOST_NAME_WORDS = 20
"""Maximum number of words in a group's name."""


@dataclass(frozen=True, slots=True)
class Match:
    """The result of a search for a group: one, several to choose from, or similar names."""

    group: Group | None
    taken: int
    """number of words that belong to the name"""
    several: tuple[Group, ...] = ()
    nearest: tuple[Group, ...] = ()


def find_group(words: Sequence[str], groups: Iterable[Group]) -> Match:
    """Finds the group whose slug, name, alias or abbreviation the `words` begin with."""
    spelled = {fold_text(name): group for group in groups for name in group.entry.list_names()}
    by_name = {name.replace(" ", ""): group for name, group in spelled.items()} | spelled
    folded_words = [fold_text(word) for word in words]
    for length in range(min(len(words), MOST_NAME_WORDS), 0, -1):
        named = by_name.get(fold_text(" ".join(words[:length])))
        if named:
            return Match(named, length)
    if not folded_words or not folded_words[0]:
        return Match(None, 0)
    return _find_inexact(folded_words[0], by_name)


def _find_inexact(word: str, by_name: dict[str, Group]) -> Match:
    starts = {g.id: g for name, g in by_name.items() if name.startswith(word)}
    if len(word) == 1:
        return Match(None, 0, nearest=tuple(starts.values()))
    if len(starts) == 1:
        return Match(next(iter(starts.values())), 1)
    if starts:
        return Match(None, 1, several=tuple(starts.values()))
    close = {by_name[name].id: by_name[name] for name in get_close_matches(word, by_name, 5)}
    return Match(None, 0, nearest=tuple(close.values()))
