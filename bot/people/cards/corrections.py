"""A person's entry in the register, and the questions whether two entries or accounts are one person."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.facts.merging import find_merging_obstacle
from bot.facts.organisations import has_organisations, list_own_delegations
from bot.facts.people import describe_member, find_account_owner, name_own_organisation
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Redraw, ToDo
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Card, Fields, Strong, Style, Text


def render_pair(
    tx: Transaction, first: Member, other: Member, l10n: Localizer
) -> tuple[Text | Fields | Actions, ...]:
    if obstacle := find_merging_obstacle(tx, first, other):
        return (*compare_entries(tx, first, other, l10n), l10n.explain(obstacle))
    args = f"#{first.id}", "as", f"#{other.id}", "yes"
    button = l10n.button("Same person", "same", *args, style=Style.PRIMARY)
    return (*compare_entries(tx, first, other, l10n), Actions((button,)))


def compare_entries(
    tx: Transaction, first: Member, other: Member, l10n: Localizer
) -> tuple[Text | Fields, ...]:
    return (
        render_entry(tx, first, l10n),
        render_entry(tx, other, l10n),
        l10n.text(
            "The merged profile will keep all voting rights and votes from both profiles.", Style.MUTED
        ),
    )


def render_entry(tx: Transaction, member: Member, l10n: Localizer) -> Fields:
    """The entry of a member, with enough details to tell people of the same name apart."""
    accounts = sorted({i.key.platform.value.title() for i in tx.accounts.of_member(member.id)})
    mandates = (
        f"{l10n.name('rank', d.rank.value)}: {tx.organisations.get(d.organisation_id).name}"
        for d in list_own_delegations(tx, member.id)
    )
    pairs = (
        (l10n.words("Name"), member.name),
        (
            l10n.words("Organisation"),
            name_own_organisation(tx, member, l10n) if has_organisations(tx) else "",
        ),
        (l10n.words("Email address"), member.mail),
        (l10n.words("Time zone"), member.zone),
        (l10n.words("Voting rights"), ", ".join(dict.fromkeys(mandates))),
        (l10n.words("Accounts"), ", ".join(accounts) or l10n.words("no account")),
    )
    return l10n.fields(((label, words) for label, words in pairs if words))


class SamePersonSuspected(Notification):
    """Asks the secretariat whether two entries with the same mail address are one person."""

    name = "same-person"
    topic = gettext_noop("Is this the same person?")
    audience = Audience(right=Action.ADMINISTER)
    to_do = ToDo.LISTED

    member_id: int
    other_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        first = tx.people.member(self.member_id)
        other = tx.people.member(self.other_id)
        return l10n.card(
            l10n.words(
                "Are {one} and {other} the same person?",
                one=describe_member(tx, first),
                other=describe_member(tx, other),
            ),
            l10n.text(
                "{person} has the same email address as someone else in the directory.",
                person=Strong(first.name),
            ),
            *_list_foreign_workspaces(tx, first, other, l10n),
            *render_pair(tx, first, other, l10n),
            l10n.text(
                "If these profiles belong to different people, you do not need to do anything.", Style.MUTED
            ),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(
            l10n.words("Is this the same person?"), l10n.text("The two accounts are now linked.")
        )


def _list_foreign_workspaces(
    tx: Transaction, first: Member, other: Member, l10n: Localizer
) -> Iterator[Text]:
    """Notes that somebody writes from a workspace of another organisation."""
    owners = {find_account_owner(tx, account) for account in tx.accounts.of_member(first.id)}
    for owner in filter(None, owners - {first.organisation_id, other.organisation_id}):
        yield l10n.text(
            "{person} uses a workspace that belongs to {organisation}.",
            person=first.name,
            organisation=Strong(tx.organisations.get(owner).name),
        )


class AccountLinkRequested(Notification):
    """Asks a member whether the account that entered their code is theirs, until the code is gone."""

    name = "link"
    topic = gettext_noop("Link an account")
    audience = Audience(right=Action.HELP)
    redraw = Redraw.BUTTONS_ONLY

    member_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        l10n = ctx.l10n
        if ctx.tx.codes.peek(join_key("pending", ctx.reader.id), "link-pending") is None:
            return None
        return l10n.card(
            l10n.words("Link an account"),
            l10n.text("Someone entered your account linking code from another account. Was it you?"),
            l10n.button("Review and confirm", "link", "pending", style=Style.PRIMARY),
        )
