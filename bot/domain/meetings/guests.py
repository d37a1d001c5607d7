"""The guests of a meeting. They are not members, so they never count or vote (RULES §3)."""

from __future__ import annotations

from dataclasses import dataclass

from bot.domain.meetings.attendance import Presence
from bot.domain.name_lists import split_names
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_length

MOST_GUESTS = 300
LONGEST_NAME = 100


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


def read_guest_names(text: str) -> list[str]:
    """The names in a typed list, each of them once."""
    names: dict[str, str] = {}
    for name in split_names(text):
        check_length(
            name, LONGEST_NAME, phrase("One of the names is too long ({length} characters, maximum {limit}).")
        )
        if not any(map(str.isalpha, name)):
            raise Refusal("“{words}” is not a valid name.", words=name)
        names.setdefault(fold_text(name), name)
    return list(names.values())
