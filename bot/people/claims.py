"""Ends a claim to work for an organisation, whichever way it was settled."""

from __future__ import annotations

from bot.domain.people.organisations import Claim
from bot.domain.people.people import Member
from bot.facts.people import find_claim
from bot.groups.joining import grant_join_wishes
from bot.groups.unposted import offer_waiting_text
from bot.ports import Transaction


def end_waiting(tx: Transaction, member_id: int) -> Member:
    """Ends the claim of somebody who was confirmed in another way, and grants their wishes to join."""
    member = tx.people.member(member_id)
    if member.organisation_id is not None and (claim := find_claim(tx, member)):
        end_claim(tx, claim)
    grant_join_wishes(tx, member)
    offer_waiting_text(tx, member)
    return member


def end_claim(tx: Transaction, claim: Claim) -> None:
    """Deletes a claim, and an organisation that only this claim has named."""
    tx.claims.delete(claim.id)
    tx.organisations.delete_unclaimed()
