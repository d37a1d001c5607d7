"""Questions about reports: those of a meeting, who still owes one, and what a group has done."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.community import Deliverable
from bot.domain.groups.groups import ACTIVE_STATES, LEAD_ROLES, Group, Role
from bot.domain.groups.mandates import classify_deliverables, find_version_at
from bot.domain.groups.memberships import Membership, find_represented_organisations
from bot.domain.groups.outputs import Output
from bot.domain.groups.reports import sort_by_need
from bot.domain.groups.updates import Update
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.votes.votes import COUNTED_STATES, Result, Vote
from bot.facts.groups import list_postable_groups, list_reporting_groups
from bot.facts.meetings import list_coming_meetings
from bot.ports import Transaction

MOST_VOTES = 100
"""How many of a group's latest votes are searched for decisions."""
DECISIVE = (Result.PASSED, Result.DECIDED, Result.AGREED)


def list_reports(tx: Transaction, meeting: Meeting) -> list[Update]:
    """The reports for a meeting: groups in trouble first, “nothing to report” last, otherwise by group.

    A meeting from before there were reports has all its updates instead, so a group can have several.
    """
    places = {group.id: place for place, group in enumerate(tx.groups.all())}
    reports = (report for report in tx.updates.list_reports(meeting.id) if report.withdrawn_at is None)
    return sort_by_need(sorted(reports, key=lambda report: places[report.group_id]))


def list_groups_without_report(tx: Transaction, meeting: Meeting) -> list[Group]:
    return [group for group in list_reporting_groups(tx) if not tx.updates.find_report(group.id, meeting.id)]


def find_previous_meeting(tx: Transaction, meeting: Meeting) -> Meeting | None:
    earlier = [m for m in tx.meetings.all() if m.starts_at < meeting.starts_at and m.dropped_at is None]
    return earlier[-1] if earlier else None


def find_period_start(tx: Transaction, group: Group, meeting: Meeting) -> datetime:
    """When the time begins that a report covers: with the previous meeting, or with the group."""
    previous = find_previous_meeting(tx, meeting)
    return previous.starts_at if previous else group.founded_at


def list_attachable(tx: Transaction, group: Group, meeting: Meeting) -> list[Update]:
    """A group's updates from the previous meeting until this one begins, newest first."""
    posted = tx.updates.list_between(group.id, find_period_start(tx, group, meeting), meeting.starts_at)
    return [update for update in posted if update.withdrawn_at is None]


def list_attached(tx: Transaction, report: Update) -> list[Update]:
    """The updates that belong to a report now, newest first."""
    meeting = find_reported_meeting(tx, report)
    if meeting is None or report.is_nothing_to_report:
        return []
    posted = list_attachable(tx, tx.groups.get(report.group_id), meeting)
    return [update for update in posted if update.id not in report.left_out]


def find_reported_meeting(tx: Transaction, report: Update) -> Meeting | None:
    """The meeting of a report. Returns None if the report is withdrawn, or is only an update."""
    is_shown = report.is_report and report.withdrawn_at is None
    return tx.meetings.get(report.meeting_id) if is_shown and report.meeting_id else None


@dataclass(frozen=True, slots=True)
class GroupFacts:
    """What a group has done between two meetings."""

    since: datetime
    outputs: Sequence[Output]
    decisions: Sequence[Vote]
    joined: int
    """how many organisations have joined"""
    taking_part: int
    calls: int
    late: Sequence[Deliverable]


def collect_facts(tx: Transaction, group: Group, meeting: Meeting) -> GroupFacts:
    """The facts for a group's report. They no longer change once the meeting has begun."""
    since, until = find_period_start(tx, group, meeting), min(tx.now, meeting.starts_at)
    before, present = (_list_represented(tx, group, at) for at in (since, until))
    outputs = reversed(tx.outputs.list_latest(group.id))
    return GroupFacts(
        since=since,
        outputs=[output for output in outputs if any(since <= v.at <= until for v in output.versions)],
        decisions=[vote for vote in _list_decisions(tx, group, since) if vote.ended_at <= until],
        joined=len(present - before),
        taking_part=len(present),
        calls=tx.calls.count_attended(group.id, since, until),
        late=_list_late(tx, group, until),
    )


def _list_represented(tx: Transaction, group: Group, at: datetime) -> set[int]:
    return {
        held.organisation_id
        for held in (*tx.memberships.of_group(group.id), *tx.memberships.list_ended(group.id, at))
        if held.role is Role.REPRESENTATIVE and held.since <= at and held.until != at
    }


def _list_decisions(tx: Transaction, group: Group, since: datetime) -> list[Vote]:
    votes = map(tx.votes.get, reversed(tx.archive.list_votes(group.id, since, MOST_VOTES)))
    return [vote for vote in votes if vote and vote.state in COUNTED_STATES and vote.result in DECISIVE]


def _list_late(tx: Transaction, group: Group, at: datetime) -> Sequence[Deliverable]:
    mandate = find_version_at(tx.mandates.list_versions(group.id), at)
    if mandate is None:
        return ()
    delivered = {number: done_at for number, done_at in mandate.delivered.items() if done_at <= at}
    return classify_deliverables(replace(mandate, delivered=delivered), at, tx.community.zone).overdue


def list_silent(tx: Transaction, group: Group, since: datetime) -> list[Membership]:
    """The representatives whose organisation has not written since an instant, without those who lead."""
    held = tx.memberships.of_group(group.id)
    leads = {membership.member_id for membership in held if membership.role in LEAD_ROLES}
    silent = {
        o for o in find_represented_organisations(held) if not tx.updates.has_written(group.id, o, since)
    }
    return [
        membership
        for membership in held
        if membership.role is Role.REPRESENTATIVE
        and membership.organisation_id in silent
        and membership.member_id not in leads
    ]


def is_silent(tx: Transaction, group: Group, member: Member, since: datetime) -> bool:
    """Whether somebody can post in a group and has not written there since an instant."""
    can_post = group in list_postable_groups(tx, member)
    posted = tx.updates.of_organisation(member.organisation_id or 0, since - datetime.resolution)
    return can_post and not any((one.group_id, one.member_id) == (group.id, member.id) for one in posted)


def _speaks_for_silent(tx: Transaction, group: Group, member: Member, since: datetime) -> bool:
    """Whether `list_silent` has a member."""
    held = {m.role: m.organisation_id for m in tx.memberships.of_member(member.id) if m.group_id == group.id}
    home = held.get(Role.REPRESENTATIVE)
    return (
        home is not None and LEAD_ROLES.isdisjoint(held) and not tx.updates.has_written(group.id, home, since)
    )


def list_collecting_groups(tx: Transaction, meeting: Meeting) -> list[Group]:
    """The active groups whose report can still use news."""
    return [group for group in list_groups_without_report(tx, meeting) if group.state in ACTIVE_STATES]


def list_groups_without_news(tx: Transaction, member: Member, meeting: Meeting) -> list[Group]:
    """The groups whose report lacks news from a member's organisation."""
    groups = list_collecting_groups(tx, meeting)
    return [g for g in groups if _speaks_for_silent(tx, g, member, find_period_start(tx, g, meeting))]


def list_groups_without_news_at(
    tx: Transaction, member: Member, meeting: Meeting, at: datetime
) -> list[Group]:
    """The same as it was at an earlier time, among the groups that the member is still in."""
    held = [one for one in tx.memberships.of_member(member.id) if one.since <= at]
    represented = {one.group_id for one in held if one.role is Role.REPRESENTATIVE}
    led = {one.group_id for one in held if one.role in LEAD_ROLES}
    own = [group for group in list_reporting_groups(tx) if group.id in represented - led]
    return [group for group in own if _lacked_news(tx, group, member, meeting, at)]


def _lacked_news(tx: Transaction, group: Group, member: Member, meeting: Meeting, at: datetime) -> bool:
    report = tx.updates.find_report(group.id, meeting.id)
    if report and report.posted_at < at:
        return False
    posted = tx.updates.of_organisation(member.organisation_id or 0, find_period_start(tx, group, meeting))
    return not any(update.group_id == group.id and update.posted_at < at for update in posted)


def takes_reports(tx: Transaction, meeting_id: int | None) -> bool:
    """Whether this is the next meeting that has not begun."""
    return any(meeting.id == meeting_id for meeting in list_coming_meetings(tx)[:1])


def can_be_edited(tx: Transaction, author: Actor, update: Update) -> bool:
    """Whether its author can still change an update.

    An announcement needs the office. So does a report, which also needs a meeting to come.
    """
    if update.is_announcement:
        return is_allowed(author, Action.RUN_GROUP, Target(group_id=update.group_id))
    return not update.is_report or (
        is_allowed(author, Action.REPORT, Target(group_id=update.group_id))
        and takes_reports(tx, update.meeting_id)
        and tx.groups.get(update.group_id) in list_reporting_groups(tx)
    )
