"""Sends a sign-in link to the people whose email address somebody has typed on the sign-in page.

The link goes by email if the address is certain to be the person's (`has_trusted_address`) or they have no
chat, and otherwise to their chat. It is created when the message is sent, and only its hash is stored.
"""

from collections.abc import Callable
from urllib.parse import quote

from bot.domain.people.codes import SIGN_IN_LINK_LIFETIME
from bot.domain.people.people import Member
from bot.facts.addresses import build_account_address, build_email_address
from bot.notifications.notification import RenderContext
from bot.people.cards.code_mails import SignInMail, render_sign_in
from bot.people.code_mails import (
    activate_sign_in_link,
    has_trusted_address,
    make_sign_in_link,
    queue_secret_email,
)
from bot.ports import Address, Transaction
from bot.ports.messenger import EMAIL_CONNECTION, Connection
from bot.views import Card


def send_sign_in_link(tx: Transaction, address: str, path: str = "") -> None:
    """Queues a link for each person who has this email address.

    The link leads to the page `path`, even if it is opened in another browser than the one that requested it.
    """
    for person in _list_address_owners(tx, address):
        queue_secret_email(tx, SignInMail(person.id, path), SIGN_IN_LINK_LIFETIME)


def _list_address_owners(tx: Transaction, address: str) -> list[Member]:
    """Returns the people who get a link when somebody types this address.

    If a member has it, outsiders who only show it in their chat profile are left out. Such a profile may be
    the member's second account, whose link would sign them in as an outsider.
    """
    people = tx.people.find_by_email(address)
    has_member = any(person.is_in_community for person in people)
    return [
        person
        for person in people
        if not has_member or person.is_in_community or has_trusted_address(tx, person)
    ]


def find_link_address(
    tx: Transaction, member: Member, can_send_link: Callable[[Connection], bool]
) -> Address | None:
    """Returns where a member gets their link, or None if there is no safe way.

    A trusted email address comes first, and then the chat that they used last. Broken connections come last.
    """
    addresses = [
        build_account_address(tx, account, member)
        for account in tx.accounts.of_member(member.id)
        if account.is_in_chat and not account.unreachable
    ]
    # Somebody who came with a code has no chat, and has their address from the secretary's list.
    has_only_browser = not any(account.is_in_chat for account in tx.accounts.of_member(member.id))
    if member.mail and (has_only_browser or has_trusted_address(tx, member)):
        addresses.insert(0, build_email_address(member.mail, member))
    broken = tx.senders.list_broken()
    usable = (address for address in addresses if can_send_link(address.connection))
    return min(usable, key=lambda address: address.connection in broken, default=None)


def issue_link(mail: SignInMail, ctx: RenderContext, address: Address) -> Card:
    """Creates a link, stores its hash, and returns the card to send to `address`."""
    tx = ctx.tx
    member = ctx.reader
    is_email = address.connection == EMAIL_CONNECTION
    code, link = make_sign_in_link(ctx.url)
    activate_sign_in_link(tx, code, member, tx.now + SIGN_IN_LINK_LIFETIME, verifies_address=is_email)
    if mail.path:
        link += f"&to={quote(mail.path)}"
    is_shared = is_email and len(_list_address_owners(tx, member.mail)) > 1
    return render_sign_in(link, ctx.l10n, owner=member if is_shared else None, is_in_chat=not is_email)
