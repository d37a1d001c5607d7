"""The kinds and cards of emails that contain a secret: a code, a sign-in link or an invitation.

These notifications have no `render` method. `bot.people.code_mails` creates the secret when the email is
sent, and passes it to one of the `render_…` functions here. The email's footer shows the notification's
`reason`, or the result of its `explain`.
"""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from typing import Self

from bot.domain.community import choose_name
from bot.domain.expecting import expect
from bot.domain.people.mail import InvitationProgress
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import command_hint
from bot.facts.organisations import list_own_delegations
from bot.facts.people import describe_member
from bot.notifications.audience import INVITATION_KIND
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Timing
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Card, Element, Strong, Style, Text, link_button


class MailWithSecret(Notification):
    """The base class of emails with a code or a link."""

    # Everybody has this permission, so these emails also reach people outside the community.
    audience = Audience(right=Action.HELP)
    has_secret = True

    member_id: int


class AddressCodeMail(MailWithSecret):
    """Sends a code to the email address that a member wants to verify."""

    name = "mail-code"
    topic = gettext_noop("Your email verification code")
    reason = gettext_noop(
        "If you did not request this code, you can ignore this email. "
        "You will not receive any more emails at this address."
    )
    timing = Timing.URGENT


class SignInMail(MailWithSecret):
    """Sends a link to somebody who has asked to sign in. `bot.people.sign_in_links` chooses email or chat."""

    name = "mail-sign-in"
    topic = gettext_noop("Your sign-in link")
    reason = gettext_noop("If you did not request this link, you can ignore it. No one has been signed in.")
    timing = Timing.URGENT

    path: str = ""
    """The page that the link leads to, if any."""


class WelcomeMail(MailWithSecret):
    """Sends a link to the first secretary, once Plenary is set up."""

    name = "mail-welcome"
    topic = gettext_noop("Your sign-in link")
    reason = gettext_noop("You are receiving this because Plenary was set up with your email address.")


class InvitationMail(MailWithSecret):
    """Invites somebody whom the secretariat has put on the list of people."""

    name = INVITATION_KIND
    topic = gettext_noop("Your invitation")

    inviter_id: int | None = None

    def find_inviter(self, tx: Transaction) -> Member | None:
        """Returns the member who sent the invitation.

        It returns None if that is not stored, or if the member no longer exists.
        """
        if self.inviter_id is not None:
            with suppress(LookupError):
                return tx.people.member(self.inviter_id)
        return None

    def explain(self, ctx: RenderContext) -> Text:
        inviter = self.find_inviter(ctx.tx)
        if inviter and inviter.mail:
            return ctx.l10n.text("Not you? Ignore this email or contact {address}.", address=inviter.mail)
        return ctx.l10n.text("Not you? You can ignore this email.")

    @classmethod
    def load(cls, subject_id: int, data: str) -> Self:
        """Restores the notification from the outbox, where `data` is the inviter's id, if there is one."""
        return cls(subject_id, int(data) if data.isdecimal() else None)


def render_sign_in(link: str, l10n: Localizer, *, owner: Member | None, is_in_chat: bool) -> Card:
    """Renders a sign-in link. The title names `owner`, for an email to an address that people share."""
    # An email has the reason in its footer.
    explanation = (
        l10n.text("Someone has entered your email address on Plenary’s sign-in page."),
        l10n.text("If you did not request this link, you can ignore it. No one has been signed in."),
    )
    return l10n.card(
        l10n.words("Sign-in link for {name}", name=owner.name) if owner else l10n.words("Your sign-in link"),
        *(explanation if is_in_chat else ()),
        Actions((link_button(l10n.words("Sign in"), link, Style.PRIMARY),)),
        l10n.text(
            "This sign-in link works only once and expires in 10 minutes. Do not share it.", Style.MUTED
        ),
    )


def render_invitation(
    tx: Transaction, member: Member, inviter: Member | None, link: str, expires_at: datetime, l10n: Localizer
) -> Card:
    """Renders an invitation.

    It says who invites whom and what for, so that it does not look like phishing.
    """
    community = choose_name(tx.community.names, l10n.language)
    is_delegate = any(delegation.is_plenary_delegate for delegation in list_own_delegations(tx, member.id))
    # The first secretary may have only their email address as a name.
    inviter_name = inviter.name if inviter and "@" not in inviter.name else ""
    case = bool(inviter_name), is_delegate
    reason = l10n.text(
        _INVITATION_TEXTS[case],
        person=inviter_name,
        organisation=Strong(tx.organisations.get(expect(member.organisation_id)).name),
    )
    if inviter_name:
        title = l10n.words(
            "{person} has invited you to join {community}", person=inviter_name, community=community
        )
    else:
        title = l10n.words("Your invitation to {community}", community=community)
    return l10n.card(
        title,
        l10n.text("Welcome, {name}", Style.HEADING, name=member.name),
        reason,
        l10n.text(
            "{community} uses Plenary for its working groups, meetings and votes. "
            "You do not need a password or an app.",
            community=community,
        ),
        *_render_link_with_expiry(l10n.words("Accept invitation"), link, expires_at, l10n),
    )


_INVITATION_TEXTS = {
    (True, True): gettext_noop(
        "{person} from the secretariat has appointed you as the delegate of {organisation}."
    ),
    (True, False): gettext_noop(
        "{person} from the secretariat has invited you to take part on behalf of {organisation}."
    ),
    (False, True): gettext_noop("The secretariat has appointed you as the delegate of {organisation}."),
    (False, False): gettext_noop("The secretariat has invited you to take part on behalf of {organisation}."),
}
"""The key is (whether the inviter has a name, whether the reader is a delegate)."""


def combine_with_invitation(
    tx: Transaction, cards: Sequence[Card], expires_at: datetime, l10n: Localizer
) -> Card:
    """Combines cards into one email for somebody who has never signed in, and appends the invitation's text.

    The links in the cards already accept the invitation. Parts that repeat the first card are left out.
    """
    first, *others = cards
    body = [*first.body]
    for card in others:
        body.append(l10n.paragraph(card.title, style=Style.HEADING))
        body += [part for part in card.body if part not in first.body]
    community = choose_name(tx.community.names, l10n.language)
    return l10n.card(
        first.title,
        *body,
        l10n.text(
            "You are invited to join {community}. Open the link to accept the invitation. "
            "You do not need a password or an app.",
            community=community,
        ),
        l10n.text("The link works only once and expires on {at}.", Style.MUTED, at=expires_at),
    )


def _render_link_with_expiry(
    label: str, link: str, expires_at: datetime, l10n: Localizer
) -> tuple[Element, ...]:
    return (
        Actions((link_button(label, link, Style.PRIMARY),)),
        l10n.text("The link works only once and expires on {at}.", Style.MUTED, at=expires_at),
    )


def render_welcome(tx: Transaction, link: str, expires_at: datetime, l10n: Localizer) -> Card:
    community = choose_name(tx.community.names, l10n.language)
    return l10n.card(
        l10n.words("Plenary is ready for {community}", community=community),
        l10n.text(
            "You are this community’s secretary. Sign in, add the organisations and invite their staff."
        ),
        *_render_link_with_expiry(l10n.words("Sign in"), link, expires_at, l10n),
    )


def render_verification_code(code: str, l10n: Localizer) -> Card:
    return l10n.card(
        l10n.words("Your email verification code"),
        l10n.text(
            "To receive messages at this email address, open Plenary and send {command} within one hour.",
            command=command_hint("mail", code),
        ),
    )


MAX_NAMES_SHOWN = 20


def render_invitation_progress(
    tx: Transaction, progress: InvitationProgress, l10n: Localizer
) -> tuple[Element, ...]:
    """Renders how far the invitations are, with names or a count for each state that has people in it."""
    pairs = (
        (l10n.words("No email address"), _join_names(tx, progress.without_email, l10n)),
        (l10n.words("Invitations being sent"), str(len(progress.queued)) if progress.queued else ""),
        (l10n.words("Not delivered"), _join_names(tx, progress.failed, l10n)),
        (l10n.words("Invited, not joined yet"), _join_names(tx, progress.sent, l10n)),
        (l10n.words("Joined"), str(len(progress.joined_ids)) if progress.joined_ids else ""),
    )
    filled_pairs = tuple((label, text) for label, text in pairs if text)
    if not filled_pairs:
        if progress.ready:  # some people have yet to be invited
            return ()
        return (l10n.text("Everyone on the list has an account."),)
    fields = l10n.fields(filled_pairs)
    if not progress.without_email:
        return (fields,)
    note = l10n.text(
        "If someone has no email address, invite them individually and give them their code.", Style.MUTED
    )
    return fields, note


def _join_names(tx: Transaction, people: Sequence[Member], l10n: Localizer) -> str:
    return l10n.join_some([describe_member(tx, member) for member in people[:MAX_NAMES_SHOWN]], len(people))
