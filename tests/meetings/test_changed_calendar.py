"""A changed calendar moves the meetings that it has planned, and `community check` says so first."""

import asyncio
import re
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

import pytest

from adapters.clock import list_occurrences
from adapters.formats.community import load_community_text, read_community
from adapters.program.community_changes import describe_changes
from adapters.program.setup_community import NewCommunity
from bot.domain.expecting import expect
from bot.domain.people.people import Platform
from bot.meetings.calendar import plan_calendar
from bot.people.founding import load_community
from bot.ports import Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from tests.rigs.club import Club
from tests.rigs.office import Office
from tests.rigs.recorder import Recorder

pytestmark = pytest.mark.slow

FILE = NewCommunity("Riverside Makers", "people", "monthly", "UTC").format_file(
    datetime(2026, 9, 15, tzinfo=UTC).date()
)
"""Its meetings are on 8 October and 12 November."""
WITHOUT_CALENDAR = FILE.partition("\ncalendar:")[0]
THURSDAYS = ["1: 10-08 18:00", "2: 11-12 18:00"]


def set_rule(rule: str, first: str) -> str:
    return re.sub(r"first: .*", f"first: {first}", re.sub(r"FREQ=.*", f"FREQ={rule}", FILE))


TUESDAYS = set_rule("MONTHLY;BYDAY=1TU", "2026-10-06")


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Office]:
    (tmp_path / "community.yaml").write_text(FILE, "utf-8")
    with Office(tmp_path, str(tmp_path / "community.yaml")) as office:
        office.do(lambda tx: plan_calendar(tx, list_occurrences))
        Club.member(office, "Sam", "secretary")  # type: ignore[arg-type]
        Club.member(office, "Ana")  # type: ignore[arg-type]
        yield office


def start(tx: Transaction, text: str) -> None:
    load_community(tx, read_community(text, "community.yaml"), text)
    plan_calendar(tx, list_occurrences)


def read_state(tx: Transaction) -> object:
    sessions = [tx.sessions.of_meeting(meeting.id, with_cancelled=True) for meeting in tx.meetings.all()]
    return tx.meetings.map_by_key(), sessions, tx.meetings.list_moves_since(tx.now - timedelta(days=99))


def restart(club: Office, text: str) -> list[str]:
    """Starts with this file, and returns the coming meetings. A second start must change nothing."""
    club.do(lambda tx: start(tx, text))
    once = club.do(read_state)
    club.do(lambda tx: start(tx, text))
    assert club.do(read_state) == once
    return [f"{one.id}: {one.starts_at:%m-%d %H:%M}" for one in club.do(lambda tx: tx.meetings.upcoming())]


def check(club: Office, text: str) -> list[str]:
    return club.do(lambda tx: describe_changes(tx, read_community(text, "community.yaml")))


@pytest.mark.parametrize(
    ("text", "meetings"),
    [
        (FILE, THURSDAYS),
        (TUESDAYS, ["1: 10-06 18:00", "2: 11-03 18:00"]),
        (FILE.replace("18:00", "19:30"), ["1: 10-08 19:30", "2: 11-12 19:30"]),
        (FILE.replace("zone: UTC", "zone: Europe/Rome"), ["1: 10-08 16:00", "2: 11-12 17:00"]),
        (set_rule("MONTHLY;BYDAY=1TU", "2026-11-03"), ["1: 11-03 18:00", "2: 12-01 18:00"]),
        (set_rule("MONTHLY;INTERVAL=2;BYDAY=2TH", "2026-10-08"), ["1: 10-08 18:00", "2: 12-10 18:00"]),
        (set_rule("WEEKLY", "2026-10-08"), ["1: 10-08 18:00", "2: 10-15 18:00"]),
        (WITHOUT_CALENDAR, []),
    ],
    ids=["same", "weekday", "hour", "zone", "later", "rarer", "weekly", "none"],
)
def test_the_planned_meetings_follow_the_file(club: Office, text: str, meetings: list[str]) -> None:
    assert restart(club, text) == meetings
    assert [one[3:] for one in restart(club, FILE)] == [one[3:] for one in THURSDAYS]


def test_length_days_and_name_follow_too(club: Office) -> None:
    longer = FILE.replace("lasts: 2h", "lasts: 3h\n  days: 2").replace("Members’ meeting", "Club night")

    assert restart(club, longer) == THURSDAYS

    meeting = expect(club.do(lambda tx: tx.meetings.current_or_next()))
    assert (meeting.title, f"{meeting.ends_at:%d %H}") == ("Club night 2026-10", "09 21")
    restart(club, FILE)
    assert [f"{one.ends_at:%d %H}" for one in club.do(lambda tx: tx.sessions.of_meeting(1))] == ["08 20"]


@pytest.mark.parametrize(
    ("command", "meetings"),
    [
        ("move-meeting 1 date 2026-10-15 18:00", ["1: 10-15 18:00", "2: 11-03 18:00"]),
        ("cancel-meeting 1 drop Storm", ["2: 11-03 18:00", "3: 12-01 18:00"]),
        ("plan-meeting Ours date 2026-10-06 19:00", ["3: 10-06 19:00", "1: 11-03 18:00", "2: 12-01 18:00"]),
    ],
)
def test_manual_changes_to_meetings_survive_a_new_calendar_without_duplicates(
    club: Office, command: str, meetings: list[str]
) -> None:
    club.does("Sam", command)

    assert restart(club, TUESDAYS) == meetings


def test_a_meeting_moves_with_the_sessions_that_somebody_gave_it(club: Office) -> None:
    club.does("Sam", "add-session 1 date 2026-10-09 10:00")

    restart(club, TUESDAYS)

    sessions = club.do(lambda tx: tx.sessions.of_meeting(1))
    assert [f"{one.starts_at:%d %H}" for one in sessions] == ["06 18", "07 10"]


def test_a_month_that_had_its_meeting_gets_no_second_one(club: Office) -> None:
    club.now = datetime(2026, 10, 10, tzinfo=UTC)
    club.fire()

    assert restart(club, set_rule("MONTHLY;BYDAY=-1FR", "2026-10-30")) == ["2: 11-27 18:00", "3: 12-25 18:00"]


def test_tonights_meeting_stays_if_the_new_hour_has_passed(club: Office) -> None:
    club.now = datetime(2026, 10, 8, 15, tzinfo=UTC)

    assert restart(club, FILE.replace("18:00", "10:00")) == ["1: 10-08 18:00", "2: 11-12 10:00"]


def test_a_meeting_that_a_fast_clock_has_planned_stays(club: Office) -> None:
    today, club.now = club.now, datetime(2026, 10, 10, tzinfo=UTC)
    restart(club, FILE)
    club.now = today

    assert restart(club, FILE) == [*THURSDAYS, "3: 12-10 18:00"]


def test_meetings_that_an_earlier_version_doubled_are_cancelled(club: Office) -> None:
    def double(tx: Transaction) -> None:
        dates = list_occurrences(read_community(TUESDAYS, "community.yaml"), tx.now)
        for one in (next(dates), next(dates)):
            tx.meetings.add(one.title, one.starts_at, one.sittings[0].ends_at, "UTC", one.key)

    club.do(double)

    assert restart(club, TUESDAYS) == ["3: 10-06 18:00", "4: 11-03 18:00"]


@pytest.mark.parametrize(
    ("text", "news"),
    [
        (
            TUESDAYS,
            (
                "Members’ meeting October 2026 has been rescheduled from 2026-10-08 18:00 UTC to "
                "2026-10-06 18:00 UTC"
            ),
        ),
        (WITHOUT_CALENDAR, "has been cancelled"),
    ],
)
def test_people_who_signed_up_hear_of_it_once(club: Office, text: str, news: str) -> None:
    platform = Recorder(lambda: club.now)
    club.connect({(Platform.WEB, "web"): platform}, lambda: club.now.timestamp())  # noqa: PLW0108 - the time changes
    club.does("Ana", "attend 1 in")

    restart(club, text)
    for _ in range(4):
        club.now += timedelta(hours=6)
        club.ticks()

    assert len([one for one in platform.sent if one.user == "Ana" and news in one.text]) == 1
    assert len(club.do(lambda tx: tx.sign_ups.answers(1))) == 1


def test_a_vote_moves_with_its_meeting_and_keeps_it_without_a_calendar(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        office.do(lambda tx: plan_calendar(tx, list_occurrences))
        office.member("clerk", "secretary")
        office.does("clerk", "motion plenary “Endorse it?” as endorsement on training")
        (vote,) = office.do(lambda tx: tx.votes.of_meeting(1))
        file = load_community_text("logistics")[0]

        restart(office, file.replace("at: 14:00", "at: 16:00"))

        (moved,) = office.do(lambda tx: tx.votes.of_meeting(1))
        assert moved.opens_at == expect(vote.opens_at) + timedelta(hours=2)
        without = re.sub(r"(?m)^calendar:\n(  .*\n)*", "", file)
        assert any("will be kept, because a vote depends on it" in line for line in check(office, without))
        assert restart(office, without) == ["1: 10-20 14:00"]


def test_replicas_that_start_together_move_each_meeting_once(database_url: str, tmp_path: Path) -> None:
    (tmp_path / "community.yaml").write_text(FILE, "utf-8")
    with Office(tmp_path, str(tmp_path / "community.yaml"), database_url) as office:
        office.do(lambda tx: plan_calendar(tx, list_occurrences))
        office.do(lambda tx: load_community(tx, read_community(TUESDAYS, "file"), TUESDAYS))

        async def start_together() -> None:
            plan = partial(plan_calendar, occurrences=list_occurrences)
            await asyncio.gather(*(office.store.run(viewed_by(EVERYTHING, plan)) for _ in range(4)))

        office._runner.run(start_together())

        assert len(office.do(lambda tx: tx.meetings.list_moves_since(tx.now - timedelta(days=1)))) == 2


def test_the_check_names_keys_and_meetings_and_changes_nothing(club: Office) -> None:
    restart(club, FILE)
    club.does("Sam", "move-meeting 2 date 2026-11-13 18:00")
    before = club.do(read_state)

    assert check(club, FILE + "# a remark\n") == ["Loading this file would change nothing."]
    assert check(club, FILE.replace("18:00", "19:00").replace("runs_itself: yes", "runs_itself: no")) == [
        "runs_itself: no, instead of yes.",
        "calendar.at: 19:00, instead of 18:00.",
        (
            "Meeting 1 on Thursday 8 October 2026, 18:00 will be rescheduled to "
            "Thursday 8 October 2026, 19:00 to 21:00 (UTC)."
        ),
        "Meeting 2 on Friday 13 November 2026, 18:00 will not change, because someone has rescheduled it.",
    ]
    assert club.do(read_state) == before


def test_the_check_names_who_votes_and_the_kinds_of_vote_that_are_lost(club: Office) -> None:
    seats = "seats: {board: {body: assembly, name: Board, chair: yes}}\n"
    profiles = "profiles: {ours: {name: Ours, body: seats}}\n"

    lines = check(club, FILE + seats + profiles)

    voters = "the seat holders, instead of all people or the people in the room"
    assert f"Who votes in assembly: {voters}." in lines
    assert "Kinds of vote added: ours (Ours)." in lines
    assert any(line.startswith("Kinds of vote removed:") and "plenary-motion" in line for line in lines)
