"""Makes a person a member in their own right, in a club (a community whose members are people).

Such a person gets a personal membership: an `Organisation` of their own, for which they vote as its only
delegate. So groups, sign-ups, lists of voters and elections need no separate code for people.
`Organisation.is_person` tells a personal membership from a real organisation.

A person is confirmed once they have an `organisation_id`. An organisation is `unlisted` while it is not on
the list of members, for example because its membership has `ENDED`. `tx.memberships` holds something else:
people's roles in groups, each of which also names the person's organisation.
"""

from bot.domain.expecting import expect
from bot.domain.groups.groups import OFFICE_ROLES
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Organisation, UnlistedReason
from bot.domain.people.people import Member
from bot.groups.voting_rights import merge_voting_rights
from bot.people.claims import end_claim, finish_confirmation
from bot.ports import Transaction
from bot.votes.poll_places import free_places


def enrol(tx: Transaction, member: Member) -> Member:
    """Confirms a person, and adds them to the groups that they asked to join.

    Returns the updated member. It is idempotent.
    """
    if member.organisation_id is not None:
        return member
    membership = find_or_add_personal_membership(tx, member, unlisted=None)
    tx.organisations.relist(membership.id)
    tx.people.set(member.id, organisation_id=membership.id)
    tx.delegations.appoint(membership.id, member.id, Rank.DELEGATE, group_id=None)
    tx.log.append("enrolled", Key.MEMBER.of(member.id), {"organisation": membership.id})
    return finish_confirmation(tx, member.id)


def may_enrol_at_once(tx: Transaction, member: Member) -> bool:
    """Whether somebody from an admitted workspace can be enrolled without a confirmation.

    That applies in a community of people, to somebody who is not a member yet and has never left.
    """
    if member.organisation_id is not None or not tx.community.is_club:
        return False
    membership = tx.organisations.find_personal(member.id)
    return membership is None or membership.unlisted is not UnlistedReason.ENDED


def find_or_add_personal_membership(
    tx: Transaction, member: Member, unlisted: UnlistedReason | None
) -> Organisation:
    """Returns the member's personal membership, and creates it if they have none.

    `unlisted` applies only to a new one: it says why that is not on the list of members. None puts it on the
    list.
    """
    membership = tx.organisations.find_personal(member.id)
    if membership:
        return membership
    first_category = tx.community.kinds[0]
    return tx.organisations.add_personal(member, first_category.slug, unlisted)


def block_automatic_enrolment(tx: Transaction, member: Member) -> None:
    """Prevents a club's member from getting a second vote by unlinking one of their accounts.

    An unlinked account becomes a new member, which is `member`, and would be enrolled automatically. So it
    gets a membership that has already ended, and then needs a confirmation like somebody who has left.
    """
    if tx.community.is_club:
        find_or_add_personal_membership(tx, member, UnlistedReason.ENDED)


def merge_personal_memberships(tx: Transaction, duplicate: Member, survivor: Member) -> None:
    """Leaves one membership to somebody who has joined twice, with everything that they did under either.

    That is the membership of `survivor`, unless only `duplicate` is still a member.
    """
    ended = tx.organisations.find_personal(duplicate.id)
    kept = tx.organisations.find_personal(survivor.id)
    # A request to become a member has no history, and is deleted with its claim.
    if ended is None or kept is None or UnlistedReason.NAMED in (ended.unlisted, kept.unlisted):
        return
    if kept.unlisted and not ended.unlisted:
        ended, kept = kept, ended
    else:
        tx.delegations.end_all(duplicate.id)
    tx.merge_personal_memberships(ended.id, kept.id)
    merge_voting_rights(tx, ended, kept)


def convert_memberships(tx: Transaction) -> None:
    """Ends all memberships of the wrong kind, after a switch between people and organisations.

    The key `members` in the community file makes that switch, which only a community without votes can do.
    After a switch to people, everybody becomes a member at once. After a switch to organisations, each
    person's roles in groups become requests to join, which are pending until the person is confirmed.
    """
    is_club = tx.community.is_club
    wrong_kind_ids = {o.id for o in tx.organisations.by_id().values() if o.is_person != is_club}
    if not wrong_kind_ids:
        return
    for claim in tx.claims.list_open():
        if claim.organisation_id in wrong_kind_ids:
            end_claim(tx, claim)
    for organisation in tx.organisations.all_listed():
        if organisation.id in wrong_kind_ids:
            _convert_membership(tx, organisation)


def _convert_membership(tx: Transaction, organisation: Organisation) -> None:
    """Ends one membership of the wrong kind, and carries over the groups of its people."""
    tx.organisations.unlist(organisation.id, UnlistedReason.ENDED)
    for meeting in tx.meetings.upcoming():
        tx.sign_ups.delete_registration(meeting.id, organisation.id)
    for member in tx.people.list_confirmed(organisation.id):
        tx.delegations.end_all(member.id)
        tx.people.set(member.id, organisation_id=None)
        if organisation.is_person:
            _convert_groups_to_join_requests(tx, member)
        else:
            enrolled_member = enrol(tx, tx.people.member(member.id))
            tx.memberships.change_organisation(member.id, expect(enrolled_member.organisation_id))


def _convert_groups_to_join_requests(tx: Transaction, member: Member) -> None:
    # A request replaces an earlier one for the same group, so an office such as lead wins by coming last.
    memberships = tx.memberships.of_member(member.id)
    offices_last = sorted(memberships, key=lambda membership: membership.role in OFFICE_ROLES)
    for membership in offices_last:
        tx.memberships.leave(membership.group_id, member.id)
        if tx.groups.get(membership.group_id).is_private:  # Nobody can ask to join a private group.
            free_places(tx, membership.group_id, member.id)
        else:
            tx.join_wishes.add(member.id, membership.group_id, membership.role)
