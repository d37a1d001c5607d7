"""The pages of a club whose members have only a browser."""

import re
from datetime import timedelta
from pathlib import Path

from tests.adapters.web.rig import website
from tests.rigs.makers import Makers


def test_home_shows_an_election_while_nominations_are_open(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        club.now = club.meeting.starts_at - timedelta(days=2)
        club.call("Treasurer")
        now = club.now
    with website(tmp_path / "plenary.db") as site:
        site.clock.advance_to(now)
        ben = site.member("Ben")

        assert "You are a candidate" in ben.press(ben.get("/chat"), "Stand for election").text

        home = ben.get("/chat").text
        assert "View election" in home
        assert "Stand for election" not in home
        site.clock.advance_to(now + timedelta(hours=2))
        assert "Nominate" not in ben.get("/chat").text


def test_the_form_for_a_new_group_lists_its_suggested_lead_once(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        sam_id = club.do(lambda tx: tx.people.find_by_name("Sam"))[0].id
    with website(tmp_path / "plenary.db") as site:
        options = site.member("Sam").says("new group").elements.of("option")

    assert "Sam" not in [option["value"] for option in options]
    assert [option["value"] for option in options if "selected" in option] == [f"#{sam_id}", "open"]


def test_the_chairs_desk_and_the_room_display_name_the_meeting_once(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        club.now = club.meeting.starts_at
        club.does("Sam", "item 1 now")
        now = club.now
    with website(tmp_path / "plenary.db") as site:
        site.clock.advance_to(now + timedelta(minutes=1))
        sam = site.member("Sam")

        for path in ("/meetings/1", "/meetings/1/screen"):
            text = sam.get(path).text
            assert "Members’ meeting" in text
            assert not re.search(r"(Members’ meeting[^·]{0,20}) · \1", text)


def test_notes_are_not_called_public_if_only_members_read_the_minutes(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        club.now = club.meeting.starts_at
        club.does("Sam", "item 1 now")
        now = club.now
    with website(tmp_path / "plenary.db", board="members") as site:
        site.clock.advance_to(now + timedelta(minutes=1))

        assert "These notes will appear in the minutes." in site.member("Sam").get("/meetings/1").text
