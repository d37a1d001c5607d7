"""A group's own calls: a time and a link, without agenda, sign-up or minutes."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

USUAL = timedelta(hours=1)
EARLY = timedelta(minutes=15)
"""How long before its start people can join a call."""


@dataclass(frozen=True, slots=True)
class Call:
    id: int
    group_id: int
    starts_at: datetime
    ends_at: datetime
    zone: str
    """in which it was planned: the next call keeps its hour there"""
    link: str
    """to join it; may be empty, and only members see it"""
    topic: str
    """may be empty"""
    member_id: int
    """who planned it"""
    planned_at: datetime
    changed_at: datetime
    revision: int = 0
    cancelled_at: datetime | None = None
    update_id: int | None = None
    """the update that says how it went"""

    def is_live(self, now: datetime) -> bool:
        return self.cancelled_at is None and self.starts_at - EARLY <= now < self.ends_at

    def is_over(self, now: datetime) -> bool:
        return self.cancelled_at is None and self.ends_at <= now
