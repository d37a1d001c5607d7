"""The label of a button, typed in any language, leads to what the button does."""

import re
from collections.abc import Iterator

import pytest

from adapters.text.catalogues import list_shipped_languages
from bot.domain.groups.groups import Role
from bot.ports import Transaction
from bot.views import Card, Form
from tests.rigs.office import WORDS, Office
from tests.typed.stage import Stage

pytestmark = pytest.mark.slow

LOST = re.compile(
    r"What would you like|I do not (know|recognise)|was not recognised|not one of the available options"
    r"|Something went wrong|results? for “"
)
COMMANDS = ("Pause for 3 days", "Pause for 4 weeks")
"""Labels that are certain commands, and act at once."""


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stage]:
    """The secretary also leads Training."""
    stage = Stage(tmp_path_factory.mktemp("labels"))
    with stage.office:
        stage.office.do(_make_lead)
        yield stage


def _make_lead(tx: Transaction) -> None:
    (training,) = (group for group in tx.groups.all() if group.slug == "training")
    (secretary,) = tx.people.find_by_name("secretary")
    for role in (Role.REPRESENTATIVE, Role.LEAD):
        tx.memberships.join(training.id, secretary.id, Office.home(tx).id, role, founder=True)


def list_plain_labels() -> set[str]:
    """Today's English labels without a placeholder."""
    return {label.text for label in WORDS("en").list_labels() if "{" not in label.text}


def list_commands(card: object) -> list[str]:
    assert isinstance(card, Card)
    return [button.command for button in card.buttons]


@pytest.mark.parametrize("language", list_shipped_languages())
def test_every_label_leads_somewhere_and_changes_nothing(stage: Stage, language: str) -> None:
    l10n = WORDS(language)
    labels = list_plain_labels() - {*COMMANDS}
    assert len(labels) > 400

    answers = {line: stage.types("secretary", line) for line in map(l10n.words, sorted(labels))}

    assert [line for line, answer in answers.items() if answer.changed] == []
    assert [line for line, answer in answers.items() if LOST.search(answer.reply.view.title)] == []


def test_the_label_that_only_continues_a_form_names_no_command() -> None:
    assert "Continue" not in list_plain_labels()


@pytest.mark.parametrize(
    ("line", "command", "value"),
    [
        ("Appoint lead", "role", "lead"),
        ("Schedule a call: Training", "call", "training"),
        ("Prepare this vote in Training", "motion", "training"),
    ],
)
def test_a_label_opens_its_form_with_its_values(stage: Stage, line: str, command: str, value: str) -> None:
    form = stage.types("secretary", line).reply.view

    assert isinstance(form, Form)
    assert form.command == command
    assert value in [*(getattr(field, "value", "") for field in form.inputs), *dict(form.args).values()]


@pytest.mark.parametrize(("language", "label"), [("en", "View group"), ("fr", "Voir le groupe")])
def test_a_label_presses_the_button_of_the_latest_message(
    prepared: Office, language: str, label: str
) -> None:
    """Only the button names the group."""
    prepared.do(lambda tx: tx.people.set(tx.people.find_by_name("delegate")[0].id, language=language))
    without_button = prepared.chats_form("delegate", label)
    card = prepared.chats("delegate", "join preparedness")
    (button,) = (button for button in card.buttons if button.label == label)

    typed = prepared.chats_form("delegate", label)

    assert typed == prepared.chats_form("delegate", button)
    assert typed != without_button


@pytest.mark.parametrize("label", COMMANDS)
def test_a_label_that_is_a_command_acts_at_once(stage: Stage, label: str) -> None:
    answer = stage.types("delegate", label)

    assert answer.changed
    assert answer.reply.view.title == "Reminders are paused"


@pytest.mark.parametrize(
    ("who", "line", "first_step"),
    [
        ("lead", "Cancel call", "call"),
        ("lead", "Close poll", "poll"),
        ("secretary", "Cancel election", "call-election"),
        ("delegate", "Write a statement", "home"),
        ("delegate", "Read replies", "updates"),
        ("delegate", "Next item", "agenda"),
        ("delegate", "Edit comment", "comments"),
    ],
)
def test_a_label_with_nothing_to_act_on_offers_the_first_step(
    stage: Stage, who: str, line: str, first_step: str
) -> None:
    assert list_commands(stage.types(who, line).reply.view) == [first_step]


def test_an_endorsement_begins_at_the_outputs(stage: Stage) -> None:
    answer = stage.types("lead", "request endorsement")

    assert list_commands(answer.reply.view) == ["output", "motion", "groups"]


@pytest.mark.parametrize("language", list_shipped_languages())
def test_add_to_calendar_shows_the_calendars(stage: Stage, language: str) -> None:
    assert stage.types("delegate", WORDS(language).words("Add to calendar")).reply.view.title == "Calendars"


@pytest.mark.parametrize(("who", "command"), [("lead", "report"), ("delegate", "no-news")])
def test_nothing_to_report_is_a_report_only_for_those_who_write_it(
    stage: Stage, who: str, command: str
) -> None:
    assert list_commands(stage.types(who, "Nothing to report").reply.view)[0] == command


def test_a_label_of_several_commands_asks_which(stage: Stage) -> None:
    assert sorted(list_commands(stage.types("secretary", "View draft").reply.view)) == [
        "drafts",
        "election",
    ]


def test_details_asks_of_what(stage: Stage) -> None:
    offered = list_commands(stage.types("delegate", "Details").reply.view)

    assert offered == ["calendar", "groups", "help", "meeting", "show", "vote", "why"]


def test_the_latest_message_decides_between_commands(prepared: Office) -> None:
    details = prepared.chats("lead", "show training").buttons
    (button,) = (button for button in details if button.label == "Details")
    typed = prepared.chats("lead", WORDS("es").words("Details"))

    assert typed == prepared.chats("lead", button)
