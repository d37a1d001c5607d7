"""Groups, their states and the roles in them, and finding a group by a typed name."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from difflib import get_close_matches
from enum import StrEnum

from bot.domain.community import GroupEntry, GroupKind, Names, choose_name
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text


class Role(StrEnum):
    """A member's role in a group.

    `REPRESENTATIVE` is an ordinary member, who represents their organisation.
    """

    LEAD = "lead"
    COLEAD = "co-lead"
    FOCAL_POINT = "focal-point"
    """The group's contact person, who can also write its report."""
    REPRESENTATIVE = "representative"
    OBSERVER = "observer"
    GUEST = "guest"


LEAD_ROLES = frozenset({Role.LEAD, Role.COLEAD})
OFFICE_ROLES = LEAD_ROLES | {Role.FOCAL_POINT}
"""Roles that need a successor and a hand-over."""
NON_VOTING_ROLES = frozenset({Role.OBSERVER, Role.GUEST})
"""Roles whose holders do not vote in their group, even as delegates."""


class GroupState(StrEnum):
    PROPOSED = "proposed"
    APPROVED = "approved"
    """People can join the group. It becomes `ACTIVE` once it has enough organisations."""
    ACTIVE = "active"
    UNDER_REVIEW = "under-review"
    EXTENDED = "extended"
    """The group's mandate has been extended."""
    DORMANT = "dormant"
    """The group is paused. A new update reactivates it."""
    CLOSING = "closing"
    """The group will be closed once its last open vote has ended."""
    COMPLETING = "completing"
    """The group will be completed once its last open vote has ended."""
    COMPLETED = "completed"
    CLOSED = "closed"


JOINABLE_KINDS = frozenset({GroupKind.WORKING, GroupKind.INFORMATION})
"""The kinds of group that people can join, and that can end.

An information group only shares updates, and holds no votes. The other two kinds, the advisory group and the
plenary, last as long as the community.
"""
ACTIVE_STATES = frozenset(
    {GroupState.APPROVED, GroupState.ACTIVE, GroupState.UNDER_REVIEW, GroupState.EXTENDED}
)
WINDING_UP_STATES = frozenset({GroupState.CLOSING, GroupState.COMPLETING})
FINAL_GROUP_STATES = frozenset({GroupState.COMPLETED, GroupState.CLOSED})
ENDED_STATES = WINDING_UP_STATES | FINAL_GROUP_STATES
PADLOCK = "🔒"


class PrivacyQuestion(StrEnum):
    """The state of the question whether an open group, whose channels are all private, should be private."""

    ASKED = "asked"
    ANSWERED = "answered"


@dataclass(frozen=True, slots=True)
class GroupStep:
    """An entry in a group's history: the state that it took, when, and who decided that."""

    state: GroupState
    at: datetime
    member_id: int | None = None
    """None if it happened automatically."""
    decision: str = ""
    """The decision under which the step was taken, or ""."""
    reason: str = ""
    report: str = ""
    """The final report, or the outcome of a review."""


@dataclass(frozen=True, slots=True)
class Group:
    """A stored group. Its `entry`, with its names and kind, comes from the community file or a proposal."""

    id: int
    entry: GroupEntry
    state: GroupState
    founded_at: datetime
    """When it was first loaded or approved. Until it is approved, when it was proposed."""
    private_since: datetime | None = None
    privacy_question: PrivacyQuestion | None = None

    @property
    def is_private(self) -> bool:
        """Whether only its members read its content. Everybody sees its name, its purpose and its people."""
        return self.private_since is not None

    def was_private_at(self, at: datetime) -> bool:
        return self.private_since is not None and self.private_since < at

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
        """Returns the group's purpose, or "" if it has none of its own."""
        return choose_name(self.entry.purpose, language) if self.entry.purpose else ""

    def title_in(self, language: str) -> str:
        """Returns the name with a capital letter, for the beginning of a line: “The global meeting”."""
        name = self.name_in(language)
        return name[:1].upper() + name[1:]

    def label_in(self, language: str) -> str:
        """Returns the title with a padlock if the group is private, for headings and choices of groups."""
        return f"{PADLOCK} {self.title_in(language)}" if self.is_private else self.title_in(language)


def takes_members(group: Group) -> bool:
    """Whether people can become ordinary members of the group, by joining or by being added."""
    return group.kind in JOINABLE_KINDS and group.state in ACTIVE_STATES


def can_be_joined(group: Group) -> bool:
    """Whether members can join the group by themselves."""
    return takes_members(group) and not group.is_private


def can_be_amended(group: Group) -> bool:
    """Whether the group's mandate can be amended."""
    return group.kind is GroupKind.WORKING and group.state not in ENDED_STATES


def can_have_outputs(group: Group) -> bool:
    return group.kind is not GroupKind.PLENARY and group.state in ACTIVE_STATES


def require_active(group: Group, language: str) -> None:
    """Refuses if the group is not active, with the reason that fits its state."""
    name = group.name_in(language)
    if group.state in WINDING_UP_STATES:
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


MAX_GROUP_LINKS = 5


@dataclass(frozen=True, slots=True)
class GroupLink:
    """A link that the leads keep for their group, such as its shared folder."""

    title: str
    url: str


MAX_GROUP_NAME_WORDS = 20


@dataclass(frozen=True, slots=True)
class GroupMatch:
    """The result of a search for a group: one group, several to choose from, or only suggestions."""

    group: Group | None
    word_count: int
    """How many of the typed words belong to the name."""
    candidates: tuple[Group, ...] = ()
    """The groups whose names begin with the typed word, if there is more than one."""
    suggestions: tuple[Group, ...] = ()
    """Groups with similar names, if none matches."""


def find_group(words: Sequence[str], groups: Iterable[Group]) -> GroupMatch:
    """Finds the group whose slug, name, alias or abbreviation the `words` begin with.

    The longest name wins. Without an exact match, the first word may also be the beginning of a name.
    """
    # `fold_text` removes case, accents and surrounding punctuation.
    by_full_name = {fold_text(name): group for group in groups for name in group.entry.list_names()}
    # A name also matches if it is typed without its spaces.
    by_name = {name.replace(" ", ""): group for name, group in by_full_name.items()} | by_full_name
    folded_words = [fold_text(word) for word in words]
    for length in range(min(len(words), MAX_GROUP_NAME_WORDS), 0, -1):
        named_group = by_name.get(fold_text(" ".join(words[:length])))
        if named_group:
            return GroupMatch(named_group, word_count=length)
    if not folded_words or not folded_words[0]:
        return GroupMatch(group=None, word_count=0)
    return _find_inexact(folded_words[0], by_name)


def _find_inexact(word: str, by_name: dict[str, Group]) -> GroupMatch:
    """Matches the word as the beginning of a name, or else suggests similar names.

    A single character only leads to suggestions.
    """
    prefix_matches = _drop_repeats(group for name, group in by_name.items() if name.startswith(word))
    if len(word) == 1:
        return GroupMatch(group=None, word_count=0, suggestions=prefix_matches)
    if len(prefix_matches) == 1:
        return GroupMatch(prefix_matches[0], word_count=1)
    if prefix_matches:
        return GroupMatch(group=None, word_count=1, candidates=prefix_matches)
    similar = _drop_repeats(by_name[name] for name in get_close_matches(word, by_name, n=5))
    return GroupMatch(group=None, word_count=0, suggestions=similar)


def _drop_repeats(groups: Iterable[Group]) -> tuple[Group, ...]:
    """Returns each group once, although several of its names may have matched."""
    return tuple({group.id: group for group in groups}.values())
