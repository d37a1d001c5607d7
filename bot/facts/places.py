"""Who was at a meeting for each organisation, and where."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping

from bot.domain.meetings.attendance import PRESENCE_BY_ANSWER, Mark, Presence
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.places import Party
from bot.facts.hall import list_early_leavers, mark_voters
from bot.facts.meetings import list_attendees
from bot.ports import Transaction


def read_parties(tx: Transaction, meeting: Meeting) -> dict[int, Party]:
    """By organisation, with the people that it had on the meeting's day."""
    marks = _group_marks(tx.attendance.of_meeting(meeting.id))
    ballots = _group_marks(mark_voters(tx, meeting))
    answers = list_attendees(tx, meeting)
    people: defaultdict[int, set[int]] = defaultdict(set)
    for member_id, organisation_id, _ in tx.days.list_people(meeting.id):
        if organisation_id is not None:
            people[organisation_id].add(member_id)
    parties = {}
    for one in sorted({*people, *marks, *ballots}):
        own = people[one] | {mark.member_id for mark in marks[one] if mark.member_id}
        expected = {person: PRESENCE_BY_ANSWER[answers[person]] for person in own if person in answers}
        parties[one] = Party(marks[one], ballots[one], expected, min(own) if len(own) == 1 else None)
    return parties


def find_places(parties: Mapping[int, Party]) -> dict[int, dict[int, Presence]]:
    """The place of each person who took part, by organisation."""
    checked_in = dict(pair for party in parties.values() for pair in party.find_checked_in().items())
    return {organisation: party.find_places(checked_in) for organisation, party in parties.items()}


def list_people_departed(tx: Transaction, meeting: Meeting) -> set[int]:
    """The members who have left early, alone or with their organisation, and have not come back."""
    if not any(mark.has_left for mark in tx.attendance.of_meeting(meeting.id)):
        return set()
    parties = read_parties(tx, meeting)
    departed = {person for party in parties.values() for person in party.list_departed()}
    places = find_places(parties)
    for organisation_id in list_early_leavers(tx, meeting):
        departed.update(places[organisation_id])
    return departed


def _group_marks(marks: Iterable[Mark]) -> defaultdict[int, list[Mark]]:
    grouped: defaultdict[int, list[Mark]] = defaultdict(list)
    for mark in marks:
        grouped[mark.organisation_id].append(mark)
    return grouped
