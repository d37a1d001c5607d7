"""Makes a person a member in their own right, in a community of people.

They get a membership of their own in the list of members, and vote for it as its only delegate. So groups,
sign-ups, rolls and elections need no second way for people. `Organisation.is_person` tells both apart.
"""

from __future__ import annotations

from bot.domain.expecting import expect
from bot.domain.groups.groups import OFFICE_ROLES
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.people.organisations import Organisation, UnlistedReason
from bot.domain.people.people import Member
from bot.people.claims import end_claim, end_waiting
from bot.ports import Transaction


def enrol(tx: Transaction, member: Member) -> Member:
    """Confirms a person, and puts them into the groups that they asked for. Repeating it changes nothing."""
    if member.organisation_id is not None:
        return member
    own = find_or_add_own(tx, member, None)
    tx.organisations.relist(own.id)
    tx.people.set(member.id, organisation_id=own.id)
    tx.delegations.appoint(own.id, member.id, Rank.DELEGATE, None)
    tx.log.append("enrolled", Key.MEMBER.of(member.id), {"organisation": own.id})
    return end_waiting(tx, member.id)


def may_enrol_at_once(tx: Transaction, member: Member) -> bool:
    """Whether somebody of an admitted workspace needs no confirmation, because they have never left."""
    if member.organisation_id is not None or not tx.community.is_club:
        return False
    own = tx.organisations.find_personal(member.id)
    return own is None or own.unlisted is not UnlistedReason.ENDED


def find_or_add_own(tx: Transaction, member: Member, unlisted: UnlistedReason | None) -> Organisation:
    own = tx.organisations.find_personal(member.id)
    return own or tx.organisations.add_personal(member, tx.community.kinds[0].slug, unlisted)


def require_confirmation(tx: Transaction, member: Member) -> None:
    """Keeps an account that was split off from becoming a second voter by itself."""
    if tx.community.is_club:
        find_or_add_own(tx, member, UnlistedReason.ENDED)


def give_up_own(tx: Transaction, gone: Member, kept: Member) -> None:
    """Ends one of the two memberships of somebody who has joined twice. Its groups and sign-ups stay."""
    if gone.organisation_id is None or kept.organisation_id is None:
        return
    for meeting in tx.meetings.upcoming():
        answer = tx.sign_ups.registration(meeting.id, gone.organisation_id)
        if answer and not tx.sign_ups.registration(meeting.id, kept.organisation_id):
            tx.sign_ups.register(meeting.id, kept.organisation_id, answer.attendance, kept.id)
        tx.sign_ups.delete_registration(meeting.id, gone.organisation_id)
    tx.memberships.change_organisation(gone.id, kept.organisation_id)
    tx.delegations.end_all(gone.id)
    tx.organisations.unlist(gone.organisation_id, UnlistedReason.ENDED)


def change_members(tx: Transaction) -> None:
    """Ends all memberships of the other kind, after a community without votes has changed its `members`.

    People become members at once. Otherwise they keep their groups as wishes until they are confirmed.
    """
    is_of_people = tx.community.is_club
    other_kind = {o.id for o in tx.organisations.by_id().values() if o.is_person != is_of_people}
    if not other_kind:
        return
    for claim in tx.claims.list_open():
        if claim.organisation_id in other_kind:
            end_claim(tx, claim)
    for listed in tx.organisations.all_listed():
        if listed.id in other_kind:
            _end_listed(tx, listed)


def _end_listed(tx: Transaction, listed: Organisation) -> None:
    tx.organisations.unlist(listed.id, UnlistedReason.ENDED)
    for meeting in tx.meetings.upcoming():
        tx.sign_ups.delete_registration(meeting.id, listed.id)
    for member in tx.people.list_confirmed(listed.id):
        tx.delegations.end_all(member.id)
        tx.people.set(member.id, organisation_id=None)
        if listed.is_person:
            _keep_groups_as_wishes(tx, member)
        else:
            own = enrol(tx, tx.people.member(member.id))
            tx.memberships.change_organisation(member.id, expect(own.organisation_id))


def _keep_groups_as_wishes(tx: Transaction, member: Member) -> None:
    for held in sorted(tx.memberships.of_member(member.id), key=lambda held: held.role in OFFICE_ROLES):
        tx.join_wishes.add(member.id, held.group_id, held.role)
        tx.memberships.leave(held.group_id, member.id)
