"""The result of parsing a typed line: the command to run, or a reply to give instead."""

from dataclasses import dataclass

from bot.args import Args
from bot.requests import Reply
from bot.views import Button


@dataclass(frozen=True, slots=True)
class Intent:
    """A command that the typed text may mean.

    Unless it `is_certain`, its changes are rolled back, and the sender gets a proposal to confirm.
    """

    command: str
    args: Args
    is_certain: bool = False
    alternatives: tuple[Button, ...] = ()
    """Buttons for the other things that the text may mean."""
    ends_proposal: bool = False
    """Whether the text presses a button of the proposal for the sender's previous line."""


ParseResult = Intent | Reply
"""The command to run, or the question to ask instead."""


def answer_proposal(button: Button) -> Intent:
    """Returns the intent that presses this button of the pending proposal, without asking again."""
    return Intent(button.command, Args.from_button(*button.args), is_certain=True, ends_proposal=True)


def read_as_press(button: Button, *, is_certain: bool = False) -> Intent:
    """Returns the intent that has the button's command and arguments."""
    return Intent(button.command, Args.from_button(*button.args), is_certain)
