"""Adds members to groups and removes them, and handles the consequences for the group.

A member takes part in a group on behalf of an organisation, so they must first be confirmed as belonging to
one. Until then, their request to join is stored as a "wish" (`tx.join_wishes`).
"""

from bot.domain.groups.groups import ENDED_STATES, JOINABLE_KINDS, LEAD_ROLES, Group, Role, can_be_joined
from bot.domain.groups.memberships import Membership
from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.domain.refusal import Refusal
from bot.groups.cards.joining import GroupJoined
from bot.groups.lifecycle import activate_if_ready, plan_next_step
from bot.groups.unrepresented import start_grace_periods
from bot.ports import Transaction
from bot.votes.poll_places import free_places


def join_group(
    tx: Transaction,
    group: Group,
    member_id: int,
    organisation_id: int,
    role: Role,
    actor_id: int | None = None,
) -> None:
    """Gives a member a role in a group, and activates the group if it has enough organisations.

    `actor_id` is the member who makes the change, by default the one who joins.
    """
    # People who join soon after the group was founded are founders. They may vote at once, without the
    # waiting period for newcomers.
    is_founder = tx.now - group.founded_at <= tx.community.founding_period
    tx.memberships.join(group.id, member_id, organisation_id, role, founder=is_founder)
    details = {"member": member_id, "organisation": organisation_id, "role": role.value}
    tx.log.append("joined", Key.GROUP.of(group.id), details, actor_id or member_id)
    activate_if_ready(tx, group)


def grant_join_wishes(tx: Transaction, member: Member) -> bool:
    """Adds a confirmed member to the groups that they asked to join. Returns whether there were any."""
    if member.organisation_id is None:
        return False
    wishes = tx.join_wishes.of_member(member.id)
    for group_id, role in wishes.items():
        tx.join_wishes.delete(member.id, group_id)
        group = tx.groups.get(group_id)
        if can_be_joined(group):
            join_group(tx, group, member.id, member.organisation_id, role)
        # If the group cannot be joined, this message says so instead of welcoming the member.
        GroupJoined(group_id).send(tx, [member.id], key=join_key("joined", group_id, tx.now))
    return bool(wishes)


def require_confirmed(person: Member) -> int:
    """Returns the id of the person's organisation. Refuses if they are not confirmed for one."""
    if person.organisation_id is None:
        raise Refusal(
            "{person} has not yet been confirmed as a member of an organisation.",
            person=person.name,
            remedy="This person must be confirmed by their organisation’s delegate or by the secretariat.",
        )
    return person.organisation_id


def make_leads_representatives(tx: Transaction, group: Group) -> None:
    """Makes a lead the representative of their organisation if it has none in the group.

    A representative is an ordinary member of the group. A lead can have that role too.
    """
    if group.kind not in JOINABLE_KINDS or group.state in ENDED_STATES:
        return
    leads = (officer for officer in tx.memberships.list_officers(group.id) if officer.role in LEAD_ROLES)
    for lead in leads:
        if not tx.memberships.list_representatives(group.id, lead.organisation_id):
            join_group(tx, group, lead.member_id, lead.organisation_id, Role.REPRESENTATIVE)


def leave_group(tx: Transaction, group: Group, member_id: int) -> tuple[Membership, ...]:
    """Ends all of a member's roles in the group, and returns the result of `settle_group`."""
    tx.memberships.leave(group.id, member_id)
    free_places(tx, group.id, member_id)
    return settle_group(tx, group)


def settle_group(tx: Transaction, group: Group) -> tuple[Membership, ...]:
    """Handles the consequences of a change of roles in the group.

    An organisation that has just lost its last representative gets a grace period before it leaves the group.
    The result has the ended membership of each such representative.
    """
    make_leads_representatives(tx, group)
    last_memberships = start_grace_periods(tx, group)
    # Set the timer for the group's next automatic change of state.
    plan_next_step(tx, tx.groups.get(group.id))
    return last_memberships


def build_outsider_refusal(sentence: str, group: Group) -> Refusal:
    """Returns the refusal for a member who is not in the group, with a *Join* button if it can be joined.

    `sentence` is the untranslated reason, and may contain the placeholder `{group}`.
    """
    if not can_be_joined(group):
        return Refusal(sentence, group=group).offer("See groups", "groups")
    return Refusal(sentence, group=group, remedy="Join the group first.").offer("Join", "join", group.slug)
