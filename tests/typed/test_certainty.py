"""A command acts at once only if its free text is marked as such."""

from __future__ import annotations

import pytest

from bot.requests import Args
from tests.rigs.office import as_card
from tests.typed.stage import Stage


@pytest.mark.parametrize(
    "line",
    [
        "vote 1 yes",
        "vote 1 no because we have no trainers",
        "join procurement",
        "away until Friday",
        "update: We met in Goma",
        "update training: we met at 14:30",
        "actualiser formation : nous avons fini",
        'contact "Who books the room?"',
        "contact: is there a car park?",
        "name “Ana Ruiz”",
        "update training We met at 14:30",
    ],
)
def test_a_certain_command_acts_at_once(stage: Stage, line: str) -> None:
    reply = stage.types("delegate", line).reply

    assert not reply.is_question
    assert not reply.refused
    assert "?" not in reply.view.title.removeprefix("Adopt the new charter?")


@pytest.mark.parametrize(
    "line",
    [
        "update We met in Goma",
        "update We met at 14:30",
        "update See https://example.org/report",
        "contact Who books the room?",
        "contact Can I bring a colleague?",
        "contact Please invite my colleague Max",
        "name Ana Ruiz",
        "comment 1 The costs are missing",
        "add me to procurement",
    ],
)
def test_unmarked_words_are_proposed_in_private_and_act_after_the_command_word(
    stage: Stage, line: str
) -> None:
    assert stage.types("delegate", line).reply.is_question
    reply = stage.types("delegate", line, is_addressed=True).reply
    assert not reply.is_question
    assert not reply.refused


@pytest.mark.parametrize("command", ["update", "announce", "item", "poll"])
@pytest.mark.parametrize("text", ["Can I bring a colleague?", "I cannot come to the meeting"])
@pytest.mark.parametrize("is_addressed", [False, True])
def test_no_guess_overrules_a_command_before_a_capital_letter(
    stage: Stage, command: str, text: str, is_addressed: bool
) -> None:
    answer = stage.types("lead", f"{command} {text}", is_addressed=is_addressed)

    assert not answer.reply.refused
    assert text in answer.text + answer.written
    assert "Not coming" not in answer.reply.view.title


def test_an_update_that_sounds_like_a_request_asks_first_and_offers_the_request(stage: Stage) -> None:
    answer = stage.types("lead", "update I cannot come to the meeting", is_addressed=True)
    card = as_card(answer.reply.view)

    assert not answer.changed
    assert card.title == "Post this to Training?"
    assert "Not coming to the global meeting" in [button.label for button in card.buttons]


@pytest.mark.parametrize("line", ["update on the vote?", "update 12", "name of the next meeting"])
def test_some_lines_are_no_text_even_after_the_command_word(stage: Stage, line: str) -> None:
    assert not stage.types("delegate", line, is_addressed=True).changed


def test_a_colon_settles_a_line_that_the_examples_would_take_for_another_wish(stage: Stage) -> None:
    assert stage.types("lead", "report needs help: We lost our trainer", is_addressed=True).changed


def test_a_quoted_name_may_have_an_address_after_it(stage: Stage) -> None:
    assert stage.types("secretary", "invite “Blue Ridge Relief” “Tom Weber” tom@example.org").changed


def test_the_likelier_reading_is_proposed_and_the_other_leads_to_its_own_proposal(stage: Stage) -> None:
    card = as_card(stage.types("delegate", "Name tags are printed").reply.view)
    other = card.buttons[-1]

    proposal = stage.office.asks("delegate", other.command, Args.from_button(*other.args))

    assert card.title == "Post this to Training?"
    assert proposal.is_question
    assert as_card(proposal.view).buttons[0].command == "name"
