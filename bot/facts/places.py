"""Finds out who attended a meeting for each organisation, and whether in the room or online.

A `Party` has one organisation's attendance marks: its check-ins and roll-calls. From these follows each
person's "place", which is a `Presence`: in the room, online or absent.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping

from bot.domain.meetings.attendance import Mark, Presence
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.places import Party
from bot.facts.hall import list_early_leavers
from bot.ports import Transaction


def read_parties(tx: Transaction, meeting: Meeting) -> dict[int, Party]:
    """Returns each organisation's party by its id, with the people that it had on the meeting's day."""
    marks = _group_by_organisation(tx.attendance.of_meeting(meeting.id))
    people: defaultdict[int, set[int]] = defaultdict(set)
    # `tx.days` is the snapshot of who belonged to which organisation on the meeting's day.
    for member_id, organisation_id, _ in tx.days.list_people(meeting.id):
        if organisation_id is not None:
            people[organisation_id].add(member_id)
    parties = {}
    for party_organisation_id in sorted({*people, *marks}):
        member_ids = people[party_organisation_id] | {
            mark.member_id for mark in marks[party_organisation_id] if mark.member_id
        }
        # A roll-call names no person. If the organisation has only one, it says where that person was.
        only_person = min(member_ids) if len(member_ids) == 1 else None
        parties[party_organisation_id] = Party(marks[party_organisation_id], only_person)
    return parties


def find_person_presences(parties: Mapping[int, Party]) -> dict[int, dict[int, Presence]]:
    """Returns where each person took part, by organisation id and then by member id."""
    return {organisation_id: party.find_checked_in() for organisation_id, party in parties.items()}


def list_people_departed(tx: Transaction, meeting: Meeting) -> set[int]:
    """Returns the ids of the members who left early and did not come back.

    They may have left alone or with their organisation.
    """
    if not any(mark.has_left for mark in tx.attendance.of_meeting(meeting.id)):
        return set()
    parties = read_parties(tx, meeting)
    departed = {person for party in parties.values() for person in party.list_departed()}
    presences = find_person_presences(parties)
    for organisation_id in list_early_leavers(tx, meeting):
        departed.update(presences[organisation_id].keys())
    return departed


def _group_by_organisation(marks: Iterable[Mark]) -> defaultdict[int, list[Mark]]:
    grouped: defaultdict[int, list[Mark]] = defaultdict(list)
    for mark in marks:
        grouped[mark.organisation_id].append(mark)
    return grouped
