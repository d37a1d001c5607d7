"""Reacts when Slack or Teams reports that an account is closed, or that it is open again.

A closed account signs its owner out of all browsers, and the secretaries are asked whether that person has
left. A "browser account" is the account with which a member uses Plenary's web pages.
"""

from __future__ import annotations

from bot.domain.keys import join_key
from bot.domain.people.codes import SESSION_CODE_KIND
from bot.domain.people.people import ClosureState, IdentityKey, Platform
from bot.facts.closed_accounts import can_still_sign_in, may_have_left
from bot.facts.prompts import list_secretary_ids
from bot.people.cards.closed_accounts import AccountClosed
from bot.ports import Transaction

_SELF_SERVICE_CODE_KINDS = ("sign-in", "link", "link-pending", "mail-code")
"""The kinds of codes that people can get for themselves."""


def record_account_status(tx: Transaction, key: IdentityKey, *, is_closed: bool) -> None:
    """Stores whether a platform has closed an account, and acts on a change. It is idempotent."""
    if is_closed:
        tx.channel_people.delete_profile(key)
    account = tx.accounts.lock(key)
    if account is None:
        return
    if is_closed and account.closure is None:
        _close_account(tx, key, account.member_id)
    elif account.is_closed and not is_closed:
        # None removes the mark, so the account counts as open again.
        tx.accounts.mark_unreachable(key, None)


def close_browser_accounts(tx: Transaction, member_id: int) -> None:
    """Stops messages to the web pages of a member who cannot open them, until they sign in again."""
    for account in tx.accounts.of_member(member_id):
        if account.key.platform is Platform.WEB:
            tx.accounts.close(account.key)


def _close_account(tx: Transaction, key: IdentityKey, member_id: int) -> None:
    tx.accounts.close(key)
    revoke_sessions_and_codes(tx, member_id)
    if not can_still_sign_in(tx, member_id):
        close_browser_accounts(tx, member_id)
        tx.feeds.delete(member_id)
    accounts = tx.accounts.of_member(member_id)
    unanswered = [
        account for account in accounts if account.is_in_chat and account.closure is ClosureState.ASKED
    ]
    # Ask the secretaries only once, even if several of the member's accounts are closed.
    if len(unanswered) <= 1 and may_have_left(tx, tx.people.member(member_id)):
        secretaries = set(list_secretary_ids(tx)) - {member_id}
        AccountClosed(member_id).send(tx, secretaries, key=join_key("closed", member_id, tx.now))


def revoke_sessions_and_codes(tx: Transaction, member_id: int) -> None:
    """Ends all of a member's browser sessions, and revokes their codes.

    It has to end all of them, because each session can create sign-in links for further ones.
    """
    keys = (account.key for account in tx.accounts.of_member(member_id))
    account_keys = {(key.platform.value, key.tenant, key.user) for key in keys}
    tx.codes.revoke(
        SESSION_CODE_KIND,
        lambda payload: (payload["platform"], payload["tenant"], payload["user"]) in account_keys,
    )
    for kind in _SELF_SERVICE_CODE_KINDS:
        tx.codes.revoke(kind, lambda payload: payload.get("member") == member_id)
