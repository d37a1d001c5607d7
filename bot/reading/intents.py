"""What Plenary makes of a typed line."""

from __future__ import annotations

from dataclasses import dataclass

from bot.requests import Args, Reply
from bot.views import Button


@dataclass(frozen=True, slots=True)
class Intent:
    """A command that words may mean. Unless it `is_certain`, it only proposes its change."""

    command: str
    args: Args
    is_certain: bool = False
    others: tuple[Button, ...] = ()
    """what else the words may mean"""
    ends_proposal: bool = False
    """whether the words press a button of the proposal that the writer's last line has got"""


Understood = Intent | Reply
"""The command to run, or the question to ask instead."""


def answer_proposal(button: Button) -> Intent:
    return Intent(button.command, Args.from_button(*button.args), is_certain=True, ends_proposal=True)


def read_as_press(button: Button, *, is_certain: bool = False) -> Intent:
    return Intent(button.command, Args.from_button(*button.args), is_certain)
