"""What happens to votes and messages after a restored backup."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta

from bot.domain.high_water import HighWaterMark
from bot.domain.keys import Key
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.prompts import replan_prompts
from bot.ports import Transaction
from bot.ports.record import Epoch
from bot.votes.cards.officers import VoteSuspended
from bot.votes.notifying import ask_officers
from bot.votes.officers import list_openers

GRACE = timedelta(days=1)
"""Overdue timers wait this long, so that people can check first."""
EVERY = 10_000
COPY_FOUND = "copy-found"
"""Log entry: the database was replaced by an older copy, and what is missing."""


@dataclass(frozen=True, slots=True)
class Restored:
    epoch: Epoch
    suspended: tuple[int, ...]
    """votes that are paused until somebody decides"""
    held_back: int
    """number of prompts that are not sent, because they may have been sent before"""


def begin_epoch(tx: Transaction) -> Restored:
    """Prepares a restored backup for use without guessing what happened since.

    Open votes are suspended, because ballots may be missing. Overdue timers wait for a day. Messages are
    looked up before they are posted again. Overdue prompts are listed instead of sent.
    """
    epoch = tx.epochs.begin()
    tx.timers.postpone_due(tx.now + GRACE)
    tx.slots.resend_after_restore()
    held_back = tx.deliveries.park_possibly_sent()
    opened = tx.votes.list_in_state(states=(VoteState.OPEN,), limit=EVERY)
    for vote in opened:
        _suspend(tx, vote, epoch)
    replan_prompts(tx)  # the planning timer must not be postponed with the others
    made_at = epoch.backed_up_at.isoformat() if epoch.backed_up_at else ""
    tx.log.append("database-restored", "database", {"epoch": epoch.number, "backup": made_at})
    return Restored(epoch, tuple(vote.id for vote in opened), held_back)


def adopt_copy(tx: Transaction, before: HighWaterMark, given: Mapping[str, int]) -> Restored | None:
    """Treats an older copy like a restored backup. Returns None if another replica has already done this."""
    copied = tx.epochs.read_high_water_mark()
    if copied.life_id != before.life_id or copied.last_entry_at is None or before.last_entry_at is None:
        return None
    tx.epochs.skip_ids(given)
    tx.epochs.mark_as_backup(copied.last_entry_at)
    restored = begin_epoch(tx)
    missing = {"missing": before.entry_count - copied.entry_count, "until": before.last_entry_at.isoformat()}
    tx.log.append(COPY_FOUND, "database", {"since": copied.last_entry_at.isoformat(), **missing})
    return restored


def _suspend(tx: Transaction, vote: Vote, epoch: Epoch) -> None:
    tx.timers.cancel(Key.VOTE.of(vote.id, "close"))
    tx.votes.set_state(vote.id, VoteState.SUSPENDED)
    tx.vote_history.add_step(vote.id, StepKind.SUSPENDED)
    tx.log.append("vote-suspended", Key.VOTE.of(vote.id), {"epoch": epoch.number})
    ask_officers(tx, vote, VoteSuspended, list_openers(tx, vote), epoch.number)
