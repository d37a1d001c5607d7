"""A change to somebody's accounts or address, which waits for their answer (RULES §2)."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

ANSWER_PERIOD = timedelta(days=3)
"""How long a change waits for an answer. Several user-facing texts spell out this duration."""
MAX_LINK_REQUESTS = 3
"""How many fruitless requests to link an account a member gets. After that, linking needs the link code."""


class ChangeKind(StrEnum):
    LINK = "link"
    """Another account says that it is theirs. Without an answer, nothing happens."""
    MERGE = "merge"
    """A secretary proposes to merge their profile with another one."""
    ADDRESS = "address"
    """A secretary proposes a new email address."""
    INVITATION = "invitation"
    """A secretary proposes an invitation, with which a further account can sign in as them."""


class ChangeState(StrEnum):
    OPEN = "open"
    AGREED = "agreed"
    UNANSWERED = "unanswered"
    """The time to answer is over."""
    USED = "used"
    """The invitation has applied, and its code has been entered."""
    DECLINED = "declined"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True)
class AccountChange:
    """The question to one person. A merge of two people who both have an account has one for each."""

    id: int
    kind: ChangeKind
    member_id: int
    """The person who is asked."""
    other_id: int | None
    """The other profile of a link or a merge."""
    address: str
    """The new email address, if any."""
    proposer_id: int | None
    """The secretary who has proposed it. A link has none."""
    made_at: datetime
    due_at: datetime | None
    """When the time to answer ends. It is None until the question has reached the person, or cannot."""
    state: ChangeState
    applied_at: datetime | None

    @property
    def is_open(self) -> bool:
        return self.state is ChangeState.OPEN

    @property
    def is_pending(self) -> bool:
        """Whether it may still apply. An answered merge waits for the other person's answer."""
        return self.applied_at is None and self.state not in (ChangeState.DECLINED, ChangeState.WITHDRAWN)
