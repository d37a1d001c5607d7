"""Questions about groups: their state, their people, and which owe a report."""

from __future__ import annotations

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
    """The groups in which a member can post an update."""
    own = tx.memberships.list_group_ids(member.id)
    groups = (group for group in tx.groups.all() if group.id in own and group.state not in FINAL_GROUP_STATES)
    return [group for group in groups if group.kind is not GroupKind.PLENARY]


def list_reporting_groups(tx: Transaction) -> list[Group]:
    """The groups that have to write an update for every meeting."""
    return [g for g in tx.groups.all() if g.kind is GroupKind.WORKING and g.state not in ENDED_STATES]


def list_vacant_roles(tx: Transaction, group: Group) -> list[Role]:
    """The vacant roles of a group."""
    vacant = find_vacant_roles(group, tx.memberships.list_officers(group.id))
    return [role for role in vacant if role is not Role.FOCAL_POINT or uses_focal_points(tx)]


def list_held_roles(tx: Transaction, group_id: int, member_id: int) -> list[Role]:
    return [held.role for held in tx.memberships.of_member(member_id) if held.group_id == group_id]


def list_roles(tx: Transaction, group: Group, member: Member) -> frozenset[str]:
    """The roles in which a member acts for a group, including that of a secretary."""
    held = {role.value for role in list_held_roles(tx, group.id, member.id)}
    return frozenset((held & OFFICE_ROLES) | (member.community_roles & {"secretary"}))


def list_groups_of(tx: Transaction, member: Member) -> list[Group]:
    """The groups to which somebody belongs. Everybody with an organisation belongs to the global meeting."""
    own = tx.memberships.list_group_ids(member.id)
    own |= {seat.group_id for seat in tx.seats.of_member(member.id)}
    everywhere = member.organisation_id is not None
    return [g for g in tx.groups.all() if g.id in own or (everywhere and g.kind is GroupKind.PLENARY)]


def is_in_poll(tx: Transaction, poll: QuickPoll, member: Member) -> bool:
    """Whether somebody has asked a poll, or belongs to the group that it asks."""
    return poll.asker_id == member.id or poll.group_id in {group.id for group in list_groups_of(tx, member)}


def list_polled_ids(tx: Transaction, group: Group) -> set[int]:
    """Everybody whom a poll to a group asks. These are the people for whom `list_groups_of` has it."""
    if group.kind is GroupKind.PLENARY:
        everybody = tx.people.list_by_ids(tx.people.list_ids_in_community())
        return {member.id for member in everybody if member.organisation_id is not None}
    seats = (seat for seat in tx.seats.all() if seat.group_id == group.id)
    holders = {one for seat in seats for one in (seat.holder_id, seat.stand_in_id) if one is not None}
    return list_member_ids(tx, group.id) | holders


def list_last_representatives(tx: Transaction, group: Group) -> tuple[Membership, ...]:
    """The last representative of each listed organisation that has none at the moment."""
    if not has_organisations(tx):
        return ()
    recently = tx.memberships.list_ended(group.id, tx.now - UNREPRESENTED_GRACE_PERIOD)
    last = find_last_representatives([*tx.memberships.of_group(group.id), *recently], tx.now)
    return tuple(
        membership for membership in last if not tx.organisations.get(membership.organisation_id).unlisted
    )


def list_ended_memberships(tx: Transaction, member: Member, at: datetime) -> list[Membership]:
    """The memberships that ended at an instant, when somebody left their organisation."""
    ended = (m for group in tx.groups.all() for m in tx.memberships.list_ended(group.id, at))
    return [m for m in ended if m.member_id == member.id and m.until == at]


def list_groups_with(tx: Transaction, organisations: Container[int]) -> list[Group]:
    """The groups with one of these organisations, also if it has no representative there now."""
    return [
        group
        for group in tx.groups.all()
        if any(
            m.organisation_id in organisations and m.role is Role.REPRESENTATIVE
            for m in (*tx.memberships.of_group(group.id), *list_last_representatives(tx, group))
        )
    ]


def list_people_in_charge(tx: Transaction, group: Group) -> list[Member]:
    """The people to ask about a group: its leads and focal point, then the secretariat."""
    named = [m.member_id for m in tx.memberships.of_group(group.id) if m.role in OFFICE_ROLES]
    secretaries = list_secretary_ids(tx)
    return [tx.people.member(member) for member in dict.fromkeys([*named, *secretaries])]


def list_lead_ids(tx: Transaction, group_id: int) -> set[int]:
    """The lead and the co-leads."""
    return {
        officer.member_id for officer in tx.memberships.list_officers(group_id) if officer.role in LEAD_ROLES
    }


def list_focal_point_ids(tx: Transaction, group_id: int) -> set[int]:
    return {
        held.member_id for held in tx.memberships.list_officers(group_id) if held.role is Role.FOCAL_POINT
    }


def list_representative_ids(tx: Transaction, group_id: int, organisation_id: int) -> set[int]:
    return {held.member_id for held in tx.memberships.list_representatives(group_id, organisation_id)}


def list_group_voters(tx: Transaction, group_id: int, organisation_id: int) -> list[Member]:
    """Who votes for an organisation in a group, the delegate first."""
    top = find_top_organisation(organisation_id, tx.organisations.of_unit(organisation_id))
    voters = find_voters(
        organisation_unit(top.id),
        group_id,
        delegations=tx.delegations.of_organisation(top.id),
        barred=tx.memberships.list_ids_without_vote(group_id),
    )
    return [tx.people.member(voter.member_id) for voter in voters]


def list_member_ids(tx: Transaction, group_id: int) -> set[int]:
    """Everybody in a group, in any role."""
    return {held.member_id for held in tx.memberships.of_group(group_id)}


def find_lead(tx: Transaction, group: Group) -> Member | None:
    """The lead of a group, or else a co-lead."""
    held = {m.role: m.member_id for m in tx.memberships.list_officers(group.id) if m.role in LEAD_ROLES}
    lead_id = held.get(Role.LEAD) or held.get(Role.COLEAD)
    return tx.people.member(lead_id) if lead_id else None


def find_objectives(tx: Transaction, group: Group, at: datetime) -> Mapping[int, Objective]:
    """The objectives of the mandate in force at an instant, by number. Empty without a mandate."""
    mandate = find_version_at(tx.mandates.list_versions(group.id), at)
    return {objective.number: objective for objective in mandate.charter.objectives} if mandate else {}


def find_mandate_life(tx: Transaction, group: Group) -> GroupLife:
    """The life of a group without its activity and its lead, which take long to find in a large one."""
    mandate = tx.mandates.get_current(group.id)
    zone = tx.community.zone
    over_at = (
        find_mandate_end(mandate.charter, zone)
        if mandate and not was_expired_on_load(mandate, zone)
        else None
    )
    return GroupLife(group, tx.groups.list_steps(group.id), over_at, None, None, mandate)


def list_outdated_groups(tx: Transaction) -> list[Group]:
    """The working groups whose mandates had already ended when they were loaded."""
    ended = (
        mandate
        for mandate in tx.mandates.map_current().values()
        if was_expired_on_load(mandate, tx.community.zone)
    )
    groups = (tx.groups.get(mandate.group_id) for mandate in ended)
    return [group for group in groups if group.state in ACTIVE_STATES]


def find_group_life(tx: Transaction, group: Group) -> GroupLife:
    acted = [
        at for at in (tx.groups.find_last_activity(group.id), *_list_attended(tx, group)) if at is not None
    ]
    life = find_mandate_life(tx, group)
    return replace(life, acted_at=max(acted, default=None), last_lead_left_at=_find_end_of_lead(tx, group))


def _list_attended(tx: Transaction, group: Group) -> list[datetime]:
    """The ends of recent meetings that an organisation of the group attended."""
    belonging = {m.organisation_id for m in tx.memberships.of_group(group.id)}
    meetings = tx.meetings.list_ended(tx.now - 2 * MAX_IDLE_TIME)
    return [m.ends_at for m in meetings if belonging & list_present(tx.attendance.of_meeting(m.id))]


def _find_end_of_lead(tx: Transaction, group: Group) -> datetime | None:
    """None if the group has a lead, or has never had one."""
    if list_lead_ids(tx, group.id):
        return None
    ended = (m.until for m in tx.memberships.list_ended(group.id, group.founded_at) if m.role in LEAD_ROLES)
    return max((at for at in ended if at is not None), default=None)
