"""Opens a vote at its time: one that is scheduled, or on an agenda in a community that runs itself."""

from __future__ import annotations

from dataclasses import replace

from bot.domain.keys import Key
from bot.domain.meetings.routine import Routine
from bot.domain.refusal import Refusal
from bot.domain.votes.votes import Vote, VoteState
from bot.ports import Transaction
from bot.ports.votes import Seals
from bot.votes import prompts
from bot.votes.officers import list_openers
from bot.votes.opening import open_vote


def open_as_planned(tx: Transaction, vote: Vote, seals: Seals) -> None:
    """Opens a draft. If the rules refuse that, it is left to the people who can open it."""
    # A vote that opens with its meeting keeps its close, although the timer is a moment late.
    planned = replace(vote, chose_close=True) if vote.opens_at else vote
    try:
        open_vote(tx, planned, seals, None)
    except Refusal:
        _leave_to_openers(tx, vote)
        return
    tx.log.append("routine-step", Key.VOTE.of(vote.id), {"step": Routine.OPEN.value})


def open_scheduled(tx: Transaction, vote_id: int, seals: Seals) -> None:
    """Opens a vote that is still scheduled. If the rules refuse that, it becomes a draft again."""
    vote = tx.votes.get(vote_id)
    if vote is None or vote.state is not VoteState.SCHEDULED:
        return
    try:
        open_vote(tx, vote, seals, None)
    except Refusal:
        if not tx.votes.unschedule(vote.id):
            return
        tx.log.append("vote-unscheduled", Key.VOTE.of(vote.id), {})
        _leave_to_openers(tx, vote)


def _leave_to_openers(tx: Transaction, vote: Vote) -> None:
    tx.routine.hold(Routine.OPEN, vote.id)
    prompts.ask_officers(tx, vote, prompts.NOT_OPENED, list_openers(tx, vote), tx.now.isoformat())
