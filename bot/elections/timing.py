"""When nominations close: at a set time, or at the election's item of a meeting."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.domain.elections.elections import Election, ElectionState
from bot.domain.keys import Key
from bot.domain.meetings.agenda import find_latest_end, is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.votes.votes import Vote
from bot.facts.agenda import find_item_time
from bot.facts.elections import find_item_meeting
from bot.facts.hall import MAX_SHOW_OF_HANDS_WINDOW
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def find_close(tx: Transaction, election: Election) -> datetime:
    """When nominations close, as far as that is known now. An agenda can change until its meeting."""
    meeting = find_item_meeting(tx, election)
    if meeting is None:
        return election.closes_at
    return min(election.closes_at, find_item_time(tx, meeting, election.item_id))


def plan_close(tx: Transaction, election: Election) -> None:
    """Sets the timer. For an item it first fires when the meeting begins, and then reads the agenda."""
    meeting = find_item_meeting(tx, election)
    at = meeting.starts_at if meeting and tx.now < meeting.starts_at else find_close(tx, election)
    tx.timers.set(Key.ELECTION.of(election.id, "nominations"), TimerKind.NOMINATIONS_CLOSE, election.id, at)


def list_elections_at_items(tx: Transaction, meeting_id: int) -> list[Election]:
    nominating = tx.elections.list_in_state(ElectionState.NOMINATING, limit=100)
    return [one for one in nominating if one.item_id and one.meeting_id == meeting_id]


def move_nominations(tx: Transaction, meeting: Meeting) -> None:
    """Lets the elections on an agenda follow the times of their meeting."""
    for election in list_elections_at_items(tx, meeting.id):
        plan_close(tx, tx.elections.set_deadline(election.id, find_latest_end(meeting)))


def close_with_meeting(tx: Transaction, election: Election, vote: Vote) -> Vote:
    """A vote at an item closes when its meeting is planned to end, if its rules allow so short a time."""
    meeting = find_item_meeting(tx, election)
    profile = tx.community.find_profile(election.profile)
    if (
        meeting is None
        or profile is None
        or profile.shortest > MAX_SHOW_OF_HANDS_WINDOW
        or _has_missed(tx, election, meeting)
    ):
        return vote
    return replace(vote, closes_at=max(meeting.ends_at, tx.now + profile.shortest), chose_close=True)


def _has_missed(tx: Transaction, election: Election, meeting: Meeting) -> bool:
    """Whether the room has gone home. A meeting that overruns is still there if it has reached the item."""
    if tx.now < meeting.ends_at:
        return False
    item = tx.agenda.get(election.item_id or 0)
    return not (item and item.begun_at and is_under_way(meeting, tx.now))
