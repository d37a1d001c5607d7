"""Finds the right account for a Slack sender, who may belong to another workspace than the channel.

In a shared channel, a request names the workspace in which Plenary received it. Only the sender's profile
says to which workspaces they belong: their `homes`. Slack gives a person the same user id in all of them, so
accounts with the same id are one person. An account's key has that id (`user`) and a workspace (`tenant`).

A workspace is "admitted" once the secretariat lets its people take part. A member is "in the community" if
they are confirmed, or hold an office or a seat.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from bot.domain.people.people import Identity, IdentityKey, Platform
from bot.domain.refusal import Refusal
from bot.facts.people import find_account, find_tenant
from bot.people.identity_rules import unite_platform_accounts
from bot.ports import Transaction
from bot.ports.people import NotIntroduced
from bot.requests import Hints, Request


def resolve_sender_account(tx: Transaction, request: Request, homes: Sequence[str]) -> Request:
    """Returns the request with `identity` corrected to the sender's account.

    Unless that account is in one of their `homes`, the sender counts as a possible guest, and their email
    address is ignored. `homes` is empty if the profile was not fetched, and then nothing is stored.

    Raises `NotIntroduced` if something must be stored but the transaction is a read-only snapshot. The caller
    then repeats the call in a transaction that can write.
    """
    request_key = request.identity
    # This may find an account with the same user id in another workspace.
    stored_account = find_account(tx, request_key)
    if homes:
        key = _choose_account(tx, request_key, homes, stored_account)
        if stored_account:
            _unite_accounts(tx, stored_account, key, homes)
    else:
        key = stored_account.key if stored_account else request_key
    hints = request.hints
    if key.tenant not in homes:
        hints = replace(hints, may_be_guest=True, mail="")
    # `homes=None` marks `identity` as correct.
    return replace(request, identity=key, hints=hints, homes=None)


def _choose_account(
    tx: Transaction, request_key: IdentityKey, homes: Sequence[str], stored_account: Identity | None
) -> IdentityKey:
    """Returns the key of the account that the sender should use. The first case that applies decides.

    - If the sender belongs to the workspace that received the request, they use their account there.
    - They keep their stored account if it is in another workspace, or if they are in the community. That is
      because a profile is only exact about the workspace that received the request.
    - They get an account in one of their `homes`, preferably an admitted one.
    """
    if request_key.tenant in homes:
        return request_key
    if stored_account and (stored_account.key != request_key or _is_owner_in_community(tx, stored_account)):
        return stored_account.key
    keys = [replace(request_key, tenant=home) for home in homes]
    return next((key for key in keys if _is_workspace_admitted(tx, key)), keys[0])


def _unite_accounts(
    tx: Transaction, stored_account: Identity, key: IdentityKey, homes: Sequence[str]
) -> None:
    """Makes sure that the account `key`, and all others with the same user id, belong to one member."""
    account = tx.accounts.get(key)
    accounts = tx.accounts.list_by_user_id(key.platform, key.user)
    duplicate_ids = {other.member_id for other in accounts} - {stored_account.member_id}
    if account and not duplicate_ids:
        return
    if tx.is_snapshot:
        raise NotIntroduced
    if account is None:
        if stored_account.key.tenant in homes or _is_owner_in_community(tx, stored_account):
            tx.accounts.add(key, stored_account.member_id, Hints())
        else:  # the stored account got its workspace without a profile, so correct it
            tx.accounts.set_tenant(stored_account, key.tenant)
    survivor = tx.people.member(stored_account.member_id)
    for duplicate_id in sorted(duplicate_ids):
        with suppress(Refusal):  # they belong to different organisations
            survivor = unite_platform_accounts(tx, tx.people.member(duplicate_id), survivor)


def _is_owner_in_community(tx: Transaction, account: Identity) -> bool:
    return tx.people.member(account.member_id).is_in_community


def _is_workspace_admitted(tx: Transaction, key: IdentityKey) -> bool:
    tenant = find_tenant(tx, key)
    return tenant is not None and tenant.admitted_at is not None


def add_account_ids(tx: Transaction, platform: Platform, tenant: str, ids: Mapping[str, str]) -> None:
    """Gives accounts the new user ids that a platform has assigned. `ids` maps old ids to new ones.

    If somebody is already stored under their new id as well, the two members are merged.
    """
    for old_id, new_id in ids.items():
        old_account = tx.accounts.get(IdentityKey(platform, tenant, old_id))
        if old_account is None or old_id == new_id:
            continue
        new_account = tx.accounts.get(IdentityKey(platform, tenant, new_id))
        if new_account is None:
            tx.accounts.copy_with_user_id(old_account, new_id)
        elif new_account.member_id != old_account.member_id:
            duplicate = tx.people.member(new_account.member_id)
            survivor = tx.people.member(old_account.member_id)
            with suppress(Refusal):  # they belong to different organisations
                unite_platform_accounts(tx, duplicate, survivor)
