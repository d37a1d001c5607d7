"""The preview of a vote says who sees it in a channel, who gets a message, and whom it cannot reach."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import split_command
from bot.domain.meetings.sessions import Sitting
from bot.people.enrolment import enrol
from bot.ports import Transaction
from bot.ports.rosters import ChannelAccess
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub

MOTION = "motion meeting “Sell the lathe?”"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    """Sam and Kim are in the channel “general”. Ivy has no account."""
    with ChatClub(tmp_path) as club:
        club.platform.channels["general"] = ["Sam", "Kim"]
        club.outside_channels = {"Jo", "Lee"}
        club.chats("Sam", "follow meeting", "general")
        club.do(lambda tx: enrol(tx, tx.people.add("Ivy", "en", "UTC")))
        club.settle()
        yield club


def list_readers(club: ChatClub) -> list[str]:
    return sorted(one.user for one in club.find_sent("Sell the lathe?"))


def test_the_draft_counts_those_who_then_get_the_vote(club: ChatClub) -> None:
    club.chats("Lee", "timezone America/Lima")

    preview = read_view(club.chats("Sam", MOTION))
    club.does("Sam", "open 1")
    club.settle()

    assert (
        "This will be posted in a channel. 3 people will be notified now. "
        "1 person will be notified today from 13:00 UTC. Ivy cannot be reached."
    ) in preview
    assert list_readers(club) == ["Jo", "Kim", "Sam", "general"]
    club.jump_to("09-01 13:00")
    assert "Lee" in list_readers(club)


def test_the_details_of_a_draft_show_how_many_will_be_notified(club: ChatClub) -> None:
    on_the_web = club.asks("Sam", *split_command(MOTION)).view

    for card in (on_the_web, club.chats("Sam", "drafts 1 everything")):
        assert "Currently eligible to vote" in read_view(card)
        assert "4 people will be notified now. Ivy cannot be reached." in read_view(card)


def test_the_confirmation_of_a_typed_open_counts_the_recipients_once(club: ChatClub) -> None:
    club.members("Max", "Noor")
    club.chats("Sam", MOTION)

    question = read_view(club.chats("Sam", "open 1"))

    assert "6 people will be notified now. Ivy cannot be reached." in question
    assert question.count("will be notified") == 1


def test_its_button_still_opens_the_vote_if_only_the_readers_have_changed(club: ChatClub) -> None:
    club.members("Max", "Noor")
    club.chats("Sam", MOTION)
    question = club.chats("Sam", "open 1")
    club.chats("Lee", "timezone America/Lima")

    assert "is open until" in read_view(club.presses("Sam", question, "Open voting"))


@pytest.mark.parametrize(
    ("setting", "reach", "readers"),
    [
        (
            "me",
            "1 person will see it in a channel. 3 people will be notified now.",
            ["Jo", "Lee", "Max", "wood"],
        ),
        ("fewer", "1 person will see it in a channel. 2 people will be notified now.", ["Jo", "Lee", "wood"]),
        (
            "snooze 2 days",
            "2 people will be notified now. 1 person will be notified on Thu",
            ["Jo", "Lee", "wood"],
        ),
        (
            "snooze 20 days",
            "1 person will see it in a channel. 2 people will be notified now.\n",
            ["Jo", "Lee", "wood"],
        ),
    ],
)
def test_people_of_the_group_without_a_vote_count_if_they_get_a_notice(
    club: ChatClub, setting: str, reach: str, readers: list[str]
) -> None:
    club.member("Max")
    club.outside_channels.add("Max")
    club.platform.channels["wood"] = ["Kim"]
    club.chats("Sam", "follow woodwork", "wood")
    for name in ("Kim", "Max"):
        club.does("Sam", f"role woodwork {name} as guest")
    club.chats("Max", setting)
    club.settle()

    preview = read_view(club.chats("Jo", "motion woodwork “Sell the lathe?”"))
    club.does("Jo", "open 1")
    club.settle()

    assert reach in preview
    assert list_readers(club) == readers


def test_only_the_people_in_a_private_channel_learn_its_name(club: ChatClub) -> None:
    def make_private(tx: Transaction) -> None:
        (channel,) = tx.rosters.list_channels(tx.groups.plenary.id)
        tx.rosters.delete(channel.conversation_id)
        for lease in tx.rosters.claim(channel.connection):
            tx.rosters.save(lease, ChannelAccess(name="#board", is_private=True), {"Sam"})

    club.does("Sam", "office Jo as secretary")
    club.do(make_private)

    for line in (MOTION, "announce everybody: Hello"):
        assert "in #board." in read_view(club.asks("Sam", *split_command(line)).view)
        assert "in a channel." in read_view(club.asks("Jo", *split_command(line)).view)


def test_the_confirmation_for_circulating_minutes_counts_the_recipients_once(club: ChatClub) -> None:
    starts_at = club.now + timedelta(hours=1)
    sitting = Sitting(starts_at, starts_at + timedelta(hours=1), "UTC")
    club.do(lambda tx: tx.meetings.add("Autumn", starts_at, sitting.ends_at, "UTC", "m", [sitting]))
    club.now += timedelta(hours=3)
    club.settle()

    club.does("Sam", "note 1 draft")

    question = club.chats("Sam", "note 1 circulate")
    club.chats("Sam", question.buttons[0])
    club.settle()

    assert (
        "1 person will see it in a channel. 3 people will be notified now. Ivy cannot be reached."
        in read_view(question)
    )
    assert "Message to" not in read_view(question)
    assert {one.user for one in club.find_sent("minutes are ready")} - {"general"} == {"Jo", "Kim", "Lee"}
