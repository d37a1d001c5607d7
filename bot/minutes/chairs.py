"""Finds who chaired a meeting for which nobody has entered a chair (RULES §3).

There are two clues: who held the office of chair or president on that day (an officer), and who ran the
agenda by starting its items (a leader). A club is a community whose members are people, not organisations.
"""

import re
from collections.abc import Collection

from bot.domain.community import SeatEntry
from bot.domain.keys import Key
from bot.domain.meetings.attendance import list_people_present, list_present
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CHECK_IN_WINDOW
from bot.minutes.name_grammar import CHAIR_TITLE_PATTERN
from bot.ports import Transaction


def infer_chair(tx: Transaction, meeting: Meeting) -> int | None:
    """Returns the member id of the meeting's chair, or None if the clues do not point to exactly one person.

    The first case that applies decides:

    - An officer ran the agenda: that officer.
    - Officers were present: the one who already had the office when the meeting began.
    - In a club where no officer was present: the member who ran the agenda.
    """
    # (member id, organisation id, role) for everybody, as on the day of the meeting.
    people = tx.days.list_people(meeting.id)
    logged_leader_ids, appointed_keys = _read_leaders_and_appointees(tx, meeting)
    member_ids = {member_id for member_id, _, _ in people}
    leader_ids = logged_leader_ids & member_ids  # the log also has the old ids of merged members
    officer_ids = {member_id for member_id, _, role in people if role == "chair"}
    officer_ids |= _list_presidents(tx, meeting)
    was_attendance_taken = bool(tx.attendance.of_meeting(meeting.id))
    present_officer_ids = officer_ids & (leader_ids | _list_attendees(tx, meeting))
    if leading_officer_ids := present_officer_ids & leader_ids:
        return _find_only(leading_officer_ids)
    if present_officer_ids:
        # Somebody who got the office during the meeting may only have been elected there.
        incumbent_ids = {
            officer_id
            for officer_id in present_officer_ids
            if Key.MEMBER.of(officer_id) not in appointed_keys
        }
        return _find_only(incumbent_ids)
    # If nobody took attendance, an officer may have been there unrecorded.
    is_absence_known = was_attendance_taken or not officer_ids
    return _find_only(leader_ids) if tx.community.is_club and is_absence_known else None


def _find_only(member_ids: Collection[int]) -> int | None:
    """Returns the only id, or None if there are none or several."""
    return next(iter(member_ids)) if len(member_ids) == 1 else None


def _read_leaders_and_appointees(tx: Transaction, meeting: Meeting) -> tuple[set[int], set[str]]:
    """Returns the ids of the leaders, and the log keys of the members who were made chair during the meeting.

    It reads two kinds of event from the log. Only "item-begun" names a meeting, and only "office-given" names
    an office.
    """
    leader_ids = set()
    appointed_keys = set()
    for event in tx.log.list_since(meeting.starts_at - CHECK_IN_WINDOW, "item-begun", "office-given"):
        if event.payload.get("meeting") == meeting.id and event.actor_id:
            leader_ids.add(event.actor_id)
        elif event.payload.get("office") == "chair" and meeting.starts_at < event.at <= meeting.ends_at:
            appointed_keys.add(event.subject)
    return leader_ids, appointed_keys


def _list_presidents(tx: Transaction, meeting: Meeting) -> set[int]:
    """Returns the ids of those who held an elected seat such as “President” at the start of the meeting.

    A term is the time for which one member holds a seat. The plenary is the group of all members.
    """
    seats = {entry.slug for entry in tx.seats.list_entries() if _is_presidency(entry)}
    if not seats:
        return set()
    return {
        term.member_id
        for term in tx.seats.terms(tx.groups.plenary.id)
        if term.seat in seats
        and term.since < meeting.starts_at
        and (term.ended_at is None or term.ended_at >= meeting.starts_at)
    }


def _is_presidency(entry: SeatEntry) -> bool:
    """Whether the community file marks this seat as the chair's, or calls it “chair” or “president”."""
    return entry.chair or any(
        re.fullmatch(CHAIR_TITLE_PATTERN, name, re.IGNORECASE) for _, name in entry.names
    )


def _list_attendees(tx: Transaction, meeting: Meeting) -> set[int]:
    """Returns the ids of the members who are known to have attended.

    A roll-call of an organisation does not say which of its people came, so it only counts for an
    organisation that represents a single person.
    """
    marks = tx.attendance.of_meeting(meeting.id)
    organisations = tx.organisations.by_id()
    person_ids = (organisations[organisation_id].person_id for organisation_id in list_present(marks))
    attendees = set(filter(None, person_ids))
    return attendees if tx.community.is_club else attendees | list_people_present(marks)
