"""Queries about the changes to people's accounts that wait for an answer, or have had one."""

from bot.domain.people.account_changes import AccountChange, ChangeKind, ChangeState
from bot.domain.people.codes import INVITATION_LIFETIME
from bot.domain.people.people import Member
from bot.facts.addresses import find_private_address, is_notifying
from bot.ports import Transaction


def can_be_asked(tx: Transaction, member: Member, *, can_send_email: bool) -> bool:
    """Whether a question would reach a member in a chat or by email."""
    address = find_private_address(tx, member, mails=can_send_email)
    return address is not None and is_notifying(address.connection)


def list_pending_about(tx: Transaction, one_id: int, other_id: int) -> list[AccountChange]:
    """Returns the pending questions whether these two profiles are one person, oldest first."""
    pending = tx.account_changes.list_pending()
    return [change for change in pending if {change.member_id, change.other_id} == {one_id, other_id}]


def find_granted_invitation(tx: Transaction, member_id: int) -> AccountChange | None:
    """Returns the proposed invitation that has applied, and whose code can still be shown and entered."""
    for change in reversed(tx.account_changes.of_member(member_id)):
        if change.kind is ChangeKind.INVITATION and change.applied_at:
            is_valid = (
                change.state is not ChangeState.USED and tx.now < change.applied_at + INVITATION_LIFETIME
            )
            return change if is_valid else None
    return None
