"""Queries about the groups' reports for a meeting, and the updates and activity that they cover.

Each working group writes one report per meeting, which is stored as a special kind of `Update`. It covers the
period since the previous meeting, and the ordinary updates of that period are attached to it. A
representative is a member who acts for their organisation in the group, and is asked for updates.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.domain.community import Deliverable
from bot.domain.groups.groups import ACTIVE_STATES, LEAD_ROLES, Group, GroupState, Role
from bot.domain.groups.mandates import classify_deliverables, find_version_at
from bot.domain.groups.memberships import Membership, find_represented_organisations
from bot.domain.groups.outputs import Output
from bot.domain.groups.reports import sort_by_need
from bot.domain.groups.updates import Update
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.votes.votes import COUNTED_STATES, Result, Vote
from bot.facts.groups import list_groups_owing_reports, list_postable_groups, list_reporting_groups
from bot.facts.meetings import find_coming_meeting
from bot.ports import Transaction
from bot.ports.viewed_store import in_common_view

MAX_VOTES_SEARCHED = 100
"""How many of a group's latest votes are searched for decisions."""
DECISIVE_RESULTS = (Result.PASSED, Result.DECIDED, Result.AGREED)


@in_common_view
def list_reports(tx: Transaction, meeting: Meeting) -> list[Update]:
    """Returns the reports for a meeting.

    Groups in trouble come first, and “Nothing to report” comes last. Otherwise the reports are sorted by
    group.

    A meeting from a release without reports has all its updates instead, so a group can have several.
    """
    positions = {group.id: position for position, group in enumerate(tx.groups.all())}
    reports = (report for report in tx.updates.list_reports(meeting.id) if report.withdrawn_at is None)
    return sort_by_need(sorted(reports, key=lambda report: positions[report.group_id]))


def list_groups_without_report(tx: Transaction, meeting: Meeting) -> list[Group]:
    owing_groups = (
        group for group in list_groups_owing_reports(tx) if group.state is not GroupState.PROPOSED
    )
    return [group for group in owing_groups if not tx.updates.find_report(group.id, meeting.id)]


def find_previous_meeting(tx: Transaction, meeting: Meeting) -> Meeting | None:
    earlier = [m for m in tx.meetings.all() if m.starts_at < meeting.starts_at and m.cancelled_at is None]
    return earlier[-1] if earlier else None


def find_period_start(tx: Transaction, group: Group, meeting: Meeting) -> datetime:
    """Returns the start of the period that a report covers: the previous meeting, or the group's founding."""
    previous = find_previous_meeting(tx, meeting)
    return previous.starts_at if previous else group.founded_at


@in_common_view
def list_attachable_updates(tx: Transaction, group: Group, meeting: Meeting) -> list[Update]:
    """Returns a group's updates from the previous meeting until this one begins, newest first.

    A private group has none to attach.
    """
    posted = tx.updates.list_between(group.id, find_period_start(tx, group, meeting), meeting.starts_at)
    return [update for update in posted if update.withdrawn_at is None]


def list_attached_updates(tx: Transaction, report: Update) -> list[Update]:
    """Returns the updates that are attached to a report now, newest first.

    These are all updates of its period, except those that its author has `left_out`.
    """
    meeting = find_reported_meeting(tx, report)
    if meeting is None or report.is_nothing_to_report:
        return []
    posted = list_attachable_updates(tx, tx.groups.get(report.group_id), meeting)
    return [update for update in posted if update.id not in report.left_out]


def find_reported_meeting(tx: Transaction, report: Update) -> Meeting | None:
    """Returns the meeting of a report, or None if the report is withdrawn or is only an update."""
    is_shown = report.is_report and report.withdrawn_at is None
    return tx.meetings.get(report.meeting_id) if is_shown and report.meeting_id else None


@dataclass(frozen=True, slots=True)
class GroupActivity:
    """What a group has done between two meetings."""

    since: datetime
    outputs: Sequence[Output]
    """The group's documents that got a new version."""
    decisions: Sequence[Vote]
    joined: int
    """How many organisations have joined."""
    taking_part: int
    """How many organisations are represented at the end of the period."""
    calls: int
    """How many of its calls somebody attended."""
    late: Sequence[Deliverable]
    """The deliverables of its mandate that are overdue."""


@in_common_view
def collect_group_activity(tx: Transaction, group: Group, meeting: Meeting) -> GroupActivity:
    """Returns a group's activity for its report. It no longer changes once the meeting has begun."""
    since = find_period_start(tx, group, meeting)
    until = min(tx.now, meeting.starts_at)
    represented_before = _list_represented(tx, group, since)
    represented_at_end = _list_represented(tx, group, until)
    outputs = reversed(tx.outputs.list_latest(group.id))
    return GroupActivity(
        since=since,
        outputs=[output for output in outputs if any(since <= v.at <= until for v in output.versions)],
        decisions=[vote for vote in _list_decisions(tx, group, since) if vote.ended_at <= until],
        joined=len(represented_at_end - represented_before),
        taking_part=len(represented_at_end),
        calls=tx.calls.count_attended(group.id, since, until),
        late=_list_overdue_deliverables(tx, group, until),
    )


def _list_represented(tx: Transaction, group: Group, at: datetime) -> set[int]:
    """Returns the ids of the organisations that had a representative in the group at that time."""
    current = tx.memberships.of_group(group.id)
    ended_since = tx.memberships.list_ended(group.id, since=at)  # includes those that ended exactly then
    return {
        membership.organisation_id
        for membership in (*current, *ended_since)
        if membership.role is Role.REPRESENTATIVE and membership.since <= at and membership.until != at
    }


def _list_decisions(tx: Transaction, group: Group, since: datetime) -> list[Vote]:
    votes = map(tx.votes.get, reversed(tx.archive.list_votes(group.id, since, MAX_VOTES_SEARCHED)))
    return [
        vote for vote in votes if vote and vote.state in COUNTED_STATES and vote.result in DECISIVE_RESULTS
    ]


def _list_overdue_deliverables(tx: Transaction, group: Group, at: datetime) -> Sequence[Deliverable]:
    mandate = find_version_at(tx.mandates.list_versions(group.id), at)
    if mandate is None:
        return ()
    # What was delivered later does not count yet.
    delivered = {number: done_at for number, done_at in mandate.delivered.items() if done_at <= at}
    return classify_deliverables(replace(mandate, delivered=delivered), at, tx.community.zone).overdue


def list_silent_representatives(tx: Transaction, group: Group, since: datetime) -> list[Membership]:
    """Returns the representatives whose organisation has not posted in the group since then, except leads."""
    memberships = tx.memberships.of_group(group.id)
    lead_ids = {membership.member_id for membership in memberships if membership.role in LEAD_ROLES}
    silent_organisation_ids = {
        o
        for o in find_represented_organisations(memberships)
        if not tx.updates.has_written(group.id, o, since)
    }
    return [
        membership
        for membership in memberships
        if membership.role is Role.REPRESENTATIVE
        and membership.organisation_id in silent_organisation_ids
        and membership.member_id not in lead_ids
    ]


def has_not_posted_since(tx: Transaction, group: Group, member: Member, since: datetime) -> bool:
    """Whether a member can post in a group, and has not done so since that time."""
    can_post = group in list_postable_groups(tx, member)
    # One microsecond earlier, to include an update that was posted exactly at `since`.
    posted = tx.updates.of_organisation(member.organisation_id or 0, since - datetime.resolution)
    return can_post and not any(
        (update.group_id, update.member_id) == (group.id, member.id) for update in posted
    )


def _is_silent_representative(tx: Transaction, group: Group, member: Member, since: datetime) -> bool:
    """Whether `list_silent_representatives` would include this member."""
    organisation_by_role = {
        m.role: m.organisation_id for m in tx.memberships.of_member(member.id) if m.group_id == group.id
    }
    organisation_id = organisation_by_role.get(Role.REPRESENTATIVE)
    return (
        organisation_id is not None
        and LEAD_ROLES.isdisjoint(organisation_by_role)
        and not tx.updates.has_written(group.id, organisation_id, since)
    )


def list_groups_collecting_updates(tx: Transaction, meeting: Meeting) -> list[Group]:
    """Returns the active groups that have not written their report yet, and so can still use updates."""
    return [group for group in list_groups_without_report(tx, meeting) if group.state in ACTIVE_STATES]


def list_groups_awaiting_update(tx: Transaction, member: Member, meeting: Meeting) -> list[Group]:
    """Returns the groups that still need an update from the member's organisation for their report."""
    groups = list_groups_collecting_updates(tx, meeting)
    return [g for g in groups if _is_silent_representative(tx, g, member, find_period_start(tx, g, meeting))]


def list_groups_awaiting_update_at(
    tx: Transaction, member: Member, meeting: Meeting, at: datetime
) -> list[Group]:
    """Returns the groups that needed an update from the member's organisation at an earlier time.

    Only groups that the member is still in are considered.
    """
    memberships = [membership for membership in tx.memberships.of_member(member.id) if membership.since <= at]
    represented_ids = {
        membership.group_id for membership in memberships if membership.role is Role.REPRESENTATIVE
    }
    led_ids = {membership.group_id for membership in memberships if membership.role in LEAD_ROLES}
    groups = [group for group in list_groups_owing_reports(tx) if group.id in represented_ids - led_ids]
    return [group for group in groups if _lacked_update(tx, group, member, meeting, at)]


def _lacked_update(tx: Transaction, group: Group, member: Member, meeting: Meeting, at: datetime) -> bool:
    """Whether, at that time, the group had neither a report nor an update from the member's organisation."""
    report = tx.updates.find_report(group.id, meeting.id)
    if report and report.posted_at < at:
        return False
    posted = tx.updates.of_organisation(member.organisation_id or 0, find_period_start(tx, group, meeting))
    return not any(update.group_id == group.id and update.posted_at < at for update in posted)


def accepts_reports(tx: Transaction, meeting_id: int | None) -> bool:
    """Whether reports can be written for this meeting, because it is the next one that has not begun."""
    meeting = find_coming_meeting(tx)
    return meeting is not None and meeting.id == meeting_id


def can_be_edited(tx: Transaction, author: Actor, update: Update) -> bool:
    """Whether the author can still edit an update.

    For an announcement or a report, they must still have the role that allows them to post it. A report's
    meeting must also still accept reports.
    """
    if update.is_announcement:
        return is_allowed(author, Action.RUN_GROUP, Target(group_id=update.group_id))
    if not update.is_report:
        return True
    return (
        is_allowed(author, Action.REPORT, Target(group_id=update.group_id))
        and accepts_reports(tx, update.meeting_id)
        and tx.groups.get(update.group_id) in list_reporting_groups(tx)
    )
