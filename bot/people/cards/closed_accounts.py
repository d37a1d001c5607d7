"""The question whether somebody has left, after Slack or Teams has closed their account."""

from __future__ import annotations

from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.people.people import Member, UnreachableReason
from bot.domain.policy import Action
from bot.facts.closed_accounts import can_still_sign_in, list_closed_accounts, may_have_left
from bot.facts.people import describe_member
from bot.facts.prompts import list_secretary_ids
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, ToDo
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import Args
from bot.views import Actions, Button, Card, Element, Spans, Strong, Style


class AccountClosed(Notification):
    """Asks the secretariat whether somebody has left, after a platform has closed their account."""

    name = "account-closed"
    audience = Audience(right=Action.ADMINISTER)
    to_do = ToDo.ON_DESK

    member_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        person = tx.people.member(self.member_id)
        if not may_have_left(tx, person):
            return None
        return l10n.card(
            _word_question(tx, person, l10n),
            l10n.paragraph(*_explain_question(tx, person, l10n)),
            *_offer_leaving(tx, person, l10n, Style.PRIMARY),
            _offer_staying(tx, person, l10n, mails=ctx.has_mail_server),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        person = ctx.tx.people.member(self.member_id)
        if person.organisation_id is None:
            return l10n.card(l10n.words("{person} has left", person=person.name))
        is_back = not list_closed_accounts(ctx.tx, person.id)
        return l10n.card(
            l10n.words("{person} is still a member", person=person.name),
            l10n.text("The account has been reactivated.") if is_back else None,
        )


def render_entry(tx: Transaction, person: Member, l10n: Localizer, *, mails: bool) -> tuple[Element, ...]:
    """The same question on the desk."""
    question = Strong(_word_question(tx, person, l10n))
    return (
        l10n.paragraph(question, " ", *_explain_question(tx, person, l10n)),
        Actions((*_offer_leaving(tx, person, l10n), _offer_staying(tx, person, l10n, mails=mails))),
    )


def _offer_leaving(
    tx: Transaction, person: Member, l10n: Localizer, style: Style = Style.NORMAL
) -> tuple[Button, ...]:
    """The button *Yes, has left*. The last secretary cannot leave."""
    if list_secretary_ids(tx) == [person.id]:
        return ()
    return (l10n.button("Yes, they have left", "left", f"#{person.id}", "yes", style=style),)


def _offer_staying(tx: Transaction, person: Member, l10n: Localizer, *, mails: bool) -> Button:
    number = f"#{person.id}"
    if can_still_sign_in(tx, person.id):
        return l10n.button("No, still a member", "keep-member", number)
    if not mails:
        return l10n.button("Invite with a code", "keep-member", number)
    has_bounced = any(
        one.unreachable is UnreachableReason.BOUNCED for one in tx.accounts.of_member(person.id)
    )
    if not person.mail or has_bounced or person.has_stopped_mail:
        return l10n.button("Invite by email", "keep-member", *ask_for_address(person), form=True)
    return l10n.button("Invite by email", "keep-member", number)


def ask_for_address(person: Member) -> tuple[str, ...]:
    """The arguments with which `keep-member` opens its form."""
    return Args.from_names({"person": f"#{person.id}", OPEN_FORM_FIELD: "yes"}).to_button()


def _word_question(tx: Transaction, person: Member, l10n: Localizer) -> str:
    return l10n.words("Has {person} left?", person=describe_member(tx, person))


def _explain_question(tx: Transaction, person: Member, l10n: Localizer) -> Spans:
    account = next(one for one in list_closed_accounts(tx, person.id) if not one.is_given_up)
    closed = l10n.say(
        "This person’s {platform} account has been closed.", platform=account.key.platform.value.capitalize()
    )
    groups = (tx.groups.get(number) for number in tx.memberships.list_group_ids(person.id))
    names = sorted(group.name_in(l10n.language) for group in groups)
    if not names:
        return closed
    *others, listed = names
    if others:
        listed = l10n.words("{names} and {name}", names=", ".join(others), name=listed)
    return (*closed, " ", *l10n.say("{person} was a member of {groups}.", person=person.name, groups=listed))
