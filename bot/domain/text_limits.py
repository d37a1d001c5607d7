"""Checks titles and other text that members write."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.domain.refusal import Phrase, Refusal, phrase


def check_length(text: str, limit: int, refusal: Phrase, remedy: Phrase | None = None) -> str:
    """The text without blanks around it. Refuses more than `limit` code points."""
    stripped = text.strip()
    if len(stripped) > limit:
        raise Refusal(refusal.message, length=len(stripped), limit=limit, remedy=remedy)
    return stripped


def check_title(text: str, limit: int, missing: Refusal) -> str:
    """The title to store. Raises `missing` if it is empty, and refuses more than `limit` code points."""
    title = " ".join(text.split())
    if not title:
        raise missing
    return check_length(title, limit, phrase("The title is too long ({length} characters, maximum {limit})."))


LONGEST_ARGUMENT = 900
"""Characters of a text that a button can carry on every platform."""
LIMIT = 3000
"""Longest text, in code points."""
LONGEST_VALUE = 20_000
"""Characters of any value that Plenary reads, unless its parameter allows more. A refusal returns as many."""
LONGEST_PHRASE = 1500
"""Characters that are read as a date, a rhythm or a guessed choice, including a remark. That is slow."""
LONGEST_OPTIONS = 5000
"""Characters that are read as the options of a poll or a ballot. The longest question and list fit."""
ROOM = 1000
"""Characters around a value that do not count towards its size, such as blanks or the name of a command."""


@dataclass(frozen=True, slots=True)
class Wording:
    """An earlier version, which was valid `until` a member replaced it. The first is number 1."""

    number: int
    text: str
    member_id: int
    until: datetime


def check_text(text: str, limit: int = LIMIT) -> str:
    """The text to store. Refuses one that is empty or too long."""
    if not text.strip():
        raise Refusal("Enter some text first.")
    stripped = text.strip()
    if len(stripped) > limit:
        raise build_length_refusal(len(stripped), limit)
    return stripped


def build_length_refusal(length: int, limit: int) -> Refusal:
    return Refusal(
        "The text is too long ({length} characters, maximum {limit}). Shorten it and try again.",
        length=length,
        limit=limit,
    )


def cut_text(text: str) -> str:
    """The part of a refused text that its writer gets back."""
    return text if len(text) <= LONGEST_VALUE else f"{text[: LONGEST_VALUE - 1]}…"


def cut_line(line: str) -> str:
    """The same for a typed line, which also has a command."""
    return line if len(line) <= LONGEST_VALUE + ROOM else cut_text(line)


def check_words(text: str, limit: int = LIMIT) -> str:
    """Like `check_text`, but also refuses a text without a letter or digit, such as “-”."""
    checked = check_text(text, limit)
    if not any(map(str.isalnum, checked)):
        raise Refusal(
            "This text does not contain any words.", remedy="Enter the full text as you want it to appear."
        )
    return checked
