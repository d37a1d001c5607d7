"""What happens when Slack or Teams says that an account is closed, or that it is open again."""

from __future__ import annotations

from bot.domain.keys import join_key
from bot.domain.people.codes import SESSION_CODE_KIND
from bot.domain.people.people import ClosureState, IdentityKey, Platform
from bot.facts.closed_accounts import can_still_sign_in, may_have_left
from bot.facts.prompts import list_secretary_ids
from bot.people.cards.closed_accounts import AccountClosed
from bot.ports import Transaction

_OWN_CODES = ("sign-in", "link", "link-pending", "mail-code")
"""The kinds of codes that people can get for themselves."""


def note_account(tx: Transaction, key: IdentityKey, *, is_closed: bool) -> None:
    """Acts on what a platform says about an account. Hearing it again changes nothing."""
    if is_closed:
        tx.channel_people.delete_profile(key)
    account = tx.accounts.lock(key)
    if account is None:
        return
    if is_closed and account.closure is None:
        _close_account(tx, key, account.member_id)
    elif account.is_closed and not is_closed:
        tx.accounts.mark_unreachable(key, None)


def close_browser_accounts(tx: Transaction, member_id: int) -> None:
    """Sends nothing more to pages that somebody cannot open, until they sign in again."""
    for account in tx.accounts.of_member(member_id):
        if account.key.platform is Platform.WEB:
            tx.accounts.close(account.key)


def _close_account(tx: Transaction, key: IdentityKey, member_id: int) -> None:
    tx.accounts.close(key)
    end_sign_ins(tx, member_id)
    if not can_still_sign_in(tx, member_id):
        close_browser_accounts(tx, member_id)
        tx.feeds.delete(member_id)
    accounts = tx.accounts.of_member(member_id)
    asked_about = [
        account for account in accounts if account.is_in_chat and account.closure is ClosureState.ASKED
    ]
    if len(asked_about) <= 1 and may_have_left(tx, tx.people.member(member_id)):
        secretaries = set(list_secretary_ids(tx)) - {member_id}
        AccountClosed(member_id).send(tx, secretaries, key=join_key("closed", member_id, tx.now))


def end_sign_ins(tx: Transaction, member_id: int) -> None:
    """Ends all of a person's sessions and codes, because each session can make links for further ones."""
    keys = (account.key for account in tx.accounts.of_member(member_id))
    own = {(key.platform.value, key.tenant, key.user) for key in keys}
    tx.codes.revoke(
        SESSION_CODE_KIND, lambda payload: (payload["platform"], payload["tenant"], payload["user"]) in own
    )
    for kind in _OWN_CODES:
        tx.codes.revoke(kind, lambda payload: payload.get("member") == member_id)
