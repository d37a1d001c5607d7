"""Questions about what meetings and groups have decided, and when that is known."""

from __future__ import annotations

from datetime import datetime

from bot.domain.elections.candidates import Candidate
from bot.domain.meetings.agenda import MAX_OVERRUN, Item, SourceKind
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Body, Kind
from bot.domain.votes.history import find_chair_deadline
from bot.domain.votes.votes import COUNTED_STATES, LIVE_STATES, UNOPENED_STATES, Vote, VoteState
from bot.facts.minutes import find_minutes_of, list_minuted_elections
from bot.ports import Transaction


def list_motions(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes of the whole meeting that are planned, open or counted, without those about its minutes."""
    return [
        vote
        for vote in tx.votes.of_meeting(meeting.id)
        if vote.rule.body == Body.PLENARY
        and vote.state not in (VoteState.DRAFT, VoteState.VOID)
        and find_minutes_of(tx, vote) is None
    ]


def list_unused_motions(tx: Transaction, item: Item) -> list[Vote]:
    """An item's votes on yes or no in which nobody has voted. Hands replace no endorsement or election."""
    own = tx.votes.get(item.source.id) if item.source and item.source.kind is SourceKind.VOTE else None
    asked = (vote for vote in tx.votes.of_meeting(item.meeting_id) if vote.item_id == item.id)
    votes = {vote.id: vote for vote in (own, *asked) if vote}
    return [
        vote
        for vote in votes.values()
        if vote.state in (*UNOPENED_STATES, *LIVE_STATES)
        and vote.rule.kind is Kind.MOTION
        and not vote.rule.endorses
        and tx.elections.of_vote(vote.id) is None
        and not tx.ballots.count_turnout(vote.id).cast
    ]


def list_unopposed(tx: Transaction, meeting: Meeting) -> list[Candidate]:
    """Those whom the meeting has elected without a vote."""
    declared = (one for one in list_minuted_elections(tx, meeting) if not tx.elections.list_votes(one.id))
    return [winner for one in declared for winner in tx.elections.list_candidates(one.id) if winner.seat]


def list_group_decisions(tx: Transaction, limit: int) -> list[Vote]:
    """The latest counted votes of groups. Straw polls decide nothing."""
    counted = tx.votes.list_in_state(states=tuple(COUNTED_STATES), latest=True)
    plenary = tx.groups.plenary
    return [vote for vote in counted if vote.group_id != plenary.id and not vote.rule.straw][:limit]


def list_decisions(tx: Transaction, meeting: Meeting) -> list[Entry]:
    return [entry for entry in tx.decisions.of_meeting(meeting.id) if entry.is_decision and entry.text]


def list_discussion(tx: Transaction, meeting: Meeting) -> list[Entry]:
    return [entry for entry in tx.decisions.of_meeting(meeting.id) if not entry.is_decision and entry.text]


def find_outcome_time(tx: Transaction, meeting: Meeting) -> datetime:
    """When the meeting is over, its last vote has a result, and something is recorded."""
    ends = [_find_result_time(vote) for vote in list_motions(tx, meeting)]
    recorded = ends or [entry.at for entry in list_decisions(tx, meeting)[:1]]
    return max([meeting.ends_at + MAX_OVERRUN, *recorded])


def _find_result_time(vote: Vote) -> datetime:
    if vote.state not in COUNTED_STATES:
        return vote.closes_at
    return find_chair_deadline(vote) or vote.ended_at
