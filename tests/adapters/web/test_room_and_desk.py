"""The room's screen, the chair's desk and a meeting's pages agree with what has happened."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path

import pytest

from tests.adapters.web.rig import Browser, Website, website
from tests.meetings.hands import record
from tests.rigs.makers import Makers

HANDS = "We sell the tent Passed Yes 3 No 2 Abstain 0"
FAILED = "no decision was made"


@pytest.fixture
def club(tmp_path: Path) -> Makers:
    """A meeting at its first item. Its second is a motion, and Ana's item was never accepted."""
    club = Makers(tmp_path)
    club.does("Sam", "motion plenary “Sell the tent?”")
    club.does("Sam", "hand in 1")
    club.does("Ana", "item “Dogs” for discussion")
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    club.does("Sam", "attendance 1 Sam, Ana, Ben, Cleo, Dev in")
    club.later(minutes=2)
    return club


@contextmanager
def serve(club: Makers) -> Iterator[tuple[Website, Browser]]:
    """Closes the club, serves its database, and signs the secretary in."""
    club.close()
    with website(Path(club.url.removeprefix("sqlite:///"))) as site:
        site.clock.advance_to(club.now)
        yield site, site.member("Sam")


def count_hands_and_read_screen(club: Makers) -> str:
    assert "Passed" in repr(record(club, "Sam", "3/2/0", text="We sell the tent"))
    with serve(club) as (_, sam):
        return sam.get("/meetings/1/screen").text


def test_the_screen_shows_counted_hands(club: Makers) -> None:
    assert HANDS in count_hands_and_read_screen(club)


def test_counted_hands_replace_the_result_of_a_motion_that_failed_by_phone(club: Makers) -> None:
    club.does("Sam", "item 2 now")
    club.does("Ana", "vote 1 yes")
    club.later(minutes=16)
    club.does("Sam", "close 1 The phones do not work.")
    club.later(minutes=2)
    assert FAILED in club.reads("Ana", "result 1")

    screen = count_hands_and_read_screen(club)

    assert HANDS in screen
    assert FAILED not in screen


def test_a_failed_question_to_the_room_gives_way_to_the_hands_that_were_counted_since(club: Makers) -> None:
    club.does("Sam", "ask the room “Sell it?”")
    club.does("Ana", "vote 2 yes")
    club.later(minutes=16)
    assert FAILED in club.reads("Ana", "result 2")

    screen = count_hands_and_read_screen(club)

    assert HANDS in screen
    assert FAILED not in screen


def test_the_desk_ends_the_meeting_before_its_last_item(club: Makers) -> None:
    with serve(club) as (_, sam):
        question = sam.press(sam.get("/meetings/1"), "End meeting")

        assert "2 agenda items have not been reached" in question.text
        assert "The meeting has ended" in sam.press(question, "End meeting").text


def test_an_item_that_was_never_accepted_says_so_during_and_after_the_meeting(club: Makers) -> None:
    with serve(club) as (site, sam):
        assert "Dogs Proposed" in sam.get("/meetings/1").text
        site.clock.advance_to(club.now + timedelta(days=1))

        page = site.member("Ben").get("/meetings/1").text

    assert "Proposed, but not accepted" in page.partition("Dogs")[2][:40]
    assert page.count("not accepted") == 1


def test_the_page_of_the_minutes_corrects_the_hours(club: Makers) -> None:
    club.later(days=1)
    with serve(club) as (_, sam):
        form = sam.press(sam.get("/notes/1"), "Correct start and end")

        sam.fills(form, "start", start="18:10", end="19:40")

        assert "Start: 18:10. End: 19:40" in sam.get("/notes/1").text


def test_a_meetings_stages_have_its_notice_and_the_later_briefing(tmp_path: Path) -> None:
    club = Makers(tmp_path)
    club.does("Sam", "change-meeting 1 notice 21")
    club.go_to(club.meeting.starts_at - timedelta(days=21))

    with serve(club) as (_, sam):
        page = sam.get("/meetings/1")

        assert "Notice 17 Sept Reports due 4 Oct Briefing 5 Oct" in page.text
        assert "The notice was sent" in sam.press(page, "Read the notice").text
