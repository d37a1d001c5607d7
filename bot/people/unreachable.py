"""Finds the members whom messages do not reach, and the reason for each."""

from collections.abc import Iterable, Mapping
from datetime import datetime
from itertools import islice

from bot.domain.people.people import Member, UnreachableReason
from bot.facts.addresses import find_private_address
from bot.facts.closed_accounts import list_retained_accounts
from bot.people.cards.code_mails import InvitationMail
from bot.ports import Transaction
from bot.ports.messenger import EMAIL_CONNECTION
from bot.ports.outgoing import PromptState

MAX_PEOPLE_CHECKED = 20
"""How many people are checked when looking for the next one to invite."""
LatestInvitations = Mapping[int, tuple[datetime, str]]
"""The due time and state of each member's latest invitation, by member id."""
_REASON_BY_INVITATION_STATE: Mapping[str, UnreachableReason] = {
    PromptState.NEW: UnreachableReason.INVITED,
    PromptState.SENT: UnreachableReason.INVITED,
    PromptState.PARKED: UnreachableReason.BOUNCED,
}
"""Applies to people without an account.

An invitation is `NEW` while it waits in the outbox, and `PARKED` if it could not be delivered.
"""


def find_unreachable_reason(
    tx: Transaction, member: Member, invitations: LatestInvitations | None = None
) -> UnreachableReason | None:
    """Returns why messages do not reach a member, or None if they do.

    A caller that checks many members passes `invitations`, which saves a query for each.
    """
    broken_connections = tx.senders.list_broken()
    # `find_private_address` returns where the member's messages would go. With `mails`, that may be an email
    # address, which lets a broken email server be found as the reason.
    is_email_broken = EMAIL_CONNECTION in broken_connections
    if address := find_private_address(tx, member, mails=is_email_broken):
        if address.connection not in broken_connections:
            return None
        if address.connection == EMAIL_CONNECTION:
            return UnreachableReason.UNMAILED
        return UnreachableReason.DISCONNECTED
    accounts = list_retained_accounts(tx, member.id)
    if stored_reason := next((account.unreachable for account in accounts if account.unreachable), None):
        return stored_reason
    if member.has_stopped_mail:
        return UnreachableReason.STOPPED
    if not accounts and not member.mail:
        return UnreachableReason.ADDRESSLESS
    invitation_state = _find_invitation_state(tx, member.id, invitations)
    # The reason `NEW` means that they have no account, and were not invited.
    return _REASON_BY_INVITATION_STATE.get(invitation_state, UnreachableReason.NEW)


def _find_invitation_state(tx: Transaction, member_id: int, invitations: LatestInvitations | None) -> str:
    """Returns the state of the member's latest invitation in the outbox, or "" if they have none."""
    if invitations is None:
        mails = tx.deliveries.list_about((InvitationMail.name,), member_id)
        return mails[-1].state if mails else ""
    _due_at, state = invitations.get(member_id, (None, ""))
    return state


def list_unreachable(tx: Transaction) -> list[tuple[Member, UnreachableReason]]:
    """Returns the unreachable people who act for others, such as delegates and leads.

    Each person is listed with the reason.
    """
    members = tx.people.list_officers_without_chat()
    tx.preload_people(members)
    return select_unreachable(tx, members)


def list_next_unreachable(tx: Transaction, after_id: int) -> list[tuple[Member, UnreachableReason]]:
    """Like `list_unreachable`, but checks only the first few members whose id is above `after_id`.

    It checks so few because votes may have to wait for this transaction.
    """
    candidates = (member for member in tx.people.list_officers_without_chat() if member.id > after_id)
    return select_unreachable(tx, islice(candidates, MAX_PEOPLE_CHECKED))


def select_unreachable(tx: Transaction, members: Iterable[Member]) -> list[tuple[Member, UnreachableReason]]:
    """Returns those of these members whom messages do not reach, each with the reason."""
    invitations = tx.deliveries.map_latest_by_member(InvitationMail.name)
    return [
        (member, reason) for member in members if (reason := find_unreachable_reason(tx, member, invitations))
    ]
