"""A secretary ticks who is present in one form, during the meeting and afterwards."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.meetings.attendance import Presence
from bot.facts.meetings import read_meeting
from bot.facts.participants import list_participants
from bot.facts.quorum import count_present
from bot.meetings.attendance_form import MAX_PEOPLE_PER_FORM
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Form, Several
from tests.crowd.screens import read_view
from tests.meetings.noting import HeldMeeting, read
from tests.rigs.makers import PEOPLE, Makers
from tests.rigs.office import Office, add_person, as_card, as_form, read_untouched


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """Dev has signed up for the room and Eli for online, Ana has sent an apology, and a guest is expected."""
    with Makers(tmp_path) as club:
        for name, how in (("Dev", "in"), ("Eli", "online"), ("Ana", "no")):
            club.does(name, f"attend 1 {how}")
        club.do(lambda tx: tx.guests.add(1, "Jane Doe"))
        club.now = club.meeting.starts_at
        yield club


@pytest.fixture
def hall(office: Office) -> HeldMeeting:
    """Alba, Beni and Cora have checked in. Dede has signed up, and Nora is her colleague."""
    hall = HeldMeeting(office)
    office.do(lambda tx: add_person(tx, "Nora", tx.people.find_by_name("Dede")[0].organisation_id))
    hall.begins(hall.first)
    return hall


def open_form(office: Office, line: str, name: str = "Sam") -> Form:
    return as_form(office.asks(name, *split_command(line)).view)


def list_boxes(form: Form) -> dict[str, bool]:
    """Whether each box is ticked, by the name on it."""
    lists = (field for field in form.inputs if isinstance(field, Several))
    return {label.split(" · ")[0]: key in field.values for field in lists for key, label in field.options}


def save(office: Office, form: Form, *toggled: str, name: str = "Sam", **fields: str) -> Reply:
    """Sends the form after a click on each box with one of these names."""
    assert set(toggled) <= set(list_boxes(form))
    values = read_untouched(form)
    for field in (field for field in form.inputs if isinstance(field, Several)):
        clicked = {key for key, label in field.options if label.split(" · ")[0] in toggled}
        values[field.name] = ",".join(sorted(clicked.symmetric_difference(field.values)))
    return office.asks(name, form.command, Args.from_form(values | fields))


def press(office: Office, form: Form, label: str, name: str = "Sam") -> Form:
    button = next(button for button in form.others if button.label == label)
    return as_form(office.asks(name, button.command, Args.from_button(*button.args)).view)


def list_places(office: Office) -> dict[str, Presence | None]:
    participants = office.do(lambda tx: list_participants(tx, read_meeting(tx, 1)))
    return {one.name or one.organisation: one.presence for one in participants if one.has_come}


def count_here(office: Office) -> int:
    return office.do(lambda tx: count_present(tx, read_meeting(tx, 1)).present)


def end_meeting(club: Makers) -> None:
    club.later(hours=12)


def test_the_form_begins_with_those_who_have_signed_up(club: Makers) -> None:
    form = open_form(club, "attendance 1 form")

    boxes = list_boxes(form)
    assert list(boxes)[:2] == ["Dev", "Eli"]
    assert [name for name in boxes if boxes[name]] == ["Dev", "Eli", "Jane Doe"]
    assert "Ana · sent apologies" in repr(form)
    assert list_places(club) == {}

    save(club, form, "Dev", "Sam")

    assert list_places(club) == {"Eli": Presence.ONLINE, "Sam": Presence.IN, "Jane Doe": Presence.IN}
    assert count_here(club) == 2
    assert not list_boxes(open_form(club, "attendance 1 form"))["Dev"]


def test_one_form_marks_a_latecomer_and_a_leaver_and_can_be_sent_twice(club: Makers) -> None:
    club.does("Sam", "attendance 1 Sam, Ben, Cleo in")
    form = open_form(club, "attendance 1 form")

    for _ in range(2):
        answer = as_card(save(club, form, "Cleo", "Ana").view)

    assert count_here(club) == 3
    assert set(list_places(club)) == {"Sam", "Ben", "Cleo", "Ana"}
    club.presses("Sam", answer, "Remove from attendance")
    assert set(list_places(club)) == {"Sam", "Ben", "Ana"}


def test_an_old_form_changes_only_what_was_clicked(club: Makers) -> None:
    club.does("Sam", "attendance 1 Sam, Ben in")
    form = open_form(club, "attendance 1 form")
    club.does("Cleo", "attend 1 in")
    club.does("Ben", "attend 1 no")
    marks = club.do(lambda tx: tx.attendance.of_meeting(1))

    assert not save(club, form).refused

    assert club.do(lambda tx: tx.attendance.of_meeting(1)) == marks


def test_unticking_still_means_leaving_if_the_meeting_has_ended_in_the_meantime(club: Makers) -> None:
    club.does("Sam", "attendance 1 Sam, Ben in")
    form = open_form(club, "attendance 1 form")
    end_meeting(club)

    save(club, form, "Ben")

    assert "Ben" in list_places(club)


@pytest.mark.parametrize("fields", [{"people": "p999"}, {"called": "#999"}, {"how": "soon"}])
def test_a_form_with_an_unknown_value_changes_nothing(club: Makers, fields: dict[str, str]) -> None:
    assert save(club, open_form(club, "attendance 1 form"), **fields).refused
    end_meeting(club)
    assert save(club, open_form(club, "correct-attendance 1"), **fields).refused

    assert list_places(club) == {}


def test_six_people_are_added_afterwards_with_one_form(club: Makers) -> None:
    late = ("Fay", "Gus", "Hal", "Ida", "Jon", "Kit")
    club.members(*late)
    club.does("Sam", f"attendance 1 {', '.join(PEOPLE)} in")
    end_meeting(club)
    form = open_form(club, "correct-attendance 1")

    for _ in range(2):
        save(club, form, *late, "Cleo", "Jane Doe")

    minutes = read_view(club.types("Sam", "read-minutes 1"))
    assert "11 of 12 people took part" in minutes
    assert "Did not take part: Cleo" in minutes
    assert set(list_places(club)) == {*PEOPLE, *late, "Jane Doe"} - {"Cleo"}


def test_without_any_mark_the_correction_begins_with_the_sign_ups(club: Makers) -> None:
    end_meeting(club)

    save(club, open_form(club, "correct-attendance 1"), "Sam", "Jane Doe")

    assert list_places(club) == {"Dev": Presence.IN, "Eli": Presence.ONLINE, "Sam": Presence.IN}


def test_an_untouched_correction_keeps_an_early_leaver_and_the_version(club: Makers) -> None:
    club.does("Sam", "attendance 1 Sam, Cleo in")
    club.does("Cleo", "attend 1 no")
    end_meeting(club)
    minutes = club.do(lambda tx: tx.minutes.get(1))

    assert save(club, open_form(club, "correct-attendance 1")).view.title == "No changes were made"

    assert club.do(lambda tx: tx.minutes.get(1)) == minutes
    assert "Cleo" in list_places(club)


@pytest.mark.parametrize("line", ["attendance 1 form", "correct-attendance 1"])
def test_a_button_moves_people_between_the_room_and_online(club: Makers, line: str) -> None:
    club.does("Sam", "meeting 1 link https://meet.example.org/makers")
    club.does("Sam", "attendance 1 Sam, Ben in")
    if "correct" in line:
        end_meeting(club)

    save(club, press(club, open_form(club, line), "Switch between in person and online"), "Ben", how="online")

    assert list_places(club) == {"Sam": Presence.IN, "Ben": Presence.ONLINE}


def test_a_coalition_ticks_people_and_counts_organisations(hall: HeldMeeting) -> None:
    office = hall.office
    form = open_form(office, "attendance 1 form", "clerk")
    assert list_boxes(form)["Dede, Dede Aid"]
    assert not list_boxes(form)["Dede Aid"]

    save(office, form, "Nora, Dede Aid", name="clerk")
    assert count_here(office) == 4

    left = save(
        office,
        open_form(office, "attendance 1 form", "clerk"),
        "Nora, Dede Aid",
        "Alba, Alba Aid",
        name="clerk",
    )
    assert count_here(office) == 3
    assert {"Nora", "Alba"} <= set(list_places(office))

    office.presses("clerk", as_card(left.view), "Remove these attendance records")
    assert set(list_places(office)) == {"Beni", "Cora", "Dede"}


def test_a_coalition_corrects_people_and_organisations_afterwards(hall: HeldMeeting) -> None:
    office = hall.office
    office.do(lambda tx: tx.organisations.add("Zeta Aid", "ngo", votes=True))
    hall.passes(days=12)
    hall.says("clerk", "note 1 draft")
    form = open_form(office, "correct-attendance 1", "clerk")

    save(office, form, "Nora, Dede Aid", "Dede, Dede Aid", "Zeta Aid", "Alba, Alba Aid", name="clerk")

    minutes = read(hall.edition())
    assert "In the room: Beni Aid (Beni), Dede Aid (Dede, Nora), Zeta Aid\n" in minutes
    assert "Did not take part: Alba Aid" in minutes
    save(office, open_form(office, "correct-attendance 1", "clerk"), "Zeta Aid", name="clerk")
    assert "Did not take part: Alba Aid, Zeta Aid" in read(hall.edition())


def test_a_long_list_has_parts_and_saving_one_leaves_the_others(hall: HeldMeeting) -> None:
    def add_people(tx: Transaction) -> None:
        for name in ("Cedar Aid", "Zeta Aid"):
            home = tx.organisations.add(name, "ngo", votes=True)
            for number in range(MAX_PEOPLE_PER_FORM - 20):
                add_person(tx, f"{name[0]}{number}", home.id)

    hall.office.do(add_people)
    first = open_form(hall.office, "attendance 1 form", "clerk")
    second = press(hall.office, first, first.others[-1].label, "clerk")

    save(hall.office, second, "Z7, Zeta Aid", name="clerk")

    assert "Z7, Zeta Aid" not in list_boxes(first)
    assert set(list_places(hall.office)) == {"Alba", "Beni", "Cora", "Z7"}
