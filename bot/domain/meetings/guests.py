"""The guests of a meeting. They are not members, so they never count or vote (RULES §3)."""

from __future__ import annotations

from dataclasses import dataclass

from bot.domain.meetings.attendance import Presence


@dataclass(frozen=True, slots=True)
class Guest:
    id: int
    meeting_id: int
    name: str
    """empty once it is erased"""
    presence: Presence | None = None
    """None while the guest is only expected"""

    @property
    def has_come(self) -> bool:
        return self.presence not in (None, Presence.ABSENT)
