"""Decides whose person somebody is, if only their profile says in which workspace they are at home."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from bot.domain.people.people import Identity, IdentityKey
from bot.domain.refusal import Refusal
from bot.facts.people import find_account, find_tenant
from bot.people.merging import join_members
from bot.ports import Transaction
from bot.ports.people import NotIntroduced
from bot.requests import Hints, Request


def place_sender(tx: Transaction, request: Request, homes: Sequence[str]) -> Request:
    """The request with the sender's account. They are a guest there unless it is in one of their `homes`.

    Without `homes` nothing is stored. Raises `NotIntroduced` if something must be stored on a snapshot.
    """
    here = request.identity
    known = find_account(tx, here)
    if homes:
        key = _choose_account(tx, here, homes, known)
        if known:
            _keep_one_person(tx, known, key, homes)
    else:
        key = known.key if known else here
    hints = request.hints if key.tenant in homes else replace(request.hints, may_be_guest=True, mail="")
    return replace(request, identity=key, hints=hints, homes=None)


def _choose_account(
    tx: Transaction, here: IdentityKey, homes: Sequence[str], known: Identity | None
) -> IdentityKey:
    """A profile is exact only about our own workspace. So others keep their account, as all members do."""
    if here.tenant in homes:
        return here
    if known and (known.key != here or _is_of_member(tx, known)):
        return known.key
    keys = [replace(here, tenant=home) for home in homes]
    return next((key for key in keys if _is_admitted(tx, key)), keys[0])


def _keep_one_person(tx: Transaction, known: Identity, key: IdentityKey, homes: Sequence[str]) -> None:
    """Gives the account `key` to the person whom we know under the same user id."""
    account = tx.accounts.get(key)
    accounts = tx.accounts.list_by_user_id(key.platform, key.user)
    doubles = {other.member_id for other in accounts} - {known.member_id}
    if account and not doubles:
        return
    if tx.is_snapshot:
        raise NotIntroduced
    if account is None and (known.key.tenant in homes or _is_of_member(tx, known)):
        tx.accounts.add(key, known.member_id, Hints())
    elif account is None:  # it was stored without a profile
        tx.accounts.set_tenant(known, key.tenant)
    kept = tx.people.member(known.member_id)
    for double in sorted(doubles):
        with suppress(Refusal):  # both can vote in an open vote; it is tried again later
            kept = join_members(tx, tx.people.member(double), kept, kept.id)


def _is_of_member(tx: Transaction, account: Identity) -> bool:
    return tx.people.member(account.member_id).is_in_community


def _is_admitted(tx: Transaction, key: IdentityKey) -> bool:
    tenant = find_tenant(tx, key)
    return tenant is not None and tenant.admitted_at is not None
