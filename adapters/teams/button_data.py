"""The data that we store in buttons and forms, and read again when Teams sends it back."""

from __future__ import annotations

from base64 import b64encode
from hashlib import sha256

from adapters.chat.asgi import RequestRejected
from adapters.chat.form_values import read_submitted_values
from adapters.chat.json_fields import is_storable_text
from adapters.chat.ranking import is_rank_field, parse_rank_value
from adapters.teams.payloads import LONGEST_NAME, Json, as_object, as_text
from adapters.text.emoji_names import replace_emoji_names
from bot.requests import Args

VERB = "plenary"
"""Marks our own card actions among those of other apps."""
INPUT = "input."
"""Prefix for the ids of inputs, so that none of them can replace `command`, `args` or `fields`."""
MENU = "menu"
"""The data of an action that names a menu of the card. Its choice is the last argument."""
CHOICES = "choices"
"""The data of each choice, if the choices of that menu differ in more."""
ONCE = "once"
"""A value that identifies a shown form, because Teams gives every submission a new id."""
REFRESHED = "refreshed"
"""The data of an action that marks the people for whom Teams refreshes the message."""
LENGTH_OF_MARK = 4
STEP = "step"
"""The data of an action on a step: `THIS_MESSAGE`, or in a dialog the id of the message behind it."""
THIS_MESSAGE = "this"
OWN_VIEW = "own"
"""The data of the action with which a client asks for its reader's own view of a message."""


def mark_person(user: str) -> str:
    """A short mark for a person's id, so that sixty of them fit into each button."""
    return b64encode(sha256(user.encode("utf-8", "replace")).digest()[:3]).decode()


def parse_button(data: object) -> tuple[str, Args]:
    """Returns the command and arguments of one of our buttons or forms."""
    values = as_object(data)
    if CHOICES in values:
        chosen = as_text(values.get(as_text(values.get(MENU))))
        values = as_object(as_object(values[CHOICES]).get(chosen))
    command, args, fields = values.get("command"), values.get("args"), values.get("fields")
    if not isinstance(command, str) or len(command) > LONGEST_NAME:
        raise RequestRejected(400, "the action names no command")
    if isinstance(fields, dict):
        inputs = {key.removeprefix(INPUT): value for key, value in values.items() if key.startswith(INPUT)}
        named = {**fields, **{name: _read_input(name, value) for name, value in inputs.items()}}
        if all(map(is_storable_text, named.values())):
            return command, Args.from_form(read_submitted_values(named))
    elif isinstance(args, list):
        tokens = [*args, values.get(as_text(values[MENU]))] if MENU in values else args
        if all(map(is_storable_text, tokens)):
            return command, Args.from_button(*tokens)
    raise RequestRejected(400, "the action's arguments are not texts")


def _read_input(name: str, value: object) -> object:
    """The value of an input. Some clients send numbers instead of text."""
    if is_rank_field(name) and isinstance(value, int | float) and not isinstance(value, bool):
        value = f"{value:g}"
    return parse_rank_value(name, replace_emoji_names(value)) if isinstance(value, str) else value


def loses_answer(data: Json, sender: str) -> bool:
    """Whether the answer to this press disappears when the message changes, without a refresh."""
    marks = data.get(REFRESHED)
    if not isinstance(marks, str):
        return False
    refreshed = (marks[at : at + LENGTH_OF_MARK] for at in range(0, len(marks), LENGTH_OF_MARK))
    return mark_person(sender) not in refreshed
