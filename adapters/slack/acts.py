"""What people do in Slack, and the data that we store in buttons and modals."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

import orjson

from adapters.chat.fields import is_storable
from bot.requests import Request


@dataclass(frozen=True, slots=True)
class Press:
    """Somebody pressed one of our buttons in a message, in a modal or on the Home tab.

    `response_url` is empty outside messages, and `view` is empty inside them. Only one person can see an
    `ephemeral` message.
    """

    request: Request
    trigger: str
    response_url: str = ""
    ephemeral: bool = False
    view: str = ""
    home: bool = False


@dataclass(frozen=True, slots=True)
class Command:
    """Somebody typed the slash command."""

    request: Request
    trigger: str
    response_url: str


@dataclass(frozen=True, slots=True)
class Submission:
    """Somebody submitted one of our forms. `lacking` contains an error for each missing input."""

    request: Request
    lacking: Mapping[str, str]
    view: str = ""
    """the id of the modal with the form"""


@dataclass(frozen=True, slots=True)
class HomeOpened:
    """Somebody opened the Home tab."""

    request: Request


@dataclass(frozen=True, slots=True)
class Mention:
    """Somebody mentioned the bot in a channel. `thread` is the first message of the thread, if there is one.

    `people` are the ids of others who are mentioned. The event does not contain their names.
    """

    request: Request
    thread: str
    people: tuple[str, ...] = ()


Act = Press | Command | Submission | HomeOpened | Mention


ACTION = "plenary"
"""The start of all our action ids."""


LONGEST_METADATA = 3000


@dataclass(frozen=True, slots=True)
class FormNote:
    """Data stored in a modal: the form's command and arguments, and the channel in which it was opened.

    `needed` contains an error message for each required input that Slack would accept empty.
    """

    command: str = ""
    args: Mapping[str, str] = field(default_factory=dict)
    channel: str = ""
    needed: Mapping[str, str] = field(default_factory=dict)


def write_button(command: str, args: tuple[str, ...]) -> str:
    return orjson.dumps([command, *args]).decode()


def parse_button(value: str) -> tuple[str, tuple[str, ...]]:
    """Returns the command and arguments of a button; raises ValueError if it is not ours."""
    words = orjson.loads(value)
    if not isinstance(words, list) or not words or not all(map(is_storable, words)):
        raise ValueError("not a button's value")
    command, *args = words
    return command, tuple(args)


def write_note(carried: FormNote) -> str:
    """Writes a modal's private_metadata; raises ValueError if it is too long for Slack."""
    text = orjson.dumps(carried).decode()
    if len(text) > LONGEST_METADATA:
        raise ValueError("a form carries more than fits into a modal")
    return text


def read_note(text: str) -> FormNote:
    """Reads what `write_note` has written. An empty text has no data; raises ValueError for others."""
    if not text:
        return FormNote()
    match orjson.loads(text):
        case {"command": str(command), "args": dict(args), "channel": str(channel), **more} if all(
            map(is_storable, (command, channel, *args.values()))
        ):
            needed = more.get("needed")
            return FormNote(command, args, channel, needed if isinstance(needed, dict) else {})
        case _:
            raise ValueError("not a modal's note")
