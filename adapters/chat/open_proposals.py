"""Remembers the message with each person's last proposal, so that a typed answer can close it."""

from __future__ import annotations

from bot.domain.people.people import IdentityKey
from bot.facts.questions import NEVER_MIND_BUTTON, find_question
from bot.requests import Args, Reply
from bot.sending.bounded_dict import BoundedDict
from bot.views import Card

MOST = 10_000


class OpenProposals:
    """It knows only the messages that this process has sent."""

    def __init__(self) -> None:
        self._latest = BoundedDict[IdentityKey, tuple[str, set[tuple[str, ...]]]](MOST)

    def note(self, person: IdentityKey, reply: Reply, message: str) -> None:
        """Remembers the id of a message in the private conversation, if it is a proposal."""
        if reply.is_question and isinstance(reply.view, Card) and message:
            buttons = (*reply.view.buttons, find_question(reply).no or NEVER_MIND_BUTTON)
            presses = {(button.command, *Args.from_button(*button.args).to_button()) for button in buttons}
            self._latest[person] = (message, presses)

    def take(self, person: IdentityKey, reply: Reply) -> str:
        """The id of the message that a reply closes, or "". Every reply must pass here before it is sent."""
        if not (reply.closes or reply.is_question or reply.settles):
            return ""
        message, presses = self._latest.pop(person, ("", set()))
        return message if reply.closes in presses else ""


def build_closed_card(reply: Reply) -> Card:
    """What replaces the proposal: only the answer's title, because the whole answer follows below."""
    return Card(reply.view.title, (), reply.view.language)
