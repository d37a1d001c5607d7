"""What a group shows about its people and its outputs."""

import pytest

from bot.args import Args
from bot.groups.cards import overview
from bot.views import Choice, Table
from tests.rigs.office import as_form
from tests.rigs.reading import lines
from tests.rigs.timely import Timely

pytestmark = pytest.mark.usefixtures("training")


def test_a_lead_is_listed_once_and_people_without_room_are_counted(
    timely: Timely, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(overview, "MAX_SHOWN_PEOPLE", 1)

    card = timely.chats("eva", "show training everything")

    (row,) = next(element for element in card.body if isinstance(element, Table)).rows
    assert "lead, representative" in repr(row)
    assert "and 1 more" in lines(card)


def test_a_lead_finds_a_button_to_publish_an_output_and_need_not_choose_their_only_group(
    timely: Timely,
) -> None:
    form = as_form(timely.chats_form("ana", "output"))

    assert [field.value for field in form.inputs if isinstance(field, Choice)] == ["training"]
    assert "Publish an output" in timely.says("ana", "outputs training")
    assert "Publish an output" not in timely.says("ben", "outputs training")


@pytest.mark.parametrize(
    ("name", "offered"),
    [
        ("eva", {"join"}),
        ("ben", {"update", "leave"}),
        ("ana", {"update", "leave", "handover", "edit links"}),
    ],
)
def test_a_group_offers_readers_only_what_their_role_allows(
    timely: Timely, name: str, offered: set[str]
) -> None:
    card = timely.chats(name, "show training")

    commands = {button.command for button in card.buttons}

    assert commands & {"join", "update", "leave", "handover", "edit links"} == offered


@pytest.mark.parametrize("name", ["ana", "eva"])
def test_no_button_of_a_group_is_refused(timely: Timely, name: str) -> None:
    timely.says("ben", "update training We met.")

    for button in timely.chats(name, "show training").buttons:
        assert not timely.asks(name, button.command, Args.from_button(*button.args)).refused, button.label


def test_a_chat_shows_a_group_briefly_and_the_table_of_its_people_on_request(timely: Timely) -> None:
    timely.says("ben", "update training We met.")

    brief = timely.chats("eva", "show training")
    details = timely.presses("eva", brief, "Details")

    assert "We met." in lines(brief)
    assert not any(isinstance(element, Table) for element in brief.body)
    assert any(isinstance(element, Table) for element in details.body)


def test_only_a_lead_gets_the_button_to_prepare_a_vote(timely: Timely) -> None:
    assert "Start a vote" in timely.says("ana", "show training")
    assert "Start a vote" not in timely.says("ben", "show training")
