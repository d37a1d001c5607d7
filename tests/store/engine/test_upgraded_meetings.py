"""The upgrade keeps the attendance of ended meetings, and the voters of what is already on an agenda."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import split_command
from bot.domain.meetings.attendance import Presence
from bot.facts.meetings import read_meeting
from bot.facts.participants import list_participants
from bot.facts.votes import read_vote
from tests.meetings.noting import read_answer
from tests.rigs.makers import Makers
from tests.store.engine.repeated_migrations import migrate_again

MARKED = dict.fromkeys(("Sam", "Ana", "Ben"), Presence.IN)


@pytest.fixture
def club(tmp_path: Path, database_url: str) -> Iterator[Makers]:
    with Makers(tmp_path, url=database_url) as makers:
        yield makers


def vote_without_checking_in(club: Makers, at: timedelta = timedelta(minutes=5)) -> None:
    """Three are marked. Cleo and Dev vote openly, and Eli in secret. Only Cleo had signed up for the room."""
    club.does("Cleo", "attend 1 in")
    club.go_to(club.meeting.starts_at - timedelta(hours=1))
    starts_at = club.meeting.starts_at
    for number, options in enumerate(("", "secret"), 1):
        club.does("Sam", f"motion plenary “Sell tent {number}?” {options}")
        club.does("Sam", f"hand in {number}")
        club.does("Sam", f"open {number}")
    club.go_to(starts_at + at)
    club.does("Sam", f"attendance 1 {', '.join(MARKED)} in")
    for name, number in (("Ana", 1), ("Cleo", 1), ("Dev", 1), ("Eli", 2)):
        assert not club.asks(name, *split_command(f"vote {number} yes")).refused
    club.does("Dev", "vote 1 no")


def list_places(club: Makers) -> dict[str, Presence | None]:
    participants = club.do(lambda tx: list_participants(tx, read_meeting(tx, 1)))
    return {one.name: one.presence for one in participants if one.has_come}


@pytest.mark.parametrize("is_ended_early", [False, True])
def test_an_ended_meeting_keeps_those_who_were_present_only_by_an_open_ballot(
    club: Makers, is_ended_early: bool
) -> None:
    vote_without_checking_in(club)
    club.later(minutes=5)
    if is_ended_early:
        club.does("Sam", "end-meeting 1")
    else:
        club.later(hours=12)
    assert list_places(club) == MARKED

    migrate_again(club, "0098")

    assert list_places(club) == MARKED | {"Cleo": Presence.IN, "Dev": Presence.ONLINE}
    club.later(days=7)
    minutes = read_answer(club, "read-minutes 1", "Sam")
    assert "In the room: Ana, Ben, Cleo, Sam" in minutes
    assert "Online: Dev" in minutes


@pytest.mark.parametrize("at", [timedelta(minutes=-10), timedelta(minutes=5)], ids=["ahead", "running"])
def test_a_meeting_that_has_not_ended_gets_no_attendance_from_ballots(club: Makers, at: timedelta) -> None:
    vote_without_checking_in(club, at)

    migrate_again(club, "0098")

    assert list_places(club) == MARKED


def test_a_motion_and_an_election_on_an_agenda_keep_all_members_and_their_deadline(club: Makers) -> None:
    club.does("Sam", "motion plenary “Sell the tent?”")
    club.does("Sam", "hand in 1")
    election = club.call("Treasurer", "Ana", "Ben", when=1)

    migrate_again(club, "0099", "ALTER TABLE agenda_items DROP COLUMN asks_everybody")

    club.does("Sam", "motion plenary “Buy a lathe?”")
    club.does("Sam", "hand in 2")
    meeting = club.meeting
    club.go_to(meeting.starts_at - timedelta(hours=1))
    club.now = meeting.starts_at
    club.does("Sam", "attendance 1 Sam, Ana, Ben, Cleo in")
    for item in range(1, 5):
        club.does("Sam", f"item {item} now")
    motion, later_motion = (club.do(lambda tx, number=number: read_vote(tx, number)) for number in (1, 2))
    assert (len(motion.rule.units), motion.closes_at) == (6, club.now + timedelta(days=5))
    (vote,) = club.votes(election)
    assert (len(vote.rule.units), vote.closes_at) == (6, meeting.ends_at)
    assert (len(later_motion.rule.units), later_motion.closes_at) == (4, meeting.ends_at)
