"""The page “About you”: a member's settings and groups, and which emails and reminders they get."""

from functools import partial

from starlette.routing import Route

from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.people.codes import EMAIL_CODE_LIFETIME
from bot.domain.people.people import Member
from bot.facts.calls import list_call_group_ids
from bot.home.cards import start
from bot.people.stopped_mail import STOP_ALL_ARGUMENT, has_emails_to_stop
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.prompts.cards.reminders import render_reminder_settings
from bot.requests import Args
from bot.views import Button, Text


def routes(site: Site) -> list[Route]:
    return [site.route("/me", "profile.html", partial(_build_page, can_send_email=site.can_send_email))]


def _build_page(tx: Transaction, visit: Visit, *, can_send_email: bool) -> Content:
    """Builds the page. "groups" has the path and name of each of the member's working groups."""
    member = expect(visit.member)
    own_group_ids = tx.memberships.list_group_ids(member.id)
    groups = (
        group for group in tx.groups.all() if group.id in own_group_ids and group.kind is GroupKind.WORKING
    )
    _heading, *profile = start.render_profile(tx, member, visit.l10n)
    return {
        "about": profile,
        "email": _describe_email(tx, member, visit.l10n, can_send_email=can_send_email),
        "reminders": _describe_reminders(tx, member, visit.l10n),
        "groups": [(f"/groups/{group.slug}", group.name_in(visit.l10n.language)) for group in groups],
    }


def _describe_email(tx: Transaction, member: Member, l10n: Localizer, *, can_send_email: bool) -> Content:
    """Describes the member's address and emails. "awaited" is a new address whose code they can enter."""
    mailbox = tx.mailboxes.get(member.id)
    is_code_valid = mailbox.asked_at is not None and tx.now < mailbox.asked_at + EMAIL_CODE_LIFETIME
    return {
        "address": mailbox.address or member.mail,
        "status": _render_email_status(tx, member, l10n, can_send_email=can_send_email),
        "awaited": mailbox.asked if can_send_email and is_code_valid else "",
        "buttons": _list_email_buttons(tx, member, l10n) if can_send_email else (),
    }


def _render_email_status(tx: Transaction, member: Member, l10n: Localizer, *, can_send_email: bool) -> Text:
    if not can_send_email:
        return l10n.text("Email is not set up for this community.")
    if member.has_stopped_mail:
        return l10n.text("You have unsubscribed from all emails.")
    if tx.accounts.list_members_in_chat([member.id]):
        return l10n.text(
            "You have a linked chat account, so your messages are sent there instead of by email."
        )
    if tx.mailboxes.get(member.id).address:
        return l10n.text("You receive your messages by email.")
    return l10n.text("You do not receive emails from Plenary.")


def _list_email_buttons(tx: Transaction, member: Member, l10n: Localizer) -> tuple[Button, ...]:
    has_address = bool(tx.mailboxes.get(member.id).address)
    label = l10n.words("Change address") if has_address else l10n.words("Add email address")
    # `OPEN_FORM_FIELD` opens the form. Without it, `mail` would show the settings.
    change = Button(label, "mail", Args.from_names({OPEN_FORM_FIELD: "yes"}).to_button())
    if member.has_stopped_mail:
        return l10n.button("Turn emails back on", "mail", "back"), change
    if has_emails_to_stop(tx, member):
        return change, l10n.button("Stop all emails", "mail", STOP_ALL_ARGUMENT)
    return (change,)


def _describe_reminders(tx: Transaction, member: Member, l10n: Localizer) -> Content:
    """Describes the member's reminders. "muted" are the groups whose call reminders they have turned off."""
    # A member who wants fewer messages gets no call reminders from any group.
    group_ids = () if member.wants_fewer else list_call_group_ids(tx, member)
    muted = (g for g in tx.groups.all() if g.id in group_ids and tx.calls.is_muted(g.id, member.id))
    return {
        "settings": l10n.fields(render_reminder_settings(member, tx.now, l10n)),
        "is_paused": member.snoozed_until is not None and member.snoozed_until > tx.now,
        "muted": [(group.slug, group.name_in(l10n.language)) for group in muted],
    }
