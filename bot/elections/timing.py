"""Decides when nominations close: at a set time, or when a meeting reaches the election's agenda item.

If an election has an agenda item, `election.closes_at` is only the latest possible time. Its vote then
usually closes at the end of that meeting.
"""

from dataclasses import replace
from datetime import datetime

from bot.domain.elections.elections import Election, ElectionState
from bot.domain.keys import Key
from bot.domain.meetings.meeting_progress import find_latest_end, is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.votes.votes import Vote
from bot.facts.agenda import find_item_time
from bot.facts.elections import find_item_meeting
from bot.facts.hall import MAX_SHOW_OF_HANDS_WINDOW
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def find_nomination_deadline(tx: Transaction, election: Election) -> datetime:
    """Returns when nominations close, as far as that is known now. An agenda can change until its meeting."""
    meeting = find_item_meeting(tx, election)
    if meeting is None:
        return election.closes_at
    return min(election.closes_at, find_item_time(tx, meeting, election.item_id))


def schedule_nomination_deadline(tx: Transaction, election: Election) -> None:
    """Sets the timer that closes nominations.

    For an election with an agenda item, it first fires when the meeting begins, and is then set again from
    the agenda.
    """
    meeting = find_item_meeting(tx, election)
    if meeting and tx.now < meeting.starts_at:
        at = meeting.starts_at
    else:
        at = find_nomination_deadline(tx, election)
    tx.timers.set(Key.ELECTION.of(election.id, "nominations"), TimerKind.NOMINATIONS_CLOSE, election.id, at)


def list_elections_on_agenda(tx: Transaction, meeting_id: int) -> list[Election]:
    """Returns the elections that have an item on this meeting's agenda and still take nominations."""
    nominating = tx.elections.list_in_state(ElectionState.NOMINATING, limit=100)
    return [election for election in nominating if election.item_id and election.meeting_id == meeting_id]


def reschedule_nominations(tx: Transaction, meeting: Meeting) -> None:
    """Adjusts the nomination deadlines of the elections on a meeting's agenda to the meeting's times."""
    for election in list_elections_on_agenda(tx, meeting.id):
        # The latest end allows for a meeting that overruns.
        updated_election = tx.elections.set_deadline(election.id, find_latest_end(meeting))
        schedule_nomination_deadline(tx, updated_election)


def with_meeting_deadline(tx: Transaction, election: Election, vote: Vote) -> Vote:
    """Returns a copy of the vote that closes at the planned end of the election's meeting.

    The vote still gets the minimum time that its rules require. It is returned unchanged if the election has
    no agenda item, if that minimum is too long for a vote in the room, or if the meeting is over.
    """
    meeting = find_item_meeting(tx, election)
    profile = tx.community.find_profile(election.profile)
    if meeting is None or profile is None:
        return vote
    min_voting_period = profile.shortest
    if min_voting_period > MAX_SHOW_OF_HANDS_WINDOW or _has_missed_meeting(tx, election, meeting):
        return vote
    closes_at = max(meeting.ends_at, tx.now + min_voting_period)
    return replace(vote, closes_at=closes_at, is_deadline_chosen=True)


def _has_missed_meeting(tx: Transaction, election: Election, meeting: Meeting) -> bool:
    """Whether it is too late to hold the election's vote in the meeting.

    That is so after the meeting's planned end, unless the meeting is still under way and has reached the
    election's item.
    """
    if tx.now < meeting.ends_at:
        return False
    item = tx.agenda.get(election.item_id or 0)  # no item has the id 0
    return not (item and item.begun_at and is_under_way(meeting, tx.now))
