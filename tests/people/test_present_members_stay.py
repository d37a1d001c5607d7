"""Plenary never erases a club's member by itself. The secretary is asked about those who seem gone."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.clock import list_occurrences
from bot.meetings.calendar import plan_calendar
from bot.people.erasure import erase_expired, schedule_erasure
from tests.rigs.makers import PEOPLE, Makers


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """Maud has no phone, and was added nearly three years ago. The others have just used Plenary."""
    with Makers(tmp_path) as makers:
        assert isinstance(makers, Makers)
        makers.does("Sam", "invite Maud Lee")
        makers.now += timedelta(days=1090)
        makers.do(lambda tx: plan_calendar(tx, list_occurrences))
        makers.fire()
        for name in PEOPLE:
            makers.says(name, "me")
        yield makers


def wait_for_erasures(club: Makers) -> None:
    club.later(days=8)
    club.do(erase_expired)
    club.later(days=29)
    club.forget()


def find_maud(club: Makers) -> list[int]:
    return [member.id for member in club.do(lambda tx: tx.people.find_by_name("Maud Lee"))]


@pytest.mark.parametrize(
    "line", ["attendance {} Maud Lee in", "enter-apology {} Maud Lee", "enter-proxy “Maud Lee” to Ana"]
)
def test_a_member_who_takes_part_without_a_phone_is_neither_erased_nor_listed(
    club: Makers, line: str
) -> None:
    club.does("Sam", "set-proxies 2")
    meeting = club.meeting
    club.now = meeting.starts_at - timedelta(minutes=5)
    assert "Maud" in club.does("Sam", line.format(meeting.id))

    wait_for_erasures(club)

    assert "Maud Lee" in club.reads("Sam", "people")
    assert "Has Maud Lee left?" not in club.reads("Sam", "secretariat")


def test_a_member_who_seems_gone_stays_and_is_a_task_every_three_years(club: Makers) -> None:
    wait_for_erasures(club)
    (maud,) = find_maud(club)

    desk = club.reads("Sam", "secretariat")
    assert "1 member seems to be gone" in desk
    assert f"[left #{maud} yes] [keep-member #{maud}]" in desk

    assert "is still a member" in club.does("Sam", f"keep-member #{maud}")
    assert "is still a member" in club.does("Sam", f"keep-member #{maud}")
    club.now += timedelta(days=1090)
    assert "Has Maud Lee left?" not in club.reads("Sam", "secretariat")
    club.now += timedelta(days=6)
    assert f"[keep-member #{maud}]" in club.reads("Sam", "secretariat")


def test_once_she_has_left_she_is_erased_like_anybody_else(club: Makers) -> None:
    (maud,) = find_maud(club)
    club.does("Sam", f"left #{maud} yes")

    wait_for_erasures(club)

    assert find_maud(club) == []


def test_an_erasure_that_an_earlier_version_has_scheduled_is_cancelled(club: Makers) -> None:
    (maud,) = find_maud(club)
    club.later(days=8)
    club.do(lambda tx: schedule_erasure(tx, tx.people.member(maud), None, timedelta(0)))

    club.forget()

    assert find_maud(club) == [maud]
