"""Questions about meetings: which are next, their sessions and agenda, and the state of their notes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group, Role
from bot.domain.groups.mandates import ends_at
from bot.domain.meetings.agenda import Item, ItemKind, ItemState, Source, SourceKind, is_under_way
from bot.domain.meetings.attendance import list_coming
from bot.domain.meetings.meetings import Attendance, Meeting, Phase, schedule_phases
from bot.domain.meetings.minutes import Minutes, MinutesState
from bot.domain.meetings.sessions import Room, Session, list_rooms
from bot.domain.people.delegations import read_unit_id
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.domain.profiles import Body, Secrecy
from bot.domain.prompts.prompts import EVER, Matter
from bot.domain.votes.history import StepKind, is_final
from bot.domain.votes.rolls import find_minutes_state, unit_of
from bot.domain.votes.votes import UNOPENED_STATES, Ballot, Result, Vote, VoteState
from bot.facts.groups import list_reporting_groups, list_vacant_roles
from bot.facts.reports import list_groups_without_report
from bot.ports import Transaction


def list_coming_meetings(tx: Transaction) -> list[Meeting]:
    """The meetings that have not begun, the next one first."""
    return [meeting for meeting in tx.meetings.upcoming() if meeting.starts_at > tx.now]


def list_meeting_matters(tx: Transaction) -> list[Matter]:
    """The same as things to remind people of."""
    return [Matter(meeting.id, EVER, meeting.starts_at) for meeting in list_coming_meetings(tx)]


def find_current_meeting(tx: Transaction) -> Meeting | None:
    around = (tx.meetings.next(), tx.meetings.last())
    return next((meeting for meeting in around if meeting and is_under_way(meeting, tx.now)), None)


def find_meeting_at(tx: Transaction, starts_at: datetime) -> Meeting | None:
    return next((m for m in list_coming_meetings(tx) if m.starts_at == starts_at), None)


def is_asked_for(tx: Transaction, meeting: Meeting, about: str) -> bool:
    """Whether reminders about something that a meeting needs have begun."""
    begins = [
        meeting.starts_at - max(r.before) for r in tx.community.prompts if r.about == about and r.before
    ]
    return bool(begins) and min(begins) <= tx.now < meeting.starts_at


def is_next_meeting(tx: Transaction, starts_at: datetime) -> bool:
    """Whether the next meeting begins at an instant. A meeting that takes place now counts as the next."""
    meeting = tx.meetings.next()
    return meeting is not None and meeting.starts_at == starts_at


def find_phases(tx: Transaction, meeting: Meeting) -> Mapping[Phase, datetime]:
    return schedule_phases(tx.community.phases, meeting, tx.phases.of_meeting(meeting.id))


def number_sessions(tx: Transaction, meeting: Meeting) -> list[tuple[int, Session]]:
    return list(enumerate(tx.sessions.of_meeting(meeting.id), 1))


def find_session_number(tx: Transaction, session: Session) -> int:
    return [other.id for other in tx.sessions.of_meeting(session.meeting_id)].index(session.id) + 1


def find_rooms(tx: Transaction, meeting: Meeting) -> tuple[Room, ...]:
    homes: Counter[str] = Counter()
    for organisation in list_coming(tx.sign_ups.registrations(meeting.id)):
        homes.update({m.zone for m in tx.people.list_confirmed(organisation)})
    return list_rooms(meeting, tx.sites.of_meeting(meeting.id), homes)


def list_unregistered(tx: Transaction, meeting: Meeting) -> list[Organisation]:
    answered = {r.organisation_id for r in tx.sign_ups.registrations(meeting.id)}
    return [o for o in tx.organisations.all() if o.id not in answered]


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


def has_declined(tx: Transaction, meeting: Meeting, member: Member) -> bool:
    """Whether a member does not come. If they have not answered, their organisation's answer counts."""
    if own := find_own_answer(tx, meeting, member):
        return own is Attendance.NO
    registration = tx.sign_ups.registration(meeting.id, member.organisation_id or 0)
    return registration is not None and registration.attendance is Attendance.NO


def list_agenda_items(tx: Transaction, meeting: Meeting) -> list[Item]:
    """The items on the agenda, in order. Dropped items and those whose source is gone are left out."""
    return [item for item in tx.agenda.of_meeting(meeting.id) if _is_on_agenda(tx, item, meeting)]


def _is_on_agenda(tx: Transaction, item: Item, meeting: Meeting) -> bool:
    if item.state is ItemState.DROPPED:
        return False
    if item.source is None:
        return True
    match item.source.kind:
        case SourceKind.ACTIONS:
            return bool(tx.actions.list_carried_over(meeting))
        case SourceKind.VOTE:
            vote = tx.votes.get(item.source.id)
            return vote is not None and vote.state is not VoteState.VOID
        case SourceKind.GROUP:
            group = tx.groups.get(item.source.id)
            return group.kind is GroupKind.ADVISORY or group.id in _list_presenting(tx, meeting.id)


def _list_presenting(tx: Transaction, meeting_id: int) -> set[int]:
    """The groups that have something to report. At meetings from before reports, any update was enough."""
    reports = (report for report in tx.updates.list_reports(meeting_id) if report.withdrawn_at is None)
    return {report.group_id for report in reports if report.text or not report.is_report}


def list_unopened_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    return [vote for vote in tx.votes.of_meeting(meeting.id) if vote.state in UNOPENED_STATES]


def list_votes_held(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """The votes for the note of a meeting: all that have opened, except those about the note itself."""
    opened = (v for v in tx.votes.of_meeting(meeting.id) if v.state not in UNOPENED_STATES and v.opened_at)
    return [vote for vote in opened if tx.minutes.find_by_call(vote.id) is None]


def list_ballots_in_hall(tx: Transaction, meeting: Meeting) -> Iterator[tuple[Session, Ballot]]:
    """The ballots that organisations cast during a session. Secret votes do not say who took part."""
    sessions = tx.sessions.of_meeting(meeting.id)
    held = (vote for vote in list_votes_held(tx, meeting) if vote.rule.secrecy is Secrecy.OPEN)
    for ballot in (ballot for vote in held for ballot in tx.ballots.current_ballots(vote.id)):
        session = next((session for session in sessions if session.admits(ballot.cast_at)), None)
        if session and ballot.unit.startswith("o") and not ballot.is_recorded:
            yield session, ballot


def list_voters_in_hall(tx: Transaction, meeting: Meeting) -> frozenset[int]:
    return frozenset(read_unit_id(ballot.unit) for _, ballot in list_ballots_in_hall(tx, meeting))


def read_meeting(tx: Transaction, meeting_id: int) -> Meeting:
    """A meeting that is known to exist."""
    return expect(tx.meetings.get(meeting_id))


def find_current_minutes_state(tx: Transaction, minutes: Minutes) -> MinutesState:
    """The state of a note, by the result of its last consensus call."""
    return find_minutes_state(minutes, map(_find_final_result, list_minutes_calls(tx, minutes)))


def list_minutes_calls(tx: Transaction, minutes: Minutes) -> list[Vote]:
    """The last consensus call about a note, followed by the motion made from it and its repetitions."""
    calls: list[Vote] = []
    number = minutes.calls[-1] if minutes.calls else None
    while number is not None:
        vote = expect(tx.votes.get(number))
        calls.append(vote)
        number = tx.vote_history.rerun_as(number)
    return calls


def _find_final_result(vote: Vote) -> Result | None:
    """The final result of a vote; None while it can change."""
    return (vote.result or Result.VOID) if is_final(vote) else None


def suggest_items(tx: Transaction, meeting_id: int) -> None:
    """Adds an item for each source to the agenda, until the agenda closes. It can run again without harm.

    Sources are open actions of earlier meetings, the advisory group, groups with a report for the meeting,
    and motions of the global meeting.
    """
    if tx.agenda.get_freeze(meeting_id) is not None:
        return
    tx.agenda.suggest(meeting_id, Source(SourceKind.ACTIONS), ItemKind.DISCUSSION)
    posted = _list_presenting(tx, meeting_id)
    for group in tx.groups.all():
        if group.kind is GroupKind.ADVISORY or group.id in posted:
            tx.agenda.suggest(meeting_id, Source(SourceKind.GROUP, group.id), ItemKind.INFORMATION, group.id)
    for vote in tx.votes.of_meeting(meeting_id):
        if vote.state is not VoteState.DRAFT or tx.elections.of_vote(vote.id) is not None:
            put_on_agenda(tx, vote)


def put_on_agenda(tx: Transaction, vote: Vote) -> None:
    """Puts a motion of the global meeting on its agenda. Only its mover sees a draft before that."""
    is_motion = vote.rule.body == Body.PLENARY and tx.minutes.find_by_call(vote.id) is None
    if vote.meeting_id is not None and is_motion:
        source = Source(SourceKind.VOTE, vote.id)
        tx.agenda.suggest(vote.meeting_id, source, ItemKind.DECISION, vote.group_id, vote.mover_id)


def was_on_agenda(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote is or was on the agenda of its meeting, so that others have seen it."""
    items = tx.agenda.of_meeting(vote.meeting_id) if vote.meeting_id is not None else ()
    return any(item.source == Source(SourceKind.VOTE, vote.id) for item in items)


def waits_for_meeting(tx: Transaction, draft: Vote, meeting: Meeting) -> bool:
    """Whether it is too early to open a motion, because it would begin at once and not with its meeting."""
    return draft.opens_at is None and tx.now < meeting.starts_at and tx.elections.of_vote(draft.id) is None


def was_discarded_unseen(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote was discarded while it was a draft that only its mover had seen."""
    if vote.state is not VoteState.VOID or vote.opened_at is not None or was_on_agenda(tx, vote):
        return False
    steps = {step.kind for step in tx.vote_history.steps(vote.id)}
    return StepKind.SCHEDULED not in steps and tx.elections.of_vote(vote.id) is None


@dataclass(frozen=True, slots=True)
class Missing:
    registrations: Sequence[Organisation]
    organisations: int
    updates: Sequence[Group]
    delegates: Sequence[Organisation]
    """voting units without a delegate"""
    units: int
    roles: Mapping[Group, Sequence[Role]]
    items: Sequence[Item]
    """proposed, and neither accepted nor dropped"""
    motions: Sequence[Vote]
    """drafted, and not opened yet"""
    mandates: Sequence[Group]
    """groups whose mandate ends before the meeting"""


def find_missing(tx: Transaction, meeting: Meeting) -> Missing:
    groups, organisations = list_reporting_groups(tx), tx.organisations.by_id()
    units = {unit_of(o.id, organisations) for o in organisations.values() if o.votes}
    mandates, represented = tx.mandates.all_current(), tx.delegations.list_represented()
    return Missing(
        registrations=list_unregistered(tx, meeting),
        organisations=len(organisations),
        updates=list_groups_without_report(tx, meeting),
        delegates=[unit for unit in units if unit.id not in represented],
        units=len(units),
        roles={group: vacant for group in groups if (vacant := list_vacant_roles(tx, group))},
        items=[item for item in list_agenda_items(tx, meeting) if item.state is ItemState.PROPOSED],
        motions=[
            vote
            for vote in tx.votes.of_meeting(meeting.id)
            if vote.state is VoteState.DRAFT and was_on_agenda(tx, vote)
        ],
        mandates=[
            group
            for group in groups
            if group.id in mandates
            and mandates[group.id].since
            < ends_at(mandates[group.id].charter, tx.community.zone)
            <= meeting.starts_at
        ],
    )
