"""What the handler of a timer can use, and the steps that follow the end of a vote."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.domain.counting.figures import Contest
from bot.domain.votes.votes import Vote
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.ports.timers import Occurrences
from bot.ports.votes import Seals


@dataclass(frozen=True, slots=True)
class AfterVote:
    """The steps that other subjects add when a vote ends. `bot.service.after_vote` provides them."""

    strike_withdrawn: Callable[[Transaction, Vote], object]
    """takes withdrawn candidates out of a count whose winners are not announced yet"""
    keep_outcome: Callable[[Transaction, Vote, Contest], None]
    """stores only the winners of a secret vote, if its few ballots would show who chose what"""
    ended: Callable[[Transaction, Vote], None]
    """runs when the end of a vote is announced"""
    without_result: Callable[[Transaction, Vote, Seals], bool]
    """handles a vote that has no result. If it returns False, Plenary asks those who opened the vote"""
    final: tuple[Callable[[Transaction, Vote, Seals], None], ...]
    """steps that run in this order once the result can no longer change"""


@dataclass(frozen=True, slots=True)
class DueTimer:
    """A timer that is due, with everything that its handler can use."""

    tx: Transaction
    subject_id: int
    at: datetime
    seals: Seals
    after: AfterVote
    localizers: Localizers
    occurrences: Occurrences


Steps = Mapping[str, Callable[[DueTimer], object]]
"""The handler for each `TimerKind`."""
