"""A lead asks a group for news regularly. The club has no meeting."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import as_form, read_untouched

QUESTION = "What did you finish this week?"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    with ChatClub(tmp_path) as club:
        yield club


@pytest.fixture
def weekly(club: ChatClub) -> ChatClub:
    club.does("Jo", f"ask for news woodwork every Friday 10:00 {QUESTION}")
    club.settle()
    return club


def list_asked(club: ChatClub) -> list[str]:
    return sorted(f"{one.at:%d %H:%M} {one.user}" for one in club.find_sent("Stop asking me"))


def read_schedules(club: ChatClub) -> list[str]:
    schedules = club.do(lambda tx: tx.news_schedules.list_all())
    return [
        f"{one.timetable.rhythm} {one.timetable.begins:%d %H:%M} {one.question}".strip() for one in schedules
    ]


@pytest.mark.parametrize(
    ("words", "stored"),
    [
        ("every Friday 10:00", ["1-week 04 10:00"]),
        ("every other Monday at 3pm: What is new?", ["2-weeks 07 15:00 What is new?"]),
        ('weekly on Friday "What is new?"', ["1-week 04 10:00 What is new?"]),
        ("first Monday of the month 9:30", ["nth-weekday 07 09:30"]),
        ("tous les vendredis à 15h Quoi de neuf ?", ["1-week 04 15:00 Quoi de neuf ?"]),
        ("cada viernes a las 11:00", ["1-week 04 11:00"]),
        ("every Tuesday 8:00", ["1-week 08 08:00"]),
        ("every weekday 11:00", ["working-days 01 11:00"]),
        ("tous les jours ouvrés à 11h", ["working-days 01 11:00"]),
        ("We meet every Friday, so tell us.", []),
        ("Fridays are busy, so tell us now.", []),
        ("every day 9:00", []),
        ("every Friday 25:00", []),
        ("every Friday 10:00 until June", []),
        ("every second Tuesday", []),
    ],
)
def test_a_typed_schedule(club: ChatClub, words: str, stored: list[str]) -> None:
    club.does("Jo", f"ask for news woodwork {words}")

    assert read_schedules(club) == stored


def test_each_member_is_asked_once_by_their_own_clock(weekly: ChatClub) -> None:
    weekly.chats("Kim", "timezone Africa/Nairobi")

    for moment in ("09-04 06:30", "09-04 07:00", "09-04 10:00", "09-07 10:00", "09-10 10:00"):
        weekly.jump_to(moment)

    assert list_asked(weekly) == ["04 07:00 Kim", "04 10:00 Jo", "04 10:00 Lee"]
    assert (
        weekly.find_sent(QUESTION)[0].text
        == f"{QUESTION}\nJo asks Woodwork for updates every Friday. Just reply here."
    )


@pytest.mark.parametrize(
    "line", ["update woodwork: The lathe works.", "away until 2026-09-06", "mute-news woodwork", "snooze 3d"]
)
def test_somebody_is_skipped(weekly: ChatClub, line: str) -> None:
    weekly.jump_to("09-02 10:00")
    weekly.does("Kim", line)

    weekly.jump_to("09-04 10:00")
    weekly.jump_to("09-07 10:00")

    assert list_asked(weekly) == ["04 10:00 Jo", "04 10:00 Lee"]


def test_downtime_leaves_no_backlog(weekly: ChatClub) -> None:
    for moment in ("09-04 09:30", "09-22 10:00", "09-25 11:00"):
        weekly.jump_to(moment)

    assert list_asked(weekly) == ["25 11:00 Jo", "25 11:00 Kim", "25 11:00 Lee"]


def test_a_typed_answer_is_an_update_and_the_lead_sees_who_has_answered(weekly: ChatClub) -> None:
    weekly.jump_to("09-04 10:00")

    weekly.presses("Kim", weekly.chats("Kim", "Two benches and a shelf"), "Post")
    weekly.presses("Lee", weekly.find_sent(QUESTION)[0].card, "Nothing to report")

    answers = read_view(weekly.presses("Jo", weekly.chats("Jo", "show woodwork"), "See who answered"))
    assert "2 of 3" in answers
    assert "Kim, Lee" in answers
    assert "Two benches" in weekly.says("Jo", "updates woodwork")


def test_a_change_moves_the_requests_that_are_planned_already(weekly: ChatClub) -> None:
    weekly.jump_to("09-04 09:30")

    weekly.submits("Jo", weekly.presses("Jo", weekly.chats("Jo", "show woodwork"), "Change"), hour="14:00")
    weekly.jump_to("09-04 10:00")
    weekly.jump_to("09-04 14:00")

    assert read_schedules(weekly) == [f"1-week 04 14:00 {QUESTION}"]
    assert list_asked(weekly) == ["04 14:00 Jo", "04 14:00 Kim", "04 14:00 Lee"]


@pytest.mark.parametrize(
    "line", ["end-news woodwork", "ask for news woodwork off", "stop asking for news woodwork"]
)
def test_a_lead_stops_it(weekly: ChatClub, line: str) -> None:
    weekly.jump_to("09-04 09:30")

    weekly.confirms("Jo", line)
    weekly.jump_to("09-04 10:00")

    assert read_schedules(weekly) == list_asked(weekly) == []


def test_asking_once_needs_no_meeting_and_speaks_of_no_report(club: ChatClub) -> None:
    club.confirms("Jo", "ask for news woodwork")
    club.settle()

    requests = club.find_sent("Any updates")
    assert sorted(one.user for one in requests) == ["Kim", "Lee"]
    assert "report" not in requests[0].text


@pytest.mark.parametrize("channel", ["", "C1"])
def test_a_line_without_a_group_means_the_leads_own(club: ChatClub, channel: str) -> None:
    club.platform.channels["C1"] = []
    club.chats("Jo", "follow woodwork", "C1")

    preview = club.chats("Jo", f"ask for news every Friday 10:00 {QUESTION}", channel)
    club.chats("Jo", preview.buttons[0], channel)

    assert read_schedules(club) == [f"1-week 04 10:00 {QUESTION}"]


def test_a_lead_of_two_groups_picks_one_and_keeps_the_schedule(club: ChatClub) -> None:
    club.does("Sam", "new group Textiles purpose “Sew” with Jo")

    form = as_form(club.chats_form("Jo", f"ask for news every Monday 9:00 {QUESTION}"))
    club.submits("Jo", as_form(club.submits("Jo", form, group="textiles").view))

    assert read_schedules(club) == [f"1-week 07 09:00 {QUESTION}"]


def test_a_refused_rhythm_leads_to_the_form_with_the_other_words(club: ChatClub) -> None:
    refusal = club.chats("Jo", f"ask for news woodwork every 3 weeks 9:00 {QUESTION}")

    club.submits("Jo", as_form(club.presses("Jo", refusal, "Set a schedule")))

    assert read_schedules(club) == [f"1-week 04 09:00 {QUESTION}"]


def test_a_part_of_the_day_opens_the_form(club: ChatClub) -> None:
    form = as_form(club.chats_form("Jo", "ask for news woodwork every Friday afternoon"))

    assert read_untouched(form)["text"] == "afternoon"


def test_a_new_day_keeps_the_question(weekly: ChatClub) -> None:
    weekly.does("Jo", "ask for news woodwork every Monday 9:00")

    assert read_schedules(weekly) == [f"1-week 07 09:00 {QUESTION}"]


def test_the_next_request_is_listed_right_after_the_last_one(weekly: ChatClub) -> None:
    weekly.jump_to("09-04 11:00")

    assert "Fri, 11 Sept: Any updates for Woodwork?" in read_view(weekly.chats("Kim", "reminders"))


def test_the_requests_go_on_without_the_name_of_a_former_lead(weekly: ChatClub) -> None:
    weekly.chats("Jo", "join woodwork")
    weekly.does("Sam", "end role woodwork Jo as lead")

    weekly.jump_to("09-04 10:00")

    assert "04 10:00 Jo" in list_asked(weekly)
    assert "Woodwork receives an update request every Friday." in weekly.find_sent(QUESTION)[0].text


def test_every_day_opens_the_form_with_every_weekday(club: ChatClub) -> None:
    form = as_form(club.chats_form("Jo", "ask for news woodwork every day 11:00"))

    assert read_schedules(club) == []
    club.submits("Jo", form)
    assert read_schedules(club) == ["working-days 01 11:00"]


def list_times(club: ChatClub, name: str) -> list[str]:
    return [asked.removesuffix(f" {name}") for asked in list_asked(club) if asked.endswith(name)]


def test_a_daily_request_skips_each_members_own_weekend(club: ChatClub) -> None:
    club.chats("Kim", "timezone Asia/Amman")
    club.does("Jo", "ask for news woodwork every weekday 12:00")

    for day in range(3, 8):  # from Thursday to Monday
        club.jump_to(f"09-0{day} 09:00")
        club.jump_to(f"09-0{day} 12:00")

    assert list_times(club, "Lee") == ["03 12:00", "04 12:00", "07 12:00"]
    assert list_times(club, "Kim") == ["03 09:00", "06 09:00", "07 09:00"]


def test_a_daily_request_skips_only_those_who_have_posted_that_day(club: ChatClub) -> None:
    club.does("Jo", "ask for news woodwork every weekday 9:00")
    club.does("Lee", "update woodwork: The lathe works.")
    club.jump_to("09-02 08:00")
    club.does("Kim", "update woodwork: The saw works.")

    club.jump_to("09-02 09:00")

    assert list_asked(club) == ["02 09:00 Jo", "02 09:00 Lee"]


def test_planning_in_the_afternoon_does_not_delay_the_next_daily_request(club: ChatClub) -> None:
    club.does("Jo", "ask for news woodwork every weekday 9:00")
    club.jump_to("09-02 09:00")
    club.jump_to("09-02 15:00")
    club.does("Kim", "update woodwork: The saw works.")
    club.settle()

    club.jump_to("09-03 09:00")

    assert list_times(club, "Lee") == ["02 09:00", "03 09:00"]


def test_a_daily_request_after_hours_is_not_added_to_the_next_days(club: ChatClub) -> None:
    club.does("Jo", "ask for news woodwork every weekday 21:00")

    for moment in ("09-01 18:59", "09-01 21:00", "09-02 08:00", "09-02 18:59", "09-02 21:00"):
        club.jump_to(moment)

    assert list_times(club, "Lee") == ["01 18:59", "02 18:59"]


def test_an_outage_until_the_evening_costs_that_days_request(club: ChatClub) -> None:
    club.does("Jo", "ask for news woodwork every weekday 9:00")

    for moment in ("09-02 20:00", "09-03 08:00", "09-03 09:00"):
        club.jump_to(moment)

    assert list_times(club, "Lee") == ["03 09:00"]
