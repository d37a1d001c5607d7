"""Questions about the minutes of a meeting: their state, their results, and whether these still hold."""

from __future__ import annotations

from bot.domain.elections.elections import Election, ElectionState
from bot.domain.expecting import expect
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Minutes, MinutesState
from bot.domain.votes.history import is_final
from bot.domain.votes.meetings import find_minutes_state
from bot.domain.votes.votes import LIVE_STATES, Result, Vote, VoteState
from bot.facts.meetings import list_votes_held, read_meeting
from bot.ports import Transaction

MOST_ELECTIONS = 100


def find_minutes_of(tx: Transaction, vote: Vote) -> Minutes | None:
    """The minutes that a vote is about: as their consensus call, or as a vote that follows from it."""
    first = vote.id
    while before := tx.vote_history.rerun_of(first):
        first = before
    return tx.minutes.find_by_call(first)


def list_awaited_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes of a meeting that have no result yet. Its minutes wait for them."""
    votes = (v for v in tx.votes.of_meeting(meeting.id) if v.state in (*LIVE_STATES, VoteState.SCHEDULED))
    return [vote for vote in votes if not _is_about_own_minutes(tx, vote)]


def list_minuted_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    return [vote for vote in list_votes_held(tx, meeting) if not _is_about_own_minutes(tx, vote)]


def _is_about_own_minutes(tx: Transaction, vote: Vote) -> bool:
    minutes = find_minutes_of(tx, vote)
    return minutes is not None and minutes.meeting_id == vote.meeting_id


def list_minuted_elections(tx: Transaction, meeting: Meeting) -> list[Election]:
    begun = tx.elections.list_in_state(ElectionState.VOTING, ElectionState.SETTLED, limit=MOST_ELECTIONS)
    return sorted((election for election in begun if election.meeting_id == meeting.id), key=lambda e: e.id)


def list_results(tx: Transaction, meeting: Meeting) -> list[str]:
    """How each vote has ended and who has each seat, in a form that a version keeps for comparison."""
    votes = [f"vote {vote.id}: {vote.result or ''}" for vote in list_minuted_votes(tx, meeting)]
    candidates = (
        c for election in list_minuted_elections(tx, meeting) for c in tx.elections.candidates(election.id)
    )
    return sorted(votes + [f"seat {c.seat}: {c.key}" for c in candidates if c.seat])


def has_changed_result(tx: Transaction, minutes: Minutes) -> bool:
    """Whether a result differs from the latest version. Early versions only have their time to go by."""
    meeting, version = read_meeting(tx, minutes.meeting_id), minutes.latest
    if version.results is not None:
        return version.results != list_results(tx, meeting)
    return any(vote.result and vote.ended_at > version.at for vote in list_minuted_votes(tx, meeting))


def read_minutes_state(tx: Transaction, minutes: Minutes) -> MinutesState:
    """The state of the minutes, by the result of their last consensus call."""
    return find_minutes_state(minutes, map(_find_final_result, list_minutes_calls(tx, minutes)))


def list_minutes_calls(tx: Transaction, minutes: Minutes) -> list[Vote]:
    """The last consensus call about the minutes, followed by the motion made from it and its repetitions."""
    calls: list[Vote] = []
    number = minutes.calls[-1] if minutes.calls else None
    while number is not None:
        vote = expect(tx.votes.get(number))
        calls.append(vote)
        number = tx.vote_history.rerun_as(number)
    return calls


def _find_final_result(vote: Vote) -> Result | None:
    """The final result of a vote; None while it can change."""
    return (vote.result or Result.VOID) if is_final(vote) else None
