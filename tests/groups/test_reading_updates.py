"""Channels, lists and the start page show updates whole, each with *Reply*."""

import re

import pytest

from adapters.slack.modals import render_home
from adapters.slack.render import render_message
from adapters.slack.spans import RenderTarget
from adapters.teams.render import render_view, summarise_view
from adapters.teams.spans import Audience
from bot.domain.groups.groups import Role
from bot.groups.cards.update_lists import UPDATES_PER_PAGE
from bot.views import Card
from tests.rigs.office import WORDS
from tests.rigs.room import DAY, Room, words

LISTS = ("updates", "updates training", "catch up", "home everything")
STORY = "It was tested in Dakar, with 24 people. " * 70
ITEMS = "\n".join(f"- **{n}** [x](https://example.org/{n})" for n in range(80))
FIGURES = "|a|b|c|d|e|\n|-|-|-|-|-|\n" + "|1|2|3|4|5|\n" * 200


def list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


def test_a_channel_shows_who_has_written_and_then_the_text(room: Room) -> None:
    room.says("ana", "update The pilot is finished.\n- 24 people\n- **Next:** Goma")

    notice = room.shown("update:1")

    author, text = words(notice.body)
    assert (author.split(" · ")[0], author.split(" · ")[2:]) == ("ana", ["Training"])
    assert text == "The pilot is finished.\n24 people\nNext: Goma"
    assert list_labels(notice) == ["Reply"]


def test_the_author_and_the_first_words_are_the_notification_and_no_heading(room: Room) -> None:
    room.says("ana", f"update The pilot is finished. {STORY}")
    notice = room.shown("update:1")

    in_slack = render_message(notice, RenderTarget("T1", WORDS))
    in_teams = render_view(notice, Audience("UTC", ""), WORDS)

    for notification in (in_slack["text"], summarise_view(notice)):
        assert notification.startswith("ana in Training: The pilot is finished.")
    assert "ana in Training" not in repr((in_slack["blocks"], in_teams["body"]))
    assert STORY.strip() in repr(in_slack["blocks"])


@pytest.mark.parametrize(("lines", "labels"), [(15, ["Reply"]), (16, ["Reply", "Read more"])])
def test_a_channel_shows_fifteen_lines(room: Room, lines: int, labels: list[str]) -> None:
    room.says("ana", "update training: " + "\n".join(f"- Depot {n}" for n in range(1, lines + 1)))

    notice = room.shown("update:1")

    assert "Depot 15" in words(notice.body)[1]
    assert "Depot 16" not in words(notice.body)[1]
    assert list_labels(notice) == labels


def test_read_all_shows_one_update_whole_and_leads_to_its_replies(room: Room) -> None:
    room.says("ana", "update training: Earlier.")
    room.says("ana", "update training: " + "\n".join(f"- Depot {n}" for n in range(1, 21)))
    room.says("bob", "reply update 2 We have room in Goma.")

    card = room.office.chats("lead", room.shown("update:2").buttons[-1])

    assert "Depot 20" in repr(card)
    assert "Earlier." not in repr(card)
    assert "We have room in Goma." in repr(room.office.presses("lead", card, "1 reply"))


def test_channel_and_lists_count_the_replies(room: Room) -> None:
    room.says("ana", "update training: We need a reviewer.")
    for name, text in (("bob", "I can."), ("lead", "So can I.")):
        assert "Your reply has been posted" in room.says(name, f"reply update 1 {text}")

    assert words(room.shown("update:1").body)[-1] == "2 replies"
    assert "So can I." in repr(room.office.presses("lead", room.office.chats("lead", "updates"), "2 replies"))


@pytest.mark.slow
def test_read_all_goes_on_in_parts_if_one_message_is_too_small(room: Room) -> None:
    room.says("ana", "update training: " + "\n".join(f"- w{n}" for n in range(400)))

    parts = [room.office.chats("lead", room.shown("update:1").buttons[-1])]
    while "Continue reading" in list_labels(parts[-1]):
        parts.append(room.office.presses("lead", parts[-1], "Continue reading"))

    drawn = repr([render_message(card, RenderTarget("T1", WORDS))["blocks"] for card in parts])
    assert re.findall(r"\bw(\d+)", drawn) == [str(n) for n in range(400)]


@pytest.mark.parametrize("command", LISTS)
def test_a_list_shows_whole_updates_newest_first_each_with_reply(room: Room, command: str) -> None:
    room.office.now += DAY
    for number in (1, 2, 3):
        room.says("ana", f"update training: Step {number}. {STORY[:600]}\n- The end of {number}.")
    room.says("ana", "withdraw 2 yes")

    card = room.office.chats("lead", command)

    texts = [text for text in words(card.body) if text.startswith("Step")]
    assert [(text[:7], text[-13:]) for text in texts] == [(f"Step {n}.", f"The end of {n}.") for n in (3, 1)]
    assert [button.args for button in card.buttons if button.label == "Reply"] == [("3",), ("1",)]
    assert "not endorsed" not in repr(card)
    assert not card.is_step  # a reply would take its place


@pytest.mark.slow
@pytest.mark.parametrize("text", [STORY, ITEMS, FIGURES, "仓库管理培训。" * 400], ids=len)
def test_no_platform_has_to_cut_a_list_of_long_updates(room: Room, text: str) -> None:
    room.office.now += DAY
    for number in range(UPDATES_PER_PAGE + 1):
        room.says("ana", f"update training: Step {number}.\n\n{text}")

    for command in LISTS:
        card = room.office.chats("lead", command)
        place = RenderTarget("T1", WORDS)
        drawn = (
            render_message(card, place),
            render_home(card, place),
            render_view(card, Audience("UTC", ""), WORDS),
        )
        assert "the end was cut off" not in repr(drawn), command
        assert {"Older updates", "Read more"} & set(list_labels(card)), command


@pytest.mark.slow
def test_older_updates_lead_through_all_of_a_group_once(room: Room) -> None:
    room.office.joins("ana", Role.REPRESENTATIVE, group="procurement")
    for number in range(8):
        room.says("ana", f"update training: Step {number}. {STORY if number % 3 else ''}")
        room.says("ana", f"update procurement: Step elsewhere, {number}.")

    pages = [room.office.chats("lead", "updates training")]
    while "Older updates" in list_labels(pages[-1]):
        pages.append(room.office.presses("lead", pages[-1], "Older updates"))

    steps = [text[:6] for page in pages for text in words(page.body) if text.startswith("Step")]
    assert steps == [f"Step {number}" for number in reversed(range(8))]


def test_updates_are_read_page_by_page(room: Room) -> None:
    for number in range(1, UPDATES_PER_PAGE + 3):
        room.says("ana", f"update training Step {number} of many.")
    room.says("bob", "update procurement: Elsewhere.")

    first = room.says("bob", "updates training")
    older = room.says("bob", "updates training before 3")

    assert f"Step {UPDATES_PER_PAGE + 2} of" in first
    assert "Step 3 of" in first
    assert "Step 2 of" not in first
    assert "Elsewhere" not in first
    assert "Older updates" in first
    assert "Step 2 of" in older
    assert "Older updates" not in older
    assert "is not a valid update number" in room.says("bob", "updates training before long")


def test_cancelling_a_withdrawal_shows_the_update_again(room: Room) -> None:
    posted = room.office.chats("ana", "update training: Tested in Dakar.")
    question = room.office.presses("ana", posted, "Withdraw")

    kept = room.office.presses("ana", question, "Do not withdraw")

    assert "Tested in Dakar." in words(kept.body)
    assert list_labels(kept) == ["Reply", "Edit", "Withdraw"]
