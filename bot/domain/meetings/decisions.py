"""Decisions of the room and points of discussion, as the secretariat records them (RULES §3)."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.meetings.hands import HandCount, Headcount
from bot.domain.prose import quote_plain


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
    markdown_from: int | None = None
    """its first version that is Markdown. Decisions are plain text, and so are notes from earlier releases"""
    saved_at: datetime | None = None
    """when notes were last saved; None for a decision"""
    count: HandCount | None = None
    """None if nobody counted hands"""
    headcount: Headcount | None = None
    """None if attendance was not taken, and for decisions of releases up to 0.3.0"""

    def is_markdown(self, version: int) -> bool:
        return self.markdown_from is not None and version >= self.markdown_from

    @property
    def editable_text(self) -> str:
        """Its text as the form for a correction takes it: plain for a decision, otherwise as Markdown."""
        return self.text if self.is_decision or self.is_markdown(self.version) else quote_plain(self.text)

    @property
    def is_decision(self) -> bool:
        return self.kind is EntryKind.DECISION

    @property
    def is_withdrawn(self) -> bool:
        return self.is_decision and not self.text

    @property
    def lacks_quorum(self) -> bool:
        return self.headcount is not None and self.headcount.lacks_quorum

    @property
    def reference(self) -> str:
        """Its name when typed: "1.3" is number 3 of meeting 1."""
        return f"{self.meeting_id}.{self.number}"


def join_notes(notes: Iterable[Entry]) -> str:
    """The Markdown of an item's notes. Earlier releases stored an entry for each point that was typed."""
    return "\n\n".join(entry.editable_text for entry in notes if entry.text)
