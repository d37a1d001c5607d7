"""A club's secretary enters a ballot on the meeting's page."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from tests.adapters.web.rig import Website, website
from tests.rigs.makers import Makers


@pytest.fixture
def room(tmp_path: Path) -> Iterator[Website]:
    """Five members are asked, and Ana chairs."""
    with Makers(tmp_path) as club:
        club.does("Sam", "invite Maud")
        club.does("Sam", "office Ana as chair")
        club.now = club.meeting.starts_at
        club.does("Sam", "item 1 now")
        club.does("Sam", "attendance 1 Sam, Ana, Ben, Cleo, Maud in")
        club.does("Sam", "ask the room “Sell the tent?”")
        for name in ("Sam", "Ana"):
            club.does(name, "vote 1 yes")
        now = club.now
    with website(tmp_path / "plenary.db") as site:
        site.clock.advance_to(now + timedelta(minutes=1))
        yield site


def test_the_secretary_enters_a_ballot_and_the_pages_show_it(room: Website) -> None:
    sam = room.member("Sam")
    form = sam.press(sam.get("/meetings/1"), "Enter a ballot")

    answer = sam.fills(form, "organisation", organisation="Maud", choice="yes")

    assert "Ballot entered for Maud: Yes" in answer.text
    assert "until everyone has voted" not in sam.get("/meetings/1").text
    assert "Enter a ballot" not in room.member("Ana").get("/meetings/1").text
    room.clock.advance_to(room.clock.now() + timedelta(minutes=10))
    room.sends_what_is_due()
    for path in ("/meetings/1", "/votes/1"):
        assert "The secretariat entered 1 ballot." in sam.get(path).text
    assert "Receipt: " in room.member("Maud").get("/votes/1").text
    assert sam.get("/votes/1").text.count("Receipt: ") == 1  # not the one that he entered
