"""Queries about groups: who belongs to them, who leads them, and the state of their mandates.

A `Membership` is one role of one member in a group. Leads and co-leads are `LEAD_ROLES`, and together with
the focal point they are the officers, `OFFICE_ROLES`. A representative is an ordinary member, who represents
their organisation. A seat, as on a board, has a holder and may have an alternate (`stand_in_id`). The
plenary, or "global meeting", is the group of all members, which nobody has to join.

A group's mandate has versions. The content of each is its `charter`, with the objectives and the end date. A
mandate is "loaded" when it is imported from the community file.
"""

from collections.abc import Container, Mapping
from dataclasses import replace
from datetime import datetime

from bot.domain.community import GroupKind, Objective
from bot.domain.groups.groups import (
    ACTIVE_STATES,
    ENDED_STATES,
    FINAL_GROUP_STATES,
    LEAD_ROLES,
    OFFICE_ROLES,
    Group,
    Role,
)
from bot.domain.groups.lifecycle import MAX_IDLE_TIME, GroupLife
from bot.domain.groups.mandates import find_mandate_end, find_version_at, was_expired_on_load
from bot.domain.groups.memberships import (
    UNREPRESENTED_GRACE_PERIOD,
    Membership,
    find_last_representatives,
    find_vacant_roles,
)
from bot.domain.meetings.attendance import list_present
from bot.domain.people.delegations import find_voters, organisation_unit
from bot.domain.people.people import Member
from bot.domain.votes.quick_polls import QuickPoll
from bot.domain.votes.rolls import find_top_organisation
from bot.facts.organisations import has_organisations
from bot.facts.prompts import list_secretary_ids
from bot.facts.usage import uses_focal_points
from bot.ports import Transaction


def list_postable_groups(tx: Transaction, member: Member) -> list[Group]:
    """Returns the groups in which a member can post an update."""
    own_group_ids = tx.memberships.list_group_ids(member.id)
    groups = (
        group
        for group in tx.groups.all()
        if group.id in own_group_ids and group.state not in FINAL_GROUP_STATES
    )
    return [group for group in groups if group.kind is not GroupKind.PLENARY]


def list_reporting_groups(tx: Transaction) -> list[Group]:
    """Returns the groups that write a report for every meeting. A proposed group may, but need not."""
    return [g for g in tx.groups.all() if g.kind is GroupKind.WORKING and g.state not in ENDED_STATES]


def list_groups_owing_reports(tx: Transaction) -> list[Group]:
    """Returns the groups that are asked for their reports. A private group may send one, but owes none."""
    return [group for group in list_reporting_groups(tx) if not group.is_private]


def list_vacant_roles(tx: Transaction, group: Group) -> list[Role]:
    """Returns which of lead and focal point a group lacks.

    The focal point counts only if the community uses them.
    """
    vacant = find_vacant_roles(group, tx.memberships.list_officers(group.id))
    return [role for role in vacant if role is not Role.FOCAL_POINT or uses_focal_points(tx)]


def list_held_roles(tx: Transaction, group_id: int, member_id: int) -> list[Role]:
    return [
        membership.role
        for membership in tx.memberships.of_member(member_id)
        if membership.group_id == group_id
    ]


def list_acting_roles(tx: Transaction, group: Group, member: Member) -> frozenset[str]:
    """Returns the roles in which a member acts for a group: lead, co-lead, focal point or secretary."""
    roles = {role.value for role in list_held_roles(tx, group.id, member.id)}
    return frozenset((roles & OFFICE_ROLES) | (member.community_roles & {"secretary"}))


def list_groups_of(tx: Transaction, member: Member) -> list[Group]:
    """Returns the groups in which a member has a role or a seat.

    Everybody with an organisation also belongs to the plenary.
    """
    own_group_ids = tx.memberships.list_group_ids(member.id)
    own_group_ids |= {seat.group_id for seat in tx.seats.of_member(member.id)}
    is_in_plenary = member.organisation_id is not None
    return [
        g for g in tx.groups.all() if g.id in own_group_ids or (is_in_plenary and g.kind is GroupKind.PLENARY)
    ]


def is_in_poll(tx: Transaction, poll: QuickPoll, member: Member) -> bool:
    """Whether the member created a poll, or belongs to the group that it asks."""
    return poll.asker_id == member.id or poll.group_id in {group.id for group in list_groups_of(tx, member)}


def list_polled_ids(tx: Transaction, group: Group) -> set[int]:
    """Returns the ids of everybody whom a poll to this group asks. It is the inverse of `list_groups_of`."""
    if group.kind is GroupKind.PLENARY:
        everybody = tx.people.list_by_ids(tx.people.list_ids_in_community())
        return {member.id for member in everybody if member.organisation_id is not None}
    return list_member_ids(tx, group.id) | tx.seats.list_people(group.id)


def list_last_representatives(tx: Transaction, group: Group) -> tuple[Membership, ...]:
    """Returns one ended membership for each organisation that has recently lost its last representative here.

    Such an organisation stays in the group for some weeks. Organisations that are not members of the
    community (`unlisted`) are left out.
    """
    if not has_organisations(tx):
        return ()
    recently_ended = tx.memberships.list_ended(group.id, tx.now - UNREPRESENTED_GRACE_PERIOD)
    last = find_last_representatives([*tx.memberships.of_group(group.id), *recently_ended], tx.now)
    return tuple(
        membership for membership in last if not tx.organisations.get(membership.organisation_id).unlisted
    )


def list_ended_memberships(tx: Transaction, member: Member, at: datetime) -> list[Membership]:
    """Returns the memberships that a member lost by leaving their organisation at the time `at`."""
    ended = (m for group in tx.groups.all() for m in tx.memberships.list_ended(group.id, at))
    return [m for m in ended if m.member_id == member.id and m.until == at]


def list_groups_of_organisations(tx: Transaction, organisation_ids: Container[int]) -> list[Group]:
    """Returns the groups that one of these organisations is in.

    A group counts even if the organisation has no representative there now.
    """
    return [
        group
        for group in tx.groups.all()
        if any(
            m.organisation_id in organisation_ids and m.role is Role.REPRESENTATIVE
            for m in (*tx.memberships.of_group(group.id), *list_last_representatives(tx, group))
        )
    ]


def list_people_in_charge(tx: Transaction, group: Group) -> list[Member]:
    """Returns the people to ask about a group: its leads and focal point, then the secretaries."""
    officer_ids = [m.member_id for m in tx.memberships.of_group(group.id) if m.role in OFFICE_ROLES]
    secretary_ids = list_secretary_ids(tx)
    return [tx.people.member(member_id) for member_id in dict.fromkeys([*officer_ids, *secretary_ids])]


def list_lead_ids(tx: Transaction, group_id: int) -> set[int]:
    """Returns the member ids of the leads and co-leads. The chair of a private body acts as its lead."""
    lead_ids = {m.member_id for m in tx.memberships.list_officers(group_id) if m.role in LEAD_ROLES}
    return lead_ids.union(_list_acting_chair_ids(tx, group_id))


def _list_acting_chair_ids(tx: Transaction, group_id: int) -> list[int]:
    return tx.seats.list_chair_ids(group_id) if tx.groups.get(group_id).is_private else []


def list_focal_point_ids(tx: Transaction, group_id: int) -> set[int]:
    return {
        officer.member_id
        for officer in tx.memberships.list_officers(group_id)
        if officer.role is Role.FOCAL_POINT
    }


def list_representative_ids(tx: Transaction, group_id: int, organisation_id: int) -> set[int]:
    return {
        membership.member_id for membership in tx.memberships.list_representatives(group_id, organisation_id)
    }


def list_group_voters(tx: Transaction, group_id: int, organisation_id: int) -> list[Member]:
    """Returns the people who vote for an organisation in a group, the delegate first.

    Related organisations share the voters of the topmost one. The group's observers and guests cannot vote.
    """
    if tx.groups.get(group_id).is_private:
        return [tx.people.member(v.member_id) for v in tx.voters.of_private_group(group_id, organisation_id)]
    top = find_top_organisation(organisation_id, tx.organisations.of_unit(organisation_id))
    voters = find_voters(
        organisation_unit(top.id),
        group_id,
        delegations=tx.delegations.of_organisation(top.id),
        barred=tx.memberships.list_ids_without_vote(group_id),
    )
    return [tx.people.member(voter.member_id) for voter in voters]


def list_member_ids(tx: Transaction, group_id: int) -> set[int]:
    """Returns the ids of everybody in a group, in any role. In a private body, a seat counts too."""
    member_ids = {membership.member_id for membership in tx.memberships.of_group(group_id)}
    return member_ids | tx.seats.list_people(group_id) if tx.groups.get(group_id).is_private else member_ids


def find_lead(tx: Transaction, group: Group) -> Member | None:
    """Returns the lead of a group, otherwise a co-lead or the chair who acts as lead, otherwise None."""
    member_ids_by_role = {
        m.role: m.member_id for m in tx.memberships.list_officers(group.id) if m.role in LEAD_ROLES
    }
    lead_id = member_ids_by_role.get(Role.LEAD) or member_ids_by_role.get(Role.COLEAD)
    lead_id = lead_id or next(iter(_list_acting_chair_ids(tx, group.id)), None)
    return tx.people.member(lead_id) if lead_id else None


def find_objectives(tx: Transaction, group: Group, at: datetime) -> Mapping[int, Objective]:
    """Returns the objectives of the mandate that was in force at that time, by number.

    Empty without a mandate.
    """
    mandate = find_version_at(tx.mandates.list_versions(group.id), at)
    return {objective.number: objective for objective in mandate.charter.objectives} if mandate else {}


def read_mandate_lifecycle(tx: Transaction, group: Group) -> GroupLife:
    """Returns a group's lifecycle data without its last activity and the time when its last lead left.

    Those two are slow to find in a large group.
    """
    mandate = tx.mandates.get_current(group.id)
    zone = tx.community.zone
    mandate_ends_at = None
    # Nobody could renew a mandate that had ended before it was loaded, so its end has no consequences.
    if mandate and not was_expired_on_load(mandate, zone):
        mandate_ends_at = find_mandate_end(mandate.charter, zone)
    steps = tx.groups.list_steps(group.id)
    return GroupLife(group, steps, mandate_ends_at, acted_at=None, last_lead_left_at=None, mandate=mandate)


def list_outdated_groups(tx: Transaction) -> list[Group]:
    """Returns the active groups whose mandates had already ended when they were loaded."""
    ended = (
        mandate
        for mandate in tx.mandates.map_current().values()
        if was_expired_on_load(mandate, tx.community.zone)
    )
    groups = (tx.groups.get(mandate.group_id) for mandate in ended)
    return [group for group in groups if group.state in ACTIVE_STATES]


def read_group_lifecycle(tx: Transaction, group: Group) -> GroupLife:
    """Returns the data that decides whether a group is due for review or should become dormant."""
    activity_times = [
        at
        for at in (tx.groups.find_last_activity(group.id), *_list_attendance_times(tx, group))
        if at is not None
    ]
    life = read_mandate_lifecycle(tx, group)
    return replace(
        life, acted_at=max(activity_times, default=None), last_lead_left_at=_find_end_of_lead(tx, group)
    )


def _list_attendance_times(tx: Transaction, group: Group) -> list[datetime]:
    """Returns the end times of the recent meetings that an organisation of the group attended."""
    organisation_ids = {m.organisation_id for m in tx.memberships.of_group(group.id)}
    meetings = tx.meetings.list_ended(tx.now - 2 * MAX_IDLE_TIME)
    return [m.ends_at for m in meetings if organisation_ids & list_present(tx.attendance.of_meeting(m.id))]


def _find_end_of_lead(tx: Transaction, group: Group) -> datetime | None:
    """Returns when the group's last lead left, or None if it has a lead or has never had one."""
    if list_lead_ids(tx, group.id):
        return None
    ended = (m.until for m in tx.memberships.list_ended(group.id, group.founded_at) if m.role in LEAD_ROLES)
    return max((at for at in ended if at is not None), default=None)
