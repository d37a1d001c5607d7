"""Asks a member about a change to their accounts or address, and reports what has become of it."""

from collections.abc import Sequence

from bot.domain.expecting import expect
from bot.domain.people.account_changes import ANSWER_PERIOD, AccountChange, ChangeKind, ChangeState
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.facts.account_changes import find_granted_invitation
from bot.facts.people import find_tenant, name_organisation
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, ToDo
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Card, Strong, Style, Text, plain

AGREE_COMMAND = "agree-change"
DECLINE_COMMAND = "decline-change"
WITHDRAW_COMMAND = "stop-change"
SHOW_CODE_COMMAND = "show-code"


class ChangeAsked(Notification):
    """Asks a member whether an account is theirs, or whether they agree to a secretary's proposal."""

    name = "account-change"
    topic = gettext_noop("Your profile")
    # Everybody has this permission, so the message also reaches somebody who is not confirmed.
    audience = Audience(right=Action.HELP)
    to_do = ToDo.LISTED

    change_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        change = ctx.tx.account_changes.get(self.change_id)
        return render_question(ctx.tx, change, ctx.l10n) if change and change.is_open else None

    def render_expired(self, ctx: RenderContext) -> Card | None:
        change = ctx.tx.account_changes.get(self.change_id)
        return render_answer(change, ctx.l10n) if change else None

    def note_delivery(self, tx: Transaction) -> None:
        change = tx.account_changes.get(self.change_id)
        if change and change.is_open:
            tx.account_changes.set_due_time(change.id, tx.now + ANSWER_PERIOD)


def render_question(tx: Transaction, change: AccountChange, l10n: Localizer) -> Card:
    title, *body = describe_question(tx, change, l10n)
    yes, no = label_answers(change, l10n)
    return l10n.card(
        plain(title.spans),
        *body,
        Button(yes, AGREE_COMMAND, (str(change.id),), Style.PRIMARY),
        Button(no, DECLINE_COMMAND, (str(change.id),)),
    )


def label_answers(change: AccountChange, l10n: Localizer) -> tuple[str, str]:
    """Returns the labels of the buttons that agree and decline."""
    if change.other_id:
        return l10n.words("Yes, link it"), l10n.words("No, it is not mine")
    if change.kind is ChangeKind.ADDRESS:
        return l10n.words("Yes, use this address"), l10n.words("No, it is not mine")
    return l10n.words("Yes, invite me"), l10n.words("No, do not invite me")


def describe_question(tx: Transaction, change: AccountChange, l10n: Localizer) -> list[Text]:
    """Returns the question's title and its further lines."""
    if change.other_id:
        lines = _describe_other_profile(tx, change.other_id, l10n)
    elif change.kind is ChangeKind.ADDRESS:
        lines = [
            l10n.text("Is this email address yours?"),
            l10n.paragraph(Strong(change.address)),
            l10n.text("If you agree, anybody who reads its emails can vote and post as you."),
        ]
    else:
        lines = [
            l10n.text("Do you need a new invitation?"),
            l10n.text("If you agree, anybody who has its code or link can vote and post as you."),
        ]
        if change.address:
            lines.append(
                l10n.text("Your email address would become {address}.", address=Strong(change.address))
            )
    if change.proposer_id is None:
        return lines
    proposer = tx.people.member(change.proposer_id).name
    note = l10n.text(
        "{person} from the secretariat has proposed this. Unless you object, it applies on {at}.",
        Style.MUTED,
        person=proposer,
        at=change.due_at or tx.now + ANSWER_PERIOD,
    )
    return [*lines, note]


def _describe_other_profile(tx: Transaction, other_id: int, l10n: Localizer) -> list[Text]:
    other = tx.people.member(other_id)
    accounts = tx.accounts.of_member(other_id)
    chat = next((account.key for account in accounts if account.is_in_chat), None)
    tenant = find_tenant(tx, chat) if chat else None
    place = (tenant and tenant.name) or name_organisation(tx, other.organisation_id)
    details = (span for detail in (other.mail, place) if detail for span in (" · ", detail))
    return [
        l10n.text("Is this {platform} account yours?", platform=chat.platform.value.capitalize())
        if chat
        else l10n.text("Is this profile yours?"),
        l10n.paragraph(Strong(other.name), *details),
        l10n.text("If you link it, it can vote and post as you."),
    ]


def render_answer(change: AccountChange, l10n: Localizer) -> Card:
    """Renders what has become of a question, for the member who was asked."""
    if change.is_pending:
        return l10n.card(
            l10n.words("One more step"),
            l10n.text("The other account has been asked too. Confirm there as well to link the two now."),
        )
    if change.applied_at is None:
        return l10n.card(l10n.words("Nothing has changed in your profile"))
    if change.other_id:
        return l10n.card(
            l10n.words("Accounts linked"),
            l10n.text("Both accounts are now linked to you. You still have only one vote."),
            l10n.button("About you", "me"),
        )
    if change.kind is ChangeKind.ADDRESS:
        return l10n.card(l10n.words("Your email address has been changed"), l10n.button("About you", "me"))
    return l10n.card(l10n.words("The secretariat can now give you an invitation code"))


def describe_proposal(tx: Transaction, change: AccountChange, l10n: Localizer) -> Text:
    """Says to a secretary what a proposal would change."""
    person = Strong(tx.people.member(change.member_id).name)
    if change.other_id:
        other = Strong(tx.people.member(change.other_id).name)
        return l10n.text("Proposal: merge the profiles of {person} and {other}.", person=person, other=other)
    if change.kind is ChangeKind.ADDRESS:
        return l10n.text(
            "Proposal: change the email address of {person} to {address}.",
            person=person,
            address=change.address,
        )
    if change.address:
        return l10n.text(
            "Proposal: invite {person} again, at {address}.", person=person, address=change.address
        )
    return l10n.text("Proposal: invite {person} again.", person=person)


def render_proposal_receipt(tx: Transaction, changes: Sequence[AccountChange], l10n: Localizer) -> Card:
    """Renders a secretary's receipt for a proposal. A merge may have a question for each person."""
    return l10n.card(
        l10n.words("Waiting for agreement"),
        describe_proposal(tx, changes[0], l10n),
        *(describe_wait(tx, change, l10n) for change in changes if change.is_open),
        withdraw_button(changes[0], l10n),
    )


def describe_wait(tx: Transaction, change: AccountChange, l10n: Localizer) -> Text:
    person = tx.people.member(change.member_id).name
    if change.due_at is None:
        return l10n.text(
            "{person} already has an account, and is being asked. "
            "The change applies when they agree, or after three days without an objection.",
            person=person,
        )
    return l10n.text(
        "{person} already has an account. "
        "The change applies when they agree, or on {at} without an objection.",
        person=person,
        at=change.due_at,
    )


def withdraw_button(change: AccountChange, l10n: Localizer) -> Button:
    return l10n.button("Stop this change", WITHDRAW_COMMAND, str(change.id))


class ChangeUndelivered(Notification):
    """Tells the other secretaries about a proposal for somebody whom Plenary cannot ask."""

    name = "account-change-undelivered"
    topic = gettext_noop("No further action is needed")
    audience = Audience(right=Action.ADMINISTER)

    change_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx, l10n = ctx.tx, ctx.l10n
        change = tx.account_changes.get(self.change_id)
        if change is None or not change.is_open:
            return None
        return l10n.card(
            l10n.words(
                "{person} cannot be asked about a change", person=tx.people.member(change.member_id).name
            ),
            describe_proposal(tx, change, l10n),
            l10n.text(
                "{person} from the secretariat has proposed this. Unless you object, it applies on {at}.",
                person=tx.people.member(expect(change.proposer_id)).name,
                at=expect(change.due_at),
            ),
            withdraw_button(change, l10n),
        )


class ChangeEnded(Notification):
    """Reports the end of a change to the secretary who proposed it, or to the newcomer who asked for it."""

    name = "account-change-ended"
    topic = gettext_noop("No further action is needed")
    audience = Audience(right=Action.HELP)

    change_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx, l10n = ctx.tx, ctx.l10n
        change = tx.account_changes.get(self.change_id)
        if change is None:
            return None
        if change.kind is ChangeKind.LINK:
            return l10n.card(
                l10n.words("The accounts were not linked"),
                l10n.text("The member has answered that this account is not theirs."),
                l10n.button("See next step", "home"),
            )
        person = tx.people.member(change.member_id)
        if change.state is ChangeState.DECLINED:
            title = l10n.words("{person} has objected to your proposal", person=person.name)
            return l10n.card(title, l10n.text("Nothing was changed."))
        if change.other_id:
            return render_merged(person, l10n)
        if change.kind is ChangeKind.ADDRESS:
            return l10n.card(l10n.words("The email address of {person} has been changed", person=person.name))
        is_unused = find_granted_invitation(tx, person.id) == change
        return l10n.card(
            l10n.words("The invitation for {person} is ready", person=person.name),
            l10n.button("Show code", SHOW_CODE_COMMAND, f"#{person.id}") if is_unused else None,
        )


def render_merged(person: Member, l10n: Localizer) -> Card:
    return l10n.card(
        l10n.words("Profiles merged"),
        l10n.text(
            "{person} now has a single profile, and one vote.",
            person=Strong(person.name),
        ),
    )
