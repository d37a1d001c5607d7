"""Merges two members who are the same person. `identity_rules.py` decides when that happens.

A person can be stored twice, for example once from an imported list and once when they first write to
Plenary.
"""

from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.facts.closed_accounts import can_still_sign_in
from bot.facts.merging import find_merging_obstacle, find_personal_vote
from bot.people.claims import finish_confirmation
from bot.people.delegates import activate_pending_delegations
from bot.people.enrolment import merge_personal_memberships
from bot.ports import Transaction


def merge_members(tx: Transaction, duplicate: Member, survivor: Member, actor_id: int) -> Member:
    """Merges `duplicate` into `survivor`, and returns the member who remains.

    If `duplicate` is a voter in an open vote, `survivor` is merged into `duplicate` instead, because that
    vote's list of voters is fixed. Raises `Refusal` if they belong to different organisations, or if both are
    voters in open votes.
    """
    if obstacle := find_merging_obstacle(tx, duplicate, survivor):
        raise obstacle
    if find_personal_vote(tx, duplicate):
        duplicate, survivor = survivor, duplicate
    if tx.community.is_club:
        merge_personal_memberships(tx, duplicate, survivor)
    tx.merge_members(duplicate.id, survivor.id)
    tx.log.append(
        "accounts-linked", Key.MEMBER.of(survivor.id), {"kept": survivor.id, "gone": duplicate.id}, actor_id
    )
    # An appointment as delegate waits until the member has an account, which the merge may have provided.
    activate_pending_delegations(tx, survivor.id)
    if can_still_sign_in(tx, survivor.id):
        tx.accounts.give_up_closed(survivor.id)  # they stay in the community without their closed accounts
    return finish_confirmation(tx, survivor.id)
