"""Reads the numbers with which items and decisions begin in a version of the minutes."""

from __future__ import annotations

import re

from bot.views import Card, Spans, Style, Text, plain

_NUMBER = re.compile(r"(\d+)\. ")
_REFERENCE = re.compile(r"(\d+\.\d+)\. ")


def read_item_number(heading: Spans) -> str:
    found = _NUMBER.match(plain(heading))
    return found[1] if found else ""


def read_decisions(card: Card) -> list[tuple[str, str]]:
    """Each reference with its words. A line without a reference continues the decision before it."""
    decisions: list[tuple[str, str]] = []
    texts = (plain(one.spans) for one in card.body if isinstance(one, Text) and one.style is not Style.MUTED)
    for text in texts:
        if found := _REFERENCE.match(text):
            decisions.append((found[1], text[found.end() :]))
        else:
            reference, before = decisions.pop() if decisions else ("", "")
            decisions.append((reference, f"{before}\n{text}".strip()))
    return decisions
