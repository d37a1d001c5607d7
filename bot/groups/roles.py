"""Changes the roles of people in a group, with everything that follows from that."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bot.domain.groups.groups import JOINABLE_KINDS, OFFICE_ROLES, Group, Role
from bot.domain.groups.memberships import Membership
from bot.domain.groups.roles import NO_ROLE, ROLES_BY_RANK, RoleChange, add_role, find_main_role
from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.facts.groups import list_held_roles
from bot.groups.cards.role_changes import GroupRoleChanged
from bot.groups.cards.roles import GroupHandedOver, OrganisationUnrepresented
from bot.groups.joining import join_group, require_confirmed, settle_group
from bot.ports import Transaction


def plan_role(tx: Transaction, group: Group, person: Member, role: Role | None) -> RoleChange:
    """The change that gives somebody a role. None takes them out of the group."""
    held = frozenset(list_held_roles(tx, group.id, person.id))
    return RoleChange(person, held, add_role(held, role))


def change_roles(
    tx: Transaction, group: Group, changes: Sequence[RoleChange], by: int
) -> tuple[Membership, ...]:
    """Makes the changes together, and tells the people concerned.

    Returns the last representative of each organisation that has none afterwards.
    """
    for change in changes:
        _end_roles(tx, group, change, by)
        _give_roles(tx, group, change, by)
        if change.person.id != by and OFFICE_ROLES.isdisjoint(change.added):
            role = find_main_role(change.after)
            key = join_key("role", group.id, role or NO_ROLE, tx.now)
            GroupRoleChanged(group.id, role).send(tx, [change.person.id], key=key)
    if all(
        change.is_plain_join for change in changes
    ):  # many join at once, and settling reads the whole group
        return ()
    lapsed = settle_group(tx, group)
    _tell_delegates(tx, group, lapsed, by)
    return lapsed


def _end_roles(tx: Transaction, group: Group, change: RoleChange, by: int) -> None:
    member_id = change.person.id
    tx.memberships.leave(group.id, member_id, change.ended)
    if not change.after:
        tx.log.append("left", Key.GROUP.of(group.id), {"member": member_id}, by)
        return
    for role in sorted(change.ended):
        tx.log.append("role-ended", Key.GROUP.of(group.id), {"member": member_id, "role": role.value}, by)


def _give_roles(tx: Transaction, group: Group, change: RoleChange, by: int) -> None:
    person = change.person
    for role in (role for role in ROLES_BY_RANK if role in change.added):
        home = require_confirmed(person)
        if role is Role.REPRESENTATIVE and group.kind not in JOINABLE_KINDS:
            continue  # its members are named or elected
        if role is Role.REPRESENTATIVE or (role is Role.OBSERVER and person.id == by):
            join_group(tx, tx.groups.get(group.id), person.id, home, role, by)
            continue
        given = tx.memberships.join(group.id, person.id, home, role)
        tx.log.append("role-given", Key.GROUP.of(group.id), {"member": person.id, "role": role.value}, by)
        if role in OFFICE_ROLES:
            GroupHandedOver(group.id).send(tx, [person.id], key=join_key("handover", "membership", given.id))


def _tell_delegates(tx: Transaction, group: Group, lapsed: Iterable[Membership], by: int) -> None:
    for last in lapsed:
        delegates = {held.member_id for held in tx.delegations.of_organisation(last.organisation_id)}
        key = join_key("unrepresented", last.id)
        OrganisationUnrepresented(group.id, last.organisation_id).send(tx, delegates - {by}, key=key)
