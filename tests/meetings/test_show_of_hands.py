"""A show of hands can close as soon as the room has voted."""

from __future__ import annotations

import pytest

from bot.domain.expecting import expect
from bot.domain.votes.votes import Result, VoteState
from tests.meetings.noting import DELEGATES, HeldMeeting
from tests.rigs.office import Office


@pytest.fixture
def hall(office: Office) -> HeldMeeting:
    """A show of hands is open, and everybody but Dede has voted."""
    hall = HeldMeeting(office)
    hall.begins(hall.first)
    office.open_motion("chair", "plenary “Meet in Nairobi?” as show-of-hands")
    for name in DELEGATES[:-1]:
        hall.says(name, "vote 1 yes")
    return hall


def is_open(hall: HeldMeeting) -> bool:
    return expect(hall.office.do(lambda tx: tx.votes.get(1))).state is VoteState.OPEN


def test_it_cannot_close_while_one_organisation_has_not_voted(hall: HeldMeeting) -> None:
    assert "Close vote 1" not in hall.says("chair", "agenda")
    assert "Missing: 1." in hall.says("chair", "close 1 Time is short.")
    assert is_open(hall)


def test_the_chair_can_close_it_from_the_agenda_after_the_last_ballot(hall: HeldMeeting) -> None:
    hall.says("Dede", "vote 1 no")
    assert "Close vote 1" not in hall.says("Alba", "agenda")

    question = hall.office.presses("chair", hall.office.chats("chair", "agenda"), "Close vote 1")
    hall.office.chats("chair", question.buttons[0])

    assert not is_open(hall)
    assert "Close vote 1" not in hall.says("chair", "agenda")


def test_after_its_shortest_time_it_does_not_wait_for_those_who_are_not_there(hall: HeldMeeting) -> None:
    hall.passes(seconds=59)
    assert "Close vote 1" not in hall.says("chair", "agenda")
    hall.passes(seconds=1)

    hall.office.confirms("chair", "close 1 The room has voted.")

    assert expect(hall.office.do(lambda tx: tx.votes.get(1))).result is Result.PASSED


def test_it_waits_for_somebody_who_has_walked_in(hall: HeldMeeting) -> None:
    hall.passes(minutes=1)
    hall.says("clerk", "attendance 1 Dede Aid in")

    assert "Missing: 1." in hall.says("chair", "close 1 Time is short.")


def test_it_waits_for_its_quorum_and_for_everybody_if_nobody_is_marked(office: Office) -> None:
    hall = HeldMeeting(office)
    hall.begins(hall.first)
    office.open_motion("chair", "plenary “Meet in Nairobi?” as show-of-hands")
    hall.says("Alba", "vote 1 yes")
    hall.passes(minutes=1)

    hall.says("clerk", "attendance 1 Beni Aid, Cora Aid absent")
    assert "Missing: 2." in hall.says("chair", "close 1 Time is short.")
    hall.says("clerk", "attendance 1 Alba Aid absent")
    assert "Missing: 3." in hall.says("chair", "close 1 Time is short.")


def test_going_on_takes_nobodys_vote_away(hall: HeldMeeting) -> None:
    hall.passes(minutes=1)

    assert "Now: " in hall.says("chair", "item 1 now")

    assert is_open(hall)
