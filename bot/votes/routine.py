"""Opens a vote that is on an agenda, in a community that runs itself."""

from __future__ import annotations

from dataclasses import replace

from bot.domain.keys import Key
from bot.domain.meetings.routine import Routine
from bot.domain.refusal import Refusal
from bot.domain.votes.votes import Vote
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
        tx.routine.hold(Routine.OPEN, vote.id)
        prompts.ask_officers(tx, vote, prompts.NOT_OPENED, list_openers(tx, vote), tx.now.isoformat())
        return
    tx.log.append("routine-step", Key.VOTE.of(vote.id), {"step": Routine.OPEN.value})
