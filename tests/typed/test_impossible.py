"""If Plenary cannot do something, it says so and offers the nearest thing."""

import pytest

from bot.home.cards.impossible import EXPLANATIONS
from bot.home.cards.offers import OFFERS
from tests.crowd.screens import read_view
from tests.rigs.office import REGISTRY, Office, as_card, as_form, read_untouched
from tests.typed.stage import Stage

NOTICE = "Tell all members that the car park is closed"


def test_every_entry_is_an_intention_and_offers_commands() -> None:
    assert EXPLANATIONS.keys() <= OFFERS.keys()
    assert {offer.command for _, offers in EXPLANATIONS.values() for offer in offers} <= {*REGISTRY.commands}


@pytest.mark.parametrize(
    ("who", "line", "title", "commands"),
    [
        (
            "delegate",
            "may I give Tom a proxy?",
            "Proxy voting is not available",
            ["delegate", "votes", "away", "contact"],
        ),
        ("delegate", NOTICE, "send a message to all members", ["preview-update", "contact"]),
        (
            "lead",
            "remind me on Friday to sign the lease",
            "Personal reminders",
            ["action", "home", "contact"],
        ),
        ("delegate", "remind me on Friday to sign the lease", "Personal reminders", ["home", "contact"]),
        ("delegate", "download the attendees as a spreadsheet", "cannot be exported", ["meeting", "people"]),
        ("lead", "put Tom in training please", "The secretariat can add them", ["role", "join", "contact"]),
        ("lead", "I'd like to pass training on to Amina", "appoint a new lead", ["handover", "contact"]),
        ("lead", "can we close down our working group", "close or reopen", ["review", "contact"]),
        ("lead", "can we rename our working group", "name or purpose", ["contact"]),
        ("delegate", "am I able to change my vote later on?", "until voting closes", ["votes"]),
        ("delegate", "can the other members see how I voted?", "who can see your choice", ["votes"]),
        (
            "lead",
            "pls chase the non voters",
            "Voters are reminded",
            ["votes", "preview-update"],
        ),
        ("delegate", "I'd like to invite a colleague", "can invite people", ["contact"]),
        ("delegate", "what's the email of Tom?", "contact details", ["people", "contact"]),
        ("delegate", "send Tom a private message", "to an individual member", ["preview-update", "people"]),
        ("delegate", "peux-tu traduire ce fichier ?", "cannot translate", ["preview-update", "language"]),
        ("delegate", "please book me a train to Lyon", "book, order or pay", ["contact"]),
    ],
)
def test_the_reader_gets_only_offers_that_they_may_use(
    stage: Stage, who: str, line: str, title: str, commands: list[str]
) -> None:
    answer = stage.types(who, line)
    card = as_card(answer.reply.view)

    assert not answer.changed
    assert title in card.title
    assert [button.command for button in card.buttons][: len(commands)] == commands


@pytest.mark.parametrize(
    "line",
    [
        "our flight to Goma is booked",
        "can anyone translate this into Arabic?",
        "the recording of the course is on the drive",
        "quelqu'un a le fichier des tarifs ?",
        "ya pedimos las lonas para Cali",
        "Spreadsheet with fuel prices updated for September",
    ],
)
def test_news_and_questions_to_colleagues_about_such_things_are_posted(stage: Stage, line: str) -> None:
    assert as_card(stage.types("delegate", line).reply.view).buttons[0].command == "post-update"


def test_a_reader_who_can_do_it_gets_the_button_instead(stage: Stage) -> None:
    card = as_card(stage.types("secretary", "put Tom in training please").reply.view)

    assert card.buttons[0].label == "Add somebody to Training"


@pytest.mark.parametrize(
    ("who", "line", "label"),
    [
        ("secretary", "set up a group for the drivers", "Create a group"),
        ("secretary", "download the attendees as a spreadsheet", "Download list"),
        ("secretary", "nudge leads re reports", "Remind leads"),
        ("secretary", "push people to sign up", "Send sign-up reminder"),
        ("lead", "who hasn't shared anything yet", "See who has not posted an update"),
        ("lead", "we're stalled, no funding", "View group report"),
        ("delegate", "no pings on the weekend", "No reminders at weekends"),
    ],
)
def test_the_offer_suits_the_role_and_the_subject(stage: Stage, who: str, line: str, label: str) -> None:
    assert label in [button.label for button in as_card(stage.types(who, line).reply.view).buttons]


def test_a_secretary_is_led_to_an_announcement(prepared: Office) -> None:
    preview = prepared.presses("secretary", prepared.chats("secretary", NOTICE), "Make an announcement")

    assert preview.title.startswith("Send this to all")
    assert "the car park is closed" in read_view(preview)


def test_the_form_of_an_action_has_the_words_of_a_reminder(prepared: Office) -> None:
    line = "remind me on Friday to sign the lease"

    form = as_form(prepared.chats_form("lead", prepared.chats("lead", line).buttons[0]))

    assert read_untouched(form)["text"] == line
