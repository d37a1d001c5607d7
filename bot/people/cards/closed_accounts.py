"""Asks the secretariat whether somebody has left, after Slack or Teams has closed their account.

The question appears as a notification, and on the desk, which is the secretariat's task list. `may_have_left`
is true until the question is settled. A sent notification then shows the outcome, from `render_expired`.
"""

from bot.args import Args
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
            _format_question(tx, person, l10n),
            l10n.paragraph(*_explain_question(tx, person, l10n)),
            *_has_left_buttons(tx, person, l10n, Style.PRIMARY),
            _keep_member_button(tx, person, l10n, can_send_email=ctx.has_mail_server),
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


def render_desk_entry(
    tx: Transaction, person: Member, l10n: Localizer, *, can_send_email: bool
) -> tuple[Element, ...]:
    """Renders the question and its buttons as an entry on the desk."""
    question = Strong(_format_question(tx, person, l10n))
    return (
        l10n.paragraph(question, " ", *_explain_question(tx, person, l10n)),
        Actions(
            (
                *_has_left_buttons(tx, person, l10n),
                _keep_member_button(tx, person, l10n, can_send_email=can_send_email),
            )
        ),
    )


def render_absence_entry(tx: Transaction, person: Member, l10n: Localizer) -> tuple[Element, ...]:
    """Renders the desk's entry about a club's member who has not taken part for years."""
    keep_button = l10n.button("No, still a member", "keep-member", f"#{person.id}")
    question = l10n.paragraph(Strong(_format_question(tx, person, l10n)))
    return question, Actions((*_has_left_buttons(tx, person, l10n), keep_button))


def _has_left_buttons(
    tx: Transaction, person: Member, l10n: Localizer, style: Style = Style.NORMAL
) -> tuple[Button, ...]:
    """Returns the button *Yes, they have left*, or nothing for the last secretary, who cannot leave."""
    if list_secretary_ids(tx) == [person.id]:
        return ()
    return (l10n.button("Yes, they have left", "left", f"#{person.id}", "yes", style=style),)


def _keep_member_button(tx: Transaction, person: Member, l10n: Localizer, *, can_send_email: bool) -> Button:
    """Returns the button that keeps the member, and invites them again if they cannot sign in.

    It opens a form for an email address if the stored one is missing, has bounced or is unsubscribed.
    """
    reference = f"#{person.id}"
    if can_still_sign_in(tx, person.id):
        return l10n.button("No, still a member", "keep-member", reference)
    if not can_send_email:
        return l10n.button("Invite with a code", "keep-member", reference)
    has_bounced = any(
        account.unreachable is UnreachableReason.BOUNCED for account in tx.accounts.of_member(person.id)
    )
    if not person.mail or has_bounced or person.has_stopped_mail:
        return l10n.button("Invite by email", "keep-member", *build_address_form_args(person), form=True)
    return l10n.button("Invite by email", "keep-member", reference)


def build_address_form_args(person: Member) -> tuple[str, ...]:
    """Returns the arguments with which the command `keep-member` opens its form for an email address."""
    return Args.from_names({"person": f"#{person.id}", OPEN_FORM_FIELD: "yes"}).to_button()


def _format_question(tx: Transaction, person: Member, l10n: Localizer) -> str:
    return l10n.words("Has {person} left?", person=describe_member(tx, person))


def _explain_question(tx: Transaction, person: Member, l10n: Localizer) -> Spans:
    """Describes which account was closed, and in which groups the person was."""
    # An account is "given up" once it is settled that its owner stays without it.
    account = next(
        candidate for candidate in list_closed_accounts(tx, person.id) if not candidate.is_given_up
    )
    sentence = l10n.say(
        "This person’s {platform} account has been closed.", platform=account.key.platform.value.capitalize()
    )
    groups = (tx.groups.get(group_id) for group_id in tx.memberships.list_group_ids(person.id))
    names = sorted(group.name_in(l10n.language) for group in groups)
    if not names:
        return sentence
    *others, last = names
    group_names = l10n.words("{names} and {name}", names=", ".join(others), name=last) if others else last
    return (
        *sentence,
        " ",
        *l10n.say("{person} was a member of {groups}.", person=person.name, groups=group_names),
    )
