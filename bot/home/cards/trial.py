"""The test message of `plenary doctor --try`."""

from __future__ import annotations

from bot.phrases import Speech
from bot.views import Card, Style

ANY_PAGE = "https://example.org"
"""The link of an installation whose pages a phone cannot open."""


def render_trial(code: str, speech: Speech, url: str) -> Card:
    """It has what platforms most often show wrongly: a list, a link, an ampersand and an accent."""
    items = (
        speech.words("M&E has an ampersand."),
        speech.words("Café has an accent."),
        f"[{speech.words('This is a link.')}]({url if url.startswith('https://') else ANY_PAGE})",
    )
    return speech.card(
        speech.words("A test message from Plenary"),
        speech.text("Does this list look right, also on your phone?"),
        speech.prose("\n".join(f"- {item}" for item in items)),
        speech.button("It has arrived", "pong", code, style=Style.PRIMARY),
    )
