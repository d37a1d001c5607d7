"""A meeting can have a title of its own, and a formal notice that names its business."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from adapters.clock import list_occurrences
from bot.args import Args, split_command
from bot.domain.meetings.meetings import Meeting
from bot.facts.meetings import read_meeting
from bot.facts.votes import count_voting_members
from bot.meetings.calendar import plan_calendar
from bot.people.enrolment import enrol
from tests.meetings.noting import read_answer
from tests.rigs.makers import FILE, Makers
from tests.rigs.office import as_form, read_untouched

TITLE = "Annual general meeting 2026"
RULE = "Rule 7 shall read: bonfires are allowed only from November to February"
NOTICE_AT = datetime(2026, 10, 22, 7, tzinfo=UTC)
"""08:00 in Dublin, 21 days before the meeting of 12 November."""


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """The club whose second meeting is the annual one, with a motion, an election and a paper."""
    with Makers(tmp_path) as makers:
        makers.does("Sam", f"change-meeting 2 titled “{TITLE}” notice 21")
        makers.does("Sam", f"motion plenary “{RULE}” --two-thirds")
        assert f"on the agenda of {TITLE}" in makers.reads("Sam", "hand in 1 at 2")
        makers.call("Treasurer", "Ana", "Ben", when=2)
        makers.does("Sam", "paper https://example.org/accounts.pdf “Accounts” at 2")
        yield makers


def read(club: Makers) -> Meeting:
    return club.do(lambda tx: read_meeting(tx, 2))


def reach(club: Makers, at: datetime) -> None:
    while club.now < at:
        club.go_to(min(at, club.now + timedelta(days=1)))


def test_every_member_gets_the_business_that_morning_even_if_away(club: Makers) -> None:
    club.does("Eli", "away until 2026-12-01")
    club.does("Dev", "attend 2 no")
    reach(club, NOTICE_AT - timedelta(seconds=1))
    assert not any("Notice" in title for name in ("Eli", "Dev") for title in club.headlines(name))

    reach(club, NOTICE_AT)

    for name in ("Eli", "Dev"):
        notice = club.told(name)
        for words in ("Motion (needs two thirds)", RULE, "Election: Treasurer", "Accounts", "[agenda 2]"):
            assert words in notice
    assert "closed" in club.reads("Ana", "item “Dogs” at 2")


def test_a_secretary_can_read_it_before_it_goes_out(club: Makers) -> None:
    assert "[read-notice 2]" in club.reads("Sam", "meeting 2")

    assert RULE in club.reads("Sam", "read-notice 2")
    assert "has no formal notice" in club.reads("Sam", "read-notice 1")


def test_it_replaces_the_invitation_and_the_briefing_follows_as_usual(club: Makers) -> None:
    reach(club, NOTICE_AT)
    club.headlines("Cleo")

    reach(club, read(club).starts_at - timedelta(days=4))
    assert club.headlines("Cleo") == []

    reach(club, read(club).starts_at - timedelta(days=2))
    assert "Briefing" in " ".join(club.headlines("Cleo"))


def test_the_secretary_sees_who_needs_a_letter(club: Makers) -> None:
    club.do(lambda tx: enrol(tx, tx.people.add("Len Foley", "en", "UTC")))

    assert "Len Foley" in club.reads("Sam", "change-meeting 2 place “The Hut”").partition("by post")[2]
    reach(club, NOTICE_AT)
    assert "Len Foley" in club.told("Sam").partition("by post")[2]


def test_the_minutes_give_its_date_and_mark_later_business(club: Makers) -> None:
    reach(club, NOTICE_AT)
    assert "The minutes will say so" in club.reads("Sam", "redraft 1 “Rule 7 shall read: no bonfires”")
    club.does("Sam", "item “Dogs” at 2")
    notice = repr(club.shows("Ana", "meeting-notice", 2, read(club).starts_at))
    assert "changed since the notice" in notice
    assert "Dogs" not in notice
    reach(club, read(club).ends_at + timedelta(hours=2))

    minutes = read_answer(club, "read-minutes 2", "Sam")

    assert "Notice was sent on 22 October 2026, 21 days before the meeting." in minutes
    later = minutes.partition("Added or changed after the notice: ")[2].splitlines()[0]
    assert ("no bonfires" in later, "Dogs" in later, "Treasurer" in later[:60]) == (True, True, False)


@pytest.mark.parametrize(
    ("days", "answer"),
    [("80", "too late for this much notice"), ("soon", "from 1 to 90"), ("91", "from 1 to 90")],
)
def test_impossible_days_are_refused(club: Makers, days: str, answer: str) -> None:
    assert answer in club.reads("Sam", f"change-meeting 2 notice {days}")
    assert read(club).notice_days == 21


def test_a_notice_that_is_due_already_is_shown_first(club: Makers) -> None:
    club.does("Sam", "change-meeting 2 notice 0")
    reach(club, NOTICE_AT + timedelta(hours=2))

    assert RULE in club.reads("Sam", "change-meeting 2 notice 21")
    club.confirms("Sam", "change-meeting 2 notice 21")

    club.fire()
    assert read(club).notice_sent_at == club.now
    assert "cannot be changed" in club.reads("Sam", "change-meeting 2 notice 14")


def test_a_move_or_an_outage_never_shortens_it_silently(club: Makers) -> None:
    club.go_to(NOTICE_AT + timedelta(days=2))
    assert "days given: 19, days required: 21" in club.told("Sam")

    assert "days given: 12" in club.reads("Sam", "meeting 2 date 2026-11-05 18:00")


@pytest.mark.parametrize(("day", "is_short"), [("2026-11-19", False), ("2026-11-05", True)])
def test_a_move_after_it_is_in_the_minutes_and_the_secretary_is_told(
    club: Makers, day: str, is_short: bool
) -> None:
    reach(club, NOTICE_AT + timedelta(days=1))

    club.does("Sam", f"meeting 2 date {day} 18:00")

    club.later(minutes=5)
    assert "The meeting has been moved" in club.told("Sam")
    reach(club, read(club).ends_at + timedelta(hours=2))
    minutes = read_answer(club, "read-minutes 2", "Sam")
    assert "rescheduled; the notice was for 12 November 2026." in minutes
    assert ("Days of notice required: 21." in minutes) is is_short


def test_nobody_loses_their_vote_between_the_notice_and_the_end_of_its_meeting(club: Makers) -> None:
    reach(club, NOTICE_AT - timedelta(days=3))
    club.does("Sam", "person Eli votes no")

    reach(club, read(club).ends_at)
    assert club.do(count_voting_members) == 6
    club.later(hours=1)
    assert club.do(count_voting_members) == 5


def test_the_calendar_keeps_the_title_and_the_days(club: Makers) -> None:
    club.load(FILE.replace("18:00", "18:30"))
    club.do(lambda tx: plan_calendar(tx, list_occurrences))

    assert (read(club).title, read(club).notice_days, read(club).starts_at.minute) == (TITLE, 21, 30)


def test_an_untouched_form_gives_a_meeting_no_title_of_its_own(club: Makers) -> None:
    form = as_form(club.asks("Sam", *split_command("change-meeting 1")).view)

    club.asks("Sam", form.command, Args.from_form(read_untouched(form) | {"place": "The Hut"}))

    assert (club.meeting.place, bool(club.meeting.names)) == ("The Hut", True)


def test_a_moved_meeting_keeps_its_name(club: Makers) -> None:
    club.does("Sam", "meeting 1 date 2026-11-02 19:00")

    assert "October 2026" in club.reads("Ana", "meetings")


def test_a_draft_offers_the_later_meeting_and_stays_there_when_it_is_edited(club: Makers) -> None:
    form = as_form(
        club.presses("Sam", club.chats("Sam", "motion plenary “Buy a lathe?”"), "Add to a later meeting")
    )
    club.asks("Sam", form.command, Args.from_form(read_untouched(form) | {"meeting": "2"}))

    club.does("Sam", "redraft 2 “Buy two lathes?”")

    assert "Buy two lathes?" in club.reads("Ana", "agenda 2")
    assert "lathe" not in club.reads("Ana", "agenda 1")


def test_an_empty_input_means_the_next_meeting_that_can_take_the_draft(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        club.member("Chiara", "chair")
        club.does("Chiara", "motion plenary “Shall we sell the tent?”")
        club.go_to(club.meeting.starts_at - timedelta(hours=1))
        assert "cannot be added to an agenda" in club.says("Chiara", "hand in 1")

        answer = club.fills("Chiara", "hand in", {"vote": "1", "meeting": ""})

        assert "agenda of Members’ meeting November 2026" in answer
