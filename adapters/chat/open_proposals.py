"""Remembers the message with each person's last proposal, so that a typed answer can close it.

A proposal is a question with buttons that Plenary asks before it acts. If the person types “yes” instead of
pressing a button, the request does not say which message has the buttons. The adapter finds it here, and
replaces it with a card that has none.
"""

from cachetools import FIFOCache

from bot.args import Args
from bot.domain.people.people import IdentityKey
from bot.facts.questions import NEVER_MIND_BUTTON, find_question
from bot.placements import Settles
from bot.requests import Reply
from bot.views import Card

MAX_REMEMBERED_PEOPLE = 10_000


class OpenProposals:
    """The last proposal to each person. It is kept in memory, so it knows only this process's messages."""

    def __init__(self) -> None:
        self._latest = FIFOCache[IdentityKey, tuple[str, set[tuple[str, ...]]]](MAX_REMEMBERED_PEOPLE)
        """For each person, the message's id and the (command, *arguments) of each of its buttons."""

    def remember(self, person: IdentityKey, reply: Reply, message_id: str) -> None:
        """Remembers the id of a message in the private conversation, if `reply` is a proposal."""
        if reply.is_question and isinstance(reply.view, Card) and message_id:
            # A typed “no” always stands for a button, even if the card does not show one.
            buttons = (*reply.view.buttons, find_question(reply).no or NEVER_MIND_BUTTON)
            presses = {(button.command, *Args.from_button(*button.args).to_button()) for button in buttons}
            self._latest[person] = (message_id, presses)

    def pop_answered(self, person: IdentityKey, reply: Reply) -> str:
        """Returns the id of the proposal's message if `reply` results from a typed answer to it.

        Otherwise it returns "".

        Call it for every reply before sending it, because a new question or a result also discards the
        remembered proposal.
        """
        typed_press = reply.closes  # the (command, *arguments) of the button that a typed answer stands for
        if not (typed_press or reply.is_question or isinstance(reply.placement, Settles)):
            return ""
        message_id, presses = self._latest.pop(person, ("", set()))
        return message_id if typed_press in presses else ""


def build_closed_card(reply: Reply) -> Card:
    """Returns the card that replaces the proposal.

    It has only the reply's title, as the reply follows below.
    """
    return Card(reply.view.title, (), reply.view.language)
