"""The decisions and discussion notes that the secretariat records during a meeting (RULES §3).

These decisions are taken without ballots, with or without a show of hands.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.markdown_writing import escape_plain_text
from bot.domain.meetings.hands import HandCount, Headcount
from bot.domain.votes.votes import Result


class EntryKind(StrEnum):
    DECISION = "decision"
    DISCUSSION = "discussion"


@dataclass(frozen=True, slots=True)
class Entry:
    """A decision or a note in the minutes. The entries of each kind are numbered from 1 in each meeting."""

    id: int
    meeting_id: int
    kind: EntryKind
    number: int
    text: str
    member_id: int
    at: datetime
    item_id: int | None = None
    version: int = 1
    """Greater than 1 after a correction."""
    markdown_from: int | None = None
    """The first version that is Markdown, or None.

    Decisions are plain text, as are notes from earlier releases.
    """
    saved_at: datetime | None = None
    """When the notes were last saved. None for a decision."""
    count: HandCount | None = None
    """The show of hands, or None if nobody counted hands."""
    headcount: Headcount | None = None
    """How many voters were present.

    None if attendance was not taken, and for decisions up to release 0.3.0.
    """
    is_rejected: bool = False
    """Whether the proposal was rejected without a show of hands."""

    def is_markdown(self, version: int) -> bool:
        return self.markdown_from is not None and version >= self.markdown_from

    @property
    def editable_text(self) -> str:
        """The text for the correction form: plain text for a decision, and Markdown for notes."""
        if self.is_decision or self.is_markdown(self.version):
            return self.text
        return escape_plain_text(self.text)

    @property
    def is_decision(self) -> bool:
        return self.kind is EntryKind.DECISION

    @property
    def is_withdrawn(self) -> bool:
        """Whether it is a withdrawn decision, which is stored with an empty text."""
        return self.is_decision and not self.text

    @property
    def result(self) -> Result | None:
        """The result of the show of hands or of a rejection. None if the room agreed without counting."""
        if self.count:
            return self.count.result
        return Result.NOT_PASSED if self.is_rejected else None

    @property
    def lacks_quorum(self) -> bool:
        return self.headcount is not None and self.headcount.lacks_quorum

    @property
    def reference(self) -> str:
        """How people refer to it when they type: "1.3" is entry 3 of meeting 1."""
        return f"{self.meeting_id}.{self.number}"


def join_notes(notes: Iterable[Entry]) -> str:
    """Returns an item's notes as one Markdown text.

    Earlier releases stored one entry for each typed point.
    """
    return "\n\n".join(entry.editable_text for entry in notes if entry.text)
