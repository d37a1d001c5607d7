"""Teams accounts that have the email address of another member, and how the two can be joined (RULES §2).

A tenant's administrator can give an account any address, so the address alone proves nothing.
"""

from __future__ import annotations

from dataclasses import dataclass

from bot.domain.keys import Key, join_key
from bot.domain.people.codes import MAX_ACCOUNT_CODES
from bot.domain.people.people import Identity, Likeness, Member, Platform, compare_members
from bot.domain.spelling import fold_text
from bot.facts.merging import find_merging_obstacle
from bot.facts.people import find_account_owner
from bot.ports import Transaction

CODE_MAIL = "mail-account-code"
"""The name of the email with the code."""
KEPT_APART = "accounts-kept-apart"
"""The event with which a secretary says that they are two people."""


@dataclass(frozen=True, slots=True)
class SecondAccount:
    """The Teams account of `newcomer`, who may be the same person as `known`."""

    account: Identity
    newcomer: Member
    known: Member

    @property
    def subject(self) -> str:
        return join_key(Key.MEMBER.of(self.newcomer.id), self.known.id)


def list_second_accounts(tx: Transaction, member: Member) -> list[SecondAccount]:
    """One entry for each other member whose address this member's Teams account has."""
    accounts = tx.accounts.of_member(member.id) if member.mail else ()
    account = next((one for one in accounts if one.key.platform is Platform.TEAMS), None)
    if account is None or account.is_closed:
        return []
    others = (other for other in tx.people.find_by_email(member.mail) if other.id != member.id)
    pairs = (SecondAccount(account, member, other) for other in others)
    return [pair for pair in pairs if _is_in_doubt(tx, pair) and not is_kept_apart(tx, pair)]


def _is_in_doubt(tx: Transaction, pair: SecondAccount) -> bool:
    newcomer = pair.newcomer
    known = pair.known
    has_account = bool(tx.accounts.of_member(known.id))
    if not known.is_in_community or newcomer.community_roles:
        return False
    if newcomer.is_in_community:  # a club takes everybody of its tenant in at once
        may_be_one = tx.community.is_club or known.organisation_id in (None, newcomer.organisation_id)
        return may_be_one and has_account and known.id < newcomer.id
    owner = find_account_owner(tx, pair.account)
    return (
        compare_members(newcomer, known, has_account=has_account, workspace_owner_id=owner)
        is not Likeness.SAME
    )


def is_kept_apart(tx: Transaction, pair: SecondAccount) -> bool:
    return tx.log.has_event(KEPT_APART, pair.subject)


def find_provable(tx: Transaction, member: Member) -> SecondAccount | None:
    """The member's second account, if a code by email is enough to join it to the first."""
    pairs = list_second_accounts(tx, member)
    if len(pairs) != 1:
        return None
    (pair,) = pairs
    known = pair.known
    accounts = tx.accounts.of_member(member.id)
    owners = {find_account_owner(tx, account) for account in accounts}
    is_foreign = not owners <= {None, known.organisation_id}
    is_proven = fold_text(tx.mailboxes.get(known.id).address) == fold_text(member.mail)
    if known.community_roles or is_foreign or not is_proven or find_merging_obstacle(tx, member, known):
        return None
    return pair


def can_get_code(tx: Transaction, member: Member, *, mails: bool) -> bool:
    """Whether Plenary offers to email a code. It counts the emails to the address, whoever has asked."""
    pair = find_provable(tx, member) if mails else None
    return pair is not None and len(tx.deliveries.list_about((CODE_MAIL,), pair.known.id)) < MAX_ACCOUNT_CODES


def list_undecided_accounts(tx: Transaction, member: Member, *, mails: bool) -> list[SecondAccount]:
    """Those that need a secretary. A confirmed newcomer always does, because they may have a second vote."""
    if not member.is_in_community and can_get_code(tx, member, mails=mails):
        return []
    return list_second_accounts(tx, member)
