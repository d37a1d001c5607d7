"""What the terminal prints, and the screen that prints it."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from threading import Event
from typing import NamedTuple, Protocol

_CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\u202a-\u202e]")
"""Characters that command a terminal, or reverse the text that follows them."""


class Look(StrEnum):
    PLAIN = "plain"
    STRONG = "strong"
    MUTED = "muted"
    NOTICE = "notice"
    CODE = "code"
    NUMBER = "number"


class Fragment(NamedTuple):
    look: Look
    text: str


Row = Sequence[Fragment]


class Kind(StrEnum):
    TYPED = "typed"
    REPLY = "reply"
    MESSAGE = "message"
    """one that Plenary sends by itself, such as a reminder"""
    QUESTION = "question"
    """a part of a form"""
    NOTE = "note"
    """from the terminal, not from Plenary"""


@dataclass(frozen=True, slots=True)
class Entry:
    """One message of the conversation."""

    kind: Kind
    at: datetime
    person: str
    """who types or reads it"""
    conversation: str
    rows: Sequence[Row]
    prefix: str = ""
    """comes before the first row: the prompt of a typed line, or when and where a message has arrived"""
    buttons: Sequence[tuple[int, str]] = ()
    """the numbers and labels of the buttons in its rows"""
    is_refusal: bool = False

    @property
    def fragments(self) -> list[Fragment]:
        """The rows with their line breaks. Screens print only these, so no text can control a terminal."""
        broken = [fragment for row in self.rows for fragment in (*row, Fragment(Look.PLAIN, "\n"))]
        return [Fragment(look, remove_controls(text)) for look, text in broken[:-1]]

    @property
    def text(self) -> str:
        return "".join(fragment.text for fragment in self.fragments)


def remove_controls(text: str) -> str:
    """Shows each control character as “�”, except line breaks and tabs."""
    return _CONTROL.sub("\ufffd", text)


Completions = Mapping[str, str]
"""Beginnings of lines, each with its explanation."""


class Screen(Protocol):
    def show(self, entry: Entry) -> None: ...

    async def read(self, prompt: str, completions: Completions) -> str:
        """Returns the next line. Raises `EOFError` at the end, and `Refusal` if the line is no text."""

    def watch_interrupt(self) -> AbstractContextManager[Event]:
        """While it is open, Ctrl+C may set the event instead of ending the program."""
