"""Works out which organisations and people are present at a meeting (RULES §3).

Attendance is stored as a log of marks. A check-in marks one person, and a roll-call marks a whole
organisation, for one session of the meeting. Each organisation counts once, however many of its people come.
All functions expect the marks oldest first.

A `Registration` is a sign-up before the meeting, and its `Attendance` is the answer to “Are you coming?”. A
`Presence` says what actually happened.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from types import MappingProxyType

from bot.domain.meetings.meetings import Attendance, Registration


class Presence(StrEnum):
    IN = "in"
    """In the room."""
    ONLINE = "online"
    ABSENT = "absent"


PRESENCE_BY_ANSWER: Mapping[Attendance, Presence] = MappingProxyType(
    {Attendance.IN: Presence.IN, Attendance.ONLINE: Presence.ONLINE, Attendance.NO: Presence.ABSENT}
)
"""The presence that corresponds to each answer in a registration."""


@dataclass(frozen=True, slots=True)
class Mark:
    """One check-in or roll-call entry for a session.

    Marks never change: a later one replaces an earlier one.
    """

    session_id: int
    organisation_id: int
    presence: Presence
    member_id: int | None
    """The person who checked in, or None for a roll-call."""
    said_by: int
    """The id of the member who entered the mark."""
    at: datetime
    has_left: bool = False
    """Whether they have left early. `presence` then says where they were, so they still took part."""


def list_coming(registrations: Iterable[Registration]) -> tuple[int, ...]:
    """Returns the ids of the organisations that have signed up to come, in the room or online."""
    return tuple(r.organisation_id for r in registrations if r.attendance is not Attendance.NO)


def find_presences_by_session(marks: Iterable[Mark]) -> Mapping[tuple[int, int], Presence]:
    """Returns each organisation's presence at each session, by (session id, organisation id).

    A roll-call replaces all marks before it. If one of several people is in the room, their organisation is
    in the room.
    """
    return {
        key: min((mark.presence for mark in latest.values()), key=_PRECEDENCE.index)
        for key, latest in _find_latest_marks(marks).items()
    }


_PRECEDENCE = (Presence.IN, Presence.ONLINE, Presence.ABSENT)


def _find_latest_marks(marks: Iterable[Mark]) -> Mapping[tuple[int, int], Mapping[int | None, Mark]]:
    """Returns the marks that no later one has replaced.

    The outer key is (session id, organisation id). The inner key is the member id, or None for a roll-call.
    """
    by_session: dict[tuple[int, int], dict[int | None, Mark]] = {}
    for mark in marks:
        latest = by_session.setdefault((mark.session_id, mark.organisation_id), {})
        if mark.member_id is None:  # a roll-call replaces all marks before it
            latest.clear()
        latest[mark.member_id] = mark
    return by_session


def list_departed(marks: Sequence[Mark]) -> frozenset[int]:
    """Returns the ids of the organisations whose people have all left the last session that they attended."""
    latest = _find_latest_marks(marks)
    last_sessions = {m.organisation_id: m.session_id for m in marks if m.presence is not Presence.ABSENT}
    departed = set()
    for organisation, session in last_sessions.items():
        present_marks = [
            mark for mark in latest[session, organisation].values() if mark.presence is not Presence.ABSENT
        ]
        if present_marks and all(mark.has_left for mark in present_marks):
            departed.add(organisation)
    return frozenset(departed)


def find_presences(marks: Iterable[Mark]) -> Mapping[int, Presence]:
    """Returns each organisation's best presence at any session, by its id: room, then online, then absent."""
    presences: dict[int, Presence] = {}
    for (_, organisation), presence in find_presences_by_session(marks).items():
        best_so_far = presences.get(organisation, presence)
        presences[organisation] = min(best_so_far, presence, key=_PRECEDENCE.index)
    return presences


def list_present(marks: Iterable[Mark]) -> frozenset[int]:
    """Returns the ids of the organisations that were at any session, in the room or online."""
    return frozenset(o for o, presence in find_presences(marks).items() if presence is not Presence.ABSENT)


def list_people_present(marks: Iterable[Mark]) -> frozenset[int]:
    """Returns the ids of the members who checked in to any session."""
    check_ins = {
        (mark.session_id, mark.member_id): mark.presence for mark in marks if mark.member_id is not None
    }
    return frozenset(member for (_, member), presence in check_ins.items() if presence is not Presence.ABSENT)


def find_own_presence(marks: Iterable[Mark], session_id: int, member_id: int) -> Presence | None:
    """Returns how a member has checked in to a session, or None if they have not, or have left.

    `marks` are those of the member's organisation.
    """
    presence = None
    for mark in marks:
        if mark.session_id != session_id:
            continue
        is_own = mark.member_id == member_id
        is_roll_call = mark.member_id is None
        if mark.has_left and (is_own or is_roll_call):
            presence = None
        elif is_own:
            presence = mark.presence
    return None if presence is Presence.ABSENT else presence


def list_for_roll_call(
    registrations: Iterable[Registration], marks: Iterable[Mark], session_id: int
) -> frozenset[int]:
    """Returns the ids of the organisations in a session's roll-call: those that signed up or were marked."""
    marked = (
        organisation for session, organisation in find_presences_by_session(marks) if session == session_id
    )
    return frozenset((*list_coming(registrations), *marked))


def find_recorded_presences(
    registrations: Iterable[Registration], marks: Iterable[Mark]
) -> Mapping[int, Presence | None]:
    """Returns each organisation's presence as it is to be recorded, by its id.

    None means that it signed up but was never marked. If nobody was marked at all, the registrations count.
    """
    expected = find_expected(registrations)
    presences = find_presences(marks)
    return {**dict.fromkeys(expected), **presences} if presences else expected


def find_expected(registrations: Iterable[Registration]) -> Mapping[int, Presence]:
    """Returns how each organisation that has signed up plans to attend, by its id."""
    return {
        r.organisation_id: PRESENCE_BY_ANSWER[r.attendance]
        for r in registrations
        if r.attendance is not Attendance.NO
    }


def find_overruled_check_ins(marks: Sequence[Mark]) -> dict[int, Mark]:
    """Returns the marks with which others have ended somebody's own check-in, by that person's member id.

    `marks` are those of one session in a club, where each organisation is one person.
    """
    checked_in: dict[int, int] = {}
    overruled: dict[int, Mark] = {}
    for mark in marks:
        is_own = mark.said_by in (mark.member_id, checked_in.get(mark.organisation_id))
        is_present = mark.presence is not Presence.ABSENT and not mark.has_left
        if is_own and is_present:
            checked_in[mark.organisation_id] = mark.said_by
        person_id = checked_in.get(mark.organisation_id)
        if person_id is None:
            continue
        if is_own or is_present:
            overruled.pop(person_id, None)
        else:
            overruled.setdefault(person_id, mark)
        if is_own and not is_present:
            del checked_in[mark.organisation_id]
    return overruled
