"""A text on its way to a group: questions, two groups, joining or being confirmed first, and replies."""

from dataclasses import replace

import pytest

from bot.commands.rich_text import build_update_preview_request
from bot.domain.groups.groups import Role
from bot.requests import Written
from bot.views import Button, Card, Choice
from tests.rigs.office import HOME, as_card, as_form
from tests.rigs.room import Room, words
from tests.rigs.timely import Timely

pytestmark = pytest.mark.slow

NEWS = "The lathe is repaired"


def preview(room: Room, name: str, text: str) -> Card:
    return room.office.chats(name, Button("", "preview-update", ("name=value", "text", text)))


def list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


def list_posted(room: Room) -> list[tuple[str, str]]:
    return room.office.do(
        lambda tx: [(tx.groups.get(u.group_id).slug, u.text) for u in tx.updates.list_latest(None, 99)][::-1]
    )


def test_a_question_says_who_reads_it(room: Room) -> None:
    question = "We need a French reviewer, can anyone help?"

    card = preview(room, "ana", question)

    assert card.title == "Post this question to Training?"
    assert words(card.body) == [
        question,
        "1 person will see your question, and you will receive their replies.",
    ]
    assert list_labels(card) == ["Post"]


def test_a_text_for_two_groups_is_offered_to_one_after_the_other(room: Room) -> None:
    text = "Update for procurement and preparedness: we signed an agreement."
    for group in ("preparedness", "procurement"):
        room.office.joins("ana", Role.REPRESENTATIVE, group=group)

    card = preview(room, "ana", text)
    assert card.title == "Post this to Procurement?"
    (further,) = (b for b in room.office.chats("ana", card.buttons[0]).buttons if b.command == "post-update")
    for _ in range(2):
        posted = room.office.chats("ana", further)
        assert posted.title == "Posted to Preparedness"
        assert list_labels(posted) == ["Edit", "Withdraw"]

    assert list_posted(room) == [("procurement", text), ("preparedness", text)]


def test_a_text_for_two_other_groups_is_not_proposed_for_the_writers_own(room: Room) -> None:
    card = room.office.chats("ana", "update for procurement and preparedness we signed an agreement")

    assert card.title == "Join Procurement and post this message?"


def test_a_common_short_word_is_not_matched_to_a_group(room: Room) -> None:
    room.office.joins("ana", Role.REPRESENTATIVE, group="procurement")

    assert (
        preview(room, "ana", "for once, the kits are here").title
        == "Which group do you want to post this update to?"
    )


def test_one_press_joins_and_posts(room: Room) -> None:
    room.office.chats("lead", "follow training", channel="C1")

    card = room.office.chats("bob", f"update {NEWS}", channel="C1")
    assert [card.title, *words(card.body)] == ["Join Training and post this message?", NEWS]
    assert list_labels(card)[:2] == ["Join and post", "Edit"]
    assert list_posted(room) == []

    for _ in range(2):
        assert room.office.chats("bob", card.buttons[0], channel="C1").title == "Posted to Training"
    assert list_posted(room) == [("training", NEWS)]


def test_somebody_in_no_group_chooses_one_and_keeps_the_text(room: Room) -> None:
    room.office.member("eva")
    card = room.office.chats("eva", f"update {NEWS}")
    assert [card.title, *words(card.body)] == ["Join a group and post this update?", NEWS]

    room.office.chats("eva", card.buttons[list_labels(card).index("Training")])

    assert list_posted(room) == [("training", NEWS)]


def test_the_form_and_the_menu_of_a_message_lead_into_a_group(room: Room) -> None:
    room.office.member("eva")
    group = as_form(room.office.chats_form("eva", "update")).inputs[0]
    assert isinstance(group, Choice)
    assert ("training", "Training") in group.options
    assert "Join and post" in room.office.fills("eva", "update", {"group": "training", "text": NEWS})

    from_menu = replace(room.office.last, id="menu", origin="chat:1", author=room.office.last.identity)
    assert "Join a group and post this update?" in room.office.gets(
        build_update_preview_request(from_menu, Written(NEWS, ()))
    )


def test_an_old_button_joins_no_group_that_its_writer_has_left(room: Room) -> None:
    card = preview(room, "ana", NEWS)
    room.office.does("ana", "leave training")

    assert room.office.chats("ana", card.buttons[0]).title == "Join Training and post this message?"
    assert list_posted(room) == []


@pytest.mark.parametrize("line", [f"update training: {NEWS}", f"Good news from Goma: {NEWS}"])
def test_a_text_waits_until_its_writer_is_confirmed(joinable: Timely, line: str) -> None:
    text = line.removeprefix("update training: ")
    waiting = joinable.chats("Nadia", line)
    assert [waiting.title, words(waiting.body)[0]] == [
        "You can post this update once your membership has been confirmed",
        text,
    ]
    assert list_labels(waiting) == ["My organisation"]
    joinable.fills("nadia", "organisation", {"organisation": HOME})

    joinable.says("ana", "confirm Nadia")

    joinable.later(days=1)
    told = joinable.told("Nadia")
    assert f"{text} This update has not been posted yet." in told
    assert "[join-and-post 1 training]" in told
    assert "Posted to Training" in joinable.reads("nadia", "join-and-post 1 training")


@pytest.mark.parametrize(
    ("line", "opening"),
    [("update training we met", "training"), ("tell Training that we met them", "tell Training that")],
)
def test_a_text_can_be_posted_without_its_opening(room: Room, line: str, opening: str) -> None:
    card = room.office.chats("ana", line)

    room.office.chats("ana", card.buttons[list_labels(card).index(f"Post without “{opening}”")])

    assert list_posted(room) == [("training", line.partition(f"{opening} ")[2])]


def test_a_sentence_after_a_list_of_updates_can_be_a_reply(room: Room) -> None:
    room.says("lead", "update training: We hosted two sessions.")
    room.office.chats("ana", "updates training")

    card = room.office.chats("ana", "We ran three courses in Goma last month.")
    room.office.chats("ana", card.buttons[list_labels(card).index("Reply to lead")])

    assert "three courses in Goma" in room.says("bob", "replies 1")
    assert len(list_posted(room)) == 1


@pytest.mark.parametrize("command", ["update training:", "Our news."])
def test_a_text_that_is_too_long_is_shown_back(room: Room, command: str) -> None:
    card = as_card(room.office.chats_form("ana", f"{command} First {'word ' * 700}last"))

    assert card.title.startswith("The text is too long")
    assert "word last" in " ".join(words(card.body))
    assert list_posted(room) == []


def test_a_sentence_of_somebody_in_no_group_can_still_be_posted(room: Room) -> None:
    room.office.does("ana", "leave training")
    text = "We got a gift of 20 oak planks"

    asked = room.office.chats("ana", text)

    assert text in words(room.office.presses("ana", asked, "Post as update").body)


def test_the_objective_of_a_preview_survives_joining(room: Room) -> None:
    room.office.does("ana", "leave training")
    asked = room.office.chats("ana", f"update training #2 {NEWS}")

    posted = room.office.presses("ana", asked, "Join and post")

    assert [button.args for button in asked.buttons[:1]] == [("1", "training")], "the draft has the rest"
    assert "Objective 2: Build a common logistics vocabulary" in words(posted.body)[0]
