"""The registry finds out what the words after `item` mean."""

from dataclasses import replace

import pytest

from bot.args import Args, split_command
from bot.reply_json import decode_reply
from tests.rigs.office import REGISTRY
from tests.rigs.room import Room


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("item 3", "show-item"),
        ("item #3 at 2", "show-item"),
        ("item 3 accept", "item-step"),
        ("item 1,2 accept", "item-step"),
        ("item 3 order 2", "item-step"),
        ("point 3 écarter", "item-step"),
        ("item 3 lasts 20", "time-item"),
        ("point 3 durée 20", "time-item"),
        ("item 1,2 drop", "item"),
        ("item 3 drop zones", "item"),
        ("item 3 trucks lasts 20", "item"),
        ("item “3 accept”", "item"),
        ("item", "item"),
    ],
)
def test_typed_words_mean_one_command(line: str, name: str) -> None:
    assert REGISTRY.resolve(*split_command(line))[0] is REGISTRY.commands[name]


@pytest.mark.parametrize(
    ("fields", "name"),
    [
        ({"title": "3,4 accept"}, "item-step"),
        ({"title": "3 order 1"}, "item-step"),
        ({"title": "3", "minutes": "20"}, "item"),
        ({"title": "3 drop", "group": "", "minutes": "", "kind": ""}, "item"),
    ],
)
def test_the_form_of_a_page_keeps_its_meaning_also_if_it_is_sent_again(
    fields: dict[str, str], name: str
) -> None:
    command, args = REGISTRY.resolve("item", Args.from_form(fields))

    assert command is REGISTRY.commands[name]
    assert REGISTRY.resolve("item", args) == (command, args)


def test_the_button_of_a_question_means_the_item_that_had_the_typed_place(room: Room) -> None:
    room.says("clerk", "item “Fleet”")
    room.says("clerk", "item “Fuel”")
    room.says("clerk", "item 2 order 1")
    words = Args.from_names({"item": "1", "step": "drop"})
    guess = replace(room.office.last, id="g", command="item-step", args=words, is_guess=True)
    question = decode_reply(room.office.gets(guess))
    room.says("clerk", "item 2 order 1")

    room.office.agrees("clerk", question)

    assert "Fuel" not in room.says("clerk", "agenda")
    assert "Fleet" in room.says("clerk", "agenda")
