"""The guests of a meeting. They are not members, so they never count or vote (RULES §3)."""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from bot.domain.meetings.attendance import Presence
from bot.domain.name_lists import has_separating_comma, split_names
from bot.domain.people.names import split_full_name
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_length

MAX_GUESTS = 300
MAX_GUEST_NAME_LENGTH = 100
_TRAILING_BRACKETS = re.compile(r"(?<=\S) ?\(([^()]*)\)$")
_BRACKET = re.compile(r"[()]")

NameKey = str | tuple[str, ...]
"""A name as it is compared: its whole text, or its words without anything in brackets."""


@dataclass(frozen=True, slots=True)
class Guest:
    id: int
    meeting_id: int
    name: str
    """Empty once it is erased."""
    presence: Presence | None = None
    """None while the guest is only expected."""
    may_be_namesake: bool = False
    """Whether a member or another guest may have had the same name when this one was added.

    The detail in brackets then tells two people apart. Earlier releases did not check this, so it is true
    for their guests.
    """

    @property
    def name_key(self) -> NameKey:
        """It is among the `collect_name_keys` of a member if the guest has become that member."""
        words = () if self.may_be_namesake else split_full_name(self.name)
        return words or fold_text(self.name)

    @property
    def has_come(self) -> bool:
        return self.presence not in (None, Presence.ABSENT)


def collect_name_keys(names: Iterable[str]) -> set[NameKey]:
    """Returns every `Guest.name_key` that means a person with one of these names."""
    return {key for name in names for key in (fold_text(name), split_full_name(name)) if key}


def read_guest_names(text: str) -> list[str]:
    """Returns the names in a typed list, without duplicates.

    If a list with commas has several lines, each line is one guest. Refuses a name that is too long or has
    no letter.
    """
    names: dict[str, str] = {}
    for name in _split_guests(text):
        check_length(
            name,
            MAX_GUEST_NAME_LENGTH,
            phrase("One of the names is too long ({length} characters, maximum {limit})."),
        )
        if not any(map(str.isalpha, name)):
            raise Refusal("“{words}” is not a valid name.", words=name)
        names.setdefault(fold_text(name), name)
    return list(names.values())


def _split_guests(text: str) -> list[str]:
    names = split_names(text)
    lines = [line for line in text.splitlines() if any(map(str.isalnum, line))]
    if len(lines) < 2 or not has_separating_comma(text):
        return names
    return [_put_details_in_brackets(*split_names(line)) for line in lines]


def _put_details_in_brackets(name: str, *details: str) -> str:
    """Returns “Jane Doe (City Bank)” for the parts of the line “Jane Doe, City Bank”.

    All details share one pair of brackets, because the minutes and erasure look for the name before it.
    """
    if not details:
        return name
    bare_name, *remarks = _TRAILING_BRACKETS.split(name)
    pieces = (piece.strip() for detail in (*remarks, *details) for piece in _BRACKET.split(detail))
    return f"{bare_name} ({', '.join(filter(None, pieces))})"
