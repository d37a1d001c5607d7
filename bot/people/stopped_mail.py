"""Unsubscribes a member from all emails, or subscribes them again."""

from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.ports import Transaction

STOP_ALL_ARGUMENT = "stop-all"
"""The argument with which the command `mail` stops all emails."""


def has_emails_to_stop(tx: Transaction, member: Member) -> bool:
    gets_email = member.wants_invitations or bool(tx.mailboxes.get(member.id).address)
    return gets_email and not member.has_stopped_mail


def set_mail_stopped(tx: Transaction, member_id: int, *, is_stopped: bool) -> None:
    if tx.people.member(member_id).has_stopped_mail == is_stopped:
        return
    tx.people.set(member_id, has_stopped_mail=is_stopped)
    tx.log.append("mail-off" if is_stopped else "mail-on", Key.MEMBER.of(member_id), {}, member_id)
