"""Puts people into groups: at once, or when they are confirmed for an organisation."""

from __future__ import annotations

from bot.domain.groups.groups import ENDED_STATES, JOINABLE_KINDS, LEAD_ROLES, Group, Role, can_be_joined
from bot.domain.groups.memberships import Membership
from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.domain.refusal import Refusal
from bot.groups.cards.joining import GroupJoined
from bot.groups.lifecycle import activate_if_ready, plan_next_step
from bot.groups.unrepresented import start_unrepresented_terms
from bot.ports import Transaction


def join_group(
    tx: Transaction, group: Group, member_id: int, organisation_id: int, role: Role, by: int | None = None
) -> None:
    is_founder = tx.now - group.founded_at <= tx.community.founding_period
    tx.memberships.join(group.id, member_id, organisation_id, role, founder=is_founder)
    details = {"member": member_id, "organisation": organisation_id, "role": role.value}
    tx.log.append("joined", Key.GROUP.of(group.id), details, by or member_id)
    activate_if_ready(tx, group)


def grant_wishes(tx: Transaction, member: Member) -> bool:
    """Puts a confirmed member into the groups that they asked for. Returns whether there were any."""
    if member.organisation_id is None:
        return False
    wishes = tx.join_wishes.of_member(member.id)
    for group_id, role in wishes.items():
        tx.join_wishes.delete(member.id, group_id)
        if can_be_joined(group := tx.groups.get(group_id)):
            join_group(tx, group, member.id, member.organisation_id, role)
        GroupJoined(group_id).send(tx, [member.id], key=join_key("joined", group_id, tx.now))
    return bool(wishes)


def require_confirmed(person: Member) -> int:
    """The id of the person's organisation. Refuses somebody who is not confirmed."""
    if person.organisation_id is None:
        raise Refusal(
            "{person} has not yet been confirmed as a member of an organisation.",
            person=person.name,
            remedy="This person must be confirmed by their organisation’s delegate or by the secretariat.",
        )
    return person.organisation_id


def represent_leads(tx: Transaction, group: Group) -> None:
    """Makes a lead the representative of their organisation if it has none in the group."""
    if group.kind not in JOINABLE_KINDS or group.state in ENDED_STATES:
        return
    for lead in (officer for officer in tx.memberships.list_officers(group.id) if officer.role in LEAD_ROLES):
        if not tx.memberships.list_representatives(group.id, lead.organisation_id):
            join_group(tx, group, lead.member_id, lead.organisation_id, Role.REPRESENTATIVE)


def leave_group(tx: Transaction, group: Group, member_id: int) -> tuple[Membership, ...]:
    """Ends all roles of a member. Returns their membership if nobody represents their organisation now."""
    tx.memberships.leave(group.id, member_id)
    return settle_group(tx, group)


def settle_group(tx: Transaction, group: Group) -> tuple[Membership, ...]:
    """Follows up a change of roles. Returns the last representatives of organisations that have none now."""
    represent_leads(tx, group)
    lapsed = start_unrepresented_terms(tx, group)
    plan_next_step(tx, tx.groups.get(group.id))
    return lapsed


def build_outsider_refusal(sentence: str, group: Group) -> Refusal:
    """Tells somebody that they are not in a group, and offers the way in if there is one."""
    if not can_be_joined(group):
        return Refusal(sentence, group=group).offer("See groups", "groups")
    return Refusal(sentence, group=group, remedy="Join the group first.").offer("Join", "join", group.slug)
