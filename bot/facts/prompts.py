"""What the senders of private messages share: how long news lasts, replanning, and the secretaries."""

from __future__ import annotations

from datetime import timedelta

from bot.ports import Transaction
from bot.ports.timers import TimerKind

NEWS_FOR = timedelta(days=7)
"""How long a result, an outcome or published minutes are news."""


def replan_prompts(tx: Transaction) -> None:
    """Makes the planning timer due. Most writes do that by themselves; see `store/reminder_sources.py`."""
    tx.timers.ensure_due_by(TimerKind.PROMPTS, TimerKind.PROMPTS, 0, tx.now)


def list_secretary_ids(tx: Transaction) -> list[int]:
    return [member.id for member in tx.people.list_with_role("secretary")]
