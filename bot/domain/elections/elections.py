"""An election of seats: its states and its deadlines."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.community import Names
from bot.domain.profiles import ElectionRules
from bot.domain.votes.votes import UNOPENED_STATES, VoteState

NOMINATING_FOR = timedelta(hours=1)
"""How long people can stand in an election that is held now."""
REOPENED_FOR = timedelta(days=5)
"""Voting period if an election is repeated after a missed quorum."""
RUN_OFF_FOR = timedelta(days=7)
"""Maximum voting period of a run-off."""


class ElectionState(StrEnum):
    NOMINATING = "nominating"
    VOTING = "voting"
    """from the draft of its vote until the result is final"""
    SETTLED = "settled"
    CANCELLED = "cancelled"


UNDER_WAY = (ElectionState.NOMINATING, ElectionState.VOTING)


@dataclass(frozen=True, slots=True)
class Election:
    """An election as stored, with seats and rules as they were when it was called."""

    id: int
    group_id: int
    seats: tuple[str, ...]
    profile: str
    rules: ElectionRules
    question: Names
    caller_id: int
    called_at: datetime
    closes_at: datetime
    """when nominations close, exclusive"""
    state: ElectionState
    meeting_id: int | None = None
    settled_at: datetime | None = None
    office: str | None = None
    """the name of a club's office. Its vote does not wait for the start of a meeting"""
    item_id: int | None = None
    """the item of the meeting at which it is held. `closes_at` is then only the latest time"""


def is_nominating(election: Election, now: datetime) -> bool:
    """Whether people can be nominated, accept and be seconded."""
    return election.state is ElectionState.NOMINATING and now < election.closes_at


def can_change_candidates(election: Election, votes: Iterable[VoteState]) -> bool:
    """Whether candidates can still leave the ballot or edit their statement; `votes` are the election's."""
    if election.state is ElectionState.VOTING:
        return all(state in UNOPENED_STATES for state in votes)
    return election.state is ElectionState.NOMINATING
