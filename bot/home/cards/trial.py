"""The test message of `plenary doctor --try`."""

from __future__ import annotations

from bot.phrases import Localizer
from bot.views import Card, Style

ANY_PAGE = "https://example.org"
"""The link of an installation whose pages a phone cannot open."""


def render_trial(code: str, l10n: Localizer, url: str) -> Card:
    """It has what platforms most often show wrongly: a list, a link, an ampersand and an accent."""
    items = (
        l10n.words("“M&E” should appear with an ampersand."),
        l10n.words("The word “café” should appear with an accent."),
        f"[{l10n.words('This is a test link.')}]({url if url.startswith('https://') else ANY_PAGE})",
    )
    return l10n.card(
        l10n.words("A test message from Plenary"),
        l10n.text("Does this list display correctly, including on your phone?"),
        l10n.prose("\n".join(f"- {item}" for item in items)),
        l10n.button("Confirm receipt", "pong", code, style=Style.PRIMARY),
    )
