"""People, and what they see: in a chat, on a page or in a mail. The crowd knows nothing else."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal, Protocol

from bot.domain.spelling import fold_text
from bot.ports import Messenger
from bot.ports.messenger import Connection
from bot.views import (
    Actions,
    Card,
    Chart,
    Element,
    Fields,
    OptionRows,
    Prose,
    Style,
    Table,
    Text,
    View,
    plain,
)

Kind = Literal["line", "text", "person", "day", "hour", "moment", "hours", "period", "one", "several"]
CODE = re.compile(r"\b[0-9A-Z]{4,5}(?:-[0-9A-Z]{4,5})+\b")


@dataclass(eq=False)
class Person:
    """Somebody with one account. A human with two accounts is two of these, with the same `human`."""

    name: str
    platform: Literal["slack", "teams", "mail"]
    organisation: str
    language: str = "en"
    zone: str = "Europe/Rome"
    only_channel: bool = False
    """whether they never open their private chat with Plenary"""
    tenant: str = ""
    """their workspace or tenant; a chat sets it, together with `user`"""
    user: str = ""
    is_gone: bool = False
    """whether their account or mailbox is closed"""
    cookies: dict[str, str] = field(default_factory=dict)
    mail: str = ""
    human: str = ""
    """who they really are, which Plenary never learns"""

    def __post_init__(self) -> None:
        self.mail = self.mail or f"{fold_text(self.name).replace(' ', '.')}@example.org"
        self.human = self.human or self.name


@dataclass(frozen=True)
class Box:
    """An input of a form. The values of `several` options are joined by commas."""

    name: str
    kind: Kind
    value: str = ""
    options: tuple[str, ...] = ()
    is_optional: bool = False


@dataclass(frozen=True)
class Offer:
    """A button, a link, or a form with its button. `take` gets the boxes that were touched."""

    label: str
    take: Callable[[Mapping[str, str]], Screen]
    command: str = ""
    """what it sends; for a link, its path"""
    args: tuple[str, ...] = ()
    style: Style = Style.NORMAL
    boxes: tuple[Box, ...] = ()

    @property
    def is_link(self) -> bool:
        return self.command.startswith("/")


@dataclass(frozen=True)
class Screen:
    """A message, a dialog, a page or a mail. It is empty if nobody has answered."""

    text: str = ""
    offers: Sequence[Offer] = ()
    is_shared: bool = False
    """whether others see the same, as in a channel"""
    reference: str = ""
    """of a private message that Plenary has sent by itself"""
    path: str = ""
    """of a page"""
    status: int = 200
    bold: str = ""
    """the bold words of a page"""
    answer: Callable[[str], Screen] | None = None
    """writes into the thread of a message"""

    @property
    def title(self) -> str:
        return self.text.partition("\n")[0]


Look = Callable[[], Screen]
"""Looks at a message as it is now."""


class Chat(Protocol):
    """Slack and Teams as people use them. A `channel` is one of `CHANNELS`, or empty for a private chat."""

    messengers: Mapping[Connection, Messenger]

    def add(self, person: Person) -> None:
        """Gives somebody an account, in the first workspace or tenant unless they have a `tenant`."""

    def enter(self, person: Person, channel: str) -> None: ...

    def list_channels(self, person: Person) -> Sequence[str]: ...

    def invite(self, person: Person, channel: str) -> Screen:
        """Brings Plenary into a channel."""

    def close_account(self, person: Person) -> None: ...

    def rename(self, person: Person, name: str) -> None:
        """Changes the name in somebody's Slack profile. The others still call them by their own."""

    def command(self, person: Person, line: str, channel: str = "") -> Screen:
        """Types a line after `/wg` or a mention of Plenary."""

    def write(self, person: Person, line: str, channel: str = "") -> Screen:
        """Writes a message: in private, or in a channel with a mention of Plenary."""

    def use_menu(self, person: Person, line: str, channel: str) -> Screen:
        """Writes to colleagues, and chooses an action of Plenary in the menu of that message."""

    def rewrite(self, person: Person, line: str | None) -> Screen:
        """Edits the last message that somebody has written, also in a thread. None deletes it."""

    def take_complaints(self) -> Sequence[str]:
        """What the platforms would not have accepted since the last call."""

    def list_private(self, person: Person) -> Sequence[Look]:
        """The messages that Plenary has sent by itself, oldest first."""

    def list_shared(self, person: Person) -> Sequence[Look]:
        """Plenary's messages in somebody's channels, oldest first."""


CHANNELS = ("general", "projects", "field")


def read_view(view: View) -> str:
    """The words of a card or form, line by line."""
    parts = view.body if isinstance(view, Card) else view.intro
    return "\n".join((view.title, *(line for part in parts for line in _read_element(part))))


def _read_element(part: Element) -> Iterator[str]:
    match part:
        case Text():
            yield plain(part.spans)
        case Prose():
            yield part.words
        case Fields():
            yield from (f"{label}: {plain(value)}" for label, value in part.pairs)
        case Table():
            yield from (" | ".join(map(plain, row)) for row in part.rows)
        case Chart():
            yield from (f"{label}: {count}" for label, count in part.bars)
        case OptionRows():
            for row in part.rows:
                yield plain(row.to_line(": ")) + (f" [{row.button.label}]" if row.button else "")
        case Actions():
            yield " ".join(f"[{button.label}]" for button in part.buttons)
