"""Somebody who comes to a club's meeting is reminded of it on the day before."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from adapters.formats.community import list_warnings, read_community
from adapters.formats.community.writing import write_community
from bot.args import Args
from bot.views import Form
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.club import CLUB
from tests.rigs.recorder import Sent

pytestmark = pytest.mark.slow

BEGINS = datetime(2026, 9, 22, 18, tzinfo=UTC)
"""Tuesday, 19:00 in Dublin."""
TITLE = "The members’ meeting is "
OWN_PROMPTS = "prompts:\n  invitation: {about: registration, before: [11 days]}\n"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    with ChatClub(tmp_path) as made:
        yield made


def run_until(club: ChatClub, end: datetime) -> None:
    while club.now < end:
        due = club.do(lambda tx: tx.timers.next_due())
        club.now = min(end, max(due or end, club.now + timedelta(seconds=1)))
        club.ticks()


def sign_up(club: ChatClub, how: str = "in") -> None:
    club.does("Sam", "meeting new “AGM” date 2026-09-22 19:00 Europe/Dublin")
    club.do(lambda tx: tx.meetings.set_place(1, "The Old Mill"))
    club.jump_to("09-12 09:00")
    club.does("Kim", f"attend 1 {how}")


def list_reminders(club: ChatClub) -> list[Sent]:
    """Those of everybody, by the start of the meeting."""
    run_until(club, BEGINS)
    return club.find_sent(TITLE)


def set_reminders(club: ChatClub, **touched: str) -> str:
    form = club.asks("Sam", "set-reminders", Args()).view
    assert isinstance(form, Form)
    preview = club.submits("Sam", form, **touched)
    club.agrees("Sam", preview)
    return read_view(preview.view)


def test_a_member_who_comes_in_person_hears_of_it_in_the_last_36_hours(club: ChatClub) -> None:
    club.does("Sam", "meeting new “AGM” date 2026-09-22 19:00")
    club.jump_to("09-12 09:00")
    invitation = next(one for one in club.find_sent("Are you coming") if one.user == "Kim")
    club.presses("Kim", invitation.card, "In the room")
    club.jump_to("09-20 09:00")
    club.jump_to("09-21 06:00")
    seen = len(club.platform.sent)
    while club.now < BEGINS:
        club.now += timedelta(minutes=15)
        club.ticks()

    assert [one for one in club.platform.sent[seen:] if one.user == "Kim"]


@pytest.mark.parametrize("how", ["in", "online"])
def test_only_those_who_come_get_it_and_it_keeps_its_words(club: ChatClub, how: str) -> None:
    sign_up(club, how)
    club.does("Lee", "attend 1 no")

    (reminder,) = list_reminders(club)
    run_until(club, BEGINS + timedelta(weeks=1))

    words = "The members’ meeting is tomorrow\n2026-09-22 18:00 UTC, The Old Mill\n"
    assert (reminder.user, reminder.at.day) == ("Kim", 21)
    assert read_view(reminder.card) == f"{words}[Agenda] [I can’t come]"
    assert read_view(club.platform.edited[reminder.mark].card) == f"{words}This meeting has ended."


def test_its_button_cancels_the_sign_up(club: ChatClub) -> None:
    sign_up(club)
    run_until(club, BEGINS - timedelta(hours=9))
    (reminder,) = club.find_sent(TITLE)

    club.presses("Kim", reminder.card, "I can’t come")
    club.settle()

    assert read_view(club.platform.edited[reminder.mark].card).endswith("You are not attending.\n[Change]")


def test_a_moved_time_is_corrected(club: ChatClub) -> None:
    sign_up(club)
    run_until(club, BEGINS - timedelta(hours=9))
    (reminder,) = club.find_sent(TITLE)

    club.does("Sam", "meeting 1 date 2026-09-29 20:00 Europe/Dublin")
    club.settle()

    assert read_view(club.platform.edited[reminder.mark].card).splitlines()[:3] == [
        f"{TITLE}on Tue, 29 Sept",
        "2026-09-29 19:00 UTC, The Old Mill",
        "This meeting has been rescheduled.",
    ]


@pytest.mark.parametrize(
    ("setting", "sent", "when"),
    [
        ("timezone America/Los_Angeles", "09-21 18:00", "tomorrow"),
        ("timezone Asia/Tokyo", "09-21 09:59", "on Wed, 23 Sept"),
        ("timezone Pacific/Kiritimati", "09-21 18:00", "tomorrow"),
        ("quiet 12:00-07:00", "09-21 10:59", "tomorrow"),
        ("quiet 23:00-21:00", "09-20 21:59", "on Tue, 22 Sept"),
    ],
)
def test_it_names_the_day_by_its_reader_s_clock(club: ChatClub, setting: str, sent: str, when: str) -> None:
    club.does("Kim", "timezone Europe/Dublin")
    club.does("Kim", setting)
    sign_up(club)

    (reminder,) = list_reminders(club)

    assert (f"{reminder.at:%m-%d %H:%M}", reminder.card.title) == (sent, TITLE + when)


def test_after_an_outage_it_says_today(club: ChatClub) -> None:
    sign_up(club)
    run_until(club, BEGINS - timedelta(days=2))

    club.jump_to("09-22 09:00")

    (reminder,) = list_reminders(club)
    assert reminder.card.title == f"{TITLE}today"
    assert "tomorrow" not in club.read_all()


@pytest.mark.parametrize("hours", [32, 24.5])
def test_a_briefing_that_the_secretary_sends_that_day_replaces_it(club: ChatClub, hours: float) -> None:
    """Half an hour before its time, the reminder is already in the outbox."""
    sign_up(club)
    run_until(club, BEGINS - timedelta(hours=hours))

    club.does("Sam", "brief 1")

    assert list_reminders(club) == []
    assert [one.at.day for one in club.find_sent("Briefing for") if one.user == "Kim"][-1] == 21


def test_a_briefing_that_is_planned_for_that_day_replaces_it(club: ChatClub) -> None:
    set_reminders(club, briefing="1")
    sign_up(club)

    assert list_reminders(club) == []
    assert [one.at.day for one in club.find_sent("Briefing for") if one.user == "Kim"] == [21]


def test_the_settings_turn_it_off(club: ChatClub) -> None:
    sign_up(club)
    run_until(club, BEGINS - timedelta(hours=24.5))

    assert "no reminder the day before" in set_reminders(club, day_before="no")
    assert list_reminders(club) == []


@pytest.mark.parametrize("is_turned_on", [False, True])
def test_a_file_with_its_own_prompts_gets_it_only_from_the_settings(
    tmp_path: Path, is_turned_on: bool
) -> None:
    file = tmp_path / "own.yaml"
    file.write_text(Path(CLUB).read_text("utf-8") + OWN_PROMPTS, "utf-8")
    with ChatClub(tmp_path, str(file)) as club:
        if is_turned_on:
            set_reminders(club, day_before="yes")
        sign_up(club)

        assert len(list_reminders(club)) == is_turned_on


@pytest.mark.parametrize(
    ("more", "is_on"),
    [
        ("", True),
        ("reminders: {day_before: no}\n", False),
        (OWN_PROMPTS, False),
        (OWN_PROMPTS + "reminders: {day_before: yes}\n", True),
    ],
)
def test_an_export_keeps_it_on_or_off(more: str, is_on: bool) -> None:
    source = Path(CLUB).read_text("utf-8") + more
    community = read_community(source, "club")

    assert any(rule.about == "eve" for rule in community.prompts) == is_on
    assert read_community(write_community(community), "export") == community
    assert "eve" not in "".join(list_warnings(source, "club"))


@pytest.mark.parametrize(("how", "count"), [("in", 3), ("online", 4), ("no", 1), ("", 2)])
def test_the_number_of_messages_per_meeting_matches_the_docs(club: ChatClub, how: str, count: int) -> None:
    """The numbers that docs/reminders.md promises to a member without a group."""
    club.members("Max")
    club.does("Sam", "meeting new “AGM” date 2026-09-22 19:00 Europe/Dublin")
    run_until(club, BEGINS - timedelta(days=10))
    if how:
        club.does("Max", f"attend 1 {how}")

    run_until(club, BEGINS + timedelta(weeks=1))

    titles = [one.card.title for one in club.platform.sent if one.user == "Max"]
    assert len(titles) == count, titles
