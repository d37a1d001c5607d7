"""The chair or the secretariat leads a meeting from item to item."""

from datetime import timedelta

import pytest

from bot.args import Args
from bot.views import Button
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


def test_only_meeting_leaders_can_start_an_item_and_only_during_the_meeting(room: Room) -> None:
    room.says("lead", "item “Fleet” of training")

    assert "Rome is not in progress" in room.says("chair", "item 1 now")
    room.begins(room.first)
    assert "can do that" in room.says("lead", "item 1 now")
    room.office.now = room.first.ends_at + timedelta(minutes=50)  # the meeting takes longer than planned
    assert "Now: Fleet" in room.says("chair", "item 1 now")


@pytest.fixture
def at_fleet(room: Room) -> Room:
    for title in ("Fleet", "Fuel", "Lunch", "Visas"):
        room.says("clerk", f"item {title}")
    room.begins(room.first)
    room.says("chair", "item 1 now")
    return room


@pytest.mark.parametrize("places", [(2,), (2, 3), (3,), (2, 3, 4)])
@pytest.mark.parametrize("is_released", [True, False])
def test_an_older_next_changes_nothing(at_fleet: Room, places: tuple[int, ...], is_released: bool) -> None:
    office = at_fleet.office
    older = office.chats("chair", "agenda").buttons
    (button,) = (one for one in older if one.label == "Next item")
    if is_released:
        button = Button(button.label, "item", (button.args[0], "now"))
    for place in places:
        card = office.chats("chair", f"item {place} now")
        office.now += timedelta(minutes=5)

    assert office.chats("chair", button) == card


def test_an_older_next_skips_nothing_after_the_room_has_gone_back(at_fleet: Room) -> None:
    office = at_fleet.office
    at_fuel = office.chats("chair", "item 2 now")
    office.now += timedelta(minutes=5)
    first = office.presses("chair", office.chats("chair", "item 1"), "Start this item")

    assert "Now: Fleet" in words(first.body)
    assert office.presses("chair", at_fuel, "Next item") == first


def test_the_reply_to_a_note_has_a_button_for_the_next_item(at_fleet: Room) -> None:
    card = at_fleet.office.chats("chair", "discussion: The trucks are old.")

    assert card.title == "Saved under agenda item 1: Fleet"
    assert "The trucks are old." in words(card.body)
    assert [button.label for button in card.buttons[:3]] == ["Next: Fuel", "Add a note", "Ask the room"]
    assert not card.is_step
    assert "Now: Fuel" in words(at_fleet.office.presses("chair", card, "Next: Fuel").body)


@pytest.mark.parametrize(
    "line",
    [
        "discussion 3 “Soup is served.”",
        "decide “We sell the trucks.”",
        "action “Find a buyer” ana in 5d",
        "attendance 1",
    ],
)
def test_other_answers_name_the_current_item_and_lead_on(at_fleet: Room, line: str) -> None:
    card = at_fleet.office.chats("clerk", line)
    if line.startswith("decide"):
        card = at_fleet.office.presses("clerk", card, "Agreed")

    assert "Now: Fleet" in words(card.body)
    assert card.buttons[0].label == "Next: Fuel"


def test_the_answers_about_a_vote_in_the_room_lead_on(at_fleet: Room) -> None:
    office = at_fleet.office
    at_fleet.says("ana", "attend 1 in")

    for line in ("ask the room “Shall we take a break?”", "close 1 The room has spoken."):
        card = office.chats("chair", line)
        if card.is_step:
            card = office.presses("chair", card, card.buttons[0].label)

        assert "Now: Fleet" in words(card.body)
        assert card.buttons[0].label == "Next: Fuel"


def test_an_item_counts_as_reached_even_if_next_is_pressed_within_a_minute(room: Room) -> None:
    for title in ("Fleet", "Fuel"):
        room.says("clerk", f"item {title}")
    room.begins(room.first)

    for _ in range(2):
        room.office.presses("chair", room.office.chats("chair", "agenda"), "Next item")

    assert all(item.begun_at for item in room.office.do(lambda tx: tx.agenda.of_meeting(room.first.id)))


def test_the_word_before_a_colon_is_no_part_of_a_decision(room: Room) -> None:
    room.begins(room.first)

    proposal = room.office.chats("chair", "decision: We meet monthly.")

    assert words(proposal.body)[0] == "We meet monthly."


def test_a_question_mark_after_a_choice_signs_nobody_up(room: Room) -> None:
    before = room.office.do(lambda tx: tx.sign_ups.registrations(room.first.id))

    answer = room.office.chats("ana", f"attend {room.first.id} online?")

    assert answer.title.endswith("?")
    assert room.office.do(lambda tx: tx.sign_ups.registrations(room.first.id)) == before
