"""Merges two members who are the same person. `identity_rules.py` decides when that happens.

A person can be stored twice, for example once from an imported list and once when they first write to
Plenary.
"""

from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.facts.closed_accounts import can_still_sign_in
from bot.facts.merging import find_merging_obstacle
from bot.people.claims import finish_confirmation
from bot.people.delegates import activate_pending_delegations
from bot.people.enrolment import merge_personal_memberships
from bot.ports import Transaction
from bot.ports.viewed_store import sees_everything
from bot.privacy.access import list_private_group_ids, record_access_changes, record_linked_account
from bot.votes.merged_voters import keep_one_place, lock_places


@sees_everything
def merge_members(tx: Transaction, duplicate: Member, survivor: Member, actor_id: int) -> Member:
    """Merges `duplicate` into `survivor`, and returns the member who remains.

    The person keeps one place in each open vote. Raises `Refusal` if the two belong to different
    organisations.
    """
    if obstacle := find_merging_obstacle(tx, duplicate, survivor):
        raise obstacle
    if actor_id == duplicate.id:
        actor_id = survivor.id
    places_by_vote = lock_places(tx, duplicate, survivor)
    opened_group_ids = _list_opened_groups(tx, duplicate, survivor)
    opened_group_ids |= _list_opened_groups(tx, survivor, duplicate)
    if tx.community.is_club:
        merge_personal_memberships(tx, duplicate, survivor)
    tx.merge_members(duplicate.id, survivor.id)
    # Sign-in links only go to a profile's address if that is the verified one.
    if verified_address := tx.mailboxes.get(survivor.id).address:
        tx.people.override_profile(survivor.id, mail=verified_address)
    for places in places_by_vote:
        keep_one_place(tx, places, survivor.id, actor_id)
    tx.log.append(
        "accounts-linked", Key.MEMBER.of(survivor.id), {"kept": survivor.id, "gone": duplicate.id}, actor_id
    )
    record_linked_account(tx, survivor.id, opened_group_ids)
    record_access_changes(tx, actor_id=None)
    # An appointment as delegate waits until the member has an account, which the merge may have provided.
    activate_pending_delegations(tx, survivor.id)
    if can_still_sign_in(tx, survivor.id):
        tx.accounts.give_up_closed(survivor.id)  # they stay in the community without their closed accounts
    return finish_confirmation(tx, survivor.id)


def _list_opened_groups(tx: Transaction, person: Member, other: Member) -> set[int]:
    """Returns the ids of the private groups that a person's accounts can read only once they are `other`."""
    if not tx.accounts.of_member(person.id):
        return set()
    return list_private_group_ids(tx, other.id) - list_private_group_ids(tx, person.id)
