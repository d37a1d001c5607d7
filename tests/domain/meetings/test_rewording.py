"""A correction is repeated in another language and in a newer draft."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.meetings.rewording import Wording, carry_correction, follow_facts, list_displaced

REPORT = "The module is done. Ring Paul on 555 0100."
ENGLISH = ["1. Fuel prices in Mali — on track", REPORT, "Reported by Blue Ridge"]
FRENCH = ["1. Fuel prices in Mali — en bonne voie", REPORT, "Rapport de Blue Ridge"]


@pytest.mark.parametrize(
    ("place", "english", "french", "is_untranslated"),
    [
        (1, ["The module is done."], ["The module is done."], False),
        (1, [], [], False),
        (1, ["Nothing to say."], ["Nothing to say."], True),
        (1, [REPORT, "Well done."], [REPORT, "Well done."], True),
        (0, ["1. Fuel prices — on track"], ["1. Fuel prices — en bonne voie"], False),
        (0, ["1. Fuel prices in Mali — late"], ["1. Fuel prices in Mali — late"], True),
        (2, [], [], False),
    ],
)
def test_a_correction_reaches_the_other_language(
    place: int, english: list[str], french: list[str], is_untranslated: bool
) -> None:
    after = [*ENGLISH[:place], *english, *ENGLISH[place + 1 :]]

    carried = carry_correction(Wording(ENGLISH, ENGLISH), after, Wording(FRENCH, FRENCH), ())

    assert carried.lines == [*FRENCH[:place], *french, *FRENCH[place + 1 :]]
    assert bool(carried.untranslated) == is_untranslated


@pytest.mark.parametrize("translation", [["Fini. Appelez le 555 0100."], ["Fini.", "Appelez le 555 0100."]])
def test_struck_words_do_not_survive_in_a_translation_by_the_secretariat(translation: list[str]) -> None:
    french = Wording(FRENCH, [FRENCH[0], *translation, FRENCH[2]])

    carried = carry_correction(
        Wording(ENGLISH, ENGLISH), [ENGLISH[0], "The module is done.", ENGLISH[2]], french, ()
    )

    assert carried.lines == [FRENCH[0], "The module is done.", FRENCH[2]]
    assert carried.untranslated == ["The module is done."]


def test_lines_that_are_moved_or_restored_stay_translated() -> None:
    moved = carry_correction(Wording(ENGLISH, ENGLISH), ENGLISH[::-1], Wording(FRENCH, FRENCH), ())
    restored = carry_correction(Wording(ENGLISH, ["Gone."]), ENGLISH, Wording(FRENCH, ["Gone."]), ())

    assert moved.lines == FRENCH[::-1]
    assert restored.lines == FRENCH


_LINES = st.lists(st.lists(st.sampled_from("abcdefg"), min_size=1, max_size=5).map(" ".join), max_size=5)


@given(_LINES, _LINES)
def test_a_text_that_is_the_same_in_both_languages_stays_the_same(
    before: list[str], after: list[str]
) -> None:
    wording = Wording(["Title", *before], ["Title", *before])

    assert carry_correction(wording, ["Title", *after], wording, ()).lines == ["Title", *after]


@given(_LINES, _LINES)
def test_a_text_without_corrections_becomes_the_new_draft(was: list[str], now: list[str]) -> None:
    assert follow_facts(was, was, now) == now
    assert follow_facts(now, was, was) == now


@pytest.mark.parametrize(
    ("own", "now", "expected"),
    [
        (["The module is done."], [f"Good. {REPORT}"], ["Good. The module is done."]),
        (["The module is done."], ["The report was withdrawn."], ["The report was withdrawn."]),
        ([], [REPORT.replace("done", "ready")], []),
        (["We thank Ana.", REPORT], ["Withdrawn."], ["We thank Ana.", "Withdrawn."]),
    ],
)
def test_a_corrected_line_follows_its_fact(own: list[str], now: list[str], expected: list[str]) -> None:
    assert follow_facts(own, [REPORT], now) == expected


def test_struck_words_stay_struck_in_a_line_that_moves_to_another_part() -> None:
    displaced = list_displaced(["The module is done."], [REPORT], [])

    assert follow_facts([], [], [REPORT], displaced) == ["The module is done."]
