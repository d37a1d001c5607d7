"""Decides who may assign or end which role in a group (RULES §7).

A right is a pair of an `Action` and its `Target`, as `is_allowed` takes them. `Role.REPRESENTATIVE` is the
role of an ordinary member of the group, and is labelled “Member”.

A person can have several roles in a group (`Roles`), and the highest is their main role. Choosing another
role ends the main role, except that a representative can keep theirs.
"""

from bot.domain.community import GroupKind
from bot.domain.groups.groups import Group, Role, takes_members
from bot.domain.groups.roles import ROLES_BY_RANK, Roles, replace_main_role
from bot.domain.policy import Action, Actor, Target, can_be_allowed, is_allowed
from bot.facts.usage import uses_focal_points
from bot.ports import Transaction

_REQUIRED_ACTIONS = {
    Role.LEAD: Action.ADMINISTER,
    Role.COLEAD: Action.ADMINISTER,
    Role.FOCAL_POINT: Action.NAME_FOCAL_POINT,
    Role.REPRESENTATIVE: Action.ADMINISTER,
    Role.OBSERVER: Action.RUN_GROUP,
    Role.GUEST: Action.RUN_GROUP,
}
"""The action that a member must be allowed in order to assign or end each role."""
ROLE_CHOICES = (
    Role.REPRESENTATIVE,
    Role.LEAD,
    Role.COLEAD,
    Role.FOCAL_POINT,
    Role.OBSERVER,
    Role.GUEST,
    None,
)
"""The roles that can be chosen for a person. None removes them from the group."""


def find_required_right(tx: Transaction, group: Group, role: Role) -> tuple[Action, Target]:
    """Returns the right that is needed to assign or end a role in the group.

    The advisory group's chair appoints focal points, so for that role the target is the advisory group, if
    there is one. Nobody can join a private group, so its leads add and remove ordinary members.
    """
    if group.is_private and role is Role.REPRESENTATIVE:
        return Action.RUN_GROUP, Target(group_id=group.id)
    advisory_ids = (other.id for other in tx.groups.all() if other.kind is GroupKind.ADVISORY)
    target_group_id = next(advisory_ids, group.id) if role is Role.FOCAL_POINT else group.id
    return _REQUIRED_ACTIONS[role], Target(group_id=target_group_id)


def may_choose_role_somewhere(actor: Actor, role: Role | None) -> bool:
    """Whether `actor` may choose this role in at least one group, before the person is known.

    None may remove an ordinary member, so it needs the right for that role.
    """
    if role in (None, Role.REPRESENTATIVE) and actor.leads_in_private:
        return True
    return can_be_allowed(actor, _REQUIRED_ACTIONS[role or Role.REPRESENTATIVE])


def list_required_rights(
    tx: Transaction, group: Group, before: Roles, after: Roles
) -> list[tuple[Action, Target]]:
    """Returns the rights that are needed to change a person's roles from `before` to `after`.

    If the person gains or loses `Role.REPRESENTATIVE` along with another role and is in the group afterwards,
    the right for that other role is enough.
    """
    changed = before ^ after  # the roles that are added or ended
    stays_in_group = bool(after)
    if stays_in_group and len(changed) > 1:
        changed -= {Role.REPRESENTATIVE}
    return [find_required_right(tx, group, role) for role in ROLES_BY_RANK if role in changed]


def list_role_choices(tx: Transaction, actor: Actor, group: Group, current_roles: Roles) -> list[Role | None]:
    """Returns the roles that `actor` may choose for a person, including that person's current main role."""
    excluded: set[Role | None] = set()
    if not (uses_focal_points(tx) or Role.FOCAL_POINT in current_roles):
        excluded.add(Role.FOCAL_POINT)
    if not current_roles:
        excluded.add(None)  # a person who is not in the group cannot be removed from it
        if not takes_members(group):
            excluded.add(Role.REPRESENTATIVE)

    def may_choose(role: Role | None) -> bool:
        new_roles = replace_main_role(current_roles, role)
        rights = list_required_rights(tx, group, current_roles, new_roles)
        return all(is_allowed(actor, action, target) for action, target in rights)

    return [role for role in ROLE_CHOICES if role not in excluded and may_choose(role)]
