"""Shows profiles, and asks the secretariat whether two that look alike belong to the same person."""

from collections.abc import Iterator

from bot.domain.people.account_changes import ChangeState
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.facts.account_changes import list_pending_about
from bot.facts.lookalikes import Pair, find_pair, says_they_differ
from bot.facts.organisations import has_organisations, list_own_delegations
from bot.facts.people import describe_member, find_account_owner, name_account, name_own_organisation
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Redraw, ToDo
from bot.people.cards.account_changes import describe_wait, withdraw_button
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Card, Element, Fields, Strong, Style, Text


def render_both_profiles(
    tx: Transaction, first: Member, other: Member, l10n: Localizer
) -> tuple[Text | Fields, ...]:
    return (
        render_profile(tx, first, l10n),
        render_profile(tx, other, l10n),
        l10n.text(
            "The merged profile will keep the groups and roles of both, and have one vote.", Style.MUTED
        ),
    )


def render_profile(tx: Transaction, member: Member, l10n: Localizer) -> Fields:
    """Renders a member's profile, with enough details to tell people of the same name apart."""
    platforms = sorted({account.key.platform.value.title() for account in tx.accounts.of_member(member.id)})
    voting_rights = (
        f"{l10n.name('rank', delegation.rank.value)}: {tx.organisations.get(delegation.organisation_id).name}"
        for delegation in list_own_delegations(tx, member.id)
    )
    organisation = name_own_organisation(tx, member, l10n) if has_organisations(tx) else ""
    pairs = (
        (l10n.words("Name"), member.name),
        (l10n.words("Organisation"), organisation),
        (l10n.words("Email address"), member.mail),
        (l10n.words("Time zone"), member.zone),
        (l10n.words("Voting rights"), ", ".join(dict.fromkeys(voting_rights))),
        (l10n.words("Accounts"), ", ".join(platforms) or l10n.words("no account")),
    )
    return l10n.fields(((label, text) for label, text in pairs if text))


def render_pair(tx: Transaction, pair: Pair, l10n: Localizer) -> list[Element]:
    """Renders two lookalikes with what is known about them, and the secretary's two answers."""
    newcomer, known = pair.newcomer, pair.known
    lines = [_describe_profile(tx, newcomer, l10n), _describe_profile(tx, known, l10n)]
    references = f"#{newcomer.id}", "as", f"#{known.id}"
    different = l10n.button("Not the same person", "not-same", *references)
    proposals = [change for change in list_pending_about(tx, newcomer.id, known.id) if change.proposer_id]
    if proposals:
        waits = (describe_wait(tx, change, l10n) for change in proposals if change.is_open)
        return [*lines, *waits, Actions((withdraw_button(proposals[0], l10n), different))]
    same = l10n.button("Same person", "same", *references, "yes")
    return [*lines, *_list_answers(tx, pair, l10n), Actions((same, different))]


def _describe_profile(tx: Transaction, member: Member, l10n: Localizer) -> Text:
    """Describes a profile in one line: “Ana Reyes · ana@example.org · Teams (Northstar Aid)”."""
    places = {
        name_account(tx, account.key) if account.is_in_chat else l10n.words("a browser")
        for account in tx.accounts.of_member(member.id)
    }
    details = (member.mail, ", ".join(sorted(places)) or l10n.words("no account"))
    spans = (span for detail in details if detail for span in (" · ", detail))
    return l10n.paragraph(Strong(describe_member(tx, member)), *spans)


def _list_answers(tx: Transaction, pair: Pair, l10n: Localizer) -> Iterator[Text]:
    """Yields what the two have said, and a warning about a workspace of another organisation."""
    if says_they_differ(tx, pair.newcomer):
        yield l10n.text("The newcomer has said that they are somebody else.", Style.MUTED)
    changes = [c for c in tx.account_changes.of_member(pair.known.id) if c.other_id == pair.newcomer.id]
    if changes and changes[-1].state is ChangeState.DECLINED:
        yield l10n.text("The member has said that the other account is not theirs.", Style.MUTED)
    elif changes and changes[-1].is_open:
        yield l10n.text("The member has been asked to confirm the other account.", Style.MUTED)
    owner_ids = {find_account_owner(tx, account) for account in tx.accounts.of_member(pair.newcomer.id)}
    for owner_id in filter(None, owner_ids - {pair.newcomer.organisation_id, pair.known.organisation_id}):
        yield l10n.text(
            "{person} uses a workspace that belongs to {organisation}.",
            Style.MUTED,
            person=pair.newcomer.name,
            organisation=Strong(tx.organisations.get(owner_id).name),
        )


def explain_pairs(l10n: Localizer) -> Text:
    return l10n.text(
        "A name or an email address proves nothing, so check with the member first. "
        "Until this is settled, only one of the two can vote.",
        Style.MUTED,
    )


class SamePersonSuspected(Notification):
    """Asks the secretariat whether two lookalikes are one person."""

    name = "same-person"
    topic = gettext_noop("Is this the same person?")
    audience = Audience(right=Action.ADMINISTER)
    to_do = ToDo.ON_DESK

    member_id: int
    other_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx, l10n = ctx.tx, ctx.l10n
        people = tx.people.list_by_ids({self.member_id, self.other_id})  # a merge leaves only one
        pair = find_pair(tx, *people) if len(people) == 2 else None
        if pair is None:
            return None
        return l10n.card(
            l10n.words("Is this the same person?"), explain_pairs(l10n), *render_pair(tx, pair, l10n)
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(l10n.words("Is this the same person?"), l10n.text("This question has been settled."))


class AccountsKeptApart(Notification):
    """Tells a lookalike that a secretary has declared them a different person."""

    name = "accounts-apart"
    # Everybody has this permission, so the message also reaches a newcomer who is not confirmed.
    audience = Audience(right=Action.HELP)
    redraw = Redraw.BUTTONS_ONLY

    member_id: int

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(
            l10n.words("The secretariat has confirmed that you are somebody else"),
            l10n.text("Your name is shown to others as {name}.", name=Strong(ctx.reader.name)),
            l10n.button("My to-do list", "home", style=Style.PRIMARY),
            l10n.button("Change my name", "name", form=True),
        )
