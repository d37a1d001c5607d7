"""Lists everybody whom a secretary can mark as present: the participants, and all other members.

The list has one entry for each organisation, and one for each of its people. In a club, each person is stored
as an organisation, and has only that entry.

A `Mark` is one record of attendance, and a `Party` has the marks of one organisation.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.domain.meetings.attendance import PRESENCE_BY_ANSWER, Mark, Presence, find_expected
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.places import Party
from bot.domain.meetings.sessions import Session
from bot.domain.people.organisations import Organisation
from bot.facts.hall import find_marked_presences, list_early_leavers
from bot.facts.participants import list_participants
from bot.facts.places import read_parties
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class Entry:
    """An organisation, one of its people, or a person who is a member in their own name."""

    organisation: Organisation
    person_id: int | None
    """Set only for one of an organisation's people."""
    name: str
    answer: Presence | None
    """How they have signed up to attend. `ABSENT` after an apology, and None without an answer."""
    presence: Presence | None
    """Their recorded presence, or None if they are not marked."""
    has_left: bool

    @property
    def key(self) -> str:
        """Identifies the entry in forms and buttons: "p7" for a person, "#3" for an organisation."""
        return f"p{self.person_id}" if self.person_id else f"#{self.organisation.id}"

    @property
    def full_name(self) -> str:
        return f"{self.name} ({self.organisation.name})" if self.person_id else self.name

    @property
    def has_come(self) -> bool:
        return self.presence not in (None, Presence.ABSENT)

    @property
    def is_awaited(self) -> bool:
        """Whether they have signed up and are not marked yet. A mark or check-in overrides a sign-up."""
        return self.presence is None and self.answer not in (None, Presence.ABSENT)

    @property
    def expected_place(self) -> Presence:
        """Online if they have signed up for that, and otherwise in the room."""
        return Presence.ONLINE if self.answer is Presence.ONLINE else Presence.IN


def list_roll_call_entries(tx: Transaction, meeting: Meeting, session: Session | None) -> list[Entry]:
    """Returns the organisations and then their people, for one session or, with None, for all of them."""
    parties = read_parties(tx, meeting)
    sessions = [session] if session else tx.sessions.of_meeting(meeting.id)
    organisation_presences = find_marked_presences(tx, meeting, session)
    organisation_answers = find_expected(tx.sign_ups.registrations(meeting.id))
    person_answers = {
        one.member_id: PRESENCE_BY_ANSWER[one.answer]
        for one in list_participants(tx, meeting)
        if one.member_id and one.answer
    }
    leaver_ids = list_early_leavers(tx, meeting, session)
    organisation_entries: dict[int, Entry] = {}
    for organisation in tx.organisations.all_listed():
        if organisation.person_id:  # a person who is a member in their own name
            answer = person_answers.get(organisation.person_id)
        else:
            answer = organisation_answers.get(organisation.id)
        organisation_entries[organisation.id] = Entry(
            organisation,
            person_id=None,
            name=organisation.name,
            answer=answer,
            presence=organisation_presences.get(organisation.id),
            has_left=organisation.id in leaver_ids,
        )
    attendees = _find_attendees(parties, sessions)
    return [
        *organisation_entries.values(),
        *_list_people(tx, meeting, organisation_entries, person_answers, attendees),
    ]


def _find_attendees(parties: Mapping[int, Party], sessions: Sequence[Session]) -> dict[int, Mark]:
    """Returns the last mark of each person who attended one of these sessions, by member id."""
    attendees: dict[int, Mark] = {}
    for session in sessions:
        for party in parties.values():
            attendees |= party.find_attendees(session.id)
    return attendees


def _list_people(
    tx: Transaction,
    meeting: Meeting,
    organisation_entries: Mapping[int, Entry],
    person_answers: Mapping[int, Presence],
    attendees: Mapping[int, Mark],
) -> Iterator[Entry]:
    """Yields an entry for each person, under their "home".

    A person's home is the organisation that they had on the meeting's day. `tx.days` has the snapshot of that
    day. `organisation_entries` is by organisation id, and the other maps are by member id.
    """
    home_id_by_member = {
        member_id: home for member_id, home, _ in tx.days.list_people(meeting.id) if home is not None
    }
    absent_ids = {
        mark.member_id for mark in tx.attendance.of_meeting(meeting.id) if mark.presence is Presence.ABSENT
    }
    for member in tx.people.list_all_confirmed():
        home = organisation_entries.get(home_id_by_member.get(member.id, 0))
        if home is None or home.organisation.is_person:
            continue
        mark = attendees.get(member.id)
        is_absent = member.id in absent_ids or home.presence is Presence.ABSENT
        default_presence = Presence.ABSENT if is_absent else None
        yield Entry(
            home.organisation,
            person_id=member.id,
            name=member.name,
            answer=person_answers.get(member.id),
            presence=mark.presence if mark else default_presence,
            has_left=mark is not None and (mark.has_left or home.has_left),
        )
