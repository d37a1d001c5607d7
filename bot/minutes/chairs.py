"""Finds who chaired a meeting for which nobody has entered a chair (RULES §3)."""

from __future__ import annotations

import re
from collections.abc import Collection

from bot.domain.community import SeatEntry
from bot.domain.keys import Key
from bot.domain.meetings.attendance import list_people_present, list_present
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CHECK_IN_WINDOW
from bot.facts.hall import list_marks_with_voters
from bot.minutes.name_grammar import CHAIR_WORDS
from bot.ports import Transaction


def infer_chair(tx: Transaction, meeting: Meeting) -> int | None:
    """The member who held the office and was present. In a club without one, the member who led the agenda.

    None if that is not exactly one person.
    """
    people = tx.days.list_people(meeting.id)
    leaders, appointed = _read_log(tx, meeting)
    led = leaders & {member_id for member_id, _, _ in people}  # the log keeps the ids of merged members
    officers = {member_id for member_id, _, role in people if role == "chair"}
    officers |= _list_presidents(tx, meeting)
    is_called = bool(tx.attendance.of_meeting(meeting.id))
    present = officers & (led | _list_attendees(tx, meeting))
    if present:
        # Somebody who got the office during the meeting may only have been elected there.
        earlier = {one for one in present if Key.MEMBER.of(one) not in appointed}
        return _find_only(present & led or earlier)
    is_absence_known = is_called or not officers
    return _find_only(led) if tx.community.is_club and is_absence_known else None


def _find_only(member_ids: Collection[int]) -> int | None:
    return next(iter(member_ids)) if len(member_ids) == 1 else None


def _read_log(tx: Transaction, meeting: Meeting) -> tuple[set[int], set[str]]:
    """The ids of those who began the meeting's items, and the keys of those made chair since it began."""
    leaders = set()
    appointed = set()
    for event in tx.log.list_since(meeting.starts_at - CHECK_IN_WINDOW, "item-begun", "office-given"):
        if event.payload.get("meeting") == meeting.id and event.actor_id:
            leaders.add(event.actor_id)
        elif event.payload.get("office") == "chair" and meeting.starts_at < event.at <= meeting.ends_at:
            appointed.add(event.subject)
    return leaders, appointed


def _list_presidents(tx: Transaction, meeting: Meeting) -> set[int]:
    """The members who held the plenary's chair, or an office such as “President”, when the meeting began."""
    seats = {entry.slug for entry in tx.seats.list_entries() if _is_presidency(entry)}
    return {
        term.member_id
        for term in (tx.seats.terms(tx.groups.plenary.id) if seats else ())
        if term.seat in seats and term.since < meeting.starts_at <= (term.ended_at or meeting.starts_at)
    }


def _is_presidency(entry: SeatEntry) -> bool:
    return entry.chair or any(re.fullmatch(CHAIR_WORDS, name, re.IGNORECASE) for _, name in entry.names)


def _list_attendees(tx: Transaction, meeting: Meeting) -> set[int]:
    """A roll-call of an organisation does not say which of its people came."""
    marks = list_marks_with_voters(tx, meeting)
    organisations = tx.organisations.by_id()
    called = (organisations[one].person_id for one in list_present(marks))
    attendees = set(filter(None, called))
    return attendees if tx.community.is_club else attendees | list_people_present(marks)
