"""Downtime is not consent, and does not squeeze an election."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.domain.expecting import expect
from bot.domain.votes.votes import Result, Vote, VoteState
from bot.facts.votes import read_vote
from tests.rigs.makers import Makers
from tests.votes.restores import restored

pytestmark = pytest.mark.slow


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as makers:
        yield makers


@pytest.fixture
def asked(club: Makers) -> Makers:
    """The minutes of the first meeting are going round, as vote 1."""
    club.now = club.meeting.ends_at + timedelta(hours=2)
    club.fire()
    club.does("Sam", "note 1 circulate")
    return club


def sleep(club: Makers, days: int) -> None:
    club.now += timedelta(days=days)
    club.fire()


def read_call(club: Makers) -> Vote:
    return club.do(lambda tx: read_vote(tx, 1))


def is_published_within_a_week(club: Makers) -> bool:
    for _ in range(7):
        club.told("Sam")
        club.later(days=1)
    return expect(club.do(lambda tx: tx.minutes.get(1))).number is not None


def test_a_missed_deadline_leaves_48_hours_and_says_why(asked: Makers) -> None:
    sleep(asked, 21)

    assert read_call(asked).closes_at == asked.now + timedelta(hours=48)
    assert "extended by 48 hours because Plenary was unavailable at the original deadline" in asked.told(
        "Ana"
    )
    asked.does("Ana", "object 1 “The sum is wrong.”")
    assert "Ana objects" in asked.reads("Ben", "vote 1")


def test_silence_in_the_added_time_is_consent(asked: Makers) -> None:
    sleep(asked, 21)

    assert is_published_within_a_week(asked)
    assert "unavailable" not in asked.reads("Ana", "result 1")


def test_after_two_missed_deadlines_the_secretary_publishes(asked: Makers) -> None:
    sleep(asked, 21)
    sleep(asked, 3)

    assert "unavailable at both the original and the extended deadline" in asked.reads("Ana", "result 1")
    told = asked.told("Sam")
    assert "both the original and the extended deadline" in told
    assert "[note 1 publish]" in told
    assert not is_published_within_a_week(asked)
    assert "Published as" in asked.does("Sam", "note 1 publish")


def test_an_objection_can_still_be_settled_after_its_missed_deadline(asked: Makers) -> None:
    asked.does("Ana", "object 1 “The sum is wrong.”")
    sleep(asked, 21)

    asked.later(hours=47)
    assert read_call(asked).state is VoteState.OPEN
    asked.later(hours=2)
    assert read_call(asked).result is Result.NOT_AGREED


@pytest.mark.parametrize("late", [timedelta(minutes=20), timedelta(days=2)], ids=str)
def test_an_election_that_has_missed_its_meeting_gets_its_full_window(club: Makers, late: timedelta) -> None:
    election = club.call("Treasurer", "Ana", "Ben", when=club.meeting.id)
    club.now = club.meeting.ends_at + late

    club.fire()

    (vote,) = club.votes(election)
    profile = expect(club.do(lambda tx: tx.community.find_profile(vote.rule.profile)))
    assert vote.closes_at - club.now == profile.window


def test_an_objection_to_a_call_that_a_restore_has_paused_is_not_called_late(asked: Makers) -> None:
    restored(asked)

    assert "is paused" in asked.reads("Ana", "object 1 “The sum is wrong.”")


def test_a_call_offers_no_objection_between_its_deadline_and_the_scheduler(asked: Makers) -> None:
    assert "Object" in [button.label for button in asked.chats("Ana", "vote 1").buttons]

    asked.now += timedelta(days=12)

    assert "Object" not in [button.label for button in asked.chats("Ana", "vote 1").buttons]
