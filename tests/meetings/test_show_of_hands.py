"""A show of hands can close as soon as everybody has voted."""

from __future__ import annotations

import pytest

from bot.domain.expecting import expect
from bot.domain.votes.votes import VoteState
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


def test_it_also_waits_for_an_organisation_that_is_not_checked_in(hall: HeldMeeting) -> None:
    hall.says("clerk", "attendance 1 Dede Aid absent")
    hall.passes(minutes=2)

    assert "Missing: 1." in hall.says("chair", "close 1 Time is short.")


def test_going_on_takes_nobodys_vote_away(hall: HeldMeeting) -> None:
    hall.passes(minutes=1)

    assert "Now: " in hall.says("chair", "item 1 now")

    assert is_open(hall)
