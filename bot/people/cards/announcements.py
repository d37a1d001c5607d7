"""Tells a member that their profile has a new account or address, or has kept its name."""

from bot.domain.policy import Action
from bot.facts.people import name_account
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Redraw
from bot.people.cards.code_mails import MailWithSecret
from bot.phrases import gettext_noop
from bot.views import Card, Strong


class ProfileChanged(Notification):
    """Tells one of a member's old accounts about a new account, or else about a new address."""

    name = "profile-changed"
    audience = Audience(right=Action.HELP)
    redraw = Redraw.BUTTONS_ONLY

    member_id: int
    account_id: int | None
    added_account_id: int | None
    added_name: str
    """The name that the new account had."""

    @property
    def only_account_id(self) -> int | None:
        return self.account_id

    def render(self, ctx: RenderContext) -> Card:
        return render_announcement(ctx, self.added_account_id, self.added_name)


class ProfileChangedMail(MailWithSecret):
    """Sends the same to their old address. It has no secret, but goes straight to an address like one."""

    name = "mail-profile-changed"
    topic = gettext_noop("Your profile has changed")
    reason = gettext_noop("You are receiving this because this address was in your profile.")

    added_account_id: int | None
    address: str
    added_name: str


def render_announcement(ctx: RenderContext, added_account_id: int | None, added_name: str) -> Card:
    l10n = ctx.l10n
    if added_account_id is None:
        news = l10n.text("Your email address in Plenary is now {address}.", address=Strong(ctx.reader.mail))
    elif (account := ctx.tx.accounts.get_by_id(added_account_id)).is_in_chat:
        news = l10n.text(
            "The account “{name}” in {place} can now vote and post as you.",
            name=Strong(added_name),
            place=Strong(name_account(ctx.tx, account.key)),
        )
    else:
        news = l10n.text("Somebody who uses a browser can now vote and post as you.")
    return l10n.card(
        l10n.words("Your profile has changed"),
        news,
        l10n.text("If this is not what you wanted, tell the secretariat or the chair at once."),
    )


class AccountsJoined(Notification):
    """Tells an account that it is now linked to a member's profile."""

    name = "accounts-joined"
    audience = Audience(right=Action.HELP)
    redraw = Redraw.BUTTONS_ONLY

    member_id: int
    account_id: int | None = None

    @property
    def only_account_id(self) -> int | None:
        return self.account_id

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(
            l10n.words("Accounts linked"),
            l10n.text("This account now belongs to your profile."),
            l10n.button("My to-do list", "home"),
        )


class NameKept(Notification):
    """Tells a member that Plenary does not use the new name of their account, because it is taken."""

    name = "name-kept"
    redraw = Redraw.BUTTONS_ONLY

    member_id: int

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(
            l10n.words("Your name in Plenary has not changed"),
            l10n.text(
                "Another member already has the new name of your account, so others still see you as {name}.",
                name=Strong(ctx.reader.name),
            ),
            l10n.button("Change my name", "name", form=True),
        )
