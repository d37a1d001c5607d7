"""Sends the mails that contain a secret: an invitation, a link to sign in, or a code to type."""

from __future__ import annotations

import secrets
from datetime import datetime, timedelta
from urllib.parse import quote

from bot.domain.keys import join_key
from bot.domain.people.codes import INVITATION_LIFETIME, SIGN_IN_LINK_LIFETIME
from bot.domain.people.people import Member, Platform
from bot.domain.spelling import fold_text, hash_text
from bot.facts.closed_accounts import list_retained_accounts
from bot.notifications.notification import Notification, RenderContext
from bot.people.account_codes import issue_code
from bot.people.cards import code_mails as cards
from bot.people.cards.code_mails import (
    AccountCodeMail,
    AddressCodeMail,
    InvitationMail,
    MailWithSecret,
    SignInMail,
    WelcomeMail,
)
from bot.people.signing_in import is_only_listed, make_code
from bot.ports import Transaction
from bot.views import Card

PROOF = "mail-code"
"""Purpose of the codes that prove an address."""


def send_invitation(tx: Transaction, member_id: int, inviter_id: int) -> None:
    """Mails an invitation, at most once a minute to the same address, because people press twice."""
    address = hash_text(tx.people.member(member_id).mail)[:8]
    key = join_key("invitation", f"{tx.now:%Y-%m-%dT%H:%M}", address)
    InvitationMail(member_id, inviter_id).send(
        tx, [member_id], key=key, deadline=tx.now + INVITATION_LIFETIME
    )


def welcome_secretary(tx: Transaction, member_id: int) -> None:
    plan_mail(tx, WelcomeMail(member_id), INVITATION_LIFETIME)


def send_sign_in_link(tx: Transaction, address: str, to: str = "") -> None:
    """Sends a sign-in link to an address that belongs to exactly one member. Otherwise it does nothing.

    The link leads `to` a page, also in another browser than the one that asked for it.
    """
    person = _find_person(tx, address)
    if person:
        plan_mail(tx, SignInMail(person.id, to), SIGN_IN_LINK_LIFETIME)


def _find_person(tx: Transaction, address: str) -> Member | None:
    people = [
        m
        for m in tx.people.find_by_name(address)
        if fold_text(m.mail) == fold_text(address) and _is_trusted(tx, m)
    ]
    return people[0] if len(people) == 1 else None


def _is_trusted(tx: Transaction, member: Member) -> bool:
    """Whether the member's address in the register is certain to be theirs.

    It is if it was proven, if the settings name it, or if the secretariat listed somebody without an account.
    Otherwise it is only a hint (RULES §2).
    """
    identities = tx.accounts.of_member(member.id)
    named = any(
        i.key.platform is Platform.WEB and fold_text(i.key.user) == fold_text(member.mail) for i in identities
    )
    is_listed = not list_retained_accounts(tx, member.id)
    return named or is_listed or tx.mailboxes.get(member.id).address == member.mail


def plan_mail(tx: Transaction, mail: MailWithSecret, within: timedelta) -> None:
    key = join_key(mail.name, mail.member_id, tx.now)
    tx.deliveries.plan([mail.to_prompt(key, mail.member_id, tx.now, tx.now + within)])


def write_mail(mail: Notification, ctx: RenderContext) -> tuple[str, Card] | None:
    """The address and card of a mail with a new secret, stored as a hash. None after its deadline."""
    tx = ctx.tx
    member = ctx.reader
    if tx.now >= ctx.deadline:
        return None
    if isinstance(mail, AccountCodeMail):
        return _write_account_code(mail, ctx)
    if not isinstance(mail, AddressCodeMail):
        return _write_sign_in(mail, ctx) if _is_trusted(tx, member) else None
    asked = tx.mailboxes.get(member.id).asked
    if not asked:
        return None
    code = make_code()
    tx.codes.issue(code, PROOF, {"member": member.id, "address": asked}, ctx.deadline)
    return asked, cards.render_code(code, ctx.l10n)


def _write_account_code(mail: AccountCodeMail, ctx: RenderContext) -> tuple[str, Card] | None:
    tx = ctx.tx
    try:
        account = tx.accounts.get_by_id(mail.account_id)
    except LookupError:  # its owner was erased while the email waited
        return None
    code = issue_code(tx, account, ctx.reader, ctx.deadline)
    if code is None:
        return None
    card = cards.render_account_code(tx, code, account, ctx.deadline, ctx.l10n)
    return tx.mailboxes.get(ctx.reader.id).address, card


def make_link(url: str) -> tuple[str, str]:
    """A new code, and the link that signs in with it once `issue_link` has stored it."""
    code = secrets.token_urlsafe(24)
    return code, f"{url}/sign-in?code={code}"


def issue_link(tx: Transaction, code: str, member: Member, until: datetime, *, is_listed: bool) -> None:
    tx.codes.issue(code, "sign-in", {"member": member.id, "address": member.mail if is_listed else ""}, until)


def _write_sign_in(mail: Notification, ctx: RenderContext) -> tuple[str, Card] | None:
    """A link for signing in. For listed people it also proves their address."""
    tx = ctx.tx
    member = ctx.reader
    l10n = ctx.l10n
    listed = is_only_listed(tx, member)
    invited = not isinstance(mail, SignInMail)
    if invited and not listed:
        return None  # they have come another way
    if isinstance(mail, InvitationMail) and member.organisation_id is None:
        return None  # they were removed while it waited
    code, link = make_link(ctx.url)
    until = ctx.deadline if invited else tx.now + SIGN_IN_LINK_LIFETIME
    issue_link(tx, code, member, until, is_listed=listed)
    if isinstance(mail, SignInMail):
        return member.mail, cards.render_sign_in(f"{link}&to={quote(mail.path)}" if mail.path else link, l10n)
    if isinstance(mail, InvitationMail):
        return member.mail, cards.render_invitation(tx, member, mail.find_inviter(tx), link, until, l10n)
    return member.mail, cards.render_welcome(tx, link, until, l10n)


def move_mail(tx: Transaction, member: Member) -> bool:
    """Sends mail to a corrected address from now on, and ends the links that went to the old one.

    Returns whether the member gets mail at all.
    """
    tx.people.set(member.id, has_stopped_mail=False)  # somebody at the wrong address may have stopped it
    tx.codes.revoke("sign-in", lambda payload: payload["member"] == member.id and "address" in payload)
    if not list_retained_accounts(tx, member.id) and tx.deliveries.list_about(
        (InvitationMail.name,), member.id
    ):
        key = join_key(InvitationMail.name, member.id, tx.now)
        InvitationMail(member.id).send(tx, [member.id], key=key, deadline=tx.now + INVITATION_LIFETIME)
        return True
    accounts = [
        identity for identity in tx.accounts.of_member(member.id) if identity.key.platform is Platform.WEB
    ]
    if not (tx.mailboxes.get(member.id).address or any("@" in identity.key.user for identity in accounts)):
        return False
    tx.mailboxes.confirm(member.id, member.mail)
    for account in accounts:
        tx.accounts.mark_unreachable(account.key, None)  # the old address may have bounced
    return True
