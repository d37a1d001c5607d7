"""Opens a vote automatically: at its scheduled time, or when its meeting reaches its agenda item.

The second way needs `runs_itself` in the community file, with which Plenary takes the routine steps of a
meeting. `Routine.OPEN` is the step that opens a vote. If a vote cannot be opened, the members who may open it
(its “openers”) get a message. A club's vote of those present waits instead, until the room is ready for it.
`seals` creates the encryption key of a secret vote.
"""

from datetime import timedelta

from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.meetings.agenda import ItemState
from bot.domain.meetings.routine import Routine
from bot.domain.refusal import Refusal
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.automatic_items import put_on_agenda
from bot.facts.item_votes import find_own_item, find_running_meeting
from bot.facts.meetings import read_meeting
from bot.facts.proceedings import read_progress
from bot.facts.routine import find_vote_item, has_missed_item, is_step_automatic, replan_routine_steps
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.ports.votes import Seals
from bot.votes import notifying
from bot.votes.cards.officers import VoteNotOpened
from bot.votes.cards.room import VoteAwaitsQuorum
from bot.votes.officers import list_openers
from bot.votes.opening import open_vote
from bot.votes.room import QuorumMissing, RoomNotReady, build_waiting_key

ROOM_CHECK_INTERVAL = timedelta(seconds=10)
"""How often a waiting vote looks at the room. So a check-in need not look for waiting votes."""


def schedule_for_agenda_item(tx: Transaction, vote: Vote) -> bool:
    """Puts a draft on the agenda as an accepted item.

    It does so only if `runs_itself` is on and the draft is not for an election.

    Returns whether Plenary will open the vote when the meeting reaches that item.
    """
    if not tx.community.runs_itself or tx.elections.of_vote(vote.id):
        return False
    put_on_agenda(tx, vote)
    item = find_vote_item(tx.agenda.of_meeting(expect(vote.meeting_id)), vote)
    if item and item.state is ItemState.PROPOSED:
        tx.agenda.change(item.id, state=ItemState.ACCEPTED)
    replan_routine_steps(tx)
    return is_step_automatic(tx, Routine.OPEN, vote.id)


def open_as_planned(tx: Transaction, vote: Vote, seals: Seals) -> None:
    """Opens a draft whose agenda item is due.

    If the meeting is already over, or if `open_vote` refuses, the members who may open the vote are asked
    instead.
    """
    if has_missed_item(tx, vote, read_meeting(tx, expect(vote.meeting_id))):
        _leave_to_openers(tx, vote)
        return
    try:
        open_vote(tx, vote, seals, actor_id=None)
    except RoomNotReady as obstacle:
        wait_for_room(tx, vote, obstacle)
    except Refusal:
        _leave_to_openers(tx, vote)
    else:
        tx.log.append("routine-step", Key.VOTE.of(vote.id), {"step": Routine.OPEN.value})


def wait_for_room(tx: Transaction, vote: Vote, obstacle: RoomNotReady) -> None:
    """Tries a draft again soon. If the quorum is missing, its openers are told once."""
    tx.routine.hold(Routine.OPEN, vote.id)  # from now on, only this timer opens it
    key = build_waiting_key(vote)
    if tx.timers.get_due_time(key) is None:  # a timer that has fired cannot be set again
        tx.timers.cancel(key)
    tx.timers.set(key, TimerKind.VOTE_AWAITS_ROOM, vote.id, tx.now + ROOM_CHECK_INTERVAL)
    if isinstance(obstacle, QuorumMissing):
        occasion = read_meeting(tx, expect(vote.meeting_id)).starts_at.isoformat()
        notifying.ask_officers(tx, vote, VoteAwaitsQuorum, list_openers(tx, vote), occasion)


def open_waiting_vote(tx: Transaction, vote_id: int, seals: Seals) -> None:
    """Opens a waiting draft if the room is ready. Once the meeting has moved on, its openers are asked."""
    vote = tx.votes.lock(vote_id)
    if vote is None or vote.state is not VoteState.DRAFT:
        return
    meeting = find_running_meeting(tx, vote)
    item = find_own_item(tx, vote)
    if meeting and item and not item.is_pending and item.id not in read_progress(tx, meeting).done_ids:
        open_as_planned(tx, vote, seals)
    else:
        _leave_to_openers(tx, vote)


def open_scheduled(tx: Transaction, vote_id: int, seals: Seals) -> None:
    """Opens a vote that is still scheduled. If `open_vote` refuses, the vote becomes a draft again."""
    vote = tx.votes.get(vote_id)
    if vote is None or vote.state is not VoteState.SCHEDULED:
        return
    try:
        open_vote(tx, vote, seals, actor_id=None)
    except Refusal:
        if not tx.votes.unschedule(vote.id):
            return
        tx.log.append("vote-unscheduled", Key.VOTE.of(vote.id), {})
        _leave_to_openers(tx, vote)


def _leave_to_openers(tx: Transaction, vote: Vote) -> None:
    """Stops Plenary from opening the vote automatically, and asks the members who can open it."""
    tx.routine.hold(Routine.OPEN, vote.id)
    occasion = tx.now.isoformat()  # a part of the message's key, so each failure gets its own message
    notifying.ask_officers(tx, vote, VoteNotOpened, list_openers(tx, vote), occasion)
