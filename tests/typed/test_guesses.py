"""A sentence that is no command changes nothing, and gets buttons in plain words."""

from __future__ import annotations

import pytest

from bot.home.cards.guesses import ENDING, OFFERS, TELLING
from bot.requests import Args
from bot.views import Card, Choice
from tests.rigs.office import REGISTRY, WORDS, Office, as_card, as_form
from tests.typed.stage import Stage

SECRETARIAT = "Write to the secretariat"


def ask(stage: Stage, line: str, who: str = "delegate") -> Card:
    answer = stage.types(who, line)
    assert not answer.changed
    assert isinstance(answer.reply.view, Card)
    return answer.reply.view


def test_every_intention_has_buttons_and_examples_and_no_button_casts_or_confirms() -> None:
    taught = {intention for intention, _ in WORDS("en").vocabulary.examples}
    assert OFFERS.keys() <= taught | REGISTRY.commands.keys()
    assert taught | ENDING | TELLING <= OFFERS.keys() | REGISTRY.commands.keys()
    for offer in (offer for offers in OFFERS.values() for offer in offers):
        assert offer.command in REGISTRY.commands
        assert "yes" not in offer.args.split()
        assert offer.command != "vote" or offer.args == "{vote}"


@pytest.mark.parametrize(
    ("line", "labels"),
    [
        ("who else is in the training wg", ["Who is in Training", "Show Training"]),
        ("I'd rather not be in training any longer", ["Leave Training"]),
        ("heading to the field until 15 March", ["Away until 15 March"]),
        ("absente du 3 au 10 septembre", ["Away from 3 September until 10 September"]),
        ("away from Monday to Friday", ["Away from 7 September until 11 September"]),
        ("away 1-10 February", ["Away from 1 February until 10 February"]),
        ("away from 5 September for 2 weeks", ["Away from 5 September until 19 September"]),
        ("update my email address", ["My mail address"]),
        ("I am coming with two colleagues", ["Sign up"]),
        ("I am coming online", ["I will join online"]),
        ("not online, in the room please", ["I will be in the room"]),
        ("sign up", ["Join a group", "Sign up"]),
        ("sign me up", ["Join a group", "Sign up"]),
        ("no objection", ["Help"]),
        ("is there money for my flight?", []),
    ],
)
def test_guesses_name_the_group_and_the_date(stage: Stage, line: str, labels: list[str]) -> None:
    card = ask(stage, line)

    assert card.title == "What would you like to do?"
    assert [button.label for button in card.buttons][: len(labels)] == labels
    assert (card.buttons[-1].label, card.buttons[-1].args) == (SECRETARIAT, (line,))


@pytest.mark.parametrize(
    "line",
    [
        *("no entiendo", "no me opongo", "no objection to 1", "no pings for 3 days", "we have no trucks"),
        "we cannot support the charter",
        "wish I could say yes to the new charter, but I can't",
    ],
)
def test_a_sentence_that_only_contains_a_choice_is_no_ballot(stage: Stage, line: str) -> None:
    assert ask(stage, line).title != "Is this your vote?"


@pytest.mark.parametrize(
    ("line", "command"),
    [
        ("I no longer wish to be part of procurement", "leave"),  # they are not in it
        ("nous avons quitté la salle de formation avant midi", "leave"),
        ("don't take me off training, I am staying", "leave"),
        ("no me saques de Formación eh", "leave"),
        ("Bintou is on leave until Friday", "away"),
        ("I don't speak French", "language"),
        ("I have moved from Geneva to Nairobi", "timezone"),
        ("salgo a vacaciones mañana y vuelvo el 21", "away"),
        ("the form says “I will attend online”", "attend"),
        ("Bintou is based in Panama now", "timezone"),
        ("I was on leave from 3 to 14 August", "away"),
        ("si je viens, ce sera sans doute en ligne", "attend"),
        ("could somebody chase the late groups or maybe not", "nudge"),  # only the secretariat may
    ],
)
def test_no_button_does_what_somebody_cannot_mean(stage: Stage, line: str, command: str) -> None:
    assert [button for button in ask(stage, line).buttons if button.command == command and button.args] == []


@pytest.mark.parametrize(
    ("line", "label"),
    [
        ("call me Bintou", "Change my name"),
        ("Confirmo mi asistencia presencial a la reunión", "I will be in the room"),
        ("je cherche le dernier rapport du groupe formation", "Report of Training"),
        ("publie le procès-verbal", "Read the minutes"),
    ],
)
def test_a_sentence_that_begins_like_a_command_gets_guesses(stage: Stage, line: str, label: str) -> None:
    assert ask(stage, line).buttons[0].label == label


@pytest.mark.parametrize(
    ("line", "label"),
    [
        ("vote 1 was opened by accident, annul it", "Cancel vote 1"),
        ("update 7 has a phone number in it, others should not see that", "Hide an update"),
        ("action 2 is finished", "An action is done"),
        ("I want to find out which of three dates suits most people", "Make a poll"),
    ],
)
def test_a_sentence_that_fits_a_command_by_chance_gets_guesses(stage: Stage, line: str, label: str) -> None:
    assert ask(stage, line, "secretary").buttons[0].label == label


@pytest.mark.parametrize(
    "line",
    [
        "Name of the new warehouse manager is Ali Hassan",
        "Would you point me to whoever chairs Partnerships these days?",
        "Point taken, we will bring the figures along next time",
    ],
)
def test_a_sentence_does_not_become_the_text_of_its_first_word(stage: Stage, line: str) -> None:
    assert not stage.types("delegate", line).changed


def test_a_sentence_about_another_organisation_does_not_answer_for_the_reader(office: Office) -> None:
    office.member("sol", "secretary")
    office.says("sol", "meeting new “Global meeting” date 2026-10-05")
    office.do(lambda tx: tx.organisations.add("Harbour Aid", tx.community.kinds[0].slug, votes=True))

    assert "I will join online" in office.says("sol", "we will attend the meeting online")
    assert "I will join online" not in office.says("sol", "Harbour Aid will attend the meeting online")


def test_only_the_text_after_a_request_to_post_it_is_offered(stage: Stage) -> None:
    text = "our fleet course has moved to June"

    assert ask(stage, f"pls pass this on to everyone: {text}").buttons[0].args == (text,)


@pytest.mark.parametrize(
    "text", ["training materials are ready", "train services resume today", "se pospone el taller de Lima"]
)
def test_a_group_that_may_be_the_first_word_of_an_update_is_not_cut_off(stage: Stage, text: str) -> None:
    answer = stage.types("delegate", f"update {text}")

    assert answer.changed == text.startswith("se ")
    assert text in answer.text


def test_a_statement_is_shown_as_an_update(stage: Stage) -> None:
    assert ask(stage, "We ran three courses in Goma last month.").title == "Post this to Training?"


@pytest.mark.parametrize(
    ("who", "line", "first"),
    [
        ("delegate", "vote no 1", "Yes"),
        ("secretary", "show me the desk", ""),
        ("lead", "straw poll Tea or coffee?", ""),
    ],
)
def test_these_short_forms_are_understood(stage: Stage, who: str, line: str, first: str) -> None:
    card = as_card(stage.types(who, line).reply.view)

    assert card.title != "What would you like to do?"
    assert card.buttons[0].label.startswith(first)


def test_a_mistyped_command_gets_the_offer_of_a_similar_one(stage: Stage) -> None:
    card = ask(stage, "delgte")

    assert card.title == "I do not know “delgte”"
    assert [button.command for button in card.buttons] == ["delegate", "delegates", "help", "contact"]


def test_the_form_to_sign_up_begins_with_the_next_meeting_and_has_no_session(prepared: Office) -> None:
    prepared.says("secretary", "meeting new “Spring meeting” date 2027-04-05")
    inputs = as_form(prepared.asks("delegate", "attend", Args.from_button()).view).inputs

    assert [one.name for one in inputs] == ["meeting", "how", "person"]
    assert isinstance(inputs[0], Choice)
    assert (len(inputs[0].options), inputs[0].value) == (2, "1")
