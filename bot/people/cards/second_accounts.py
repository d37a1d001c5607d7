"""The secretariat's question whether a Teams account belongs to a member, and its answers to the newcomer."""

from __future__ import annotations

from bot.domain.policy import Action
from bot.facts.merging import find_merging_obstacle
from bot.facts.people import describe_member, name_account
from bot.facts.second_accounts import SecondAccount, list_undecided_accounts
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Redraw, ToDo
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Card, Element, Strong, Style, Text


def render_question(tx: Transaction, pair: SecondAccount, l10n: Localizer) -> tuple[Element, ...]:
    """*Same person* shows both entries before it joins them."""
    newcomer = f"#{pair.newcomer.id}"
    about = l10n.text(
        "{person} is using Plenary from {place} with the same email address as {member}, an existing member.",
        person=Strong(pair.newcomer.name),
        place=name_account(tx, pair.account.key),
        member=Strong(describe_member(tx, pair.known)),
    )
    known = f"#{pair.known.id}"
    decline = l10n.button("Not the same person", "not-same", newcomer)
    if obstacle := find_merging_obstacle(tx, pair.newcomer, pair.known):
        return about, l10n.explain(obstacle), Actions((decline,))
    return about, Actions((l10n.button("Same person", "same", newcomer, "as", known), decline))


def advise_asking(l10n: Localizer) -> Text:
    return l10n.text(
        "Check with the member first, because a Teams administrator can assign any email "
        "address to an account.",
        Style.MUTED,
    )


class SecondAccountWaiting(Notification):
    """Asks the secretariat about a Teams account, unless a code by email can settle it."""

    name = "second-account"
    topic = gettext_noop("Is this the same person?")
    audience = Audience(right=Action.ADMINISTER)
    to_do = ToDo.ON_DESK

    member_id: int
    other_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        pairs = list_undecided_accounts(tx, tx.people.member(self.member_id), mails=ctx.has_mail_server)
        pair = next((one for one in pairs if one.known.id == self.other_id), None)
        if pair is None:
            return None
        title = l10n.words("Is this the same person?")
        return l10n.card(title, advise_asking(l10n), *render_question(tx, pair, l10n))

    def render_expired(self, ctx: RenderContext) -> Card:
        return ctx.l10n.card(ctx.l10n.words("No further action is needed"))


class AccountsJoined(Notification):
    """Tells somebody who has waited in Teams that a secretary has joined their accounts."""

    name = "accounts-joined"
    redraw = Redraw.BUTTONS_ONLY

    member_id: int

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(
            l10n.words("The secretariat has linked your accounts"),
            l10n.text("Both accounts are now linked to you. You still have only one vote."),
            l10n.button("My to-do list", "home"),
        )


class AccountsKeptApart(Notification):
    """Tells somebody who has waited in Teams that a secretary has not joined their account to another."""

    name = "accounts-apart"
    audience = Audience(right=Action.HELP)
    redraw = Redraw.BUTTONS_ONLY

    member_id: int

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(
            l10n.words("The secretariat has decided not to link your accounts"),
            None if ctx.reader.is_in_community else l10n.button("My organisation", "organisation"),
            l10n.button("Contact the secretariat", "contact", form=True),
        )
