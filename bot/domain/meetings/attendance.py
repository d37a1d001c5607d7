"""Who is present at a meeting, by check-in or roll-call. Each organisation counts once (RULES §3)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from types import MappingProxyType

from bot.domain.meetings.meetings import Attendance, Registration


class Presence(StrEnum):
    IN = "in"
    ONLINE = "online"
    ABSENT = "absent"


PRESENCES: Mapping[Attendance, Presence] = MappingProxyType(
    {Attendance.IN: Presence.IN, Attendance.ONLINE: Presence.ONLINE, Attendance.NO: Presence.ABSENT}
)
"""How somebody is present, by the answer in their registration."""


@dataclass(frozen=True, slots=True)
class Mark:
    """One statement about a session. Marks never change; a later one replaces an earlier one."""

    session_id: int
    organisation_id: int
    presence: Presence
    member_id: int | None
    """the person who checked in; None for a roll-call"""
    said_by: int
    at: datetime
    has_left: bool = False
    """whether they have left early. `presence` then says where they were, so they still took part"""


def list_coming(registrations: Iterable[Registration]) -> tuple[int, ...]:
    """The organisations that registered to come, in the room or online."""
    return tuple(r.organisation_id for r in registrations if r.attendance is not Attendance.NO)


def group_by_session(marks: Iterable[Mark]) -> Mapping[tuple[int, int], Presence]:
    """The presence of each organisation at each session, by (session, organisation).

    `marks` are in their order, and a roll-call replaces everything before it. If one of several people is in
    the room, their organisation is in the room.
    """
    return {
        key: min((mark.presence for mark in latest.values()), key=_ORDER.index)
        for key, latest in _find_latest(marks).items()
    }


_ORDER = (Presence.IN, Presence.ONLINE, Presence.ABSENT)


def _find_latest(marks: Iterable[Mark]) -> Mapping[tuple[int, int], Mapping[int | None, Mark]]:
    """The marks that no later one has replaced, by (session, organisation) and then by person."""
    by_session: dict[tuple[int, int], dict[int | None, Mark]] = {}
    for mark in marks:
        latest = by_session.setdefault((mark.session_id, mark.organisation_id), {})
        if mark.member_id is None:
            latest.clear()
        latest[mark.member_id] = mark
    return by_session


def list_departed(marks: Sequence[Mark]) -> frozenset[int]:
    """The organisations that have left the last session they were at, with all of their people."""
    latest = _find_latest(marks)
    attended = {m.organisation_id: m.session_id for m in marks if m.presence is not Presence.ABSENT}
    departed = set()
    for organisation, session in attended.items():
        present = [
            mark for mark in latest[session, organisation].values() if mark.presence is not Presence.ABSENT
        ]
        if present and all(mark.has_left for mark in present):
            departed.add(organisation)
    return frozenset(departed)


def find_presences(marks: Iterable[Mark]) -> Mapping[int, Presence]:
    """The presence of each organisation at the meeting, over all sessions."""
    presences: dict[int, Presence] = {}
    for (_, organisation), presence in group_by_session(marks).items():
        presences[organisation] = min(presences.get(organisation, presence), presence, key=_ORDER.index)
    return presences


def list_present(marks: Iterable[Mark]) -> frozenset[int]:
    """The organisations that were at any session, in the room or online."""
    return frozenset(o for o, presence in find_presences(marks).items() if presence is not Presence.ABSENT)


def list_people_present(marks: Iterable[Mark]) -> frozenset[int]:
    """The members who checked in to any session."""
    own = {(mark.session_id, mark.member_id): mark.presence for mark in marks if mark.member_id is not None}
    return frozenset(member for (_, member), presence in own.items() if presence is not Presence.ABSENT)


def find_own_presence(marks: Iterable[Mark], session_id: int, member_id: int) -> Presence | None:
    """How a member has checked in to a session; None if they have not, or have left.

    `marks` are those of their organisation.
    """
    presence = None
    for mark in (mark for mark in marks if mark.session_id == session_id):
        if mark.has_left and mark.member_id in (member_id, None):
            presence = None
        elif mark.member_id == member_id:
            presence = mark.presence
    return None if presence is Presence.ABSENT else presence


def list_to_call(answers: Iterable[Registration], marks: Iterable[Mark], session_id: int) -> frozenset[int]:
    """The organisations to call at a session: those that registered or were marked."""
    marked = (organisation for session, organisation in group_by_session(marks) if session == session_id)
    return frozenset((*list_coming(answers), *marked))


def find_recorded_presences(
    answers: Iterable[Registration], marks: Iterable[Mark], voted: Iterable[int] = ()
) -> Mapping[int, Presence | None]:
    """The presence of each organisation, for the record; None if it registered and nobody called it.

    Organisations that `voted` during a session were there, whatever was marked. If nobody was marked at all,
    the registrations count.
    """
    expected = find_expected(answers)
    presences = find_presences(marks)
    if not presences:
        return expected
    return {**dict.fromkeys(expected), **presences, **find_missed_voters(expected, presences, voted)}


def find_expected(answers: Iterable[Registration]) -> Mapping[int, Presence]:
    """How the organisations that have signed up want to come."""
    return {r.organisation_id: PRESENCES[r.attendance] for r in answers if r.attendance is not Attendance.NO}


def find_missed_voters(
    expected: Mapping[int, Presence], marked: Mapping[int, Presence], voted: Iterable[int]
) -> Mapping[int, Presence]:
    """The presence of the organisations that have voted without being marked as there."""
    missed = (o for o in voted if marked.get(o, Presence.ABSENT) is Presence.ABSENT)
    return {o: expected.get(o, Presence.ONLINE) for o in missed}
