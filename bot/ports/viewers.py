"""Says on whose behalf a transaction reads, which decides the private groups whose content it gets.

The store leaves the content of all other private groups out of every query, so that it seems not to exist. A
transaction that reads a group's content without naming a viewer raises `NoViewer`, even in a community
without private groups. So every test finds a viewer that was forgotten.
"""

from dataclasses import dataclass
from enum import Enum, auto


@dataclass(frozen=True, slots=True)
class MemberViewer:
    """Sees the common content, and that of the private groups to which the member belongs."""

    member_id: int


@dataclass(frozen=True, slots=True)
class ChannelViewer:
    """Sees the common content, and that of the group to which the channel is linked.

    A member's private chat with Plenary sees that member's groups.
    """

    conversation_id: int


class FixedViewer(Enum):
    COMMON = auto()
    """Sees no private group. It is for visitors, tokens, webhooks, and documents for all members."""
    EVERYTHING = auto()
    """Sees all private groups. It is for work that must miss nothing, and shows or copies no text."""


COMMON = FixedViewer.COMMON
EVERYTHING = FixedViewer.EVERYTHING

type Viewer = MemberViewer | ChannelViewer | FixedViewer


@dataclass(frozen=True, slots=True)
class Hidden:
    """What a viewer does not see. It is false if they see everything."""

    group_ids: tuple[int, ...] = ()
    """The sorted ids of the private groups whose content is hidden."""
    except_vote_ids: tuple[int, ...] = ()
    """The open votes of these groups that the viewer still reads, because they are on the voter list."""

    def __bool__(self) -> bool:
        return bool(self.group_ids)


NOTHING_HIDDEN = Hidden()


class NoViewer(RuntimeError):
    """A transaction has tried to read a group's content without naming a viewer. That is a bug."""
