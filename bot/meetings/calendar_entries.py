"""Finds the calendar invitations and cancellations that people still have to be emailed.

An `Appointment` is a group's call or a meeting's session as it is now. A `CalendarEntry` records what one
member was last sent about it. Both have a digest of the time, place and link, and an entry's digest is empty
if the event is not in the member's calendar. Where the two disagree, there is a `CalendarDifference`, which
needs one email.

An entry's `sequence` increases with every email about the event, and a calendar keeps the version with the
highest number. Its `is_asked` says that the member has asked for an invitation without being in the group or
signed up for the meeting.

Earlier releases emailed plain calendar files instead of invitations. The entry for such a file has
`EMAILED_FILE_DIGEST` in place of a real digest, and the event's `revision` as its `sequence`.
"""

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

SERIES_INVITATION_LEAD_TIME = timedelta(weeks=3)
"""How early people are invited to the later calls of a series. Each call needs its own email."""

Participation = Mapping[int, bool]
"""Whether each member takes part, by member id. Members whom the event does not concern are missing."""


@dataclass(frozen=True, slots=True)
class Appointment:
    """A call or a session that is neither over nor cancelled."""

    subject: Call | Session
    digest: str
    """A hash of its times, places and link."""
    participation: Participation
    is_distant: bool = False
    """Whether it is too early for a first invitation."""
    is_private: bool = False
    """Whether it is a private group's call, which nobody else can ask for."""

    def build_entry(self, member_id: int) -> CalendarEntry:
        """Returns the entry of a member who has not been sent anything about this event."""
        subject = self.subject
        group_id = subject.group_id if isinstance(subject, Call) else None
        return CalendarEntry(member_id, subject.uid, group_id, subject.starts_at, subject.ends_at)


@dataclass(frozen=True, slots=True)
class CalendarDifference:
    """An event that is missing from a member's calendar, is out of date there, or has to be removed."""

    entry: CalendarEntry
    """What the calendar has after the email."""
    subject: Call | Session | None
    """None if the call or session is cancelled."""
    before: CalendarEntry | None = None
    """What the calendar has now, or None if the event is new to it."""

    @property
    def is_new(self) -> bool:
        return self.before is None


def list_appointments(tx: Transaction) -> dict[str, Appointment]:
    """Returns all coming calls and sessions, by their UIDs."""
    return {appointment.subject.uid: appointment for appointment in (*_list_calls(tx), *_list_sessions(tx))}


def _list_calls(tx: Transaction) -> Iterator[Appointment]:
    calls = tx.calls.list_upcoming([group.id for group in tx.groups.all()])
    people_by_group = {
        group_id: list_group_member_ids(tx, group_id) for group_id in {call.group_id for call in calls}
    }
    absences = tx.calls.map_absent_by_call(calls)
    # The list is reversed so that the first call of each series wins.
    next_calls = {call.series_id: call for call in reversed(calls)}
    for call in calls:
        participation = dict.fromkeys(people_by_group[call.group_id], True)
        participation |= dict.fromkeys(absences[call.id], False)
        is_later = call.series_id is not None and call != next_calls[call.series_id]
        is_distant = is_later and call.starts_at > tx.now + SERIES_INVITATION_LEAD_TIME
        places = [call.place] if call.place else []
        digest = _hash_details(call, call.link, *places)
        yield Appointment(call, digest, participation, is_distant, tx.groups.get(call.group_id).is_private)


def _list_sessions(tx: Transaction) -> Iterator[Appointment]:
    for meeting in tx.meetings.upcoming():
        sites = tx.sites.of_meeting(meeting.id)
        participation = {
            member_id: answer is not Attendance.NO
            for member_id, answer in tx.sign_ups.answers(meeting.id).items()
        }
        for session in tx.sessions.of_meeting(meeting.id):
            if session.ends_at > tx.now:
                places = list_places(meeting, sites, session)
                yield Appointment(session, _hash_details(session, meeting.link, *places), participation)


def _hash_details(subject: Call | Session, *details: str) -> str:
    return hash_text("\n".join((subject.starts_at.isoformat(), subject.ends_at.isoformat(), *details)))[:16]


def gets_invitations(tx: Transaction, member: Member) -> bool:
    """Whether new events are emailed to a member.

    A member who has made no choice (`wants_invitations` is None) gets them if they have an email address and
    no chat account.
    """
    if member.wants_invitations is False or find_calendar_address(tx, member) is None:
        return False
    has_chat = any(account.key.platform is not Platform.WEB for account in tx.accounts.of_member(member.id))
    return member.wants_invitations or (not has_chat and bool(tx.mailboxes.get(member.id).address))


def list_calendar_differences(tx: Transaction, member: Member) -> list[CalendarDifference]:
    """Returns what has to be emailed to one member, the earliest event first."""
    if member.wants_invitations is False or find_calendar_address(tx, member) is None:
        return []
    appointments = list_appointments(tx)
    entries = _list_entries(tx, appointments, member.id)
    gets_new_events = gets_invitations(tx, member)
    return _compare_calendar(member, appointments, entries, tx.now, gets_new_events=gets_new_events)


def list_all_calendar_differences(tx: Transaction) -> Iterator[CalendarDifference]:
    """Yields what has to be emailed to all members.

    People who have stopped getting new events still get the changes of those that they already have.
    """
    # New events go to the people who get their messages by email, and to those who have asked for
    # invitations.
    subscribers = {*tx.mailboxes.list_email_readers(), *tx.calendar_entries.list_subscribers()}
    appointments = list_appointments(tx)
    calendars: dict[int, list[CalendarEntry]] = {reader: [] for reader in subscribers}
    for entry in _list_entries(tx, appointments):
        calendars.setdefault(entry.member_id, []).append(entry)
    tx.preload_people(calendars)
    for member in map(tx.people.member, sorted(calendars)):
        gets_new_events = member.id in subscribers
        differences = _compare_calendar(
            member, appointments, calendars[member.id], tx.now, gets_new_events=gets_new_events
        )
        if differences and member.wants_invitations is not False and find_calendar_address(tx, member):
            yield from differences


def _list_entries(
    tx: Transaction, appointments: Mapping[str, Appointment], member_id: int | None = None
) -> list[CalendarEntry]:
    """Returns the entries that may have to change, of one member or of all.

    A session whose meeting has been ended early is left out, so that it stays in the calendar.
    """
    entries = tx.calendar_entries.list_current(appointments, member_id)
    # An entry without a `group_id` is about a session.
    missing_session_uids = {entry.uid for entry in entries if entry.group_id is None} - appointments.keys()
    held_uids = {uid for uid in missing_session_uids if _was_held(tx, uid)}
    return [entry for entry in entries if entry.uid not in held_uids]


def _was_held(tx: Transaction, uid: str) -> bool:
    """Whether a session is not cancelled, and the chair or the secretariat has ended its meeting."""
    session = tx.sessions.find_by_uid(uid)
    if session is None or session.cancelled_at is not None:
        return False
    return read_meeting(tx, session.meeting_id).adjourned_at is not None


def _compare_calendar(
    member: Member,
    appointments: Mapping[str, Appointment],
    entries: Sequence[CalendarEntry],
    now: datetime,
    *,
    gets_new_events: bool,
) -> list[CalendarDifference]:
    """Returns the differences between the appointments and one member's entries, the earliest first."""
    entries_by_uid = {entry.uid: entry for entry in entries}
    # These events are in the member's calendar, but have been cancelled.
    differences = [
        _build_cancellation(entry, subject=None)
        for entry in entries
        if entry.digest and entry.uid not in appointments
    ]
    for uid, appointment in appointments.items():
        if uid not in entries_by_uid and appointment.is_distant:
            continue
        entry = entries_by_uid.get(uid) or appointment.build_entry(member.id)
        is_asked = entry.is_asked and not appointment.is_private
        is_wanted = member.is_in_community and appointment.participation.get(member.id, is_asked)
        is_in_calendar = bool(entry.digest)
        if not is_wanted:
            if is_in_calendar:
                differences.append(_build_cancellation(entry, appointment.subject))
        elif (is_in_calendar or gets_new_events) and not _is_up_to_date(entry, appointment, now):
            differences.append(_build_invitation_difference(entry, appointment))
    return sorted(differences, key=lambda difference: (difference.entry.starts_at, difference.entry.uid))


def _is_up_to_date(entry: CalendarEntry, appointment: Appointment, now: datetime) -> bool:
    if entry.digest != EMAILED_FILE_DIGEST:
        return entry.digest == appointment.digest
    # The event was sent as a plain file, which has no digest to compare. An invitation replaces the file when
    # the event gets a new revision, or at `invite_at`.
    is_due = entry.invite_at is not None and entry.invite_at <= now
    return entry.sequence == appointment.subject.revision and not is_due


def _build_invitation_difference(entry: CalendarEntry, appointment: Appointment) -> CalendarDifference:
    """Returns the difference that adds an event to a calendar, or updates it.

    Feeds and downloads show the same event with its `revision` as the sequence, so the invitation's sequence
    is never lower than that.
    """
    new_entry = replace(
        appointment.build_entry(entry.member_id),
        sequence=max(entry.sequence + 1, appointment.subject.revision),
        digest=appointment.digest,
        is_asked=entry.is_asked,
    )
    return CalendarDifference(new_entry, appointment.subject, before=entry if entry.digest else None)


def _build_cancellation(entry: CalendarEntry, subject: Call | Session | None) -> CalendarDifference:
    """Returns the difference that removes an event from a calendar.

    It keeps the times that the reader knows, because somebody who has left must learn nothing new.
    """
    new_entry = replace(entry, sequence=entry.sequence + 1, digest="", is_asked=False, invite_at=None)
    return CalendarDifference(new_entry, subject, entry)


def request_invitations(tx: Transaction, member_id: int, appointments: Sequence[Appointment]) -> None:
    """Records that a member wants these invitations now, even if the events are distant or not theirs."""
    uids = [appointment.subject.uid for appointment in appointments]
    entries_by_uid = {entry.uid: entry for entry in tx.calendar_entries.list_current(uids, member_id)}
    for appointment in appointments:
        entry = entries_by_uid.get(appointment.subject.uid) or appointment.build_entry(member_id)
        # An event that was sent as a plain file then counts as missing, so that it gets an invitation.
        digest = "" if entry.digest == EMAILED_FILE_DIGEST else entry.digest
        tx.calendar_entries.save(
            replace(entry, digest=digest, is_asked=member_id not in appointment.participation)
        )
