"""Who may change which role in a group (RULES §7)."""

from __future__ import annotations

from bot.domain.community import GroupKind
from bot.domain.groups.groups import Group, Role, can_be_joined
from bot.domain.groups.roles import ROLES_BY_RANK, Roles, replace_main_role
from bot.domain.policy import Action, Actor, Target, can_be_allowed, is_allowed
from bot.facts.usage import uses_focal_points
from bot.ports import Transaction

_ACTIONS = {
    Role.LEAD: Action.ADMINISTER,
    Role.COLEAD: Action.ADMINISTER,
    Role.FOCAL_POINT: Action.NAME_FOCAL_POINT,
    Role.REPRESENTATIVE: Action.ADMINISTER,
    Role.OBSERVER: Action.RUN_GROUP,
    Role.GUEST: Action.RUN_GROUP,
}
CHOICES = (Role.REPRESENTATIVE, Role.LEAD, Role.COLEAD, Role.FOCAL_POINT, Role.OBSERVER, Role.GUEST, None)
"""What can be chosen for a person. None takes them out of the group."""


def find_right(tx: Transaction, group: Group, role: Role) -> tuple[Action, Target]:
    """What somebody must be allowed to give or end a role. The advisory group's chair names focal points."""
    advisory = (other.id for other in tx.groups.all() if other.kind is GroupKind.ADVISORY)
    body = next(advisory, group.id) if role is Role.FOCAL_POINT else group.id
    return _ACTIONS[role], Target(group_id=body)


def may_choose_somewhere(actor: Actor, role: Role | None) -> bool:
    """Whether `actor` may choose this in some group. “Member” and None are also the ways to end a role."""
    return role is None or role is Role.REPRESENTATIVE or can_be_allowed(actor, _ACTIONS[role])


def list_rights(tx: Transaction, group: Group, before: Roles, after: Roles) -> list[tuple[Action, Target]]:
    """The rights that a change needs. The right to give a role includes making its holder a member."""
    changed = before ^ after
    if after and len(changed) > 1:
        changed -= {Role.REPRESENTATIVE}
    return [find_right(tx, group, role) for role in ROLES_BY_RANK if role in changed]


def list_choices(tx: Transaction, actor: Actor, group: Group, held: Roles) -> list[Role | None]:
    """What `actor` may choose in a list for somebody with these roles, including the role that it shows."""
    unused: set[Role | None] = set()
    if not (uses_focal_points(tx) or Role.FOCAL_POINT in held):
        unused.add(Role.FOCAL_POINT)
    if not held:
        unused |= {None} if can_be_joined(group) else {None, Role.REPRESENTATIVE}
    return [
        role
        for role in CHOICES
        if role not in unused
        if all(
            is_allowed(actor, *right) for right in list_rights(tx, group, held, replace_main_role(held, role))
        )
    ]
