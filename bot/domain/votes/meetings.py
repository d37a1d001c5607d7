"""Votes of a meeting: how they move with it, and what they mean for its minutes."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bot.domain.meetings.meetings import Meeting, Move
from bot.domain.meetings.minutes import Minutes, MinutesState
from bot.domain.votes.votes import UNOPENED_STATES, Result, Vote, VoteState


def move_with_meeting(vote: Vote, move: Move) -> Vote:
    """The vote after its meeting has moved: an opening with the meeting moves too."""
    if vote.opens_at is None or vote.state not in UNOPENED_STATES:
        return vote
    return replace(vote, opens_at=vote.opens_at + move.shift, closes_at=vote.closes_at + move.shift)


def ends_too_early(vote: Vote, meeting: Meeting) -> bool:
    """Whether an open vote of the meeting closes before the meeting begins."""
    return vote.state is VoteState.OPEN and vote.closes_at <= meeting.starts_at


def find_minutes_state(minutes: Minutes, results: Iterable[Result | None]) -> MinutesState:
    """The state of a note. `results` are those of its last call and later motions, None for an open one."""
    if minutes.number is not None:
        return MinutesState.PUBLISHED
    last = Result.VOID
    for result in results:
        if result is None:
            return MinutesState.CIRCULATED
        last = result
    is_agreed = last in (Result.AGREED, Result.PASSED) and minutes.latest.overturns not in minutes.calls[-1:]
    return MinutesState.AGREED if is_agreed else MinutesState.DRAFT
