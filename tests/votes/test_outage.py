"""An outage decides no vote: a missed deadline moves once, and a late count says that it was late."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.domain.votes.votes import Result, Vote, VoteState
from bot.facts.votes import read_vote
from tests.rigs.makers import PEOPLE, Makers
from tests.rigs.timely import Timely
from tests.votes import running
from tests.votes.restores import restored

NOTE = "because Plenary was unavailable at the original deadline"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as makers:
        yield makers


@pytest.fixture
def voting(club: Makers) -> Makers:
    """Vote 1 is open. It would pass, but Dev and Eli have not voted."""
    club.open_motion("Sam", "plenary “Sell the tent?”")
    for name, choice in (("Sam", "yes"), ("Ana", "yes"), ("Ben", "no"), ("Cleo", "abstain")):
        club.does(name, f"vote 1 {choice}")
    club.fire()
    club.told("Dev")
    return club


def read(club: Timely) -> Vote:
    return club.do(lambda tx: read_vote(tx, 1))


def miss_deadline(club: Timely, **span: float) -> None:
    club.now = read(club).closes_at + timedelta(**span)
    club.fire()


def test_those_who_could_not_vote_get_48_hours_and_can_change_the_result(voting: Makers) -> None:
    miss_deadline(voting, days=3)

    assert read(voting).closes_at == voting.now + timedelta(hours=48)
    assert "You voted No" in voting.reads("Dev", "vote 1 no")
    voting.later(hours=49)
    assert read(voting).result is Result.NOT_PASSED
    assert "unavailable" not in voting.reads("Ana", "result 1")
    assert "deadline extended · after an outage" in voting.reads("Ana", "result 1")


def test_the_voters_read_the_new_deadline_and_its_reason(voting: Makers) -> None:
    miss_deadline(voting, minutes=6)

    told = voting.told("Dev")
    assert f"The new deadline is {running.read(read(voting).closes_at)}" in told
    assert NOTE in told
    assert "[vote 1" in told
    assert NOTE in voting.told("Ana")
    assert NOTE in voting.reads("Dev", "vote 1")


def test_a_restart_of_five_minutes_is_no_outage(voting: Makers) -> None:
    miss_deadline(voting, minutes=5)

    assert read(voting).result is Result.PASSED
    assert "unavailable" not in voting.reads("Ana", "result 1") + voting.told("Dev")


def test_a_second_outage_closes_the_vote_and_says_so(voting: Makers) -> None:
    miss_deadline(voting, days=1)
    deadline = running.read(read(voting).closes_at)

    miss_deadline(voting, hours=3)

    assert f"Closed: {deadline}" in voting.reads("Ana", "result 1")
    assert "unavailable" in voting.reads("Ana", "result 1")
    assert f"Voting closed on {deadline}" in voting.told("Dev")
    assert f"Voting ended {deadline}" in voting.reads("Dev", "vote 1 yes")


def test_an_extension_by_a_person_does_not_use_up_the_one_for_an_outage(voting: Makers) -> None:
    voting.does("Sam", "extend 1 by 2 days because Dev is travelling.")

    miss_deadline(voting, days=1)

    assert read(voting).state is VoteState.OPEN


def test_a_vote_that_waited_for_nobody_closes(voting: Makers) -> None:
    for name in ("Dev", "Eli"):
        voting.does(name, "vote 1 yes")

    miss_deadline(voting, days=1)

    assert read(voting).result is Result.PASSED


def test_a_vote_in_a_meeting_keeps_its_deadline(club: Makers) -> None:
    club.now = club.meeting.starts_at
    for line in ("item 1 now", f"attendance 1 {', '.join(PEOPLE)} in", "ask the room “Sell the tent?”"):
        club.does("Sam", line)

    miss_deadline(club, minutes=30)

    assert read(club).was_counted_late


def test_a_straw_poll_keeps_its_deadline(timely: Timely) -> None:
    timely.add_voting_lead("ana")
    timely.open_motion("ana", "training “Where?” “Dakar” “Lima” as straw-poll")

    miss_deadline(timely, days=1)

    assert read(timely).result is Result.POLLED


def test_a_suspended_vote_is_not_extended(voting: Makers) -> None:
    deadline = read(voting).closes_at
    restored(voting)

    miss_deadline(voting, days=1)

    assert (read(voting).state, read(voting).closes_at) == (VoteState.SUSPENDED, deadline)
