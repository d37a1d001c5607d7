"""The decisions in the text of the minutes. Each begins with its reference, such as “1.3”."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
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


def reword_decision(card: Card, reference: str, text: str) -> Card:
    """The part with this text for a decision. An empty text removes the decision."""
    owners = _list_references(card.body)
    body = [element for element, owner in zip(card.body, owners, strict=True) if owner != reference]
    if text:
        body.insert(_find_place(owners, reference), Text((Strong(reference), ". ", text), card.language))
    return replace(card, body=tuple(body))


def _list_references(body: Iterable[Element]) -> list[str]:
    """The decision that each element belongs to, or ""."""
    references = []
    current = ""
    for element in body:
        if not isinstance(element, Text) or element.style is Style.MUTED:
            current = ""
        elif found := _REFERENCE.match(plain(element.spans)):
            current = found[1]
        references.append(current)
    return references


def _find_place(references: Sequence[str], reference: str) -> int:
    """Where a decision is, or else where its number belongs."""
    if reference in references:
        return references.index(reference)
    later = (at for at, other in enumerate(references) if (len(other), other) > (len(reference), reference))
    return next(later, len(references))


def restore_references(own: Lines, drafted: Lines) -> list[str]:
    """Puts the reference back in front of a decision that was reworded without it."""
    lines = list(own)
    for at, place in pair_lines(drafted, own).items():
        found = _REFERENCE.match(drafted[at])
        if found and not _REFERENCE.match(own[place]) and not any(found[1] in line for line in own):
            lines[place] = found[0] + own[place]
    return lines
