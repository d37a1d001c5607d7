"""Where a member gets private messages: in a chat, by mail or on the web."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.people.people import IdentityKey, Member, Platform
from bot.ports import MAIL, Address, Transaction
from bot.ports.messenger import BY_MAIL, Connection
from bot.requests import ConversationKey


def build_mail_address(to: str, member: Member, person: IdentityKey | None = None) -> Address:
    """The address for mail. `person` is the account of somebody who reads it there."""
    return Address(ConversationKey(Platform.WEB, MAIL, to, personal=True), "", member.zone, person)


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
    identities = sorted(
        tx.accounts.of_member(member.id), key=lambda account: account.key.platform is Platform.WEB
    )
    to = tx.mailboxes.get(member.id).address if mails else ""
    only_browser = all(identity.key.platform is Platform.WEB for identity in identities)
    if to and only_browser and not any(identity.unreachable for identity in identities):
        yield build_mail_address(to, member, identities[0].key if identities else None)
        return  # they only look at the web after a message
    for identity in identities:
        if identity.unreachable:
            continue
        if home := tx.conversations.get_private(identity):
            yield Address(home.key, home.reference, member.zone, identity.key)
        elif identity.key.platform is not Platform.TEAMS:  # in Teams, somebody must open a conversation first
            key = ConversationKey(identity.key.platform, identity.key.tenant, "", personal=True)
            yield Address(key, "", member.zone, identity.key)


def is_reachable(tx: Transaction, member: Member) -> bool:
    cut = tx.senders.list_broken()
    way = find_private_address(tx, member, mails=BY_MAIL in cut)
    return way is not None and way.connection not in cut
