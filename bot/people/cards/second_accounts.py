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
        "{person} writes from {place} with the email address of a member: {member}.",
        person=Strong(pair.newcomer.name),
        place=name_account(tx, pair.account.key),
        member=Strong(describe_member(tx, pair.known)),
    )
    known = f"#{pair.known.id}"
    decline = l10n.button("Two people", "not-same", newcomer)
    if obstacle := find_merging_obstacle(tx, pair.newcomer, pair.known):
        return about, l10n.explain(obstacle), Actions((decline,))
    return about, Actions((l10n.button("Same person", "same", newcomer, "as", known), decline))


def advise_asking(l10n: Localizer) -> Text:
    return l10n.text("An administrator of Teams can set any address. Ask the member first.", Style.MUTED)


class SecondAccountWaiting(Notification):
    """Asks the secretariat about a Teams account, unless a code by email can settle it."""

    name = "second-account"
    topic = gettext_noop("Is this one person?")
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
        title = l10n.words("Is this one person?")
        return l10n.card(title, advise_asking(l10n), *render_question(tx, pair, l10n))

    def render_expired(self, ctx: RenderContext) -> Card:
        return ctx.l10n.card(ctx.l10n.words("This question is settled"))


class AccountsJoined(Notification):
    """Tells somebody who has waited in Teams that a secretary has joined their accounts."""

    name = "accounts-joined"
    redraw = Redraw.BUTTONS_ONLY

    member_id: int

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(
            l10n.words("The secretariat has linked your accounts"),
            l10n.text("Both accounts are yours now. You have one vote."),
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
            l10n.words("The secretariat has not linked this account to another"),
            None if ctx.reader.is_in_community else l10n.button("My organisation", "organisation"),
            l10n.button("Write to the secretariat", "contact", form=True),
        )
