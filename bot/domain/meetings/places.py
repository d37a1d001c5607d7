"""Where each person was at a meeting. Quorums do not ask this, because they count organisations."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.domain.meetings.attendance import Mark, Presence


def choose_nearest(places: Iterable[Presence]) -> Presence:
    """The room counts before online, and online before absent."""
    return min(places, key=list(Presence).index, default=Presence.ABSENT)


@dataclass(frozen=True, slots=True)
class Party:
    """What is known about the people who were at a meeting for one organisation."""

    marks: Sequence[Mark]
    """its roll-calls and check-ins, in their order"""
    ballots: Sequence[Mark]
    """one for each open ballot in a session, with the place for which the organisation has signed up"""
    expected: Mapping[int, Presence]
    """the place for which each of its people has signed up"""
    only_person: int | None
    """if it has no other people, a roll-call says where this person was"""

    def find_checked_in(self) -> dict[int, Presence]:
        """The place of each person who has checked in, or whom the secretariat has listed."""
        named = {mark.member_id for mark in self.marks}
        sessions = [self._find_in_session(one) for one in {mark.session_id for mark in self.marks}]
        people = {person for marks in sessions for person in marks if person in named}
        return {
            one: choose_nearest(marks[one].presence for marks in sessions if one in marks) for one in people
        }

    def find_attendees(self, session_id: int) -> dict[int, Mark]:
        """The last mark of each person who was at a session; for a voter without a mark, their ballot."""
        ballots = (ballot for ballot in self.ballots if ballot.session_id == session_id)
        voters = {one.said_by: replace(one, presence=self._place_voter(one)) for one in ballots}
        return voters | self._find_in_session(session_id)

    def list_departed(self) -> set[int]:
        """The people who have left the last session they were at."""
        last: dict[int, Mark] = {}
        for session_id in dict.fromkeys(mark.session_id for mark in (*self.marks, *self.ballots)):
            last |= self.find_attendees(session_id)
        return {person for person, mark in last.items() if mark.has_left}

    def _find_in_session(self, session_id: int) -> dict[int, Mark]:
        """The last mark of each person who is marked as present in a session."""
        last: dict[int, Mark] = {}
        for mark in (mark for mark in self.marks if mark.session_id == session_id):
            if mark.member_id is None and mark.presence is Presence.ABSENT:
                last.clear()
            elif person := mark.member_id or self.only_person:
                last[person] = mark
            elif mark.has_left:
                last = {person: replace(own, has_left=True) for person, own in last.items()}
        return {person: mark for person, mark in last.items() if mark.presence is not Presence.ABSENT}

    def find_roll_calls(self) -> dict[int, Presence]:
        """The last roll-call of each session."""
        return {mark.session_id: mark.presence for mark in self.marks if mark.member_id is None}

    def find_places(self, checked_in: Mapping[int, Presence]) -> dict[int, Presence]:
        """The place of each person. `checked_in` covers everybody, because a voter may be a proxy."""
        voters = {one.said_by: checked_in.get(one.said_by) or self._place_voter(one) for one in self.ballots}
        return voters | self.find_checked_in()

    def _place_voter(self, ballot: Mark) -> Presence:
        """A roll-call says more than the voter's sign-up, unless it may have meant a colleague."""
        own = self.expected.get(ballot.said_by)
        called = choose_nearest(self.find_roll_calls().values())
        if called is Presence.ABSENT:
            return own or ballot.presence
        people = {**self.expected, **self.find_checked_in()}
        return own if own and called in people.values() else called
