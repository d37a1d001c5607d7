"""A line that is nearly a command keeps each of its values, in the right place."""

from __future__ import annotations

import pytest

from bot.requests import Args
from tests.rigs.office import as_card, as_form, read_untouched
from tests.typed.stage import Stage


def open_first_form(stage: Stage, line: str) -> dict[str, str]:
    button = as_card(stage.types("secretary", line).reply.view).buttons[0]
    form = stage.office.asks("secretary", button.command, Args.from_button(*button.args)).view
    return read_untouched(as_form(form))


@pytest.mark.parametrize(
    ("line", "until", "reason"),
    [
        ("extend vote 1 until 20 September because many travel", "20", "many travel"),
        ("prolonger le vote 1 jusqu'au 20 septembre parce que beaucoup voyagent", "20", "beaucoup voyagent"),
        ("cancel vote 1 because it has a typo", "", "it has a typo"),
        ("close vote 1 because everyone has voted", "", "everyone has voted"),
    ],
)
def test_a_sentence_about_a_vote_keeps_date_and_reason(
    stage: Stage, line: str, until: str, reason: str
) -> None:
    fields = open_first_form(stage, line)

    assert fields["vote"] == "1"
    assert fields["reason"] == reason
    assert until in fields.get("until", "").replace("2026", "")


@pytest.mark.parametrize("text", ["Book the room", "Ana Reyes books the room by 12 October"])
def test_the_text_after_a_command_and_a_colon_fills_its_form(stage: Stage, text: str) -> None:
    assert open_first_form(stage, f"action: {text}")["text"] == text


def test_an_address_ends_the_text_of_an_action(stage: Stage) -> None:
    plain = stage.types("secretary", "action Book the room ana@example.org 2026-10-01", is_addressed=True)

    assert plain.changed
    assert plain.text == stage.types("secretary", "action “Book the room” ana@example.org 2026-10-01").text


@pytest.mark.parametrize(
    ("line", "fields"),
    [
        ("office Ana Reyes chair", {"person": "Ana Reyes", "office": "chair"}),
        ("office ana@example.org chair", {"person": "ana@example.org", "office": "chair"}),
        ("office chair Ana Reyes", {"person": "Ana Reyes", "office": "chair"}),
        ("role training Ana Reyes co-lead", {"group": "training", "person": "Ana Reyes", "role": "co-lead"}),
    ],
)
def test_an_office_or_role_without_its_keyword_fills_the_form(
    stage: Stage, line: str, fields: dict[str, str]
) -> None:
    assert read_untouched(as_form(stage.types("secretary", line).reply.view)) == fields


@pytest.mark.parametrize(
    ("city", "zone"), [("Roma", "Europe/Rome"), ("Londres", "Europe/London"), ("Le Caire", "Africa/Cairo")]
)
def test_a_city_is_known_in_each_language(stage: Stage, city: str, zone: str) -> None:
    assert zone in stage.types("delegate", f"timezone {city}").written


def test_a_city_in_a_sentence_is_not_taken_for_a_person(stage: Stage) -> None:
    assert stage.types("delegate", "voy a Roma en persona").reply.view.title == "Sign up for Global meeting?"
