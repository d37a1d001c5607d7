"""Decisions of the room and points of discussion, as the secretariat records them (RULES §3)."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum


class EntryKind(StrEnum):
    DECISION = "decision"
    DISCUSSION = "discussion"


@dataclass(frozen=True, slots=True)
class Entry:
    """One entry in the minutes of a meeting. Entries of a kind are numbered from 1 in each meeting."""

    id: int
    meeting_id: int
    kind: EntryKind
    number: int
    text: str
    member_id: int
    at: datetime
    item_id: int | None = None
    version: int = 1
    """above 1 after a correction"""

    @property
    def is_decision(self) -> bool:
        return self.kind is EntryKind.DECISION

    @property
    def reference(self) -> str:
        """Its name when typed: "1.3" is number 3 of meeting 1."""
        return f"{self.meeting_id}.{self.number}"
