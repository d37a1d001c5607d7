"""The minutes list each person where they were, and the secretariat can correct that."""

from pathlib import Path

import pytest

from bot.domain.meetings.minutes import Edition
from tests.meetings.noting import HeldMeeting, read, read_answer
from tests.meetings.planning import DAY, HOUR
from tests.rigs.club import Club
from tests.rigs.office import Office, add_person, as_form

ROOM = "In the room: Alba Aid (Alba), Beni Aid (Beni)"
ONLINE = "Online: Cora Aid (Cora)"
APART = f"{ROOM}, Dede Aid (Dede)\n{ONLINE}, Dede Aid (Nora)\n"


def hold(office: Office, *steps: str) -> HeldMeeting:
    """Dede has signed up for the room, and Nora is a colleague. Each step is a name and a typed line."""
    held = HeldMeeting(office)
    office.do(lambda tx: add_person(tx, "Nora", tx.people.find_by_name("Dede")[0].organisation_id))
    held.begins(held.first)
    office.open_motion("clerk", "plenary “Adopt the plan?”")
    for step in steps:
        held.says(*step.split(": "))
    held.passes(days=12)
    held.says("clerk", "note 1 draft")
    return held


@pytest.mark.parametrize(
    ("steps", "listed"),
    [
        (("Nora: attend 1 online", "Dede: vote 1 yes"), f"{ROOM}\n{ONLINE}, Dede Aid (Nora)\n"),
        (("Nora: attend 1 online", "Dede: attend 1 in"), APART),
        (
            ("Nora: attend 1 online", "clerk: attendance 1 Dede Aid in"),
            f"Dede Aid\n{ONLINE}, Dede Aid (Nora)",
        ),
        (("Dede: attend 1 online", "Dede: vote 1 yes"), f"{ROOM}\n{ONLINE}, Dede Aid (Dede)"),
        (("clerk: attendance 1 Dede Aid online", "Dede: vote 1 yes"), f"{ROOM}\n{ONLINE}, Dede Aid\n"),
        (("clerk: attendance 1 Cora Aid in",), f"{ROOM}, Cora Aid (Cora)\nSigned up"),
        (("Nora: attend 1 in", "clerk: attendance 1 Dede Aid absent"), f"{ROOM}, Dede Aid (Nora)\n"),
    ],
)
def test_each_person_is_listed_where_they_were(office: Office, steps: tuple[str, ...], listed: str) -> None:
    assert listed in read(hold(office, *steps).edition())


def test_an_organisation_in_two_places_counts_once(office: Office) -> None:
    held = hold(office, "Nora: attend 1 online", "Dede: attend 1 in")

    public = read(held.edition(Edition.PUBLIC))

    assert "In the room: Alba Aid, Beni Aid, Dede Aid\nOnline: Cora Aid, Dede Aid\n" in public
    assert "\n4 of " in public


@pytest.mark.parametrize(
    ("steps", "correction", "listed"),
    [
        (("Nora: attend 1 in", "Dede: attend 1 in"), "Nora online", APART),
        (("Nora: attend 1 online",), "Dede in the room", APART),
        (("Dede: attend 1 in",), "Dede online", f"{ROOM}\n{ONLINE}, Dede"),
        (("clerk: attendance 1 Dede Aid in",), "Nora online", f"Dede Aid\n{ONLINE}, Dede Aid (Nora)"),
        (("clerk: attendance 1 Dede Aid in",), "Nora absent", f"{ROOM}, Dede Aid\n"),
        (("Nora: attend 1 online", "Dede: attend 1 in"), "Nora absent", f"Dede Aid (Dede)\n{ONLINE}\n"),
        ((), "Cora absent", f"{ROOM}\nDid not take part: Cora Aid\n"),
    ],
)
def test_a_correction_moves_one_person_and_can_be_repeated(
    office: Office, steps: tuple[str, ...], correction: str, listed: str
) -> None:
    held = hold(office, *steps)

    held.says("clerk", f"correct-attendance 1 {correction}")

    assert listed in read(held.edition())
    marks = office.do(lambda tx: tx.attendance.of_meeting(1))
    held.says("clerk", f"correct-attendance 1 {correction}")
    assert office.do(lambda tx: tx.attendance.of_meeting(1)) == marks


def test_a_button_in_the_chat_leads_to_the_correction(held: HeldMeeting) -> None:
    held.says("clerk", "note 1 draft")
    button = as_form(held.office.chats_form("clerk", "edit-minutes 1")).others[0]
    form = as_form(held.office.chats_form("clerk", button))

    held.office.fills("clerk", form.command, {**dict(form.args), "person": "Cora", "where": "in"})

    assert f"{ROOM}, Cora Aid (Cora)\n" in read(held.edition())


def test_a_voter_can_be_listed_as_absent(held: HeldMeeting) -> None:
    held.says("clerk", "note 1 draft")

    held.says("clerk", "correct-attendance 1 Cora absent")

    assert "Did not take part: Cora Aid" in read(held.edition())


def test_a_club_lists_a_person_once_and_corrects_it_after_the_meeting(tmp_path: Path) -> None:
    with Club(tmp_path) as club:
        club.member("clerk", "secretary")
        club.member("ana")
        club.do(lambda tx: tx.meetings.add("Spring", tx.now + HOUR, tx.now + 3 * HOUR, "UTC", "key"))
        club.now += 2 * HOUR
        club.says("clerk", "attendance 1 ana in")
        assert "once the meeting has ended" in club.says("clerk", "correct-attendance 1 ana online")
        club.now += DAY

        club.says("clerk", "correct-attendance 1 ana online")

        club.says("clerk", "note 1 draft")
        minutes = read_answer(club, "read-minutes 1")
        assert "Online: ana" in minutes
        assert "In the room" not in minutes
