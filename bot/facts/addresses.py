"""Where a member gets private messages: in a chat, by mail or on the web."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.people.mail import is_email_address
from bot.domain.people.people import Identity, IdentityKey, Member, Platform
from bot.ports import EMAIL_TENANT, Address, Transaction
from bot.ports.messenger import EMAIL_CONNECTION, Connection
from bot.requests import ConversationKey


def build_mail_address(to: str, member: Member, person: IdentityKey | None = None) -> Address:
    """The address for mail. `person` is the account of somebody who reads it there."""
    return Address(ConversationKey(Platform.WEB, EMAIL_TENANT, to, personal=True), "", member.zone, person)


def find_private_address(
    tx: Transaction, member: Member, *, mails: bool = False, first: Connection | None = None
) -> Address | None:
    """The address for private messages: the chat used last, or mail for people who have only a browser.

    Another one is used if it cannot be reached or its connection is cut. `first` is where an earlier attempt
    may have gone, so that it can be looked up there.
    """
    cut = tx.senders.list_broken()
    ways = _list_ways(tx, member, mails=mails)
    return min(ways, key=lambda way: (way.connection in cut, way.connection != first), default=None)


def _list_ways(tx: Transaction, member: Member, *, mails: bool) -> Iterator[Address]:
    """All addresses that may work, the one used last first.

    The web comes last, because it notifies nobody: a look at a page must not end the messages in a chat.
    """
    accounts = (account for account in tx.accounts.of_member(member.id) if not account.is_closed)
    identities = sorted(accounts, key=lambda account: account.key.platform is Platform.WEB)
    to = tx.mailboxes.get(member.id).address if mails else ""
    only_browser = all(identity.key.platform is Platform.WEB for identity in identities)
    if only_browser and member.has_stopped_mail:
        return
    if to and only_browser and not any(identity.unreachable for identity in identities):
        yield build_mail_address(to, member, identities[0].key if identities else None)
        return  # they only look at the web after a message
    for identity in identities:
        if not identity.unreachable:
            yield address_account(tx, identity, member)


def address_account(tx: Transaction, identity: Identity, member: Member) -> Address:
    if home := tx.conversations.get_private(identity):
        return Address(home.key, home.reference, member.zone, identity.key)
    return _address_new_chat(tx, identity, member)


def _address_new_chat(tx: Transaction, identity: Identity, member: Member) -> Address:
    """The messenger opens this chat. In Teams it needs a contact, or conversations in which to find one."""
    platform, tenant = identity.key.platform, identity.key.tenant
    needs_search = platform is Platform.TEAMS and not identity.contact
    near = tx.conversations.list_shared_references(platform, tenant) if needs_search else ()
    key = ConversationKey(platform, tenant, "", personal=True)
    return Address(key, identity.contact, member.zone, identity.key, nearby_references=near)


def is_notifying(connection: Connection) -> bool:
    """Whether people learn of a message without opening Plenary's pages."""
    return connection == EMAIL_CONNECTION or connection[0] is not Platform.WEB


def is_reachable(tx: Transaction, member: Member) -> bool:
    cut = tx.senders.list_broken()
    way = find_private_address(tx, member, mails=EMAIL_CONNECTION in cut)
    return way is not None and way.connection not in cut


def reads_in_chat(tx: Transaction, member: Member) -> bool:
    """Whether a member can answer a private message by typing. Plenary does not receive mail."""
    way = find_private_address(tx, member)
    return way is not None and way.connection[0] is not Platform.WEB


def find_calendar_address(tx: Transaction, member: Member) -> Address | None:
    """Where calendar invitations can go, also for people in a chat. None if mail does not reach them."""
    way = find_private_address(tx, member, mails=True)
    if way is None or way.connection == EMAIL_CONNECTION:
        return way
    to = tx.mailboxes.get(member.id).address or member.mail
    return build_mail_address(to, member) if is_email_address(to) and not member.has_stopped_mail else None
