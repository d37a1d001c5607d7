"""A person with two merged profiles, or a guest who has joined, is listed and counted once."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.meetings.minutes import ErasureScope
from bot.domain.people.people import Member
from bot.domain.votes.quorum import MeetingQuorum
from bot.facts.corrections import list_differences, save_current_facts
from bot.facts.meeting_quorum import count_quorum
from bot.facts.meetings import read_meeting
from bot.facts.participants import Participant, list_participants
from bot.minutes.versions import publish_minutes
from bot.people.enrolment import enrol
from bot.people.merging import merge_members
from bot.ports import Transaction
from bot.views import Card, Several
from tests.meetings.noting import read_edition
from tests.rigs.makers import Makers
from tests.rigs.office import WORDS, Office, as_form

TWIN = "Quill"
"""Ana's second profile."""


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as makers:
        makers.member(TWIN)
        yield makers


def find(tx: Transaction, name: str) -> Member:
    return tx.people.find_by_name(name)[0]


def merge(office: Office, duplicate: str = TWIN, survivor: str = "Ana") -> Member:
    return office.do(
        lambda tx: merge_members(tx, find(tx, duplicate), find(tx, survivor), find(tx, survivor).id)
    )


def begin(club: Makers) -> None:
    club.go_to(club.meeting.starts_at + timedelta(minutes=5))


def end(club: Makers) -> None:
    club.go_to(club.now + timedelta(hours=20))


def draft(club: Makers) -> str:
    club.does("Sam", "note 1 draft")
    return read_edition(club)


def publish(club: Makers) -> None:
    draft(club)
    club.confirms("Sam", "note 1 circulate")
    club.pass_time(timedelta(days=15))
    if not club.do(lambda tx: expect(tx.minutes.get(1)).published_at):
        club.do(lambda tx: publish_minutes(tx, read_meeting(tx, 1), WORDS, None))


def list_rows(office: Office, name: str) -> list[Participant]:
    rows = office.do(lambda tx: list_participants(tx, read_meeting(tx, 1)))
    return [row for row in rows if row.name == name]


def count(club: Makers) -> tuple[int, int]:
    """Returns how many voters were present, and how many there were."""
    quorum = expect(club.do(lambda tx: count_quorum(tx, read_meeting(tx, 1))))
    return expect(quorum.sessions[0]).total.present, quorum.eligible


@pytest.mark.parametrize("has_ended", [False, True])
def test_two_present_profiles_count_once(club: Makers, has_ended: bool) -> None:
    begin(club)
    club.does(TWIN, "attend 1 in")
    club.does("Sam", "attendance 1 Sam, Ben, Ana in")
    if has_ended:
        end(club)

    merge(club)

    minutes = draft(club)
    assert "In the room: Ana, Ben, Sam\n" in minutes
    assert "3 of 6 people took part" in minutes
    assert count(club) == (3, 6)


@pytest.mark.parametrize(("present", "absent"), [(TWIN, "Ana"), ("Ana", TWIN)])
def test_a_person_stays_present_if_their_other_profile_was_marked_as_absent(
    club: Makers, present: str, absent: str
) -> None:
    begin(club)
    club.does(present, "attend 1 online")
    club.does("Sam", f"attendance 1 {absent} absent")

    merge(club)

    assert [row.presence for row in list_rows(club, "Ana")] == [Presence.ONLINE]
    assert count(club) == (1, 6)


def test_a_member_who_checked_in_and_was_also_ticked_is_one_person_once_she_agrees(club: Makers) -> None:
    begin(club)
    club.does(TWIN, "attend 1 in")
    club.does("Sam", "attendance 1 Sam, Ben, Ana in")
    club.later(hours=8)

    club.does("Sam", f"same “{TWIN}” as Ana")
    for name in (TWIN, "Ana"):
        yes = club.types(name, "link pending").buttons[0]
        club.asks(name, yes.command, Args.from_button(*yes.args))

    minutes = draft(club)
    assert "In the room: Ana, Ben, Sam\n" in minutes
    assert "4 of 7 people took part" not in minutes


def test_a_person_counts_for_the_quorum_if_one_of_their_profiles_did(club: Makers) -> None:
    def lock_out_ana(tx: Transaction) -> None:
        quorum = expect(tx.days.find_quorum(1)).quorum
        tx.days.delete_quorum(1)
        tx.days.save_quorum(1, MeetingQuorum(quorum, frozenset({expect(find(tx, "Ana").organisation_id)})))

    begin(club)
    club.does(TWIN, "attend 1 in")
    club.do(lock_out_ana)
    end(club)

    merge(club)

    assert count(club) == (1, 6)


@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        ([("Ana", "in"), (TWIN, "no")], Attendance.NO),
        ([(TWIN, "in"), ("Ana", "no")], Attendance.NO),
        ([(TWIN, "in"), ("Ana", "no"), (TWIN, "in")], Attendance.IN),
        ([(TWIN, "no")], Attendance.NO),
    ],
)
def test_the_newer_answer_counts(club: Makers, answers: list[tuple[str, str]], expected: Attendance) -> None:
    for name, answer in answers:
        club.does(name, f"attend 1 {answer}")
        club.later(minutes=1)

    ana = merge(club)

    assert [row.answer for row in list_rows(club, "Ana")] == [expected]
    assert club.do(lambda tx: tx.sign_ups.answers(1)) == {ana.id: expected}
    assert [one.attendance for one in club.do(lambda tx: tx.sign_ups.registrations(1))] == [expected]


def test_a_colleagues_answer_does_not_renew_an_older_one(office: Office, meeting: Meeting) -> None:
    office.do(lambda tx: tx.sign_ups.delete_registration(meeting.id, office.home(tx).id))
    for name, answer in (("Ana", "in"), (TWIN, "no"), ("Ben", "no")):
        office.member(name)
        office.does(name, f"attend 1 {answer}")
        office.now += timedelta(minutes=1)

    merge(office)

    assert [row.answer for row in list_rows(office, "Ana")] == [Attendance.NO]


def test_a_merge_is_no_correction_of_minutes_with_a_late_apology(club: Makers) -> None:
    begin(club)
    club.does("Sam", "attendance 1 Sam in")
    end(club)
    club.do(
        lambda tx: tx.sign_ups.add_late_apology(1, expect(find(tx, TWIN).organisation_id), find(tx, TWIN).id)
    )
    draft(club)
    club.do(lambda tx: save_current_facts(tx, 1))

    merge(club)

    assert club.do(lambda tx: list_differences(tx, expect(tx.minutes.get(1)))) == []
    assert "Apologies: Ana\n" in read_edition(club)


def test_somebody_who_returns_gets_the_membership_with_their_history(club: Makers) -> None:
    kept = merge(club, "Ana", TWIN)
    club.does("Sam", f"left {TWIN} yes")

    assert club.do(lambda tx: enrol(tx, tx.people.member(kept.id))).organisation_id == kept.organisation_id


@pytest.mark.parametrize("former", [TWIN, "Ana"])
def test_a_profile_that_has_left_is_merged_too(club: Makers, former: str) -> None:
    begin(club)
    club.does("Sam", f"attendance 1 Ana, {TWIN} in")
    end(club)
    club.does("Sam", f"left {former} yes")

    ana = merge(club)

    assert count(club) == (1, 6)
    assert [one.organisation_id for one in club.do(lambda tx: tx.delegations.of_member(ana.id))] == [
        ana.organisation_id
    ]


def test_published_minutes_keep_their_content_and_still_name_the_person(club: Makers) -> None:
    begin(club)
    club.does("Sam", f"attendance 1 Sam, {TWIN} in")
    end(club)
    publish(club)
    before = read_edition(club)
    club.member("Ana Quill")

    merge(club)
    kept = merge(club, "Ana", "Ana Quill")

    assert read_edition(club) == before.replace(TWIN, "Ana Quill")
    club.do(lambda tx: tx.erasures.erase(kept.id, "Former member"))
    assert club.do(lambda tx: expect(tx.minutes.get(1)).erased) is ErasureScope.PERSON


def list_guest_checkboxes(club: Makers) -> list[str]:
    view = club.chats_form("Sam", "attendance 1")
    inputs = as_form(club.presses("Sam", view, "Take attendance") if isinstance(view, Card) else view).inputs
    return [
        name
        for one in inputs
        if isinstance(one, Several) and one.label == "Guests"
        for _, name in one.options
    ]


def test_an_expected_guest_who_joins_is_listed_as_a_member(club: Makers) -> None:
    club.does("Sam", "add-guests 1 Jane Doe, Omar Said")
    club.member("Jane Doe")
    club.does("Jane Doe", "attend 1 in")
    begin(club)

    assert [row.is_guest for row in list_rows(club, "Jane Doe")] == [False]
    assert list_guest_checkboxes(club) == ["Omar Said"]


def test_a_guest_who_joins_during_the_meeting_is_a_guest_until_they_check_in(club: Makers) -> None:
    club.do(lambda tx: tx.guests.add(1, "Jane Doe", Presence.IN))
    club.member("Jane Doe")
    club.does("Jane Doe", "attend 1 in")
    begin(club)
    club.does("Sam", "attendance 1 Sam in")

    minutes = draft(club)
    assert "Guests: Jane Doe\n" in minutes
    assert minutes.count("Jane Doe") == 1
    assert [row.is_guest for row in list_rows(club, "Jane Doe")] == [True]
    assert list_guest_checkboxes(club) == ["Jane Doe"]

    club.does("Jane Doe", "attend 1 in")

    minutes = draft(club)
    assert "In the room: Jane Doe, Sam\n" in minutes
    assert "Guests" not in minutes
    assert list_guest_checkboxes(club) == []
