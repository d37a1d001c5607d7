"""Works out where each person was during a meeting: in the room, online or absent.

A person's “place” is such a `Presence`. It follows from the attendance marks: a check-in marks one person,
and a roll-call marks a whole organisation. Quorums do not use this module, because they count organisations.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from bot.domain.meetings.attendance import Mark, Presence


def choose_best_presence(presences: Iterable[Presence]) -> Presence:
    """Returns the best of the presences: room, then online, then absent, which is also the default."""
    return min(presences, key=list(Presence).index, default=Presence.ABSENT)


@dataclass(frozen=True, slots=True)
class Party:
    """What is known about the people who attended a meeting for one organisation."""

    marks: Sequence[Mark]
    """The organisation's roll-calls and check-ins, oldest first. A roll-call has no `member_id`."""
    only_person: int | None
    """The id of the organisation's only member, or None if it has several.

    If there is only one, a roll-call of the organisation says where that person was.
    """

    def find_checked_in(self) -> dict[int, Presence]:
        """Returns the presence of each person who checked in or whom the secretariat listed, by member id."""
        marked_ids = {mark.member_id for mark in self.marks}
        session_ids = {mark.session_id for mark in self.marks}
        marks_by_session = [self.find_attendees(session_id) for session_id in session_ids]
        # A roll-call is not a check-in. `find_attendees` applies it to `only_person`, so `marked_ids` is
        # needed to keep only the people who have a mark of their own.
        people = {person for marks in marks_by_session for person in marks if person in marked_ids}
        presences = {}
        for person in people:
            own_marks = (marks[person] for marks in marks_by_session if person in marks)
            presences[person] = choose_best_presence(mark.presence for mark in own_marks)
        return presences

    def list_departed(self) -> set[int]:
        """Returns the ids of the people who have left the last session that they attended."""
        last_marks: dict[int, Mark] = {}
        for session_id in dict.fromkeys(mark.session_id for mark in self.marks):
            last_marks |= self.find_attendees(session_id)
        return {person for person, mark in last_marks.items() if mark.has_left}

    def find_attendees(self, session_id: int) -> dict[int, Mark]:
        """Returns the last mark of each person who is marked as present in a session, by member id."""
        last_marks: dict[int, Mark] = {}
        for mark in self.marks:
            if mark.session_id != session_id:
                continue
            is_roll_call = mark.member_id is None
            marked_person = mark.member_id or self.only_person
            # A roll-call that says “absent” or “has left” applies to all of the organisation's people.
            if is_roll_call and mark.presence is Presence.ABSENT:
                last_marks.clear()
            elif marked_person:
                last_marks[marked_person] = mark
            elif mark.has_left:
                last_marks = {
                    person: replace(own_mark, has_left=True) for person, own_mark in last_marks.items()
                }
        return {person: mark for person, mark in last_marks.items() if mark.presence is not Presence.ABSENT}

    def find_roll_calls(self) -> dict[int, Presence]:
        """Returns the presence in the last roll-call of each session, by session id."""
        return {mark.session_id: mark.presence for mark in self.marks if mark.member_id is None}
