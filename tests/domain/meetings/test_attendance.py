"""Attendance: registrations, the latest answer, and each organisation counted once."""

from datetime import UTC, datetime

from hypothesis import given, settings
from hypothesis import strategies as st

from bot.domain.meetings.attendance import (
    Mark,
    Presence,
    find_own_presence,
    find_presences,
    find_presences_by_session,
    find_recorded_presences,
    list_coming,
    list_for_roll_call,
    list_people_present,
    list_present,
)
from bot.domain.meetings.meetings import Attendance, Registration

NOW = datetime(2026, 10, 20, 12, tzinfo=UTC)
IN, ONLINE, ABSENT = Presence.IN, Presence.ONLINE, Presence.ABSENT
MARKS = st.lists(
    st.builds(
        Mark, st.integers(1, 3), st.integers(1, 4), st.sampled_from(Presence), st.none() | st.integers(1, 5),
        st.just(9), st.just(NOW),
    )
)  # fmt: skip


ANSWERS = st.dictionaries(st.integers(1, 4), st.sampled_from(Attendance)).map(
    lambda answers: [Registration(1, organisation, how, 9, NOW) for organisation, how in answers.items()]
)


def answers(**organisations: str) -> list[Registration]:
    """Registrations, written as `o1="in"`."""
    return [Registration(1, int(o[1:]), Attendance(how), 9, NOW) for o, how in organisations.items()]


def checked_in(member: int, presence: Presence, *, session: int = 1, organisation: int = 1) -> Mark:
    return Mark(session, organisation, presence, member, member, NOW)


def called(presence: Presence, *, session: int = 1, organisation: int = 1) -> Mark:
    return Mark(session, organisation, presence, None, 9, NOW)


def test_one_person_in_the_room_is_enough_whoever_else_is_online_or_gone() -> None:
    assert find_presences_by_session([checked_in(1, ONLINE), checked_in(2, IN), checked_in(3, ABSENT)]) == {
        (1, 1): IN
    }
    assert find_presences_by_session([checked_in(1, ONLINE), checked_in(2, IN), checked_in(2, ABSENT)]) == {
        (1, 1): ONLINE
    }


def test_a_roll_call_overrides_earlier_check_ins_but_not_later_arrivals() -> None:
    assert find_presences([checked_in(1, IN), called(ABSENT)]) == {1: ABSENT}
    assert find_presences([checked_in(1, IN), called(ABSENT), checked_in(2, ONLINE)]) == {1: ONLINE}
    assert find_presences([called(IN), checked_in(2, ABSENT)]) == {1: IN}


def test_one_session_is_enough_to_have_been_at_the_meeting() -> None:
    marks = [called(ONLINE, session=1), called(ABSENT, session=2), called(ABSENT, organisation=2)]

    assert list_present(marks) == {1}
    assert find_presences(marks) == {1: ONLINE, 2: ABSENT}


def test_people_who_have_withdrawn_their_check_in_are_not_listed_as_present() -> None:
    assert list_people_present(
        [checked_in(1, IN), checked_in(2, ONLINE), checked_in(2, ABSENT), called(IN)]
    ) == {1}


@given(MARKS)
def test_only_marked_organisations_have_a_presence_and_each_has_one_per_session(marks: list[Mark]) -> None:
    sessions = find_presences_by_session(marks)

    assert set(sessions) == {(mark.session_id, mark.organisation_id) for mark in marks}
    assert list_present(marks) == {o for (_, o), presence in sessions.items() if presence is not ABSENT}
    assert set(find_presences(marks)) == {mark.organisation_id for mark in marks}


@given(MARKS, st.sampled_from(Presence), st.integers(1, 3), st.integers(1, 4))
def test_the_latest_roll_call_entry_wins(
    marks: list[Mark], presence: Presence, session: int, organisation: int
) -> None:
    last = called(presence, session=session, organisation=organisation)

    assert find_presences_by_session([*marks, last])[session, organisation] is presence


def test_the_roll_call_lists_signed_up_and_already_marked_organisations() -> None:
    said = answers(o1="in", o2="online", o3="no", o4="no")
    marks = [called(IN), called(IN, organisation=4), called(IN, session=2, organisation=3)]

    assert list_coming(said) == (1, 2)
    assert list_for_roll_call(said, marks, 1) == {1, 2, 4}


def test_only_marks_say_who_was_present_unless_nobody_was_marked() -> None:
    said = answers(o1="in", o2="online", o3="no", o4="in", o5="in")
    marks = [called(ONLINE), called(IN, organisation=9), called(ABSENT, organisation=5)]

    assert find_recorded_presences(said, marks) == {1: ONLINE, 2: None, 4: None, 5: ABSENT, 9: IN}
    assert find_recorded_presences(said[:3], []) == {1: IN, 2: ONLINE}, "nobody was marked at all"


@settings(derandomize=True)
@given(ANSWERS, MARKS.filter(bool))
def test_the_record_of_a_meeting_names_as_there_whoever_was_present(
    said: list[Registration], marks: list[Mark]
) -> None:
    record = find_recorded_presences(said, marks)

    assert {o for o, presence in record.items() if presence in (IN, ONLINE)} == list_present(marks)
    assert record.keys() == {*list_coming(said), *find_presences(marks)}


def test_a_members_own_presence_is_their_latest_check_in_for_that_session() -> None:
    marks = [
        checked_in(5, IN),
        checked_in(5, ONLINE),
        checked_in(6, IN),
        checked_in(6, ABSENT),
        checked_in(7, IN, session=2),
        called(IN),
    ]

    assert [find_own_presence(marks, 1, member) for member in (5, 6, 7)] == [ONLINE, None, None]
