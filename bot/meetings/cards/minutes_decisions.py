"""The decisions in the text of the minutes. Each begins with its reference, such as “1.3”."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from bot.domain.meetings.rewording import Lines, Wording, pair_lines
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


def repair_references(typed: Lines, wording: Wording) -> list[str]:
    """Gives a reference back to a line that has mistyped it, or that has taken the place of its line."""
    before = wording.present
    lines = restore_references(typed, wording.drafted)
    for at, found in enumerate(map(_REFERENCE.match, before)):
        if found is None or any(line.startswith(found[0]) for line in lines):
            continue
        mistyped = re.compile(rf"^{re.escape(found[1])}\b[.:)\s]*")
        new = [place for place, line in enumerate(lines) if line not in before and not _REFERENCE.match(line)]
        replacement = at if at in new and len(lines) == len(before) else None
        place = next((place for place in new if mistyped.match(lines[place])), replacement)
        if place is not None:
            words = mistyped.sub("", lines[place])
            lines[place] = found[0] + words if words else ""
    return [line for line in lines if line]
