"""A poll in a group's channel tells its author about the people elsewhere, and can then ask them too."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from sqlalchemy import update

from bot.ports import Transaction
from bot.views import Card
from store.schema.people import rosters
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub

POLL = 'poll "Lunch?" "Pizza" "Curry"'


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    """Lee is in Woodwork, but not in its channel."""
    with ChatClub(tmp_path) as club:
        club.outside_channels = {"Lee"}
        club.chats("Jo", "follow woodwork", "C1")
        yield club


def widen(club: ChatClub, name: str, note: Card) -> Card:
    preview = club.presses(name, note, "Ask the whole group", "C1")
    assert "1 person will be notified" in read_view(preview)
    result: Card = club.presses(name, preview, "Post", "C1")
    club.settle()
    return result


def test_the_author_asks_the_whole_group_and_the_answers_stay(club: ChatClub) -> None:
    note = club.chats("Kim", POLL, "C1")
    club.chats("Jo", "answer 1 2", "C1")
    assert "1 person in Woodwork is not in this poll’s channel" in read_view(note)

    widen(club, "Kim", note)

    assert sorted(one.user for one in club.find_sent("Lunch?")) == ["C1", "Lee"]
    assert "Curry: Jo" in read_view(club.chats("Lee", "answers 1"))


def test_the_answers_of_a_private_channel_stay_there(club: ChatClub) -> None:
    def make_private(tx: Transaction) -> None:
        tx._sql.execute(update(rosters).values(is_private=True))

    note = club.chats("Kim", POLL, "C1")
    club.chats("Jo", "answer 1 2", "C1")
    club.do(make_private)
    club._channels.clear()

    preview = club.presses("Kim", note, "Ask the whole group")
    club.presses("Kim", preview, "Post")

    assert "stay in that channel" in read_view(preview)
    assert "not found" in read_view(club.chats("Lee", "answers 1"))
    assert "Jo" not in read_view(club.chats("Lee", "answers 2"))
    assert "Curry: Jo" in read_view(club.chats("Kim", "answers 1"))


def test_it_counts_as_the_members_poll_of_the_day(club: ChatClub) -> None:
    widen(club, "Kim", club.chats("Kim", POLL, "C1"))

    note = club.chats("Kim", 'poll "Drinks?" "Tea" "Coffee"', "C1")

    assert "one poll per day" in read_view(club.presses("Kim", note, "Ask the whole group", "C1"))


@pytest.mark.parametrize(("name", "channel", "outside"), [("Kim", "C1", ""), ("Kim", "C2", "Lee")])
def test_nothing_is_said_if_nobody_is_missed(club: ChatClub, name: str, channel: str, outside: str) -> None:
    club.outside_channels = {outside}
    club.chats(name, "me", "C1")

    assert club.chats(name, POLL, channel).title == "Lunch?"


def test_somebody_outside_the_group_is_not_offered_to_ask_it(club: ChatClub) -> None:
    club.member("Max")

    assert club.chats("Max", POLL, "C1").title == "Lunch?"
    assert "not a member" in read_view(club.chats("Max", "widenpoll 1", "C1"))


def test_only_the_author_can_ask_the_group(club: ChatClub) -> None:
    club.chats("Kim", POLL, "C1")

    assert "Only Kim" in read_view(club.chats("Jo", "widenpoll 1", "C1"))
    assert "Ask the whole group" in read_view(club.chats("Kim", "poll 1", "C1"))
    assert "Ask the whole group" not in read_view(club.chats("Jo", "poll 1", "C1"))


def test_the_preview_of_a_recurring_poll_offers_the_group_too(club: ChatClub) -> None:
    preview = club.chats("Jo", f"{POLL} every Monday 9:00", "C1")

    for_group = read_view(club.presses("Jo", preview, "Ask the whole group", "C1"))

    assert "In Woodwork, first on Mon, 7 Sept" in for_group
    assert "1 person will get each round" in for_group
