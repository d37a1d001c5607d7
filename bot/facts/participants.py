"""Builds a meeting's list of participants from its sign-ups, attendance and guests (RULES §3).

A sign-up says whether somebody intends to come (`Attendance`). A mark, from a check-in or a roll-call, says
whether they were in the room, online or absent (`Presence`). Either can be about a person or about a whole
organisation. In a club, each person is stored as an organisation of their own.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from bot.domain.meetings.attendance import Presence, find_presences
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.organisations import Organisation
from bot.domain.spelling import fold_text
from bot.facts.hall import list_early_leavers, list_marks_with_voters
from bot.facts.places import find_person_presences, list_people_departed, read_parties
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class Participant:
    """A member, a guest, or an organisation for which no person is named."""

    name: str
    """Empty for an organisation, and for a guest whose name was erased."""
    organisation: str = ""
    """Empty for a guest, and for a person who is a member in their own name."""
    answer: Attendance | None = None
    """Their sign-up or apology, or None if they have not answered."""
    presence: Presence | None = None
    """Their presence over all sessions, or None if nobody has recorded it."""
    member_id: int | None = None
    organisation_id: int | None = None
    guest_id: int | None = None
    has_left: bool = False
    """Whether they have left early. `presence` still says where they were."""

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
    """Returns everybody who has answered or is marked, sorted by organisation and name, and then
    the guests.
    """
    presences = find_presences(list_marks_with_voters(tx, meeting))
    people = list(_list_people(tx, meeting, presences))
    rows = [*people, *_list_unnamed_organisations(tx, meeting, presences, people)]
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
    """Yields the members, each with the organisation that they had on the meeting's day.

    `presences` has the presence of each organisation, by its id.
    """
    organisations = tx.organisations.by_id()
    organisation_ids = {
        member_id: home_id for member_id, home_id, _ in tx.days.list_people(meeting.id) if home_id is not None
    }
    sign_ups = tx.sign_ups.list_explicit_answers(meeting.id)
    answers = {
        sign_up.member_id: sign_up.attendance
        for sign_up in sign_ups
        if organisation_ids.get(sign_up.member_id) == sign_up.organisation_id
    }
    person_presences: dict[int, Presence] = {}
    # Everybody who is named in a mark is listed. They count as absent unless a later step finds them.
    for mark in tx.attendance.of_meeting(meeting.id):
        if mark.member_id is not None:
            person_presences[mark.member_id] = Presence.ABSENT
            organisation_ids.setdefault(mark.member_id, mark.organisation_id)
    for organisation_id, presence in presences.items():
        if person_id := organisations[organisation_id].person_id:
            person_presences[person_id] = presence
            organisation_ids[person_id] = organisation_id
    parties = read_parties(tx, meeting) if presences else {}
    for organisation_id, party_presences in find_person_presences(parties).items():
        for member_id, person_presence in party_presences.items():
            person_presences[member_id] = person_presence
            organisation_ids.setdefault(member_id, organisation_id)
    departed = list_people_departed(tx, meeting)
    for member in tx.people.list_by_ids({*answers, *person_presences}):
        home_id = organisation_ids[member.id]
        is_home_absent = presences.get(home_id) is Presence.ABSENT
        yield Participant(
            member.name,
            _name_organisation(tx, meeting, organisations[home_id]),
            answers.get(member.id),
            person_presences.get(member.id, Presence.ABSENT if is_home_absent else None),
            member.id,
            home_id,
            has_left=member.id in departed,
        )


def _list_unnamed_organisations(
    tx: Transaction, meeting: Meeting, presences: Mapping[int, Presence], people: list[Participant]
) -> Iterator[Participant]:
    """Yields the organisations whose sign-up or mark is not explained by one of their listed `people`."""
    organisations = tx.organisations.by_id()
    registrations = tx.sign_ups.registrations(meeting.id)
    answers = {
        one.organisation_id: one.attendance for one in registrations if one.attendance is not Attendance.NO
    }
    expected_ids = {one.organisation_id for one in people if one.answer not in (None, Attendance.NO)}
    named_presences = {(one.organisation_id, one.presence) for one in people}
    leaver_ids = list_early_leavers(tx, meeting)
    for organisation in (organisations[one] for one in sorted({*answers, *presences})):
        presence = presences.get(organisation.id)
        is_named = (
            (organisation.id, presence) in named_presences if presence else organisation.id in expected_ids
        )
        if not is_named and not organisation.is_person:
            name = _name_organisation(tx, meeting, organisation)
            answer = answers.get(organisation.id)
            yield Participant(
                "", name, answer, presence, None, organisation.id, has_left=organisation.id in leaver_ids
            )


def _name_organisation(tx: Transaction, meeting: Meeting, organisation: Organisation) -> str:
    """Returns the name that an organisation had on the meeting's day, or "" if it is a person."""
    if organisation.is_person:
        return ""
    return tx.days.list_organisations(meeting.id).get(organisation.id) or organisation.name
