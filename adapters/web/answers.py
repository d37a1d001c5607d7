"""The answer to a submitted form, with what its page needs to show it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace

from bot.requests import Reply
from bot.views import Actions, Card, Element, Form

LONGEST_TOAST = 36
"""Characters that fit into one line on a phone."""


@dataclass(frozen=True, slots=True)
class Answer:
    reply: Reply
    form: Form | None = None
    """the refused form, or the one with a ballot to confirm, as it was filled in"""
    vote: int = 0
    """the vote in which a ballot was cast"""
    typed: str = ""
    """a line that was not sent yet"""
    back: str = ""
    """the page where the reader was before"""
    unsent: tuple[str, Mapping[str, str]] = field(default_factory=lambda: ("", {}))
    """the command and the fields of a refused form that is part of that page"""
    update: int = 0
    """the update on that page below which the form was"""

    @property
    def asks(self) -> bool:
        return self.form is not None or self.reply.is_question or isinstance(self.reply.view, Form)

    @property
    def news(self) -> Card | None:
        """What to say above the page that the reader is back on; None if it needs a page of its own."""
        card = self.reply.view
        if self.form or not isinstance(card, Card) or self.reply.is_question:
            return None
        body = (
            replace(part, buttons=tuple(button for button in part.buttons if button.command != "home"))
            if isinstance(part, Actions)
            else part
            for part in card.body
        )
        return replace(card, body=tuple(body))

    @property
    def is_toast(self) -> bool:
        """Whether it is a confirmation of one line. Anything else belongs in the page."""
        card = self.news
        if card is None or self.reply.refused or card.buttons:
            return False
        return len(card.title) <= LONGEST_TOAST and all(isinstance(part, Actions) for part in card.body)

    def list_parts(self, own_commands: Collection[str]) -> tuple[Element, ...]:
        """The body of `news`, without buttons for the commands that the page offers itself."""
        card = self.news
        if card is None:
            return ()
        return card.drop_buttons({button for button in card.buttons if button.command in own_commands}).body
