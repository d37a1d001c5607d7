"""Reacts when Slack or Teams reports that an account is closed, or that it is open again.

When an account is closed, its owner is signed out of all browsers, and the secretaries are asked whether that
person has left. The account's `closure` is None until this module has handled it. It is then `ASKED` until
the secretaries have answered.

A "browser account" is the account with which a member uses Plenary's web pages.
"""

from bot.domain.keys import join_key
from bot.domain.people.account_changes import ChangeKind, ChangeState
from bot.domain.people.codes import SESSION_CODE_KIND
from bot.domain.people.people import ClosureState, IdentityKey, Platform
from bot.facts.closed_accounts import can_still_sign_in, may_have_left
from bot.facts.prompts import list_secretary_ids
from bot.people.cards.closed_accounts import AccountClosed
from bot.ports import Transaction

_SELF_SERVICE_CODE_KINDS = ("sign-in", "link", "mail-code")
"""The kinds of codes that people can get for themselves: to sign in, link accounts or verify an address."""


def record_account_status(tx: Transaction, key: IdentityKey, *, is_closed: bool) -> None:
    """Stores whether a platform has closed an account, and acts on a change. It is idempotent."""
    if is_closed:
        # The stored lists of the people in each channel may have a copy of the account's profile.
        tx.channel_people.delete_profile(key)
    account = tx.accounts.lock(key)
    if account is None:
        return
    is_closure_handled = account.closure is not None
    if is_closed and not is_closure_handled:
        _close_account(tx, key, account.member_id)
    elif account.is_closed and not is_closed:
        # Without a reason, this removes the mark, so the account counts as open again.
        tx.accounts.mark_unreachable(key, reason=None)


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
        tx.feeds.delete(member_id)  # their calendar subscription
    # Ask the secretaries only once, even if several of the member's accounts are closed. The account that was
    # closed above already counts as `ASKED`.
    accounts = tx.accounts.of_member(member_id)
    awaiting_answer = [
        account for account in accounts if account.is_in_chat and account.closure is ClosureState.ASKED
    ]
    is_already_asked = len(awaiting_answer) > 1
    if not is_already_asked and may_have_left(tx, tx.people.member(member_id)):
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
    for change in tx.account_changes.of_member(member_id):
        if change.kind is ChangeKind.LINK and change.is_open:  # it may come from one of those codes
            tx.account_changes.set_state(change.id, ChangeState.WITHDRAWN)
