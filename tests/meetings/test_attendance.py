"""Registering, checking in, and calling the roll."""

from collections.abc import Mapping
from pathlib import Path

import pytest

from bot.domain.meetings.attendance import Presence, find_presences, list_people_present
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.votes.votes import Result
from bot.facts.meetings import list_attendees
from bot.facts.votes import read_vote
from bot.meetings.cards.briefing_message import describe_member_duties
from tests.crowd.screens import read_view
from tests.meetings.planning import DAY, HOUR, now_is
from tests.rigs.club import Club
from tests.rigs.office import HOME, WORDS, Office, add_delegate
from tests.rigs.reading import reads
from tests.rigs.timely import Timely


def there(office: Office) -> dict[int, Presence]:
    return dict(office.do(lambda tx: find_presences(tx.attendance.of_meeting(1))))


def answered(office: Office) -> dict[int, Attendance]:
    return {r.organisation_id: r.attendance for r in office.do(lambda tx: tx.sign_ups.registrations(1))}


def test_a_meeting_shows_who_comes_in_the_room_and_who_online(
    office: Office, organisations: Mapping[str, int]
) -> None:
    shown = reads(office, "clerk", "meeting 1 everything").splitlines()

    assert f"Expected in person (1): delegate ({HOME})" in shown
    assert "Expected online (1): Ridge Relief" in shown


def test_attend_before_the_session_signs_up_and_says_who_votes(
    office: Office, organisations: Mapping[str, int]
) -> None:
    assert "You vote on behalf of Blue Ridge Relief." in reads(office, "delegate", "attend 1 online")

    assert answered(office)[organisations[HOME]] is Attendance.ONLINE
    assert there(office) == {}


def attendees(office: Office) -> dict[str, Attendance]:
    meeting = now_is(office)
    return office.do(
        lambda tx: {tx.people.member(m).name: how for m, how in list_attendees(tx, meeting).items()}
    )


def test_a_colleague_who_cannot_come_does_not_sign_off_the_organisation(
    office: Office, organisations: Mapping[str, int]
) -> None:
    office.member("colleague")
    reads(office, "delegate", "attend 1 online")
    reads(office, "colleague", "attend 1 in")
    assert answered(office)[organisations[HOME]] is Attendance.IN

    assert "is still signed up" in reads(office, "colleague", "attend 1 no")

    assert "Your organisation’s response: online" in reads(office, "delegate", "meeting 1")
    assert attendees(office) == {"delegate": Attendance.ONLINE}
    assert "Only an organisation’s delegate, its alternate or" in reads(
        office, "colleague", f"signoff 1 {HOME}"
    )


def test_an_organisation_whose_last_person_declines_stays_signed_up_with_nobody_expected(
    office: Office, organisations: Mapping[str, int]
) -> None:
    reads(office, "delegate", "attend 1 online")

    for typed in ("attend 1 no", "meeting 1"):
        answer = reads(office, "delegate", typed)
        assert f"{HOME} is signed up, but no one is expected to attend on its behalf." in answer
        assert ": online" not in answer
    assert "With no attendees expected" in answer
    meeting = now_is(office)
    delegate = office.do(lambda tx: tx.people.find_by_name("delegate")[0])
    assert office.do(lambda tx: [*describe_member_duties(tx, meeting, delegate, WORDS("en"))]) == []
    assert answered(office)[organisations[HOME]] is Attendance.ONLINE


def test_a_delegate_takes_back_the_sign_up_only_after_reading_what_it_costs(
    office: Office, organisations: Mapping[str, int]
) -> None:
    office.member("colleague")
    reads(office, "colleague", "attend 1 in")
    assert "Cancel sign-up" in reads(office, "delegate", "attend 1 no")
    assert "will not be able to vote" in reads(office, "delegate", f"signoff 1 {HOME}")
    assert answered(office)[organisations[HOME]] is Attendance.IN

    office.confirms("delegate", f"signoff 1 {HOME}")

    assert (answered(office)[organisations[HOME]], attendees(office)) == (Attendance.NO, {})
    reads(office, "colleague", "attend 1 online")
    assert answered(office)[organisations[HOME]] is Attendance.ONLINE


def test_an_organisation_has_not_answered_while_somebody_who_votes_for_it_may_come(
    office: Office,
    meeting: Meeting,
) -> None:
    office.member("colleague")
    before = answered(office)
    office.do(lambda tx: tx.meetings.add("Next", meeting.ends_at, meeting.ends_at + DAY, "UTC", "next"))

    reads(office, "colleague", "attend 2 no")
    assert office.do(lambda tx: tx.sign_ups.registrations(2)) == []
    assert f"Response from {HOME}: not coming" in reads(office, "delegate", "attend 2 no")
    assert answered(office) == before


def test_a_sign_up_of_an_earlier_version_is_also_the_answer_of_who_made_it(
    office: Office, organisations: Mapping[str, int]
) -> None:
    colleague = office.member("colleague")
    office.do(lambda tx: tx.sign_ups.register(1, organisations[HOME], Attendance.ONLINE, colleague.id))

    reads(office, "delegate", "attend 1 in")

    assert attendees(office) == {"colleague": Attendance.ONLINE, "delegate": Attendance.IN}


def test_the_form_shows_who_votes_now_and_a_delegate_names_another(
    office: Office, organisations: Mapping[str, int]
) -> None:
    office.member("colleague")
    form = reads(office, "delegate", "attend 1")
    assert "Who will vote for your organisation?" in form
    assert "delegate (currently votes for your organisation)" in form

    assert "in the room" in reads(office, "colleague", "attend 1 in delegate delegate")  # as it is
    assert "Only the delegate of Blue Ridge Relief" in reads(
        office, "colleague", "attend 1 online delegate colleague"
    )
    assert answered(office)[organisations[HOME]] is Attendance.IN
    assert "Voting on behalf of your organisation: colleague" in reads(
        office, "delegate", "attend 1 in delegate colleague"
    )


def test_while_a_session_is_on_a_person_checks_in_and_takes_it_back(
    office: Office, organisations: Mapping[str, int]
) -> None:
    colleague = office.member("colleague")
    office.now = now_is(office).starts_at
    assert "Check in now" in reads(office, "delegate", "meeting 1")

    assert "You are checked in" in reads(office, "delegate", "attend 1 in")
    reads(office, "colleague", "attend 1 online")
    assert there(office) == {organisations[HOME]: Presence.IN}
    assert len(office.do(lambda tx: list_people_present(tx.attendance.of_meeting(1)))) == 2

    office.presses("delegate", office.chats("delegate", "attend 1 no"), "I did not attend")
    assert there(office) == {organisations[HOME]: Presence.ONLINE}
    assert office.do(lambda tx: list_people_present(tx.attendance.of_meeting(1))) == {colleague.id}
    assert answered(office)[organisations[HOME]] is Attendance.IN  # the organisation stays on the roll


def test_checking_in_signs_up_an_organisation_that_was_not_signed_up(
    office: Office, organisations: Mapping[str, int]
) -> None:
    office.confirms("delegate", f"signoff 1 {HOME}")
    office.now = now_is(office).starts_at

    assert "is now signed up" in reads(office, "delegate", "attend 1 online")

    assert answered(office)[organisations[HOME]] is Attendance.ONLINE


def test_checking_in_during_parallel_sessions_asks_which_one(
    office: Office, organisations: Mapping[str, int]
) -> None:
    start = now_is(office).starts_at
    reads(office, "clerk", f"session 1 “Second room” date {start:%Y-%m-%d} zone UTC lasts 2h")
    reads(office, "clerk", f"session 1 2 date {start:%Y-%m-%d %H:%M} zone UTC")
    office.now = start + HOUR

    assert "Which session" in reads(office, "delegate", "attend 1 in")
    assert there(office) == {}
    assert "2. Second room" in reads(office, "delegate", "attend 1 in session 2")
    assert there(office) == {organisations[HOME]: Presence.IN}


def test_the_roll_is_called_for_several_at_once(office: Office, organisations: Mapping[str, int]) -> None:
    assert "has not started yet" in reads(office, "clerk", "attendance 1 Ridge Relief in")
    office.now = now_is(office).starts_at
    assert "Ridge Relief" in reads(office, "clerk", "attendance 1")

    marked = reads(office, "clerk", "attendance 1 Harbour, Aid and Co, Ridge Relief in the room")
    assert "The following have also been signed up for the meeting: Harbour, Aid and Co." in marked
    assert "already opened" not in marked
    assert answered(office)[organisations["Harbour, Aid and Co"]] is Attendance.IN
    assert answered(office)[organisations["Ridge Relief"]] is Attendance.ONLINE
    assert there(office) == {
        organisations["Harbour, Aid and Co"]: Presence.IN, organisations["Ridge Relief"]: Presence.IN,
    }  # fmt: skip

    left = office.types("clerk", f"attendance 1 “#{organisations['Ridge Relief']}” as absent")
    office.presses("clerk", left, "Remove from attendance")
    assert there(office)[organisations["Ridge Relief"]] is Presence.ABSENT
    assert "Organisations present" in reads(office, "delegate", "meeting 1")


def test_a_name_that_nobody_has_marks_nobody(office: Office, organisations: Mapping[str, int]) -> None:
    office.now = now_is(office).starts_at

    assert "Did you mean" in reads(office, "clerk", "attendance 1 Ridge Relief, Harbor Aid and Co in")
    assert "is not an attendance status" in reads(office, "clerk", "attendance 1 Ridge Relief here")

    assert there(office) == {}


def test_the_form_offers_first_whoever_has_not_been_marked(
    office: Office, organisations: Mapping[str, int]
) -> None:
    office.now = now_is(office).starts_at
    reads(office, "clerk", f"attendance 1 {HOME} online")

    form = reads(office, "clerk", "attendance 1 form")

    assert form.index("Harbour") < form.index("\nRidge Relief") < form.index(f"{HOME} · online")


def test_an_organisation_that_is_marked_as_absent_is_not_signed_up(
    office: Office, organisations: Mapping[str, int]
) -> None:
    office.now = now_is(office).starts_at

    reads(office, "clerk", "attendance 1 Harbour, Aid and Co absent")

    assert organisations["Harbour, Aid and Co"] not in answered(office)


def test_a_person_who_had_declined_is_expected_once_they_are_marked(tmp_path: Path) -> None:
    with Club(tmp_path) as club:
        club.member("clerk", "secretary")
        ana = club.member("ana")
        spring = club.do(
            lambda tx: tx.meetings.add("Spring", tx.now + DAY, tx.now + DAY + HOUR, "UTC", "key")
        )
        club.says("ana", f"attend {spring.id} no")
        club.now = spring.starts_at

        club.says("clerk", f"attendance {spring.id} ana online")

        assert club.do(lambda tx: tx.sign_ups.answers(spring.id)) == {ana.id: Attendance.ONLINE}
        club.presses(
            "clerk", club.types("clerk", f"attendance {spring.id} ana absent"), "Remove from attendance"
        )
        assert club.do(lambda tx: tx.sign_ups.answers(spring.id)) == {ana.id: Attendance.NO}


def test_after_the_meeting_the_roll_may_be_corrected(
    office: Office, organisations: Mapping[str, int]
) -> None:
    office.now = now_is(office).ends_at + DAY

    reads(office, "clerk", "attendance 1 Ridge Relief online")

    assert there(office) == {organisations["Ridge Relief"]: Presence.ONLINE}


@pytest.mark.parametrize(("checks_in", "result"), [(True, Result.PASSED), (False, Result.NO_QUORUM)])
def test_a_voter_must_check_in_for_a_rule_that_counts_presence(
    tmp_path: Path, checks_in: bool, result: Result
) -> None:
    with Timely(tmp_path, str(Path(__file__).parents[1] / "fixtures/communities/years.yaml")) as bot:
        bot.member("clerk", "secretary")
        bot.member("ana")
        bot.says("clerk", f"delegate “{HOME}” ana")
        bot.says("clerk", "meeting new “Rome” date 2026-09-02 09:00 zone UTC")
        bot.says("ana", "attend 1 in")
        bot.later(days=1)
        bot.open_motion("clerk", "assembly “Adopt the list?” as here closes in 7d")
        bot.says("ana", "vote 1 yes")
        if checks_in:
            bot.does("ana", "attend 1 in")
        bot.later(days=8)

        assert bot.do(lambda tx: read_vote(tx, 1)).result is result


def test_a_corrected_mark_takes_back_only_the_sign_up_that_it_made(
    office: Office, organisations: Mapping[str, int]
) -> None:
    office.now = now_is(office).starts_at
    before = answered(office)
    reads(office, "clerk", f"attendance 1 Harbour, Aid and Co, Ridge Relief, {HOME} in")

    left = office.types("clerk", f"attendance 1 Harbour, Aid and Co, Ridge Relief, {HOME} absent")

    answer = read_view(office.presses("clerk", left, "Remove these attendance records"))

    assert answered(office) == before | {organisations["Harbour, Aid and Co"]: Attendance.NO}
    assert "The sign-up for Harbour, Aid and Co has also been cancelled." in answer


def test_a_sign_up_by_a_mark_stays_once_somebody_has_checked_in(office: Office, meeting: Meeting) -> None:
    home, _ = office.do(lambda tx: add_delegate(tx, "Alba", "Alba Aid", "ngo"))
    office.now = meeting.starts_at
    reads(office, "clerk", "attendance 1 Alba Aid in")
    reads(office, "Alba", "attend 1 in")

    office.presses("clerk", office.types("clerk", "attendance 1 Alba Aid absent"), "Remove from attendance")

    assert answered(office)[home] is Attendance.IN
