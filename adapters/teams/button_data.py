"""Defines the data that buttons and forms carry, and parses it when Teams sends it back.

A button carries a command and its arguments. A form carries `fields` (hidden and default values), and Teams
adds the value of each input under its id:

    {"command": "vote", "args": ["7", "1"]}
    {"command": "putvote", "fields": {"question": ""}, "input.question": "Shall we meet?"}

The constants ending in `_KEY` are further keys of this data.

A message in a channel can look different to each reader, for example by showing their ballot. Whenever the
message is edited, a Teams client fetches that *personal view* again. This automatic request is a *refresh*,
and Teams makes it for at most sixty people.
"""

from base64 import b64encode
from hashlib import sha256

from adapters.chat.asgi import RequestRejected
from adapters.chat.form_values import read_submitted_values
from adapters.chat.json_fields import is_storable_text
from adapters.chat.ranking import is_rank_field, parse_rank_value
from adapters.teams.payloads import MAX_NAME_LENGTH, Json, as_object, as_text
from adapters.text.emoji_names import replace_emoji_names
from bot.args import Args

ACTION_VERB = "plenary"
"""The `verb` of our card actions, which distinguishes them from those of other apps."""
INPUT_ID_PREFIX = "input."
"""Begins the id of each form input, so that no input can overwrite `command`, `args` or `fields`."""
MENU_KEY = "menu"
"""Holds the id of a drop-down menu on the card. The value chosen there becomes the last argument."""
CHOICES_KEY = "choices"
"""Holds the command and arguments of each choice of a menu, if they differ in more than the last argument."""
FORM_ID_KEY = "once"
"""Holds a random id of the rendered form, because Teams gives each submission of the same form a new id."""
REFRESHED_USERS_KEY = "refreshed"
"""Holds the joined `hash_user_id` values of the people for whom Teams refreshes the message.

It is only set if Teams may not refresh the message for every voter.
"""
USER_HASH_LENGTH = 4
STEP_KEY = "step"
"""Set in the buttons of a *step*: a private preview, question or form that is replaced by its result.

It says which message to replace. It holds `THIS_MESSAGE`, or in a dialog (a pop-up window) the id of the
message that opened the dialog.
"""
THIS_MESSAGE = "this"
OWN_VIEW_KEY = "own"
"""Set in the action with which a client requests its user's personal view of a shared message."""


def hash_user_id(user: str) -> str:
    """Returns a four-character hash of a user's id, so that sixty of them fit into each button."""
    return b64encode(sha256(user.encode("utf-8", "replace")).digest()[:3]).decode()


def parse_button(data: object) -> tuple[str, Args]:
    """Returns the command and arguments of a pressed button or a submitted form.

    Raises `RequestRejected` if the data is malformed.
    """
    values = as_object(data)
    if CHOICES_KEY in values:  # continue with the data of the menu's chosen entry
        choice = as_text(_read_menu_value(values))
        data_by_choice = as_object(values[CHOICES_KEY])
        values = as_object(data_by_choice.get(choice))
    command = values.get("command")
    if not isinstance(command, str) or len(command) > MAX_NAME_LENGTH:
        raise RequestRejected(400, "the action names no command")
    fields = values.get("fields")
    args = values.get("args")
    if isinstance(fields, dict):
        form_values = {**fields, **_read_inputs(values)}
        if all(map(is_storable_text, form_values.values())):
            return command, Args.from_form(read_submitted_values(form_values))
    elif isinstance(args, list):
        all_args = [*args, _read_menu_value(values)] if MENU_KEY in values else args
        if all(map(is_storable_text, all_args)):
            return command, Args.from_button(*all_args)
    raise RequestRejected(400, "the action's arguments are not texts")


def _read_menu_value(values: Json) -> object:
    """Returns what was chosen in the drop-down menu. Teams adds it under the menu's id."""
    menu_id = as_text(values.get(MENU_KEY))
    return values.get(menu_id)


def _read_inputs(values: Json) -> dict[str, object]:
    """Returns the values of a form's inputs, by their names without `INPUT_ID_PREFIX`."""
    inputs = {}
    for key, value in values.items():
        if key.startswith(INPUT_ID_PREFIX):
            name = key.removeprefix(INPUT_ID_PREFIX)
            inputs[name] = _read_input(name, value)
    return inputs


def _read_input(name: str, value: object) -> object:
    """Returns the value of an input, with emoji names replaced by their emoji.

    In a ranking, "-" and "0" become the values for “unranked” and “no opinion”. Some clients send a rank as a
    number instead of a string.
    """
    if is_rank_field(name) and isinstance(value, int | float) and not isinstance(value, bool):
        value = f"{value:g}"
    return parse_rank_value(name, replace_emoji_names(value)) if isinstance(value, str) else value


def is_reply_temporary(data: Json, sender: str) -> bool:
    """Whether the reply to a press disappears when the pressed message is edited. `data` is the button's.

    The sender sees the reply in place of that message. After an edit, they see the shared message again,
    unless Teams refreshes it for them.
    """
    joined_hashes = data.get(REFRESHED_USERS_KEY)
    if not isinstance(joined_hashes, str):
        return False  # without this key, Teams refreshes the message for every voter
    hashes = (
        joined_hashes[start : start + USER_HASH_LENGTH]
        for start in range(0, len(joined_hashes), USER_HASH_LENGTH)
    )
    return hash_user_id(sender) not in hashes
