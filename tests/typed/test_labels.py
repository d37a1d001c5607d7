"""The label of a button, typed in any language, leads to what the button does."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from adapters.text.catalogues import languages
from bot.domain.groups.groups import Role
from bot.ports import Transaction
from bot.views import Card, Form
from tests.rigs.office import REGISTRY, WORDS, Office
from tests.typed.stage import Stage

pytestmark = pytest.mark.slow

LOST = re.compile(r"What would you like|I do not know|I could not do|Nothing found for|results? for “")
COMMANDS = ("Pause 3 days", "Pause 4 weeks")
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


@pytest.mark.parametrize("language", languages())
def test_every_label_leads_somewhere_and_changes_nothing(stage: Stage, language: str) -> None:
    l10n = WORDS(language)
    texts = list_plain_labels() - {*COMMANDS}
    assert len(texts) > 400

    answers = {line: stage.types("secretary", line) for line in map(l10n.words, sorted(texts))}

    assert [line for line, answer in answers.items() if answer.changed] == []
    assert [line for line, answer in answers.items() if LOST.search(answer.reply.view.title)] == []


def test_every_released_label_leads_somewhere_and_changes_nothing(stage: Stage) -> None:
    """The test above covers the labels that are still in use."""
    in_use = {l10n.words(text) for l10n in map(WORDS, languages()) for text in list_plain_labels()}
    released = {label.text for label in WORDS("en").list_released_labels() if "{" not in label.text}
    assert len(released) > 1500

    answers = {line: stage.types("secretary", line) for line in sorted(released - in_use)}

    assert [line for line, answer in answers.items() if answer.changed] == []
    assert [line for line, answer in answers.items() if LOST.search(answer.reply.view.title)] == []


def test_every_released_label_has_its_command() -> None:
    assert {label.command for label in WORDS("en").list_released_labels()} <= REGISTRY.commands.keys()


@pytest.mark.parametrize(
    ("line", "command", "value"),
    [
        ("Name a lead", "role", "lead"),
        ("Plan a call: Training", "call", "training"),
        ("Prepare this vote in Training", "motion", "training"),
    ],
)
def test_a_label_opens_its_form_with_its_values(stage: Stage, line: str, command: str, value: str) -> None:
    form = stage.types("secretary", line).reply.view

    assert isinstance(form, Form)
    assert form.command == command
    assert value in [*(getattr(field, "value", "") for field in form.inputs), *dict(form.args).values()]


@pytest.mark.parametrize(
    ("who", "line", "first_step"),
    [
        ("lead", "Cancel the call", "call"),
        ("lead", "Close the poll", "poll"),
        ("secretary", "Cancel the election", "call-election"),
        ("delegate", "Write a statement", "home"),
        ("delegate", "Read replies", "updates"),
        ("delegate", "Next item", "agenda"),
        ("delegate", "Change a comment", "comments"),
    ],
)
def test_a_label_without_its_thing_offers_the_first_step_to_those_who_may_take_it(
    stage: Stage, who: str, line: str, first_step: str
) -> None:
    assert list_commands(stage.types(who, line).reply.view) == [first_step]


def test_an_endorsement_begins_at_the_outputs(stage: Stage) -> None:
    answer = stage.types("lead", "ask for endorsement")

    assert list_commands(answer.reply.view) == ["output", "motion", "groups"]


@pytest.mark.parametrize("language", languages())
def test_add_to_calendar_shows_the_calendars(stage: Stage, language: str) -> None:
    assert stage.types("delegate", WORDS(language).words("Add to calendar")).reply.view.title == "Calendars"


@pytest.mark.parametrize(("who", "command"), [("lead", "report"), ("delegate", "no-news")])
def test_nothing_to_report_is_a_report_only_for_those_who_write_it(
    stage: Stage, who: str, command: str
) -> None:
    assert list_commands(stage.types(who, "Nothing to report").reply.view)[0] == command


def test_a_label_of_several_commands_asks_which(stage: Stage) -> None:
    assert sorted(list_commands(stage.types("secretary", "See the draft").reply.view)) == [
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
