"""Adds buttons for the other things that a message may mean, so that a wrong guess costs only one press."""

from __future__ import annotations

from dataclasses import replace

from bot.phrases import Speeches
from bot.requests import Reply
from bot.views import Actions, Button, Form, Style


def add_alternatives(reply: Reply, alternatives: tuple[Button, ...], speeches: Speeches) -> Reply:
    """Adds those of the buttons that the reply does not have yet."""
    card = reply.view
    if isinstance(card, Form):
        return reply
    new = tuple(button for button in alternatives if not any(map(button.is_like, card.buttons)))
    if not new:
        return reply
    if reply.is_question and isinstance(row := card.body[-1], Actions) and not row.menu:
        body = (*card.body[:-1], Actions((*row.buttons, *new)))
    else:
        question = speeches(card.language).text("Did you mean something else?", Style.MUTED)
        body = (*card.body, question, Actions(new))
    return replace(reply, view=replace(card, body=body))
