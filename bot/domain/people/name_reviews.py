"""A passage that may still name somebody who was erased, because it has their first or last name."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta

from bot.domain.high_water import Removal, RemovalKind
from bot.domain.keys import split_key

NAME_REVIEW_PERIOD = timedelta(weeks=4)
"""How long the parts of an erased name are kept, so that a secretary can review their hits."""


@dataclass(frozen=True, slots=True)
class NameHit:
    member_id: int
    subject: str
    """The key of what the passage belongs to, such as "update:12"."""
    pieces: Sequence[str]
    """The passage in pieces. Every second one is a part of the name, and the first one is none."""

    @property
    def passage(self) -> str:
        return "".join(self.pieces)

    @property
    def removal(self) -> Removal:
        return Removal.of_part(RemovalKind.NAME, self.member_id, f"{self.subject} {self.passage}")

    @property
    def code(self) -> str:
        """Identifies it in a button. It changes if somebody edits the passage."""
        return split_key(self.removal.kind)[1]
