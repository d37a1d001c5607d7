"""Remembers what opens a form, if that is too long for a button of Slack."""

from __future__ import annotations

import secrets
from dataclasses import replace

from adapters.slack.button_data import fits_button
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.requests import Args, Request
from bot.sending.bounded_dict import BoundedDict

MOST = 200
_KEPT = "opener"


class Openers:
    """Long buttons of one workspace. If this process does not know one, it opens the command's empty form."""

    def __init__(self) -> None:
        self._buttons = BoundedDict[tuple[str, str], tuple[str, ...]](MOST)

    def pack(self, button: tuple[str, ...], user: str, form_command: str) -> tuple[str, ...]:
        """The command and arguments of a button, or short ones that stand for them."""
        if fits_button(button[0], button[1:]):
            return button
        token = secrets.token_urlsafe(8)
        self._buttons[user, token] = button
        return (form_command, *Args.from_names({OPEN_FORM_FIELD: "yes", _KEPT: token}).to_button())

    def unpack(self, request: Request) -> Request:
        token = request.args.named.get(_KEPT)
        button = self._buttons.get((request.identity.user, token)) if token else None
        return replace(request, command=button[0], args=Args.from_button(*button[1:])) if button else request
