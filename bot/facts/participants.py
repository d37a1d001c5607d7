"""Builds a meeting's list of participants from its sign-ups, attendance and guests (RULES §3).

A sign-up, or answer, says whether somebody intends to come (`Attendance`). A mark says whether they were in
the room, online or absent (`Presence`). It comes from a person's check-in, or from a roll-call of a whole
organisation. A non-secret ballot during a session also counts as a mark.

The list has a row for each person. An organisation gets a row of its own only if it has signed up or was
marked, and none of its people's rows shows that. In a club, each person is stored as an organisation of their
own (`is_person`, `person_id`).

`tx.days` is the snapshot of the people and organisations on the meeting's day; until the meeting ends, it has
today's. A person's "home" is the organisation that they had on that day.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.guests import collect_name_keys
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.organisations import Organisation
from bot.domain.spelling import fold_text
from bot.facts.hall import find_marked_presences, list_early_leavers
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
    """Returns everybody who has answered or is marked, and then the guests.

    The people before the guests are sorted by organisation and name. A guest with the name of a listed member
    has become that member, and is listed once: as a guest only if they came as a guest and not as a member.
    """
    organisation_presences = find_marked_presences(tx, meeting)
    people = list(_list_people(tx, meeting, organisation_presences))
    rows = [*people, *_list_unnamed_organisations(tx, meeting, organisation_presences, people)]
    rows.sort(key=lambda row: (fold_text(row.organisation), fold_text(row.name)))
    guests = [guest for guest in tx.guests.of_meeting(meeting.id) if guest.name or guest.has_come]
    if not guests:
        return rows
    came_as_guest = {guest.name_key for guest in guests if guest.has_come}
    rows = [row for row in rows if row.has_come or came_as_guest.isdisjoint(collect_name_keys([row.name]))]
    member_keys = collect_name_keys(row.name for row in rows)
    guest_rows = [
        Participant(guest.name, presence=guest.presence, guest_id=guest.id)
        for guest in guests
        if guest.name_key not in member_keys
    ]
    return rows + sorted(guest_rows, key=lambda row: (not row.name, fold_text(row.name)))


def _list_people(
    tx: Transaction, meeting: Meeting, organisation_presences: Mapping[int, Presence]
) -> Iterator[Participant]:
    """Yields a row for each member who has answered or was marked.

    `organisation_presences` is by organisation id.
    """
    organisations = tx.organisations.by_id()
    snapshot_homes = {
        member_id: home_id for member_id, home_id, _ in tx.days.list_people(meeting.id) if home_id is not None
    }
    answers = {
        sign_up.member_id: sign_up.attendance
        for sign_up in tx.sign_ups.list_explicit_answers(meeting.id)
        # A person who has changed organisations may have answered for several. Only the answer that they gave
        # for their home counts.
        if snapshot_homes.get(sign_up.member_id) == sign_up.organisation_id
    }
    person_presences, all_homes = _locate_people(
        tx, meeting, organisation_presences, organisations, snapshot_homes
    )
    departed = list_people_departed(tx, meeting)
    for member in tx.people.list_by_ids({*answers, *person_presences}):
        home_id = all_homes[member.id]
        # Somebody who has only answered is absent if their whole organisation is, and otherwise unknown.
        fallback = Presence.ABSENT if organisation_presences.get(home_id) is Presence.ABSENT else None
        yield Participant(
            name=member.name,
            organisation=_name_organisation(tx, meeting, organisations[home_id]),
            answer=answers.get(member.id),
            presence=person_presences.get(member.id, fallback),
            member_id=member.id,
            organisation_id=home_id,
            has_left=member.id in departed,
        )


def _locate_people(
    tx: Transaction,
    meeting: Meeting,
    organisation_presences: Mapping[int, Presence],
    organisations: Mapping[int, Organisation],
    snapshot_homes: Mapping[int, int],
) -> tuple[dict[int, Presence], dict[int, int]]:
    """Returns two maps by member id: each person's presence, and the id of their home.

    Each of the three steps overrides the presence that an earlier one has found. Somebody who is not in
    `snapshot_homes` gets the organisation for which they were marked.
    """
    person_presences: dict[int, Presence] = {}
    all_homes = dict(snapshot_homes)
    # 1. Everybody who is named in a mark gets a row. The mark may have been replaced since, so they start as
    # absent, and stay so unless a later step finds them present.
    for mark in tx.attendance.of_meeting(meeting.id):
        if mark.member_id is not None:
            person_presences[mark.member_id] = Presence.ABSENT
            all_homes.setdefault(mark.member_id, mark.organisation_id)
    # 2. A person who is an organisation of their own has that organisation as home, and shares its presence.
    for organisation_id, presence in organisation_presences.items():
        if person_id := organisations[organisation_id].person_id:
            person_presences[person_id] = presence
            all_homes[person_id] = organisation_id
    # 3. Those whose check-in still stands get their own presence.
    evidence = read_parties(tx, meeting) if organisation_presences else {}
    for organisation_id, attendees in find_person_presences(evidence).items():
        for member_id, presence in attendees.items():
            person_presences[member_id] = presence
            all_homes.setdefault(member_id, organisation_id)
    return person_presences, all_homes


def _list_unnamed_organisations(
    tx: Transaction,
    meeting: Meeting,
    organisation_presences: Mapping[int, Presence],
    people: list[Participant],
) -> Iterator[Participant]:
    """Yields a row for each organisation whose mark or sign-up does not show in the rows of its `people`.

    For example, a roll-call has marked it as in the room, but none of its people has checked in there.
    """
    organisations = tx.organisations.by_id()
    registrations = tx.sign_ups.registrations(meeting.id)
    answers = {
        one.organisation_id: one.attendance for one in registrations if one.attendance is not Attendance.NO
    }
    ids_with_person_signed_up = {
        one.organisation_id for one in people if one.answer not in (None, Attendance.NO)
    }
    shown_by_people = {(one.organisation_id, one.presence) for one in people}
    leaver_ids = list_early_leavers(tx, meeting)
    for organisation_id in sorted({*answers, *organisation_presences}):
        organisation = organisations[organisation_id]
        presence = organisation_presences.get(organisation.id)
        # A marked organisation needs no row if one of its people has the same presence. One that has only
        # signed up needs no row if one of its people has signed up too.
        if presence:
            is_shown = (organisation.id, presence) in shown_by_people
        else:
            is_shown = organisation.id in ids_with_person_signed_up
        if not is_shown and not organisation.is_person:
            yield Participant(
                name="",
                organisation=_name_organisation(tx, meeting, organisation),
                answer=answers.get(organisation.id),
                presence=presence,
                organisation_id=organisation.id,
                has_left=organisation.id in leaver_ids,
            )


def _name_organisation(tx: Transaction, meeting: Meeting, organisation: Organisation) -> str:
    """Returns the name that an organisation had on the meeting's day, or "" if it is a person."""
    if organisation.is_person:
        return ""
    return tx.days.list_organisations(meeting.id).get(organisation.id) or organisation.name
