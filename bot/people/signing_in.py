"""Signs people in to the web pages, with the code of a sign-in link or of an invitation.

`tx.codes` stores each code with a payload. That of a sign-in link names the member.

A "browser account" is the account with which a member uses the web pages. `Hints` has what a browser or
platform reports about a person, such as their language and time zone.
"""

import secrets
from collections.abc import Mapping
from typing import Any

from bot.domain.people.codes import normalise_code
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.facts.closed_accounts import is_only_listed
from bot.people.delegates import activate_pending_delegations
from bot.people.identity_rules import accept_code, is_spent, verify_address
from bot.ports import Transaction
from bot.requests import Hints


def sign_in(tx: Transaction, code: str, hints: Hints, signed_in_id: int | None = None) -> IdentityKey | None:
    """Uses up the code of a sign-in link or an invitation.

    It returns the key of the member's browser account, or None if the code is not valid. `signed_in_id` is
    the member who is already signed in in this browser, if any.
    """
    code = normalise_code(code)
    payload = tx.codes.use(code, "sign-in")
    if payload is not None:
        return _sign_in_by_link(tx, payload, hints, signed_in_id)
    payload = tx.codes.use(code, "invitation")
    if payload is None or is_spent(tx, payload):
        return None
    language = hints.locale if hints.locale in tx.community.languages else tx.community.languages[0]
    newcomer = tx.people.add(str(payload["name"]), language, hints.zone or tx.community.zone)
    key = _add_web_account(tx, newcomer, hints)
    accept_code(tx, payload, newcomer)
    return key


def is_invitation_code(tx: Transaction, code: str) -> bool:
    return tx.codes.peek(normalise_code(code), "invitation") is not None


def _sign_in_by_link(
    tx: Transaction, payload: Mapping[str, Any], hints: Hints, signed_in_id: int | None
) -> IdentityKey | None:
    """Returns the browser account for a sign-in link.

    It returns None if the link's member has since been merged into another.

    If the link was sent to the member's current email address, that address counts as verified from now on.
    """
    try:
        member = tx.people.member(int(payload["member"]))
    except LookupError:
        return None
    if member.mail and payload.get("address") == member.mail:
        verify_address(tx, member, is_signed_in=signed_in_id == member.id)
    return _find_or_add_web_account(tx, member, hints)


def _find_or_add_web_account(tx: Transaction, member: Member, hints: Hints) -> IdentityKey:
    """Returns the key of the member's browser account, which it reopens or creates if necessary."""
    if is_only_listed(tx, member):  # their language and zone were guessed
        _adopt_browser_settings(tx, member, hints)
    # An account or address that is kept out of an open vote must not get in through an older browser account.
    privileged_ids = tx.account_changes.list_privileged_accounts(member.id)
    for identity in tx.accounts.of_member(member.id):
        if identity.key.platform is Platform.WEB and identity.id not in privileged_ids:
            if identity.is_closed:
                tx.accounts.mark_unreachable(identity.key, reason=None)  # removes the mark
            return identity.key
    return _add_web_account(tx, member, hints)


def _add_web_account(tx: Transaction, member: Member, hints: Hints) -> IdentityKey:
    key = IdentityKey(Platform.WEB, "web", secrets.token_hex(8))
    tx.accounts.add(key, member.id, hints)
    # An appointment as delegate waits until the member has an account.
    activate_pending_delegations(tx, member.id)
    return key


def _adopt_browser_settings(tx: Transaction, member: Member, hints: Hints) -> None:
    """Gives a member their browser's language and time zone, unless these were set in Plenary (`own`)."""
    language = hints.locale if hints.locale in tx.community.languages else ""
    browser_values = {"zone": hints.zone, "language": language}
    changes = {field: value for field, value in browser_values.items() if value and field not in member.own}
    if changes:
        tx.people.set(member.id, **changes)
