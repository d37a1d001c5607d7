"""The minutes say how things were at the meeting, and the roll-call agrees with them."""

from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.community import OrganisationRow
from bot.domain.meetings.minutes import Edition
from bot.people.organisation_import import import_organisations
from tests.meetings.noting import HeldMeeting, read, read_answer
from tests.meetings.planning import DAY, HOUR
from tests.rigs.club import Club
from tests.rigs.office import Office, add_person, as_form, read_untouched

pytestmark = pytest.mark.slow


def draft(held: HeldMeeting) -> str:
    held.says("clerk", "note 1 draft")
    return read(held.edition())


def test_an_action_that_is_passed_on_later_keeps_its_owner_in_the_minutes(held: HeldMeeting) -> None:
    for name in ("Cora", "Dede"):
        assert name in held.says("clerk", f"reassign 1 {name}")
    held.says("clerk", "change-action 1 “Send the map”")

    assert "Send the map | Beni (Beni Aid)" in draft(held)


def test_the_form_of_a_done_action_changes_only_its_text(held: HeldMeeting) -> None:
    held.office.member("Sue", "secretary")
    held.office.does("Sue", "done 1")

    form = as_form(held.office.chats_form("Sue", "change-action 1"))
    held.office.asks("Sue", form.command, Args.from_form(read_untouched(form) | {"text": "Send the map"}))

    assert [field.name for field in form.inputs] == ["text"]
    assert "Send the map | Beni (Beni Aid)" in draft(held)


def test_a_corrected_owner_is_in_the_minutes(held: HeldMeeting) -> None:
    held.says("clerk", "change-action 1 “Send the list” Cora")
    assert "Send the list | Cora (Cora Aid)" in draft(held)

    held.says("clerk", "reassign 1 Dede")
    assert "Send the list | Cora (Cora Aid)" in draft(held)


def test_an_action_that_is_passed_on_in_the_meeting_has_its_new_owner(office: Office) -> None:
    held = HeldMeeting(office)
    held.begins(held.first)
    held.says("clerk", "action “Send the list” Beni 2026-12-01")
    held.says("clerk", "reassign 1 Cora")

    assert "Send the list | Cora (Cora Aid)" in draft(held)


def test_the_minutes_count_the_organisations_of_that_day(held: HeldMeeting) -> None:
    newcomer = OrganisationRow("Atlas Aid", "ngo", votes=True)
    held.office.do(lambda tx: import_organisations(tx, [newcomer]))
    assert "3 of 5 organisations" in draft(held)

    for name in ("Dede Aid", "Atlas Aid"):
        held.office.confirms("clerk", f"end membership “{name}”")
    assert "3 of 5 organisations" in draft(held)


def test_a_renamed_organisation_keeps_the_name_of_that_day(held: HeldMeeting) -> None:
    held.says("clerk", "rename “Beni Aid” to “Beni Relief”")

    minutes = draft(held)

    assert "Send the list | Beni (Beni Aid)" in minutes
    assert "Beni Relief" not in minutes


def test_a_snapshot_taken_while_the_clock_was_ahead_is_taken_again(office: Office) -> None:
    held = HeldMeeting(office)
    right = office.now
    held.passes(days=200)
    office.now = right
    office.fire()

    office.do(lambda tx: tx.organisations.add("Atlas Aid", "ngo", votes=True))
    office.now = held.first.ends_at + DAY
    office.do(lambda tx: tx.organisations.add("Late Aid", "ngo", votes=True))

    assert "3 of 6 organisations" in draft(held)


@pytest.mark.parametrize("is_ended_by_hand", [False, True])
def test_visitors_read_the_organisation_of_that_day(office: Office, *, is_ended_by_hand: bool) -> None:
    held = HeldMeeting(office)
    fay = office.member("Fay Byrne")
    held.begins(held.first)
    held.does("chair", "decide 1 “We thank Fay Byrne.”")
    if is_ended_by_hand:
        office.now += HOUR / 2
        office.confirms("clerk", "end-meeting 1")
    else:
        office.now = held.first.ends_at
        office.fire()
        held.passes(hours=1)

    office.do(lambda tx: tx.people.set(fay.id, organisation_id=None))
    draft(held)

    assert "We thank a representative of Blue Ridge Relief." in read(held.edition(Edition.PUBLIC))


def test_an_actions_owner_in_the_minutes_follows_a_merge_and_an_erasure(held: HeldMeeting) -> None:
    held.says("clerk", "reassign 1 Cora")
    kept = held.office.do(lambda tx: add_person(tx, "Beni Okoro", None).id)
    held.office.do(lambda tx: tx.merge_members(tx.people.find_by_name("Beni")[0].id, kept))
    assert "Send the list | Beni" in draft(held)

    held.office.do(lambda tx: tx.erasures.erase(kept, "Former member"))

    assert "Send the list | Former member (Beni Aid)" in draft(held)
    assert (kept, None, None) in held.office.do(lambda tx: tx.days.list_people(1))


def test_the_minutes_count_the_people_of_that_day(tmp_path: Path) -> None:
    with Club(tmp_path) as club:
        club.member("clerk", "secretary")
        club.member("ana")
        club.member("ben")
        club.do(lambda tx: tx.meetings.add("Spring", tx.now + HOUR, tx.now + 2 * HOUR, "UTC", "key"))
        club.now += DAY
        club.says("clerk", "attendance 1 ana online")
        club.member("cleo")
        club.member("dan")
        club.confirms("clerk", "left ben")
        club.says("clerk", "note 1 draft")

        assert "1 of 3 " in read_answer(club, "read-minutes 1")


def test_somebody_who_joins_just_after_the_meeting_was_ended_is_not_counted(tmp_path: Path) -> None:
    with Club(tmp_path) as club:
        club.member("clerk", "secretary")
        club.member("ana")
        club.do(lambda tx: tx.meetings.add("Spring", tx.now + HOUR, tx.now + 3 * HOUR, "UTC", "key"))
        club.now += 2 * HOUR
        club.says("clerk", "attendance 1 ana online")
        assert "The meeting has ended" in club.confirms("clerk", "end-meeting 1")
        club.now += HOUR / 4
        club.member("ben")
        club.says("clerk", "note 1 draft")

        assert "1 of 2 " in read_answer(club, "read-minutes 1")
