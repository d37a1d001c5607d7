"""The data that we store in buttons and modals, and read again when Slack sends it back."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

import orjson

from adapters.chat.json_fields import is_storable_text, optional_text_at

ACTION = "plenary"
"""The start of all our action ids."""
STEP = f"{ACTION}-step"
"""The start of the action ids on a card that `is_step`."""
LONGEST_METADATA = 3000
LONGEST_VALUE = 2000


@dataclass(frozen=True, slots=True)
class ModalData:
    """Data stored in a modal: the form's command and arguments, and the channel in which it was opened.

    `needed` contains an error message for each required input that Slack would accept empty. `step` is the
    response_url of the step whose button has opened the modal.
    """

    command: str = ""
    args: Mapping[str, str] = field(default_factory=dict)
    channel: str = ""
    needed: Mapping[str, str] = field(default_factory=dict)
    step: str = ""


def write_button(command: str, args: tuple[str, ...]) -> str:
    return orjson.dumps([command, *args]).decode()


def parse_button(value: str) -> tuple[str, tuple[str, ...]]:
    """Returns the command and arguments of a button; raises ValueError if it is not ours."""
    words = orjson.loads(value)
    if not isinstance(words, list) or not words or not all(map(is_storable_text, words)):
        raise ValueError("not a button's value")
    command, *args = words
    return command, tuple(args)


def fits_button(command: str, args: tuple[str, ...]) -> bool:
    return len(write_button(command, args)) <= LONGEST_VALUE


def fits_modal(data: ModalData) -> bool:
    return len(write_modal_data(data)) <= LONGEST_METADATA


def write_modal_data(data: ModalData) -> str:
    """Writes a modal's private_metadata."""
    return orjson.dumps(data).decode()


def parse_modal_data(text: str) -> ModalData:
    """Reads what `write_modal_data` has written. An empty text has no data; raises ValueError for others."""
    if not text:
        return ModalData()
    match orjson.loads(text):
        case {"command": str(command), "args": dict(args), "channel": str(channel), **more} if all(
            map(is_storable_text, (command, channel, *args.values()))
        ):
            needed = more.get("needed")
            step = optional_text_at(more, "step")
            return ModalData(command, args, channel, needed if isinstance(needed, dict) else {}, step)
        case _:
            raise ValueError("not the data of a modal")
