"""How votes and meetings affect each other: rescheduling, and the votes that agree the minutes."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bot.domain.meetings.meetings import Meeting, MeetingMove
from bot.domain.meetings.minutes import Minutes, MinutesState
from bot.domain.votes.votes import UNOPENED_STATES, Result, Vote, VoteState


def move_with_meeting(vote: Vote, move: MeetingMove) -> Vote:
    """Returns the vote after its meeting has moved.

    Its opening and deadline move too, if it has an opening time and has not opened yet.
    """
    if vote.opens_at is None or vote.state not in UNOPENED_STATES:
        return vote
    return replace(vote, opens_at=vote.opens_at + move.shift, closes_at=vote.closes_at + move.shift)


def ends_too_early(vote: Vote, meeting: Meeting) -> bool:
    """Whether an open vote of the meeting closes before the meeting begins."""
    return vote.state is VoteState.OPEN and vote.closes_at <= meeting.starts_at


def find_minutes_state(minutes: Minutes, results: Iterable[Result | None]) -> MinutesState:
    """Returns the state of the minutes.

    `results` are those of their last consensus call and of the motions that followed it, with None for a vote
    that is still open.
    """
    if minutes.number is not None:
        return MinutesState.PUBLISHED
    last_result = Result.VOID
    for result in results:
        if result is None:
            return MinutesState.CIRCULATED
        last_result = result
    # An agreement is void if the minutes were corrected after the last call.
    is_agreed = (
        last_result in (Result.AGREED, Result.PASSED)
        and minutes.latest.overturned_call_id not in minutes.calls[-1:]
    )
    return MinutesState.AGREED if is_agreed else MinutesState.DRAFT
