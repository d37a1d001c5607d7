"""The one list of a meeting's participants: who has answered, who was there, and the guests (RULES §3)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from bot.domain.meetings.attendance import Presence, find_presences
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.organisations import Organisation
from bot.domain.spelling import fold_text
from bot.facts.hall import list_early_leavers, list_marks_with_voters
from bot.facts.places import find_places, list_people_departed, read_parties
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class Participant:
    """A member, a guest, or an organisation for which no person is named."""

    name: str
    """empty for an organisation, and for a guest whose name was erased"""
    organisation: str = ""
    """empty for a guest, and for a person who is a member in their own name"""
    answer: Attendance | None = None
    """the sign-up or apology"""
    presence: Presence | None = None
    """over all sessions; None if nobody has said it"""
    member_id: int | None = None
    organisation_id: int | None = None
    guest_id: int | None = None
    has_left: bool = False
    """whether they have left early; `presence` still says where they were"""

    @property
    def is_guest(self) -> bool:
        return self.guest_id is not None

    @property
    def has_come(self) -> bool:
        return self.presence not in (None, Presence.ABSENT)

    @property
    def is_excused(self) -> bool:
        """Whether they have sent an apology and have not come after all."""
        return self.answer is Attendance.NO and not self.has_come


def list_participants(tx: Transaction, meeting: Meeting) -> list[Participant]:
    """Everybody who has answered or is marked, by organisation and name, and then the guests."""
    presences = find_presences(list_marks_with_voters(tx, meeting))
    people = list(_list_people(tx, meeting, presences))
    rows = [*people, *_list_unnamed(tx, meeting, presences, people)]
    rows.sort(key=lambda row: (fold_text(row.organisation), fold_text(row.name)))
    guests = [
        Participant(guest.name, presence=guest.presence, guest_id=guest.id)
        for guest in tx.guests.of_meeting(meeting.id)
        if guest.name or guest.has_come
    ]
    return rows + sorted(guests, key=lambda row: (not row.name, fold_text(row.name)))


def _list_people(
    tx: Transaction, meeting: Meeting, presences: Mapping[int, Presence]
) -> Iterator[Participant]:
    """The members, each with the organisation that they had on the meeting's day."""
    organisations = tx.organisations.by_id()
    homes = {member_id: home for member_id, home, _ in tx.days.list_people(meeting.id) if home is not None}
    stated = tx.sign_ups.list_explicit_answers(meeting.id)
    answers = {
        one.member_id: one.attendance for one in stated if homes.get(one.member_id) == one.organisation_id
    }
    places: dict[int, Presence] = {}
    for mark in tx.attendance.of_meeting(meeting.id):
        if mark.member_id is not None:
            places[mark.member_id] = Presence.ABSENT
            homes.setdefault(mark.member_id, mark.organisation_id)
    for organisation_id, presence in presences.items():
        if person_id := organisations[organisation_id].person_id:
            places[person_id] = presence
            homes[person_id] = organisation_id
    parties = read_parties(tx, meeting) if presences else {}
    for organisation_id, found in find_places(parties).items():
        for member_id, place in found.items():
            places[member_id] = place
            homes.setdefault(member_id, organisation_id)
    departed = list_people_departed(tx, meeting)
    for member in tx.people.list_by_ids({*answers, *places}):
        home = homes[member.id]
        is_home_absent = presences.get(home) is Presence.ABSENT
        yield Participant(
            member.name,
            _name_organisation(tx, meeting, organisations[home]),
            answers.get(member.id),
            places.get(member.id, Presence.ABSENT if is_home_absent else None),
            member.id,
            home,
            has_left=member.id in departed,
        )


def _list_unnamed(
    tx: Transaction, meeting: Meeting, presences: Mapping[int, Presence], people: list[Participant]
) -> Iterator[Participant]:
    """The organisations whose sign-up or mark none of their people accounts for."""
    organisations = tx.organisations.by_id()
    registrations = tx.sign_ups.registrations(meeting.id)
    answers = {
        one.organisation_id: one.attendance for one in registrations if one.attendance is not Attendance.NO
    }
    expected = {one.organisation_id for one in people if one.answer not in (None, Attendance.NO)}
    placed = {(one.organisation_id, one.presence) for one in people}
    gone = list_early_leavers(tx, meeting)
    for organisation in (organisations[one] for one in sorted({*answers, *presences})):
        presence = presences.get(organisation.id)
        is_named = (organisation.id, presence) in placed if presence else organisation.id in expected
        if not is_named and not organisation.is_person:
            name = _name_organisation(tx, meeting, organisation)
            answer = answers.get(organisation.id)
            yield Participant(
                "", name, answer, presence, None, organisation.id, has_left=organisation.id in gone
            )


def _name_organisation(tx: Transaction, meeting: Meeting, organisation: Organisation) -> str:
    if organisation.is_person:
        return ""
    return tx.days.list_organisations(meeting.id).get(organisation.id) or organisation.name
