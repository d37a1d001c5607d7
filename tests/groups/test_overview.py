"""What a group shows about its people and its outputs."""

from __future__ import annotations

import pytest

from bot.groups.cards import overview
from bot.views import Choice, Table
from tests.rigs.office import as_form
from tests.rigs.reading import lines
from tests.rigs.timely import Timely

pytestmark = pytest.mark.usefixtures("training")


def test_a_lead_is_listed_once_and_people_without_room_are_counted(
    timely: Timely, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(overview, "MOST_PEOPLE", 1)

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
