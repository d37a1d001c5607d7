"""Compares the calls and sessions that people should have in their calendars with what they were mailed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.domain.calendar_events import EMAILED_FILE_DIGEST, CalendarEntry
from bot.domain.groups.calls import Call
from bot.domain.meetings.meetings import Attendance
from bot.domain.meetings.sessions import Session, list_places
from bot.domain.people.people import Member, Platform
from bot.domain.spelling import hash_text
from bot.facts.addresses import find_calendar_address
from bot.facts.meetings import read_meeting
from bot.notifications.audience import list_group_member_ids
from bot.ports import Transaction

SERIES_AHEAD = timedelta(weeks=3)
"""How early the later calls of a series get into a calendar. Each call is a mail of its own."""

Answers = Mapping[int, bool]
"""Whether people take part, by member. Those whom it does not concern are missing."""


@dataclass(frozen=True, slots=True)
class Appointment:
    """A call or a session that is neither over nor cancelled."""

    subject: Call | Session
    digest: str
    """of its time, place and link"""
    answers: Answers
    is_distant: bool = False
    """whether it is too early for a first invitation"""

    def build_entry(self, member_id: int) -> CalendarEntry:
        """The entry of somebody who has got nothing about it."""
        subject = self.subject
        group_id = subject.group_id if isinstance(subject, Call) else None
        return CalendarEntry(member_id, subject.uid, group_id, subject.starts_at, subject.ends_at)


@dataclass(frozen=True, slots=True)
class Difference:
    """An event that a calendar lacks, has in an old form, or should not have."""

    entry: CalendarEntry
    """what the calendar has after the mail"""
    subject: Call | Session | None
    """None if it is cancelled"""
    before: CalendarEntry | None = None
    """what the calendar has now; None if the event is new to it"""

    @property
    def is_new(self) -> bool:
        return self.before is None


def list_appointments(tx: Transaction) -> dict[str, Appointment]:
    """All coming calls and sessions by their UIDs."""
    return {one.subject.uid: one for one in (*_list_calls(tx), *_list_sessions(tx))}


def _list_calls(tx: Transaction) -> Iterator[Appointment]:
    calls = tx.calls.list_upcoming([group.id for group in tx.groups.all()])
    people = {group_id: list_group_member_ids(tx, group_id) for group_id in {call.group_id for call in calls}}
    absent = tx.calls.map_absent_by_call(calls)
    next_calls = {call.series_id: call for call in reversed(calls)}
    for call in calls:
        answers = dict.fromkeys(people[call.group_id], True) | dict.fromkeys(absent[call.id], False)
        is_later = call.series_id is not None and call != next_calls[call.series_id]
        is_distant = is_later and call.starts_at > tx.now + SERIES_AHEAD
        places = [call.place] if call.place else []
        yield Appointment(call, _digest(call, call.link, *places), answers, is_distant)


def _list_sessions(tx: Transaction) -> Iterator[Appointment]:
    for meeting in tx.meetings.upcoming():
        sites = tx.sites.of_meeting(meeting.id)
        answers = {one: how is not Attendance.NO for one, how in tx.sign_ups.answers(meeting.id).items()}
        for session in tx.sessions.of_meeting(meeting.id):
            if session.ends_at > tx.now:
                places = list_places(meeting, sites, session)
                yield Appointment(session, _digest(session, meeting.link, *places), answers)


def _digest(subject: Call | Session, *places: str) -> str:
    return hash_text("\n".join((subject.starts_at.isoformat(), subject.ends_at.isoformat(), *places)))[:16]


def gets_invitations(tx: Transaction, member: Member) -> bool:
    """Whether new events are mailed to a member."""
    if member.wants_invitations is False or find_calendar_address(tx, member) is None:
        return False
    has_chat = any(account.key.platform is not Platform.WEB for account in tx.accounts.of_member(member.id))
    return member.wants_invitations or (not has_chat and bool(tx.mailboxes.get(member.id).address))


def list_differences(tx: Transaction, member: Member) -> list[Difference]:
    """What a member's calendar has to be mailed, the earliest event first."""
    if member.wants_invitations is False or find_calendar_address(tx, member) is None:
        return []
    appointments = list_appointments(tx)
    entries = _list_entries(tx, appointments, member.id)
    takes_new = gets_invitations(tx, member)
    return _compare_calendar(member, appointments, entries, tx.now, takes_new=takes_new)


def list_all_differences(tx: Transaction) -> Iterator[Difference]:
    """The same for everybody. People who no longer get new events still get the changes of earlier ones."""
    subscribers = {*tx.mailboxes.list_email_readers(), *tx.calendar_entries.list_subscribers()}
    appointments = list_appointments(tx)
    calendars: dict[int, list[CalendarEntry]] = {reader: [] for reader in subscribers}
    for entry in _list_entries(tx, appointments):
        calendars.setdefault(entry.member_id, []).append(entry)
    tx.preload_people(calendars)
    for member in map(tx.people.member, sorted(calendars)):
        takes_new = member.id in subscribers
        found = _compare_calendar(member, appointments, calendars[member.id], tx.now, takes_new=takes_new)
        if found and member.wants_invitations is not False and find_calendar_address(tx, member):
            yield from found


def _list_entries(
    tx: Transaction, appointments: Mapping[str, Appointment], member_id: int | None = None
) -> list[CalendarEntry]:
    """The entries that may have to change. A session that has ended early stays in the calendar."""
    entries = tx.calendar_entries.list_current(appointments, member_id)
    gone = {entry.uid for entry in entries if entry.group_id is None} - appointments.keys()
    held = {uid for uid in gone if _was_held(tx, uid)}
    return [entry for entry in entries if entry.uid not in held]


def _was_held(tx: Transaction, uid: str) -> bool:
    session = tx.sessions.find_by_uid(uid)
    if session is None or session.dropped_at is not None:
        return False
    return read_meeting(tx, session.meeting_id).adjourned_at is not None


def _compare_calendar(
    member: Member,
    appointments: Mapping[str, Appointment],
    entries: Sequence[CalendarEntry],
    now: datetime,
    *,
    takes_new: bool,
) -> list[Difference]:
    known = {entry.uid: entry for entry in entries}
    found = [_cancel(entry, None) for entry in entries if entry.digest and entry.uid not in appointments]
    for uid, appointment in appointments.items():
        if uid not in known and appointment.is_distant:
            continue
        entry = known.get(uid) or appointment.build_entry(member.id)
        is_wanted = member.is_in_community and appointment.answers.get(member.id, entry.is_asked)
        if not is_wanted and entry.digest:
            found.append(_cancel(entry, appointment.subject))
        elif is_wanted and (entry.digest or takes_new) and not _is_current(entry, appointment, now):
            found.append(_invite(entry, appointment))
    return sorted(found, key=lambda difference: (difference.entry.starts_at, difference.entry.uid))


def _is_current(entry: CalendarEntry, appointment: Appointment, now: datetime) -> bool:
    if entry.digest != EMAILED_FILE_DIGEST:
        return entry.digest == appointment.digest
    is_due = entry.invite_at is not None and entry.invite_at <= now
    return entry.sequence == appointment.subject.revision and not is_due


def _invite(entry: CalendarEntry, appointment: Appointment) -> Difference:
    """The sequence is never below the revision, which feeds and downloads show with the same UID."""
    sent = replace(
        appointment.build_entry(entry.member_id),
        sequence=max(entry.sequence + 1, appointment.subject.revision),
        digest=appointment.digest,
        is_asked=entry.is_asked,
    )
    return Difference(sent, appointment.subject, entry if entry.digest else None)


def _cancel(entry: CalendarEntry, subject: Call | Session | None) -> Difference:
    """The times stay as the reader knows them, because somebody who has left must learn nothing new."""
    sent = replace(entry, sequence=entry.sequence + 1, digest="", is_asked=False, invite_at=None)
    return Difference(sent, subject, entry)


def ask_for(tx: Transaction, member_id: int, appointments: Sequence[Appointment]) -> None:
    """Notes that somebody wants these events now, even if they are distant or do not concern them."""
    uids = [appointment.subject.uid for appointment in appointments]
    known = {entry.uid: entry for entry in tx.calendar_entries.list_current(uids, member_id)}
    for appointment in appointments:
        entry = known.get(appointment.subject.uid) or appointment.build_entry(member_id)
        digest = "" if entry.digest == EMAILED_FILE_DIGEST else entry.digest
        tx.calendar_entries.save(replace(entry, digest=digest, is_asked=member_id not in appointment.answers))
