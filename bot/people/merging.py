"""Merges two members who are the same person, or asks the secretariat whether they are."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress

from bot.domain.keys import Key, join_key
from bot.domain.people.people import IdentityKey, Member, Platform, are_namesakes
from bot.domain.refusal import Refusal
from bot.facts.closed_accounts import can_still_sign_in
from bot.facts.merging import find_merging_obstacle, find_personal_vote
from bot.facts.prompts import list_secretary_ids
from bot.facts.second_accounts import list_second_accounts
from bot.people.cards.corrections import SamePersonSuspected
from bot.people.cards.second_accounts import SecondAccountWaiting
from bot.people.claims import end_waiting
from bot.people.delegates import start_mandates
from bot.people.enrolment import give_up_own
from bot.ports import Transaction


def join_members(tx: Transaction, gone: Member, kept: Member, by: int) -> Member:
    """Merges two members and returns the result. A place on a frozen roll is kept."""
    if obstacle := find_merging_obstacle(tx, gone, kept):
        raise obstacle
    if find_personal_vote(tx, gone):
        gone, kept = kept, gone
    if tx.community.is_club:
        give_up_own(tx, gone, kept)
    tx.merge_members(gone.id, kept.id)
    tx.log.append("accounts-linked", Key.MEMBER.of(kept.id), {"kept": kept.id, "gone": gone.id}, by)
    start_mandates(tx, kept.id)
    if can_still_sign_in(tx, kept.id):
        tx.accounts.give_up_closed(kept.id)
    return end_waiting(tx, kept.id)


def join_listed_entry(tx: Transaction, person: Member, by: int) -> Member:
    """Merges a confirmed member with listed entries of the same name and organisation that have no account.

    This is safe because somebody who knows the people there has confirmed the member.
    """
    if person.organisation_id is None:
        return person
    people = [m for m in tx.people.list_confirmed(person.organisation_id) if are_namesakes(m, person)]
    here = [m for m in people if tx.accounts.of_member(m.id)]
    kept = person if person in here else here[0] if len(here) == 1 else None
    if kept is None:
        return person
    for listed in people:
        if listed not in here:
            kept = join_members(tx, listed, kept, by)
    return kept


def ask_whether_same(tx: Transaction, one: Member, other: Member) -> None:
    first, second = sorted((one.id, other.id))
    secretaries = list_secretary_ids(tx)
    is_in_teams = any(pair.known.id == other.id for pair in list_second_accounts(tx, one))
    kind = SecondAccountWaiting if is_in_teams else SamePersonSuspected
    kind(one.id, other.id).send(tx, secretaries, key=join_key("same", first, second))


def add_account_ids(tx: Transaction, platform: Platform, tenant: str, ids: Mapping[str, str]) -> None:
    """Adds the new ids to known members. If somebody has already come under a new id, both are merged."""
    for before, now in ids.items():
        known = tx.accounts.get(IdentityKey(platform, tenant, before))
        if known is None or before == now:
            continue
        newcomer = tx.accounts.get(IdentityKey(platform, tenant, now))
        if newcomer is None:
            tx.accounts.copy_with_user_id(known, now)
        elif newcomer.member_id != known.member_id:
            both = tx.people.member(newcomer.member_id), tx.people.member(known.member_id)
            with suppress(Refusal):  # both can vote now; the secretariat can merge them later
                join_members(tx, *both, known.member_id)
