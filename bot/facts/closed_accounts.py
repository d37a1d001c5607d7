"""Queries about people whose account Slack or Teams has closed (RULES §2, Closed accounts).

The secretaries are then asked whether the owner has left. If the owner stays, the account is "given up", and
they count as somebody without it. A club's secretaries get the same question about a long absence.
"""

from bot.domain.people.account_changes import ChangeKind
from bot.domain.people.delegations import build_personal_voter, organisation_unit
from bot.domain.people.people import Identity, Member, UnreachableReason
from bot.domain.people.retention import PersonalDataKind
from bot.ports import Transaction


def list_closed_accounts(tx: Transaction, member_id: int) -> list[Identity]:
    return [
        account for account in tx.accounts.of_member(member_id) if account.is_in_chat and account.is_closed
    ]


def list_retained_accounts(tx: Transaction, member_id: int) -> list[Identity]:
    """Returns a member's accounts, except the closed ones that are given up."""
    return [account for account in tx.accounts.of_member(member_id) if not account.is_given_up]


def may_have_left(tx: Transaction, member: Member) -> bool:
    """Whether the secretaries still have to say if this member has left."""
    is_unanswered = any(not account.is_given_up for account in list_closed_accounts(tx, member.id))
    return is_unanswered and member.organisation_id is not None and not _is_being_invited(tx, member)


def _is_being_invited(tx: Transaction, member: Member) -> bool:
    """Whether a secretary has proposed a new invitation, which says that the member stays."""
    changes = tx.account_changes.of_member(member.id)
    return any(change.kind is ChangeKind.INVITATION and change.is_open for change in changes)


def list_possible_leavers(tx: Transaction) -> list[Member]:
    """Returns the members about whom the secretaries still have to say if they have left."""
    members = tx.people.list_by_ids(tx.accounts.list_members_with_closed_account())
    return [
        member
        for member in members
        if member.organisation_id is not None and not _is_being_invited(tx, member)
    ]


def list_long_absent(tx: Transaction) -> list[Member]:
    """Returns a club's members who have not taken part for so long that anybody else would be erased."""
    if not tx.community.is_club:
        return []
    since = tx.now - tx.community.keep[PersonalDataKind.PEOPLE]
    absent = tx.people.list_by_ids(tx.retention.list_inactive(since, is_confirmed=True))
    return [member for member in absent if not may_have_left(tx, member)]


def can_still_sign_in(tx: Transaction, member_id: int) -> bool:
    """Whether a member has an open chat account, or a verified email address that has not bounced."""
    accounts = tx.accounts.of_member(member_id)
    if any(account.is_in_chat and not account.is_closed for account in accounts):
        return True
    has_bounced = any(account.unreachable is UnreachableReason.BOUNCED for account in accounts)
    return bool(tx.mailboxes.get(member_id).address) and not has_bounced


def list_locked_out_units(tx: Transaction) -> set[str]:
    """Returns the ids of the voting units that a club's new votes leave out.

    A unit is one voter, with an id such as "o5" for an organisation or "m7" for a person. Members are locked
    out if they may have left and cannot sign in. In a coalition the result is empty, because an organisation
    keeps its vote.
    """
    if not tx.community.is_club:
        return set()
    units: set[str] = set()
    for member in list_possible_leavers(tx):
        if member.organisation_id is not None and not can_still_sign_in(tx, member.id):
            # A club's member votes as an organisation of their own or as a person, depending on the vote.
            units |= {organisation_unit(member.organisation_id), build_personal_voter(member.id).unit}
    return units


def is_only_listed(tx: Transaction, member: Member) -> bool:
    """Whether a member is known only from an imported list, or from the operator's settings.

    Somebody from a list has no account. A secretary from the settings has only one whose user id is their
    email address. A closed account does not count if the member has stayed in the community without it.
    """
    return all(identity.key.user == member.mail for identity in list_retained_accounts(tx, member.id))
