"""The chair or the secretariat leads a meeting from item to item."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.requests import Args
from tests.rigs.office import as_card
from tests.rigs.room import Room, words


def test_a_press_takes_the_meeting_to_its_next_item(room: Room) -> None:
    for title in ("Fleet", "Fuel", "Lunch"):
        room.says("clerk", f"item {title}")
    room.begins(room.first)

    assert "Next item" in room.says("chair", "agenda")
    assert "Next: Fleet" in room.says("ana", "agenda")
    assert "Next item" not in room.says("ana", "agenda")
    answer = room.says("chair", "item 1 now")
    assert "Now: Fleet\nNext: Fuel" in answer
    room.office.now += timedelta(minutes=5)
    room.office.asks("clerk", "item", Args.from_button("2", "now"))  # the button

    assert "Now: Fuel\nNext: Lunch" in room.says("ana", "agenda")
    assert "Now: Fuel" in words(room.shown("agenda:1").body)
    assert "Now: Lunch" in room.says("chair", "point 3 maintenant")


def test_each_item_has_a_button_that_starts_it(room: Room) -> None:
    for title in ("Fleet", "Fuel"):
        room.says("clerk", f"item {title}")
    room.begins(room.first)
    agenda = as_card(room.office.asks("chair", "agenda", Args.from_text("1")).view)
    _, second = (button for button in agenda.buttons if button.label == "Start this item")

    room.office.chats("chair", second)

    assert "Now: Fuel" in room.says("ana", "agenda")


def test_an_item_pressed_by_mistake_comes_again(room: Room) -> None:
    for title in ("Fleet", "Fuel", "Lunch"):
        room.says("clerk", f"item {title}")
    room.begins(room.first)
    room.says("chair", "item 1 now")
    room.office.now += timedelta(minutes=5)

    room.says("chair", "item 3 now")
    room.office.now += timedelta(seconds=10)
    assert "Now: Fuel\nNext: Lunch" in room.says("chair", "item 2 now")
    room.office.now += timedelta(minutes=5)
    assert "Now: Fuel\nNext: Lunch" in room.says("chair", "item 2 now")  # pressed twice


@pytest.mark.parametrize(
    ("steps", "following"),
    [
        (((1, 0), (2, 5), (1, 0)), "Fuel"),  # the first item was left at once
        (((1, 0), (2, 0), (1, 0)), "Fuel"),
        (((1, 5), (2, 5), (3, 5), (1, 0)), "Lunch"),
        (((1, 0), (2, 5), (3, 5), (1, 0)), "Lunch"),
        (((1, 5), (2, 5), (3, 5), (2, 0), (1, 0), (2, 0)), "Lunch"),
        (((1, 5), (3, 5), (2, 0)), "Lunch"),
        (((3, 5), (1, 5), (2, 0)), "Visas"),  # a guest came first
    ],
)
def test_after_going_back_the_item_that_was_left_comes_again(
    room: Room, steps: tuple[tuple[int, int], ...], following: str
) -> None:
    for title in ("Fleet", "Fuel", "Lunch", "Visas"):
        room.says("clerk", f"item {title}")
    room.begins(room.first)

    for place, minutes in steps:
        room.says("chair", f"item {place} now")
        room.office.now += timedelta(minutes=minutes, seconds=5)

    assert f"Next: {following}" in room.says("ana", "agenda")


def test_only_those_who_lead_a_meeting_under_way_take_it_on(room: Room) -> None:
    room.says("lead", "item “Fleet” of training")

    assert "Rome is not under way" in room.says("chair", "item 1 now")
    room.begins(room.first)
    assert "can do that" in room.says("lead", "item 1 now")
    room.office.now = room.first.ends_at + timedelta(minutes=50)  # the meeting takes longer than planned
    assert "Now: Fleet" in room.says("chair", "item 1 now")
