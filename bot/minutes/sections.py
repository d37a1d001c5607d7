"""Takes the stored parts of the minutes apart at their headings, so that one section can change alone."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from bot.minutes.references import read_item_number
from bot.views import Card, Element, Style, Text, plain

Section = Sequence[Element]
"""A heading with everything up to the next one. The first section of a part may have no heading."""


def split_sections(card: Card) -> list[Section]:
    sections: list[list[Element]] = []
    for element in card.body:
        if not sections or read_heading([element]):
            sections.append([])
        sections[-1].append(element)
    return [*sections]


def join_sections(card: Card, sections: Iterable[Section]) -> Card:
    return replace(card, body=tuple(element for section in sections for element in section))


def read_heading(section: Section) -> str:
    first = section[0]
    return plain(first.spans) if isinstance(first, Text) and first.style is Style.SUBHEADING else ""


def read_number(section: Section) -> int:
    """The number of its item; 0 if it has none."""
    return int(read_item_number((read_heading(section),)) or 0)
