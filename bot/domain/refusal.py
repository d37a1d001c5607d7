"""Refusals: expected answers when a rule forbids something."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from bot.domain.spelling import replace_ids


@dataclass(frozen=True, slots=True)
class Phrase:
    """An English message and the values of its placeholders, such as instants or further phrases."""

    message: str
    values: Mapping[str, Any]


def phrase(message: str, **values: Any) -> Phrase:  # noqa: ANN401 - spans belong to a layer above
    """Makes a `Phrase`. Texts in the domain are found for translation by this name."""
    return Phrase(message, values)


@dataclass(frozen=True, slots=True)
class ToType:
    """A command in a placeholder, by its English name. Phrases in `rest` are translated."""

    verb: str
    rest: tuple[str | int | Phrase, ...] = ()


def to_type(verb: str, *rest: str | int | Phrase) -> ToType:
    """`phrase("{command} lists them all.", command=to_type("groups"))`."""
    return ToType(verb, rest)


class Refusal(Exception):
    """A refusal with a message for the reader.

    `remedy` says what to do next, and `buttons` are (label phrase, command, args). Both may be plain English
    without placeholders. `about` is the name of the parameter that caused it, if any.
    """

    def __init__(
        self,
        message: str,
        *,
        remedy: Phrase | str | None = None,
        **values: Any,  # noqa: ANN401
    ) -> None:
        super().__init__(message)
        placeholders = {
            name: replace_ids(value) if isinstance(value, str) else value for name, value in values.items()
        }
        self.phrase = Phrase(message, placeholders)
        self.remedy = Phrase(remedy, {}) if isinstance(remedy, str) else remedy
        self.buttons: tuple[tuple[Phrase, str, tuple[str, ...]], ...] = ()
        self.about = ""
        self.choices: list[str] = []
        """the labels of the buttons that answer its question, for a form that cannot have them"""

    def offer(self, label: Phrase | str, command: str, *args: str) -> Refusal:
        """Adds a button, and returns this refusal."""
        named = Phrase(label, {}) if isinstance(label, str) else label
        self.buttons = (*self.buttons, (named, command, args))
        return self


class NotAllowed(Refusal):
    """The policy refuses it: somebody else is allowed, or nobody is until something changes."""


@contextmanager
def name_parameter(param: str) -> Iterator[None]:
    """Names the parameter that causes refusals in this block. It is also a decorator."""
    try:
        yield
    except Refusal as refusal:
        refusal.about = refusal.about or param
        raise
