"""What a club without a chat reads before, during and after a meeting."""

import re
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.people.people import Platform
from tests.crowd.screens import read_view
from tests.rigs.makers import Makers
from tests.votes.restores import restored


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as club:
        yield club


def test_the_preview_warns_of_a_vote_that_will_hold_up_the_minutes(club: Makers) -> None:
    assert "on hold" not in club.says("Sam", "motion assembly “Buy a saw?”")
    club.now = club.meeting.starts_at - timedelta(minutes=3)

    assert "will be on hold until it closes" in club.says("Sam", "motion assembly “Buy a drill?”")


def test_ending_a_meeting_warns_that_an_open_vote_holds_up_the_minutes(club: Makers) -> None:
    club.now = club.meeting.starts_at + timedelta(minutes=5)
    assert "on hold" not in club.says("Sam", "end-meeting 1")
    club.open_motion("Sam", "assembly “Buy a saw?”")

    assert "The minutes will be on hold until every vote has a result." in club.says("Sam", "end-meeting 1")


def test_a_review_that_a_restore_has_paused_is_a_task_until_it_is_resumed(club: Makers) -> None:
    club.now = club.meeting.starts_at
    club.does("Sam", "attendance 1 Sam, Ana, Ben, Cleo in")
    club.later(hours=6)
    club.does("Sam", "note 1 draft")
    club.does("Sam", "note 1 circulate")
    restored(club)

    desk = club.types("Sam", "desk everything")
    assert "Decide whether to resume vote 1" in read_view(desk)
    assert "Resume vote" in [button.label for button in desk.buttons]
    assert "The review is paused until vote 1 is resumed." in club.reads("Sam", "note 1")

    assert "Vote 1 is open again." in club.reads("Sam", "resume 1")
    assert "Decide whether" not in club.reads("Sam", "desk everything")
    assert "will be agreed unless someone objects" in club.reads("Sam", "note 1")


def test_a_meeting_is_not_in_progress_before_its_start(club: Makers) -> None:
    club.now = club.meeting.starts_at - timedelta(minutes=4)
    assert "starts soon. Check in now." in club.reads("Sam", "meeting 1")

    club.later(minutes=4)
    assert "is in progress. Check in now." in club.reads("Sam", "meeting 1")


def test_a_member_who_is_marked_as_present_is_not_asked_to_check_in(club: Makers) -> None:
    club.now = club.meeting.starts_at

    club.does("Sam", "attendance 1 Sam in")

    assert "You are checked in" in club.reads("Sam", "meeting 1")
    assert "Check in now" in club.reads("Ana", "meeting 1")


def test_the_form_of_a_decision_says_that_the_three_numbers_go_together(club: Makers) -> None:
    club.now = club.meeting.starts_at

    assert "Enter all three numbers" in repr(club.asks("Sam", "decide", Args()).view)


def test_a_member_without_an_address_is_not_said_to_have_a_role(club: Makers) -> None:
    club.does("Sam", "invite Maud")

    desk = club.reads("Sam", "desk everything")

    assert re.search(r"\d members? cannot be reached", desk)
    assert "with a role" not in desk


def test_an_invitation_mentions_a_chat_only_if_a_workspace_is_connected(club: Makers) -> None:
    assert "Slack" not in club.does("Sam", "invite Maud")

    club.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", None))

    assert "in Slack or Teams" in club.does("Sam", "invite Nora")
