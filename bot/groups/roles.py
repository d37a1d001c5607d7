"""Changes the roles of people in a group, logs the changes and notifies the people concerned.

The caller checks that the actor may make the changes. A representative is an ordinary member of the group,
and the `OFFICE_ROLES` are lead, co-lead and focal point.
"""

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
from bot.privacy.access import record_access_changes
from bot.votes.poll_places import free_places


def plan_role_change(tx: Transaction, group: Group, person: Member, role: Role | None) -> RoleChange:
    """Returns the change that gives a person a role, without applying it.

    None removes them from the group.
    """
    current_roles = frozenset(list_held_roles(tx, group.id, person.id))
    return RoleChange(person, current_roles, add_role(current_roles, role))


def change_roles(
    tx: Transaction, group: Group, changes: Sequence[RoleChange], actor_id: int
) -> tuple[Membership, ...]:
    """Applies the changes together, and notifies the people concerned.

    Returns the last representative's membership for each organisation that has none afterwards.
    """
    for change in changes:
        _end_roles(tx, group, change, actor_id)
        _give_roles(tx, group, change, actor_id)
        # A new lead or focal point gets the hand-over message from `_give_roles` instead.
        if change.person.id != actor_id and OFFICE_ROLES.isdisjoint(change.added):
            role = find_main_role(change.after)
            key = join_key("role", group.id, role or NO_ROLE, tx.now)
            GroupRoleChanged(group.id, role).send(tx, [change.person.id], key=key)
    if group.is_private:
        record_access_changes(tx, actor_id)
    # A plain join only makes somebody a representative, and ends no role. It skips `settle_group`, which
    # reads the whole group, because many people may join at the same time.
    if all(change.is_plain_join for change in changes):
        return ()
    # This starts a grace period for each organisation that no longer has a representative in the group.
    last_memberships = settle_group(tx, group)
    _notify_delegates(tx, group, last_memberships, actor_id)
    return last_memberships


def _end_roles(tx: Transaction, group: Group, change: RoleChange, actor_id: int) -> None:
    member_id = change.person.id
    tx.memberships.leave(group.id, member_id, change.ended)
    if not change.after:
        free_places(tx, group.id, member_id)
        tx.log.append("left", Key.GROUP.of(group.id), {"member": member_id}, actor_id)
        return
    for role in sorted(change.ended):
        tx.log.append(
            "role-ended", Key.GROUP.of(group.id), {"member": member_id, "role": role.value}, actor_id
        )


def _give_roles(tx: Transaction, group: Group, change: RoleChange, actor_id: int) -> None:
    person = change.person
    added_roles = [role for role in ROLES_BY_RANK if role in change.added]
    for role in added_roles:
        organisation_id = require_confirmed(person)
        if role is Role.REPRESENTATIVE and group.kind not in JOINABLE_KINDS:
            continue  # the members of such a group are appointed or elected
        counts_as_joining = role is Role.REPRESENTATIVE or (role is Role.OBSERVER and person.id == actor_id)
        if counts_as_joining:
            # Read the group again, because an earlier change may have activated it.
            join_group(tx, tx.groups.get(group.id), person.id, organisation_id, role, actor_id)
            continue
        membership = tx.memberships.join(group.id, person.id, organisation_id, role)
        tx.log.append(
            "role-given", Key.GROUP.of(group.id), {"member": person.id, "role": role.value}, actor_id
        )
        if role in OFFICE_ROLES:
            key = join_key("handover", "membership", membership.id)
            GroupHandedOver(group.id).send(tx, [person.id], key=key)


def _notify_delegates(
    tx: Transaction, group: Group, last_memberships: Iterable[Membership], actor_id: int
) -> None:
    """Warns the delegates of each organisation that has just lost its last representative in the group."""
    for membership in last_memberships:
        delegates = {
            delegation.member_id for delegation in tx.delegations.of_organisation(membership.organisation_id)
        }
        key = join_key("unrepresented", membership.id)
        notice = OrganisationUnrepresented(group.id, membership.organisation_id)
        notice.send(tx, delegates - {actor_id}, key=key)
