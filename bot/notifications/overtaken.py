"""What a reminder shows once time or events have overtaken it.

It keeps its words, but they are never stored: its kind draws them again from today's facts, with
`RenderContext.sent_at` as the present. So a moved time is corrected, and withdrawn words disappear.
"""

from __future__ import annotations

from dataclasses import replace

from bot.views import Actions, Button, Card, Spans, Style, Text


def mark_overtaken(card: Card, fate: Spans, *still_working: Button | None) -> Card:
    """The card's words, one muted line that says what has happened since, and only the given buttons."""
    words = [part for part in card.body if not isinstance(part, Actions)]
    if fate:
        words.append(Text(fate, card.language, Style.MUTED))
    buttons = Actions(tuple(button for button in still_working if button))
    return replace(card, body=(*words, buttons), asks=None)
