"""A command acts at once only if its free text is marked as such."""

import pytest

from bot.args import Args
from tests.crowd.screens import read_view
from tests.rigs.office import as_card
from tests.typed.stage import Stage

TITLES = {
    "announce": "Send this to the 2 people in Training?",
    "contact": "Send this to the secretariat?",
    "item": "Propose this item for",
    "poll": ("Draft", "New poll"),
}
"""How the title of each command's preview or form begins."""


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
    assert "Send apologies" not in answer.reply.view.title


@pytest.mark.parametrize("command", TITLES)
@pytest.mark.parametrize(
    "text",
    [
        "can I bring a colleague?",
        "should we move the meeting to Friday?",
        "for whom do we buy tents?",
        "what is procurement doing?",
        "please delete my data",
        "remind everybody to send their reports",
    ],
)
def test_after_the_slash_a_request_to_people_is_not_taken_for_one_to_plenary(
    stage: Stage, command: str, text: str
) -> None:
    answer = stage.types("lead", f"{command} {text}", is_addressed=True)

    assert not answer.reply.refused
    assert answer.reply.view.title.startswith(TITLES[command])
    assert text in answer.text
    assert f"{command} {text}" not in read_view(answer.reply.view)


def test_a_poll_is_a_poll_in_private_too(stage: Stage) -> None:
    answer = stage.types("lead", "poll can I bring a colleague?")

    assert answer.reply.view.title.startswith(TITLES["poll"])


def test_a_message_that_sounds_like_a_request_asks_first_and_offers_the_request(stage: Stage) -> None:
    answer = stage.types("lead", "contact please delete my data", is_addressed=True)
    labels = [button.label for button in as_card(answer.reply.view).buttons]

    assert answer.reply.is_question
    assert labels[0] == "Send message"
    assert "Erase my data" in labels


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("contact list", "4 people from 1 organisation"),
        ("contact details of Blue Ridge Relief", "Blue Ridge Relief"),
        ("contact for Training?", "Training"),
    ],
)
def test_the_word_of_a_command_can_begin_a_request_to_plenary(stage: Stage, line: str, title: str) -> None:
    assert stage.types("lead", line, is_addressed=True).reply.view.title == title


@pytest.mark.parametrize("text", ["the meeting is moved to Friday", "please sign up for the meeting"])
def test_an_announcement_in_lower_case_does_not_begin_with_the_command(stage: Stage, text: str) -> None:
    answer = stage.types("secretary", f"announce {text}")

    assert answer.reply.is_question
    assert text in read_view(answer.reply.view).splitlines()


def test_an_update_that_sounds_like_a_request_asks_first_and_offers_the_request(stage: Stage) -> None:
    answer = stage.types("lead", "update I cannot come to the meeting", is_addressed=True)
    card = as_card(answer.reply.view)

    assert not answer.changed
    assert card.title == "Post this to Training?"
    assert "Send apologies for the global meeting" in [button.label for button in card.buttons]


@pytest.mark.parametrize("line", ["update on the vote?", "update 12", "name of the next meeting"])
def test_a_question_or_number_after_a_command_word_changes_nothing(stage: Stage, line: str) -> None:
    assert not stage.types("delegate", line, is_addressed=True).changed


def test_a_colon_makes_an_ambiguous_line_a_certain_command(stage: Stage) -> None:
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
