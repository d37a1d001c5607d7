"""Finds who acts for an organisation, starts a new delegate's mandate, and tells their colleagues."""

from __future__ import annotations

from collections.abc import Collection

from bot.domain.keys import Key, join_key
from bot.domain.people.delegations import Delegation, Rank, list_current_holders
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.facts.organisations import list_people_of
from bot.people.cards.delegates import DelegateChanged
from bot.people.cards.handover import OrganisationHandover
from bot.ports import Transaction


def start_mandates(tx: Transaction, member_id: int) -> None:
    """Gives somebody who has come the mandates for which they were named, and tells their colleagues."""
    if not tx.accounts.of_member(member_id):
        return
    for mandate in tx.delegations.appoint_successor(member_id):
        details = {"member": member_id, "rank": mandate.rank.value}
        tx.log.append("delegate-arrived", Key.ORGANISATION.of(mandate.organisation_id), details, member_id)
        tell_about_delegate(tx, mandate, {member_id})


def tell_about_delegate(tx: Transaction, mandate: Delegation, informed: Collection[int]) -> None:
    """Tells the people of an organisation who votes for it now, and gives the new delegate a summary."""
    organisation = tx.organisations.get(mandate.organisation_id)
    readers = {m.id for m in list_people_of(tx, organisation)} - {mandate.member_id, *informed}
    DelegateChanged(organisation.id).send(
        tx, readers, key=join_key("delegate", mandate.id, mandate.reference)
    )
    key = join_key("handover", "delegation", mandate.id)
    OrganisationHandover(organisation.id).send(tx, [mandate.member_id], key=key)


def find_present_holder(
    tx: Transaction, concerned: Organisation, rank: Rank, group_id: int | None
) -> Member | None:
    """The delegate or alternate who acts now and has an account."""
    held = list_current_holders(rank, group_id, tx.delegations.of_organisation(concerned.id))
    return next((tx.people.member(member_id) for member_id in held if tx.accounts.of_member(member_id)), None)


def find_delegate(tx: Transaction, organisation: Organisation) -> Member | None:
    mandates = tx.delegations.of_organisation(organisation.id)
    held = next((mandate for mandate in mandates if mandate.is_plenary_delegate), None)
    return tx.people.member(held.member_id) if held else None
