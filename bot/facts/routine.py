"""Questions about the routine steps: whether Plenary takes one or a person must, and when."""

from __future__ import annotations

from bot.domain.meetings.agenda import Item, ItemState, Source, SourceKind, find_progress, is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.routine import Routine
from bot.domain.meetings.sessions import EARLY
from bot.domain.votes.history import StepKind, is_final
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import list_agenda_items
from bot.ports import Transaction


def will_plenary_take(tx: Transaction, routine: Routine, subject_id: int) -> bool:
    """Whether Plenary takes this step when its time has come. If not, a person must, or it is done."""
    if not tx.community.runs_itself:
        return False
    if routine is Routine.OPEN:
        vote = tx.votes.get(subject_id)
        return vote is not None and _will_open(tx, vote)
    if tx.routine.find_hold(routine, subject_id) is not None:
        return False
    if routine is Routine.FINAL:
        vote = tx.votes.get(subject_id)
        return vote is not None and _is_unchallenged(tx, vote)
    meeting = tx.meetings.get(subject_id)
    if meeting is None or meeting.dropped_at is not None:
        return False
    minutes = tx.minutes.get(subject_id)
    if routine is Routine.DRAFT:
        return minutes is None and _is_recent(tx, meeting)
    return minutes is None or minutes.number is None


def _is_unchallenged(tx: Transaction, vote: Vote) -> bool:
    """A result that was ever challenged stays with the secretariat, whatever the decision was."""
    if not vote.rule.certified or is_final(vote):
        return False
    return all(step.kind is not StepKind.CHALLENGED for step in tx.vote_history.steps(vote.id))


def _is_recent(tx: Transaction, meeting: Meeting) -> bool:
    """Meetings that are long over get no minutes if a community begins to run itself."""
    return tx.now <= meeting.ends_at + tx.community.phases.record


def _will_open(tx: Transaction, vote: Vote) -> bool:
    if vote.state is not VoteState.DRAFT or vote.meeting_id is None or tx.elections.of_vote(vote.id):
        return False
    meeting = tx.meetings.get(vote.meeting_id)
    if meeting is None or meeting.dropped_at is not None or _was_refused(tx, vote, meeting):
        return False
    items = list_agenda_items(tx, meeting)
    item = find_vote_item(items, vote)
    if item is None or item.state is not ItemState.ACCEPTED:
        return False
    if vote.opens_at is not None:
        return tx.now < vote.closes_at
    if tx.now < meeting.starts_at:
        return True
    return is_under_way(meeting, tx.now) and item.id not in find_progress(items).done


def _was_refused(tx: Transaction, vote: Vote, meeting: Meeting) -> bool:
    """Whether Plenary could not open a vote. If the meeting has been postponed since, it tries again."""
    held_at = tx.routine.find_hold(Routine.OPEN, vote.id)
    return held_at is not None and held_at >= meeting.starts_at - EARLY


def find_vote_item(items: list[Item], vote: Vote) -> Item | None:
    return next((item for item in items if item.source == Source(SourceKind.VOTE, vote.id)), None)
