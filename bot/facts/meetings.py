"""Queries about meetings: which come next, their deadlines, sessions and votes, and who attends.

Each person answers “Are you coming?” for themselves. Their organisation has an answer too, its
`Registration`, whose `member_id` is the person who gave it.

A `Phase` is a due date that depends on the meeting's date, such as `PAPERS` for the groups' reports. The
community sets the usual ones, and a meeting can have its own in `tx.phases`. A `Deadline` is what reminders
count back from. `about` is the name of a kind of reminder, and `community.prompts` are the rules for sending
them.
"""

from collections import Counter
from collections.abc import Mapping
from datetime import datetime, timedelta

from bot.domain.expecting import expect
from bot.domain.meetings.attendance import list_coming
from bot.domain.meetings.meeting_progress import is_under_way
from bot.domain.meetings.meetings import Attendance, Meeting, Phase, Registration, schedule_phases
from bot.domain.meetings.sessions import ParticipantZone, Session, list_participant_zones
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import BEGINNING_OF_TIME, REMINDER_MERGE_WINDOW, Deadline, list_send_times
from bot.domain.spelling import fold_text
from bot.domain.votes.votes import UNOPENED_STATES, Vote
from bot.ports import Transaction

BREAK_AFTER_MEETING = timedelta(days=1)
"""How long after a meeting nobody is asked about the next one."""
_REPORT_REMINDERS = ("update", "any-news")
"""The reminders that count back from the deadline for reports."""


def list_coming_meetings(tx: Transaction) -> list[Meeting]:
    """Returns the meetings that have not begun, the next one first."""
    return [meeting for meeting in tx.meetings.upcoming() if meeting.starts_at > tx.now]


def find_coming_meeting(tx: Transaction) -> Meeting | None:
    """Returns the first meeting that has not begun."""
    return next(iter(list_coming_meetings(tx)), None)


def find_preparation_start(tx: Transaction, meeting: Meeting) -> datetime:
    """Returns when reminders about a meeting can begin.

    This is the end of the previous meeting, plus a break if the two are more than a few days
    (`REMINDER_MERGE_WINDOW`) apart.
    """
    ends = [m.ends_at for m in tx.meetings.all() if m.ends_at < meeting.starts_at and m.cancelled_at is None]
    if not ends:
        return BEGINNING_OF_TIME
    previous_end = max(ends)
    has_time_for_break = meeting.starts_at - previous_end > REMINDER_MERGE_WINDOW
    return previous_end + BREAK_AFTER_MEETING if has_time_for_break else previous_end


def find_report_deadline(tx: Transaction, meeting: Meeting) -> datetime:
    """Returns when the reports for a meeting are due. Late ones are accepted until it begins."""
    return find_phases(tx, meeting)[Phase.PAPERS]


def build_deadline(tx: Transaction, meeting: Meeting, about: str = "") -> Deadline:
    """Returns the deadline for one kind of reminder about a meeting.

    For most kinds it is the meeting's start. Reports are due earlier, but are accepted until then. Reminders
    are held back until the meeting's preparation starts.
    """
    due_at = find_report_deadline(tx, meeting) if about in _REPORT_REMINDERS else meeting.starts_at
    return Deadline(
        meeting.id,
        runs_from=BEGINNING_OF_TIME,
        at=meeting.starts_at,
        due_before=meeting.starts_at - due_at,
        held_until=find_preparation_start(tx, meeting),
    )


def list_coming_meeting_starts(tx: Transaction) -> list[Deadline]:
    """Returns the starts of the coming meetings, as deadlines for reminders."""
    return [build_deadline(tx, meeting) for meeting in list_coming_meetings(tx)]


def find_current_meeting(tx: Transaction) -> Meeting | None:
    """Returns the meeting that is under way, from check-in until it is ended or well past its planned end."""
    nearest = (tx.meetings.current_or_next(), tx.meetings.current_or_last())
    return next((meeting for meeting in nearest if meeting and is_under_way(meeting, tx.now)), None)


def find_meeting_at(tx: Transaction, starts_at: datetime) -> Meeting | None:
    """Returns the coming meeting that starts exactly at this time; of several, the first one scheduled."""
    return next((m for m in list_coming_meetings(tx) if m.starts_at == starts_at), None)


def find_unmoved_meeting(tx: Transaction, meeting_id: int, starts_at: datetime) -> Meeting | None:
    """Returns the meeting if it is still to come, and still starts at this time."""
    meeting = next((m for m in list_coming_meetings(tx) if m.id == meeting_id), None)
    return meeting if meeting and meeting.starts_at == starts_at else None


def have_reminders_begun(tx: Transaction, meeting: Meeting, about: str) -> bool:
    """Whether reminders of one kind have begun for a meeting that is still to come.

    An example of a kind is "registration".
    """
    deadline = build_deadline(tx, meeting, about)
    rules = (rule for rule in tx.community.prompts if rule.about == about)
    times = (time.at for rule in rules for time in list_send_times(rule, deadline))
    return any(at <= tx.now < meeting.starts_at for at in times)


def is_next_meeting(tx: Transaction, starts_at: datetime) -> bool:
    """Whether the next meeting starts at this time. A meeting that is taking place counts as the next."""
    meeting = tx.meetings.current_or_next()
    return meeting is not None and meeting.starts_at == starts_at


def is_for_next_meeting(tx: Transaction, deadline: Deadline) -> bool:
    return is_next_meeting(tx, deadline.at)


def find_phases(tx: Transaction, meeting: Meeting) -> Mapping[Phase, datetime]:
    """Returns the due time of each phase.

    The groups' reports (`PAPERS`) are due at the meeting's start if it `has_no_time_for_papers`.
    """
    phases = schedule_phases(tx.community.phases, meeting, tx.phases.of_meeting(meeting.id))
    return {**phases, Phase.PAPERS: meeting.starts_at} if has_no_time_for_papers(tx, meeting) else phases


def has_no_time_for_papers(tx: Transaction, meeting: Meeting) -> bool:
    """Whether the usual deadline for reports comes too soon after the previous meeting, and no other is set.

    It is too soon unless the meeting's preparation starts at least `REMINDER_MERGE_WINDOW` before it.
    """
    usual_phases = schedule_phases(tx.community.phases, meeting, {})  # without the meeting's own deadlines
    is_too_close = usual_phases[Phase.PAPERS] - REMINDER_MERGE_WINDOW < find_preparation_start(tx, meeting)
    return is_too_close and Phase.PAPERS not in tx.phases.of_meeting(meeting.id)


def find_named_chair(tx: Transaction, meeting: Meeting) -> Member | None:
    """Returns the member who has the name of the meeting's chair, if there is exactly one.

    The name alone gives them no permissions.
    """
    candidates = tx.people.find_by_name(meeting.chair) if meeting.chair else ()
    matches = [member for member in candidates if fold_text(member.name) == fold_text(meeting.chair)]
    return matches[0] if len(matches) == 1 else None


def number_sessions(tx: Transaction, meeting: Meeting) -> list[tuple[int, Session]]:
    """Returns the meeting's sessions, each with its number, starting at 1."""
    return list(enumerate(tx.sessions.of_meeting(meeting.id), 1))


def find_session_number(tx: Transaction, session: Session) -> int:
    return [other.id for other in tx.sessions.of_meeting(session.meeting_id)].index(session.id) + 1


def find_rooms(tx: Transaction, meeting: Meeting) -> tuple[ParticipantZone, ...]:
    """Returns the time zones from which people take part.

    Each zone has its venues and its number of organisations.
    """
    organisations_per_zone: Counter[str] = Counter()
    for organisation_id in list_coming(tx.sign_ups.registrations(meeting.id)):
        organisations_per_zone.update({m.zone for m in tx.people.list_confirmed(organisation_id)})
    return list_participant_zones(meeting, tx.sites.of_meeting(meeting.id), organisations_per_zone)


def list_unregistered(tx: Transaction, meeting: Meeting) -> list[Organisation]:
    """Returns the organisations that have not answered whether they come."""
    answered = {r.organisation_id for r in tx.sign_ups.registrations(meeting.id)}
    return [o for o in tx.organisations.all_listed() if o.id not in answered]


def list_attendees(
    tx: Transaction, meeting: Meeting, organisation_id: int | None = None
) -> Mapping[int, Attendance]:
    """Maps the id of each member who is coming to how they attend: in the room or online.

    It covers all organisations, unless one is given.
    """
    answers = tx.sign_ups.answers(meeting.id, organisation_id)
    return {
        member_id: attendance for member_id, attendance in answers.items() if attendance is not Attendance.NO
    }


def find_own_answer(tx: Transaction, meeting: Meeting, member: Member) -> Attendance | None:
    """Returns the member's own answer to “Are you coming?”, or None if they have not answered."""
    if member.organisation_id is None:
        return None
    return tx.sign_ups.answers(meeting.id, member.organisation_id).get(member.id)


def is_signed_up(tx: Transaction, meeting: Meeting, organisation_id: int) -> bool:
    registration = tx.sign_ups.registration(meeting.id, organisation_id)
    return registration is not None and registration.attendance is not Attendance.NO


def is_unattended(tx: Transaction, registration: Registration) -> bool:
    """Whether an organisation is still signed up although nobody is coming for it.

    The person who signed it up must have declined since, and so must everybody else who has answered.
    """
    answers = tx.sign_ups.answers(registration.meeting_id, registration.organisation_id)
    is_coming = registration.attendance is not Attendance.NO
    has_registrant_answered = registration.member_id in answers
    have_all_declined = set(answers.values()) == {Attendance.NO}
    return is_coming and has_registrant_answered and have_all_declined


def list_unattended(tx: Transaction, meeting: Meeting) -> set[int]:
    """Returns the ids of the organisations that are signed up although none of their people is expected."""
    answers = tx.sign_ups.answers(meeting.id)
    declined = (
        registration
        for registration in tx.sign_ups.registrations(meeting.id)
        if answers.get(registration.member_id) is Attendance.NO
    )
    return {registration.organisation_id for registration in declined if is_unattended(tx, registration)}


def has_declined(tx: Transaction, meeting: Meeting, member: Member) -> bool:
    """Whether a member is not coming. If they have not answered, their organisation's answer counts."""
    if own_answer := find_own_answer(tx, meeting, member):
        return own_answer is Attendance.NO
    registration = tx.sign_ups.registration(meeting.id, member.organisation_id or 0)
    return registration is not None and registration.attendance is Attendance.NO


def list_unopened_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    return [vote for vote in tx.votes.of_meeting(meeting.id) if vote.state in UNOPENED_STATES]


def list_votes_held(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """Returns the votes of a meeting that have opened, except the consensus calls about minutes."""
    opened = (v for v in tx.votes.of_meeting(meeting.id) if v.state not in UNOPENED_STATES and v.opened_at)
    return [vote for vote in opened if tx.minutes.find_by_consensus_call(vote.id) is None]


def read_meeting(tx: Transaction, meeting_id: int) -> Meeting:
    """Returns a meeting that is known to exist."""
    return expect(tx.meetings.get(meeting_id))


def list_delegates(tx: Transaction, organisation_id: int, *ranks: Rank) -> list[int]:
    """Returns the ids of an organisation's people who have these ranks (delegate, alternate) in the plenary.

    A delegation for the plenary has no `group_id`.
    """
    delegations = tx.delegations.of_organisation(organisation_id)
    return [
        delegation.member_id
        for delegation in delegations
        if delegation.group_id is None and delegation.rank in ranks
    ]


def list_all_delegates(tx: Transaction) -> set[int]:
    """Returns the member ids of all organisations' delegates in the plenary, without the alternates."""
    organisations = tx.organisations.all_listed()
    # Prefetches what the next line would otherwise read one organisation at a time.
    tx.preload_people(organisations)
    return {
        member_id
        for organisation in organisations
        for member_id in list_delegates(tx, organisation.id, Rank.DELEGATE)
    }
