"""Finds the people whom messages do not reach, and why."""

from __future__ import annotations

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

LOOKED_AT = 20
"""How many people to check for the next one to invite."""
Invited = Mapping[int, tuple[datetime, str]]
"""The due time and state of the last invitation, by member."""
_INVITED: Mapping[str, UnreachableReason] = {
    PromptState.NEW: UnreachableReason.INVITED,
    PromptState.SENT: UnreachableReason.INVITED,
    PromptState.PARKED: UnreachableReason.BOUNCED,
}
"""The reason by the state of the last invitation, for people without an account."""


def find_obstacle(
    tx: Transaction, member: Member, invited: Invited | None = None
) -> UnreachableReason | None:
    """Why messages do not reach a member; None if they do. `invited` saves a query for each member."""
    cut = tx.senders.list_broken()
    if way := find_private_address(tx, member, mails=EMAIL_CONNECTION in cut):
        if way.connection not in cut:
            return None
        return UnreachableReason.UNMAILED if way.connection == EMAIL_CONNECTION else UnreachableReason.CUT
    accounts = list_retained_accounts(tx, member.id)
    if known := next((account.unreachable for account in accounts if account.unreachable), None):
        return known
    if member.has_stopped_mail:
        return UnreachableReason.STOPPED
    if not accounts and not member.mail:
        return UnreachableReason.ADDRESSLESS
    if invited is None:
        mails = tx.deliveries.list_about((InvitationMail.name,), member.id)
        fate: str = mails[-1].state if mails else ""
    else:
        _, fate = invited.get(member.id, (None, ""))
    return _INVITED.get(fate, UnreachableReason.NEW)


def list_unreached(tx: Transaction) -> list[tuple[Member, UnreachableReason]]:
    acting = tx.people.list_officers_without_chat()
    tx.preload_people(acting)
    return select_unreached(tx, acting)


def list_next_unreached(tx: Transaction, after: int) -> list[tuple[Member, UnreachableReason]]:
    """The first of them with a number above `after`. Few are checked, because votes may wait for this."""
    following = (member for member in tx.people.list_officers_without_chat() if member.id > after)
    return select_unreached(tx, islice(following, LOOKED_AT))


def select_unreached(tx: Transaction, members: Iterable[Member]) -> list[tuple[Member, UnreachableReason]]:
    invited = tx.deliveries.map_latest_by_member(InvitationMail.name)
    return [(member, why) for member in members if (why := find_obstacle(tx, member, invited))]
