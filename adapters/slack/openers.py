"""Keeps the arguments of an *Open form* button in memory if they are too long for a Slack button.

When no modal can be opened, the reply is a button that opens the form, and its arguments may include a long
text. The button then carries only a token. If the press reaches a process that does not know the token, it
opens the command's empty form.
"""

import secrets
from dataclasses import replace

from cachetools import FIFOCache

from adapters.slack.button_data import fits_in_button
from bot.args import Args
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.requests import Request

MAX_STORED_BUTTONS = 200
_OPENER_FIELD = "opener"


class FormOpeners:
    """The oversized buttons of one workspace, by user and token."""

    def __init__(self) -> None:
        self._buttons = FIFOCache[tuple[str, str], tuple[str, ...]](MAX_STORED_BUTTONS)

    def pack(self, button: tuple[str, ...], user: str, form_command: str) -> tuple[str, ...]:
        """Returns `button`, which is a command and its arguments, or a short substitute if it is too long."""
        command, *args = button
        if fits_in_button(command, tuple(args)):
            return button
        token = secrets.token_urlsafe(8)
        self._buttons[user, token] = button
        # `OPEN_FORM_FIELD` makes the command show its empty form if the token is no longer known.
        short_args = Args.from_names({OPEN_FORM_FIELD: "yes", _OPENER_FIELD: token})
        return (form_command, *short_args.to_button())

    def unpack(self, request: Request) -> Request:
        """Returns the request with the stored command and arguments; unchanged if it has no known token."""
        token = request.args.named.get(_OPENER_FIELD)
        button = self._buttons.get((request.identity.user, token)) if token else None
        if not button:
            return request
        command, *args = button
        return replace(request, command=command, args=Args.from_button(*args))
