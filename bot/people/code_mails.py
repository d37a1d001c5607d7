"""Queues and builds the emails that contain a secret: an invitation or a code to type.

The outbox stores only the kind of email and its reader. The secret is created when the email is sent: the
message builder then calls `build_secret_email`, which stores only the secret's hash.

- A "listed" member has never signed in. They were imported from a list, or the operator's settings name them
  as a secretary.
- A member's "retained" accounts are all their accounts, except closed ones without which they have stayed in
  the community.
- A member's "mailbox" has their verified email `address`, and any address that they have `asked` to verify.
  Both can differ from the one in their profile (`Member.mail`).
"""

import secrets
from datetime import datetime, timedelta

from bot.domain.keys import join_key
from bot.domain.people.codes import INVITATION_LIFETIME, make_code
from bot.domain.people.people import Member, Platform
from bot.domain.spelling import fold_text, hash_text
from bot.facts.account_changes import find_granted_invitation
from bot.facts.closed_accounts import is_only_listed, list_retained_accounts
from bot.notifications.notification import Notification, RenderContext
from bot.people.cards import code_mails as cards
from bot.people.cards.announcements import ProfileChangedMail, render_announcement
from bot.people.cards.code_mails import AddressCodeMail, InvitationMail, MailWithSecret, WelcomeMail
from bot.ports import Transaction
from bot.views import Card

VERIFICATION_CODE_KIND = "mail-code"
"""The kind, in `tx.codes`, of the codes that verify an email address."""


def send_invitation(tx: Transaction, member_id: int, inviter_id: int | None) -> None:
    """Emails an invitation, at most once a minute to the same address, because people press twice."""
    address_hash = hash_text(tx.people.member(member_id).mail)[:8]
    key = join_key("invitation", f"{tx.now:%Y-%m-%dT%H:%M}", address_hash)
    InvitationMail(member_id, inviter_id).send(
        tx, [member_id], key=key, deadline=tx.now + INVITATION_LIFETIME
    )


def welcome_secretary(tx: Transaction, member_id: int) -> None:
    queue_secret_email(tx, WelcomeMail(member_id), INVITATION_LIFETIME)


def has_trusted_address(tx: Transaction, member: Member) -> bool:
    """Whether the email address in the member's profile is certain to be theirs.

    It is if they have verified it, if the settings name it, or if the secretariat listed them and they have
    no account. Otherwise it is only a hint (RULES §2).
    """
    identities = tx.accounts.of_member(member.id)
    # A secretary from the settings has a browser account whose user id is their email address.
    is_in_settings = any(
        identity.key.platform is Platform.WEB and fold_text(identity.key.user) == fold_text(member.mail)
        for identity in identities
    )
    has_no_account = not list_retained_accounts(tx, member.id)
    return is_in_settings or has_no_account or tx.mailboxes.get(member.id).address == member.mail


def queue_secret_email(tx: Transaction, mail: MailWithSecret, lifetime: timedelta) -> None:
    """Puts the email into the outbox. It is dropped if it cannot be sent within `lifetime`."""
    key = join_key(mail.name, mail.member_id, tx.now)
    prompt = mail.to_prompt(key, reader_id=mail.member_id, due_at=tx.now, deadline=tx.now + lifetime)
    tx.deliveries.plan([prompt])


def build_secret_email(mail: Notification, ctx: RenderContext) -> tuple[str, Card] | None:
    """Creates the email's secret, stores its hash, and returns the recipient's address and the card.

    Returns None if the email's deadline has passed, or if it should no longer be sent for another reason.
    """
    if ctx.tx.now >= ctx.deadline:
        return None
    if isinstance(mail, ProfileChangedMail):
        return mail.address, render_announcement(ctx, mail.added_account_id, mail.added_name)
    if isinstance(mail, AddressCodeMail):
        return _build_verification_email(ctx)
    return _build_invitation_email(mail, ctx)


def _build_verification_email(ctx: RenderContext) -> tuple[str, Card] | None:
    """Returns the address that the reader wants to verify, and a card with a code.

    None without an address.
    """
    tx = ctx.tx
    member = ctx.reader
    requested_address = tx.mailboxes.get(member.id).asked
    if not requested_address:
        return None
    code = make_code()
    tx.codes.issue(
        code, VERIFICATION_CODE_KIND, {"member": member.id, "address": requested_address}, ctx.deadline
    )
    return requested_address, cards.render_verification_code(code, ctx.l10n)


def make_sign_in_link(url: str) -> tuple[str, str]:
    """Returns a new code and its sign-in link, which works once `activate_sign_in_link` has run."""
    code = secrets.token_urlsafe(24)
    return code, f"{url}/sign-in?code={code}"


def activate_sign_in_link(
    tx: Transaction, code: str, member: Member, expires_at: datetime, *, verifies_address: bool
) -> None:
    """Stores the code of a sign-in link.

    With `verifies_address`, using the link also verifies the member's email address.
    """
    address_to_verify = member.mail if verifies_address else ""
    tx.codes.issue(code, "sign-in", {"member": member.id, "address": address_to_verify}, expires_at)


def _build_invitation_email(mail: Notification, ctx: RenderContext) -> tuple[str, Card] | None:
    """Returns the address and card of an invitation or welcome email, or None if it is obsolete.

    Each has a sign-in link, which also verifies the address.
    """
    tx = ctx.tx
    member = ctx.reader
    l10n = ctx.l10n
    is_expected = is_only_listed(tx, member) and has_trusted_address(tx, member)
    if not (member.mail and (is_expected or find_granted_invitation(tx, member.id))):
        return None  # they have joined in another way
    if isinstance(mail, InvitationMail) and member.organisation_id is None:
        return None  # they were removed while the email was in the outbox
    code, link = make_sign_in_link(ctx.url)
    expires_at = ctx.deadline
    activate_sign_in_link(tx, code, member, expires_at, verifies_address=True)
    if isinstance(mail, InvitationMail):
        return member.mail, cards.render_invitation(tx, member, mail.find_inviter(tx), link, expires_at, l10n)
    return member.mail, cards.render_welcome(tx, link, expires_at, l10n)


def redirect_email(tx: Transaction, member: Member) -> None:
    """Sends emails to a member's corrected address from now on, and revokes links sent to the old one.

    An invited member who has no account yet gets a new invitation.
    """
    tx.people.set(member.id, has_stopped_mail=False)  # somebody at the wrong address may have stopped it
    tx.codes.revoke("sign-in", lambda payload: payload["member"] == member.id and "address" in payload)
    if _is_invited_without_account(tx, member):
        send_invitation(tx, member.id, inviter_id=None)
    web_accounts = [
        identity for identity in tx.accounts.of_member(member.id) if identity.key.platform is Platform.WEB
    ]
    # A secretary from the settings has a browser account whose user id is an email address.
    is_in_settings = any("@" in identity.key.user for identity in web_accounts)
    if tx.mailboxes.get(member.id).address or is_in_settings:
        tx.mailboxes.confirm(member.id, member.mail)
        for account in web_accounts:
            # If the old address has bounced, the account is marked as unreachable. `None` removes that mark.
            tx.accounts.mark_unreachable(account.key, reason=None)


def _is_invited_without_account(tx: Transaction, member: Member) -> bool:
    if list_retained_accounts(tx, member.id):
        return False
    invitations = tx.deliveries.list_about((InvitationMail.name,), member.id)
    return bool(invitations)
