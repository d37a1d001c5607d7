"""The decisions in the text of the minutes. Each begins with its reference, such as “1.3”."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.domain.meetings.rewording import Lines, pair_lines
from bot.views import Card, Element, Strong, Style, Text, plain

_REFERENCE = re.compile(r"(\d+\.\d+)\. ")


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


def reword_decisions(drafted: Card, texts: Mapping[str, str]) -> Card:
    """The drafted part with these texts, which are given by reference."""

    def reword(element: Element) -> Element:
        match element:
            case Text(spans=(Strong(text=reference), *_)) if reference in texts:
                return replace(element, spans=(Strong(reference), ". ", texts[reference]))
            case _:
                return element

    return replace(drafted, body=tuple(map(reword, drafted.body)))


def restore_references(own: Lines, drafted: Lines) -> list[str]:
    """Puts the reference back in front of a decision that was reworded without it."""
    lines = list(own)
    for at, place in pair_lines(drafted, own).items():
        found = _REFERENCE.match(drafted[at])
        if found and not _REFERENCE.match(own[place]) and not any(found[1] in line for line in own):
            lines[place] = found[0] + own[place]
    return lines
