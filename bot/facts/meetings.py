"""Questions about meetings: which are next, their sessions and votes, and who comes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from datetime import datetime, timedelta

from bot.domain.expecting import expect
from bot.domain.meetings.agenda import is_under_way
from bot.domain.meetings.attendance import list_coming
from bot.domain.meetings.meetings import Attendance, Meeting, Phase, Registration, schedule_phases
from bot.domain.meetings.sessions import ParticipantZone, Session, list_participant_zones
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, REMINDER_MERGE_WINDOW, Deadline, list_send_times
from bot.domain.spelling import fold_text
from bot.domain.votes.votes import UNOPENED_STATES, Vote
from bot.ports import Transaction

BREAK = timedelta(days=1)
"""How long after a meeting nobody is asked about the next one."""
_FOR_REPORTS = ("update", "any-news")
"""The reminders that count from the deadline of the reports."""


def list_coming_meetings(tx: Transaction) -> list[Meeting]:
    """The meetings that have not begun, the next one first."""
    return [meeting for meeting in tx.meetings.upcoming() if meeting.starts_at > tx.now]


def find_coming_meeting(tx: Transaction) -> Meeting | None:
    """The first meeting that has not begun."""
    return next(iter(list_coming_meetings(tx)), None)


def find_preparation_start(tx: Transaction, meeting: Meeting) -> datetime:
    """When reminders about a meeting can begin: after the previous one, with a break if there is time."""
    ends = [m.ends_at for m in tx.meetings.all() if m.ends_at < meeting.starts_at and m.dropped_at is None]
    if not ends:
        return BEGINNING_OF_TIME
    return max(ends) + BREAK if meeting.starts_at - max(ends) > REMINDER_MERGE_WINDOW else max(ends)


def find_report_deadline(tx: Transaction, meeting: Meeting) -> datetime:
    """When the reports for a meeting are due. Late ones are accepted until it begins."""
    return find_phases(tx, meeting)[Phase.PAPERS]


def build_deadline(tx: Transaction, meeting: Meeting, about: str = "") -> Deadline:
    """The deadline for a kind of reminder about a meeting. For most kinds it is the meeting's start."""
    due_at = find_report_deadline(tx, meeting) if about in _FOR_REPORTS else meeting.starts_at
    return Deadline(
        meeting.id,
        BEGINNING_OF_TIME,
        meeting.starts_at,
        due_before=meeting.starts_at - due_at,
        held_until=find_preparation_start(tx, meeting),
    )


def list_coming_meeting_starts(tx: Transaction) -> list[Deadline]:
    """The starts of the coming meetings, as deadlines for reminders."""
    return [build_deadline(tx, meeting) for meeting in list_coming_meetings(tx)]


def find_current_meeting(tx: Transaction) -> Meeting | None:
    around = (tx.meetings.current_or_next(), tx.meetings.current_or_last())
    return next((meeting for meeting in around if meeting and is_under_way(meeting, tx.now)), None)


def find_meeting_at(tx: Transaction, starts_at: datetime) -> Meeting | None:
    return next((m for m in list_coming_meetings(tx) if m.starts_at == starts_at), None)


def is_asked_for(tx: Transaction, meeting: Meeting, about: str) -> bool:
    """Whether reminders about something that a meeting needs have begun."""
    deadline = build_deadline(tx, meeting, about)
    rules = (rule for rule in tx.community.prompts if rule.about == about)
    times = (time.at for rule in rules for time in list_send_times(rule, deadline))
    return any(at <= tx.now < meeting.starts_at for at in times)


def is_next_meeting(tx: Transaction, starts_at: datetime) -> bool:
    """Whether the next meeting begins at an instant. A meeting that takes place now counts as the next."""
    meeting = tx.meetings.current_or_next()
    return meeting is not None and meeting.starts_at == starts_at


def is_for_next_meeting(tx: Transaction, deadline: Deadline) -> bool:
    return is_next_meeting(tx, deadline.at)


def find_phases(tx: Transaction, meeting: Meeting) -> Mapping[Phase, datetime]:
    """When each phase is. Papers that have no time and were not postponed are due at the start."""
    phases = schedule_phases(tx.community.phases, meeting, tx.phases.of_meeting(meeting.id))
    return {**phases, Phase.PAPERS: meeting.starts_at} if has_no_time_for_papers(tx, meeting) else phases


def has_no_time_for_papers(tx: Transaction, meeting: Meeting) -> bool:
    """Whether the previous meeting is too close for the usual deadline, and no other one is set."""
    usual = schedule_phases(tx.community.phases, meeting, {})[Phase.PAPERS]
    is_too_close = usual - REMINDER_MERGE_WINDOW < find_preparation_start(tx, meeting)
    return is_too_close and Phase.PAPERS not in tx.phases.of_meeting(meeting.id)


def find_named_chair(tx: Transaction, meeting: Meeting) -> Member | None:
    """The only member with the name of a meeting's chair. The name alone gives them no right."""
    found = tx.people.find_by_name(meeting.chair) if meeting.chair else ()
    named = [member for member in found if fold_text(member.name) == fold_text(meeting.chair)]
    return named[0] if len(named) == 1 else None


def number_sessions(tx: Transaction, meeting: Meeting) -> list[tuple[int, Session]]:
    return list(enumerate(tx.sessions.of_meeting(meeting.id), 1))


def find_session_number(tx: Transaction, session: Session) -> int:
    return [other.id for other in tx.sessions.of_meeting(session.meeting_id)].index(session.id) + 1


def find_rooms(tx: Transaction, meeting: Meeting) -> tuple[ParticipantZone, ...]:
    homes: Counter[str] = Counter()
    for organisation in list_coming(tx.sign_ups.registrations(meeting.id)):
        homes.update({m.zone for m in tx.people.list_confirmed(organisation)})
    return list_participant_zones(meeting, tx.sites.of_meeting(meeting.id), homes)


def list_unregistered(tx: Transaction, meeting: Meeting) -> list[Organisation]:
    answered = {r.organisation_id for r in tx.sign_ups.registrations(meeting.id)}
    return [o for o in tx.organisations.all_listed() if o.id not in answered]


def list_attendees(
    tx: Transaction, meeting: Meeting, organisation_id: int | None = None
) -> Mapping[int, Attendance]:
    """The members who come, in the room or online; of all organisations by default."""
    answers = tx.sign_ups.answers(meeting.id, organisation_id)
    return {member: how for member, how in answers.items() if how is not Attendance.NO}


def find_own_answer(tx: Transaction, meeting: Meeting, member: Member) -> Attendance | None:
    if member.organisation_id is None:
        return None
    return tx.sign_ups.answers(meeting.id, member.organisation_id).get(member.id)


def is_signed_up(tx: Transaction, meeting: Meeting, organisation_id: int) -> bool:
    registration = tx.sign_ups.registration(meeting.id, organisation_id)
    return registration is not None and registration.attendance is not Attendance.NO


def is_unattended(tx: Transaction, registration: Registration) -> bool:
    """Whether an organisation is still signed up although the people who wanted to come have declined."""
    answers = tx.sign_ups.answers(registration.meeting_id, registration.organisation_id)
    is_coming = registration.attendance is not Attendance.NO
    return is_coming and registration.member_id in answers and set(answers.values()) == {Attendance.NO}


def list_unattended(tx: Transaction, meeting: Meeting) -> set[int]:
    """The organisations that are signed up although none of their people is expected."""
    answers = tx.sign_ups.answers(meeting.id)
    declined = (
        one for one in tx.sign_ups.registrations(meeting.id) if answers.get(one.member_id) is Attendance.NO
    )
    return {one.organisation_id for one in declined if is_unattended(tx, one)}


def has_declined(tx: Transaction, meeting: Meeting, member: Member) -> bool:
    """Whether a member does not come. If they have not answered, their organisation's answer counts."""
    if own := find_own_answer(tx, meeting, member):
        return own is Attendance.NO
    registration = tx.sign_ups.registration(meeting.id, member.organisation_id or 0)
    return registration is not None and registration.attendance is Attendance.NO


def list_unopened_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    return [vote for vote in tx.votes.of_meeting(meeting.id) if vote.state in UNOPENED_STATES]


def list_votes_held(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes of a meeting that have opened, except the consensus calls about minutes."""
    opened = (v for v in tx.votes.of_meeting(meeting.id) if v.state not in UNOPENED_STATES and v.opened_at)
    return [vote for vote in opened if tx.minutes.find_by_consensus_call(vote.id) is None]


def read_meeting(tx: Transaction, meeting_id: int) -> Meeting:
    """A meeting that is known to exist."""
    return expect(tx.meetings.get(meeting_id))


def list_delegates(tx: Transaction, organisation_id: int, *ranks: Rank) -> list[int]:
    """The ids of the people who hold these ranks for an organisation at the global meeting."""
    held = tx.delegations.of_organisation(organisation_id)
    return [mandate.member_id for mandate in held if mandate.group_id is None and mandate.rank in ranks]


def list_all_delegates(tx: Transaction) -> set[int]:
    organisations = tx.organisations.all_listed()
    tx.preload_people(organisations)
    return {member for own in organisations for member in list_delegates(tx, own.id, Rank.DELEGATE)}
