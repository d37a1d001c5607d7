"""A decision that is reworded in the minutes has these words everywhere."""

from __future__ import annotations

import pytest

from bot.facts.decisions import list_decisions
from bot.meetings.cards.minutes_versions import read_content
from tests.meetings.noting import HeldMeeting, read

pytestmark = pytest.mark.slow


def list_recorded(held: HeldMeeting) -> list[str]:
    return [entry.text for entry in held.office.do(lambda tx: list_decisions(tx, held.first))]


def correct(held: HeldMeeting, text: str, language: str = "en", **more: str) -> None:
    fields = {"meeting": "1", "language": language, "text-decisions": text, **more}
    assert "This is version" in held.office.fills("clerk", "correct-parts", fields)


@pytest.mark.parametrize(
    "text", ["We meet in Dakar.", "Dakar will host us next year.", "We meet in Nairobi.\nDakar is next."]
)
def test_a_decision_takes_the_words_of_its_correction(minuted: HeldMeeting, text: str) -> None:
    correct(minuted, f"1.1. {text}")

    assert list_recorded(minuted) == [text]
    assert "Dakar" in minuted.says("Alba", "decisions 1")
    assert "1.1" in minuted.says("Alba", "search Dakar")
    assert "Nothing has changed" in minuted.says("clerk", "note 1 draft")
    assert read_content(minuted.note().latest.content).corrections == {}


def test_a_decision_is_recognised_without_its_number(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "correct 1 decisions en We meet in Dakar.")

    assert list_recorded(minuted) == ["We meet in Dakar."]


def test_a_correction_during_the_round_needs_no_second_round(held: HeldMeeting) -> None:
    held.circulate()
    correct(held, "1.1. We meet in Dakar.")
    held.passes(days=10)
    held.office.confirms("clerk", "note 1 publish")

    assert held.note().number
    assert list_recorded(held) == ["We meet in Dakar."]
    assert "Nairobi" not in read(held.edition())


def test_a_translation_and_its_undoing_leave_the_decision_alone(minuted: HeldMeeting) -> None:
    correct(minuted, "1.1. Dakar will host us next year.")
    correct(minuted, "1.1. La prochaine réunion aura lieu au Sénégal.", "fr")
    correct(minuted, "1.1. La próxima reunión será en Senegal.", "es")
    correct(minuted, "1.1. Nos vemos en Dakar.", "es", translation="yes")
    assert list_recorded(minuted) == ["Dakar will host us next year."]

    correct(minuted, "-", "es", translation="yes")

    assert list_recorded(minuted) == ["Dakar will host us next year."]
    assert "Sénégal" in read(minuted.edition(language="fr"))


def test_undoing_takes_back_only_what_was_corrected_in_the_minutes(minuted: HeldMeeting) -> None:
    minuted.office.fills("clerk", "correct-decision", {"entry": "1.1", "text": "We meet in Lima."})
    correct(minuted, "1.1. We meet in Dakar.")
    correct(minuted, "1.1. We meet in Dakar in May.")

    correct(minuted, "-")

    assert list_recorded(minuted) == ["We meet in Lima."]
    assert all("Dakar" not in read(minuted.edition(language=code)) for code in ("en", "fr", "es"))
