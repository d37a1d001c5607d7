"""A correction stays under its item when a draft of release dc8d765 is drafted again."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.domain.meetings.minutes import Part
from bot.meetings.cards.minutes_corrections import write_part
from bot.meetings.cards.minutes_versions import read_content
from bot.views import Style, Text, plain
from tests.meetings.noting import HeldMeeting, read
from tests.rigs.office import WORDS

pytestmark = pytest.mark.slow

NOTE = "Alba Aid asked for lower prices."
OWN = "The bridge is closed."


def upgrade(held: HeldMeeting, part: Part, old: str, new: str) -> dict[str, list[str]]:
    """The sheet's lines by title. That release printed empty items and purposes, and had its own numbers."""
    held.says("clerk", "note 1 draft")
    speech = WORDS("en")
    agenda = speech.card(
        "Agenda and discussion",
        speech.paragraph("1. Fuel # and *prices* — for discussion", style=Style.SUBHEADING),
        speech.paragraph(NOTE),
        speech.paragraph("2. Adopt the plan? — for decision", style=Style.SUBHEADING),
        speech.paragraph("3. Any other business — for discussion", style=Style.SUBHEADING),
    )
    content = read_content(held.note().latest.content)
    parts = {**content.parts, Part.AGENDA: [agenda]}
    corrections = {(part, "en"): write_part(parts[part][0]).replace(old, new)}
    outcomes = [speech.card("Decided", speech.paragraph("3 organisations"))]
    released = replace(content, parts=parts, corrections=corrections, outcomes=outcomes, entries=None)
    held.office.do(lambda tx: tx.minutes.add(1, released.to_json(), None))

    held.says("clerk", "note 1 draft")

    assert "Nothing has changed" in held.says("clerk", "note 1 draft")
    sections: dict[str, list[str]] = {}
    lines: list[str] = []
    for element in held.edition().body:
        if isinstance(element, Text) and element.style is Style.HEADING:
            lines = sections.setdefault(plain(element.spans).lstrip("0123456789. "), [])
        else:
            lines.append(read(speech.card("", element)).strip())
    return sections


@pytest.mark.parametrize(
    ("old", "new", "title"),
    [
        (
            "Any other business — for discussion",
            f"Any other business — for discussion\n{OWN}",
            "Any other business",
        ),
        (
            "Any other business — for discussion",
            f"Any other business — postponed\n{OWN}",
            "Any other business — postponed",
        ),
        ("for decision", f"for decision\n{OWN}", "Adopt the plan?"),
        (NOTE, OWN, "Fuel # and *prices*"),
    ],
)
def test_written_words_stay_under_their_item(held: HeldMeeting, old: str, new: str, title: str) -> None:
    sections = upgrade(held, Part.AGENDA, old, new)

    assert [heading for heading, lines in sections.items() if OWN in lines] == [title]
    assert ("Any other business" in str(sections)) == ("Any other business" in title)


def test_a_decision_that_was_written_without_its_number_gets_it_back(held: HeldMeeting) -> None:
    upgrade(held, Part.DECISIONS, "1.1. We meet in Nairobi.", "We meet in Dakar.")

    content = read_content(held.note().latest.content)
    assert write_part(content.part(Part.DECISIONS, "en")) == "1.1. We meet in Dakar."
