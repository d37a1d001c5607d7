"""Tells each of a member's old accounts, and their old address, about a new account or address.

Other messages go to the account that was used last. That could be the new one, whose owner may be somebody
else. So call these functions before the change.
"""

from collections.abc import Iterable

from bot.domain.keys import join_key
from bot.domain.people.account_changes import ANSWER_PERIOD
from bot.domain.people.names import may_be_short_for
from bot.domain.people.people import Identity, Member
from bot.domain.spelling import hash_text
from bot.facts.lookalikes import has_account
from bot.people.cards.announcements import AccountsJoined, ProfileChanged, ProfileChangedMail
from bot.ports import Transaction


def announce_account(
    tx: Transaction, member: Member, newcomer: Member, agreed_from: Identity | None = None
) -> None:
    """Announces that the accounts of `newcomer` become the member's.

    Somebody without any account is told at their listed address, if the newcomer has another name.
    """
    is_surprise = not has_account(tx, member) and not may_be_short_for(newcomer.name, member.name)
    address = member.mail if is_surprise else tx.mailboxes.get(member.id).address
    for account in _list_open(tx.accounts.of_member(newcomer.id)):
        news = ProfileChangedMail(member.id, account.id, address, newcomer.name)
        _announce(tx, news, join_key("account", account.id, tx.now), agreed_from)


def announce_address(tx: Transaction, member: Member, address: str, agreed_from: Identity | None) -> None:
    news = ProfileChangedMail(member.id, None, tx.mailboxes.get(member.id).address, "")
    _announce(tx, news, join_key("address", hash_text(address)[:8], tx.now), agreed_from)


def welcome_accounts(tx: Transaction, newcomer: Member) -> None:
    """Tells the accounts of a newcomer who has waited that they are linked."""
    for account in _list_open(tx.accounts.of_member(newcomer.id)):
        key = join_key(AccountsJoined.name, account.id, tx.now)
        AccountsJoined(newcomer.id, account.id).send(tx, [newcomer.id], key=key)


def _announce(tx: Transaction, mail: ProfileChangedMail, key: str, agreed_from: Identity | None) -> None:
    """Sends the email if it has an address, and the same to each chat but the one that has just agreed."""
    readers = [mail.member_id]
    accounts = _list_open(tx.accounts.of_member(mail.member_id))
    chats = [account for account in accounts if account.is_in_chat]
    # A browser only shows it to somebody whom nothing else reaches.
    for account in chats if chats or mail.address else accounts[:1]:
        if agreed_from is None or account.id != agreed_from.id:
            message = ProfileChanged(mail.member_id, account.id, mail.added_account_id, mail.added_name)
            message.send(tx, readers, key=join_key(key, "to", account.id))
    if mail.address:
        mail.send(tx, readers, key=join_key(key, "mail"), deadline=tx.now + ANSWER_PERIOD)


def _list_open(accounts: Iterable[Identity]) -> list[Identity]:
    return [account for account in accounts if not account.is_closed]
