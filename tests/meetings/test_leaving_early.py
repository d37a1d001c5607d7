"""Somebody who goes home early has taken part, and no longer makes the quorum."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.domain.meetings.attendance import Presence, list_present
from bot.facts.meetings import read_meeting
from bot.facts.participants import list_participants
from bot.facts.quorum import count_present
from bot.facts.vote_figures import find_circumstances
from bot.facts.votes import read_vote
from bot.views import Card
from tests.crowd.screens import read_view
from tests.meetings.noting import HeldMeeting, read
from tests.rigs.mail_office import MailOffice
from tests.rigs.makers import Makers
from tests.rigs.office import Office, add_person

LEAVING = [("Sam", "attendance 1 Cleo absent"), ("Cleo", "attend 1 no")]


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """Four of six members, just enough, have sat for 90 minutes and have decided something."""
    with Makers(tmp_path) as club:
        club.now = club.meeting.starts_at
        club.does("Sam", "item 1 now")
        club.does("Sam", "attendance 1 Sam, Ana, Ben, Cleo in")
        club.does("Sam", "decide 1 “We buy a saw.”")
        club.later(minutes=90)
        yield club


@pytest.fixture
def hall(office: Office) -> HeldMeeting:
    """Alba, Beni and Cora have checked in. Nora is Alba's colleague."""
    hall = HeldMeeting(office)
    office.do(lambda tx: add_person(tx, "Nora", tx.people.find_by_name("Alba")[0].organisation_id))
    hall.begins(hall.first)
    return hall


def count_here(office: Office) -> int:
    return office.do(lambda tx: count_present(tx, read_meeting(tx, 1)).present)


def list_leavers(office: Office) -> list[str]:
    participants = office.do(lambda tx: list_participants(tx, read_meeting(tx, 1)))
    return [one.name or one.organisation for one in participants if one.has_left]


def list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


def read_minutes(club: Makers) -> str:
    return read_view(club.types("Sam", "read-minutes 1"))


def end_and_read(club: Makers) -> str:
    club.does("Sam", "meeting close")
    club.later(minutes=60)
    return read_minutes(club)


@pytest.mark.parametrize(("name", "typed"), LEAVING)
def test_she_leaves_the_quorum_and_stays_in_the_minutes(club: Makers, name: str, typed: str) -> None:
    for _ in range(2):
        assert "You are not attending" not in club.does(name, typed)

    assert "Only 3 of 6" in club.says("Sam", "ask the room “Sell the tent?”")
    assert "Cleo | in the room | in the room, left early" in club.reads("Sam", "attendance 1")
    minutes = end_and_read(club)
    assert "We buy a saw." in minutes
    assert "Did not take part: Cleo" not in minutes
    assert "4 of 6 people took part" in minutes
    assert list_leavers(club) == ["Cleo"]


@pytest.mark.parametrize("leaving", LEAVING)
@pytest.mark.parametrize("back", [("Sam", "attendance 1 Cleo in"), ("Cleo", "attend 1 in")])
def test_she_can_come_back_and_leave_again(
    club: Makers, leaving: tuple[str, str], back: tuple[str, str]
) -> None:
    club.does(*leaving)
    assert "is in progress. Check in now" in club.reads("Cleo", "meeting 1")

    club.does(*back)
    assert (count_here(club), list_leavers(club)) == (4, [])

    club.does(*leaving)
    assert (count_here(club), list_leavers(club)) == (3, ["Cleo"])
    assert "is in progress. Check in now" in club.reads("Cleo", "meeting 1")


def test_a_mistaken_mark_is_removed_from_the_minutes(club: Makers) -> None:
    answer = club.types("Sam", "attendance 1 Cleo absent")

    club.presses("Sam", answer, "Remove from attendance")

    assert (count_here(club), list_leavers(club)) == (3, [])
    assert "3 of 6 people took part" in end_and_read(club)


def test_a_member_cancels_their_own_check_in_but_no_mark_of_the_secretary(club: Makers) -> None:
    club.does("Dev", "attend 1 in")

    club.presses("Dev", club.chats("Dev", "attend 1 no"), "I did not attend")

    assert "I did not attend" not in list_labels(club.chats("Cleo", "attend 1 no"))
    assert "no check-in to cancel" in club.says("Cleo", "cancel-check-in 1")
    assert "4 of 6 people took part" in end_and_read(club)


def test_somebody_who_was_not_marked_does_not_become_present_by_leaving(club: Makers) -> None:
    assert "Remove from attendance" not in list_labels(club.types("Sam", "attendance 1 Dev absent"))
    assert "You are not attending" in club.does("Eli", "attend 1 no")

    assert "4 of 6 people took part" in end_and_read(club)


@pytest.mark.parametrize(("name", "typed"), LEAVING)
def test_an_open_vote_keeps_her_and_her_ballot_does_not_bring_her_back(
    club: Makers, name: str, typed: str
) -> None:
    club.does("Sam", "attendance 1 Dev in")
    club.does("Sam", "ask the room “Sell the tent?”")
    club.later(seconds=10)
    club.does(name, typed)
    club.later(seconds=10)

    club.does("Cleo", "vote 1 yes")

    assert club.do(lambda tx: tx.ballots.count_turnout(1).cast) == 1
    assert club.do(lambda tx: find_circumstances(tx, read_vote(tx, 1)).present) == 5
    assert "Send the question to 4 voters?" in club.says("Sam", "ask the room “Buy a drill?”")


def test_a_stored_absent_of_an_earlier_release_still_means_that_she_was_not_there(club: Makers) -> None:
    (cleo,) = club.do(lambda tx: tx.people.find_by_name("Cleo"))
    last = club.do(lambda tx: tx.attendance.of_meeting(1))[-1]
    club.do(lambda tx: tx.attendance.mark(last.session_id, last.organisation_id, Presence.ABSENT, cleo.id))

    assert "Did not take part: Cleo" in end_and_read(club)


@pytest.mark.parametrize("typed", ["attendance 1 Cleo absent", "correct-attendance 1 Cleo absent"])
def test_after_the_meeting_absent_removes_her(club: Makers, typed: str) -> None:
    club.does("Cleo", "attend 1 no")
    end_and_read(club)

    club.does("Sam", typed)

    club.later(minutes=5)
    assert "3 of 6 people took part" in read_minutes(club)
    assert list_leavers(club) == []


def test_an_organisation_leaves_with_its_last_person(hall: HeldMeeting) -> None:
    hall.says("Nora", "attend 1 online")

    assert "Alba Aid still counts as present" in hall.says("Alba", "attend 1 no")
    assert (count_here(hall.office), list_leavers(hall.office)) == (3, ["Alba"])
    assert "Alba Aid no longer counts" in hall.says("Nora", "attend 1 no")
    assert count_here(hall.office) == 2

    shown = read_view(hall.office.chats("clerk", "meeting 1 everything"))
    assert "Left early (2): Alba (Alba Aid), Nora (Alba Aid)" in shown
    assert "2 people are present" in shown
    assert len(hall.office.do(lambda tx: list_present(tx.attendance.of_meeting(1)))) == 3  # for its standing
    hall.passes(days=12)
    hall.says("clerk", "note 1 draft")
    assert "In the room: Alba Aid (Alba), Beni Aid (Beni)\nOnline: Alba Aid (Nora)" in read(hall.edition())


def test_a_recent_show_of_hands_does_not_keep_a_leaver_in_the_count(hall: HeldMeeting) -> None:
    hall.office.open_motion("chair", "plenary “Meet in Nairobi?” as show-of-hands")
    for name in ("Alba", "Beni", "Cora"):
        hall.says(name, "vote 1 yes")

    hall.says("clerk", "attendance 1 Alba Aid absent")

    assert (count_here(hall.office), list_leavers(hall.office)) == (2, ["Alba"])


def test_a_later_vote_does_not_count_a_leaver_as_present_even_if_it_votes(hall: HeldMeeting) -> None:
    hall.says("clerk", "attendance 1 Alba Aid, Beni Aid absent")
    hall.passes(minutes=1)
    hall.office.open_motion("clerk", "plenary “Adopt the plan?”")

    hall.says("Alba", "vote 1 yes")

    hall.passes(minutes=1)
    assert hall.office.do(lambda tx: find_circumstances(tx, read_vote(tx, 1)).present) == 1


def test_somebody_who_declines_the_second_session_is_not_told_that_they_are_checked_in(
    tmp_path: Path,
) -> None:
    with MailOffice(tmp_path) as office:
        office.member("Ana")
        office.plans_meeting(sessions=2)
        first, second = office.do(lambda tx: tx.sessions.of_meeting(1))
        office.now = first.starts_at
        office.does("Ana", "attend 1 in")
        office.now = second.starts_at

        answer = read_view(office.types("Ana", "attend 1 no"))

    assert "Session 2 · absent" in answer
    assert "checked in" not in answer
