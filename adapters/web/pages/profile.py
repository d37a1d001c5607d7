"""The page “About you”: a member's settings and groups, and which emails and reminders they get."""

from collections.abc import Iterator
from functools import partial

from starlette.routing import Route

from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.args import Args
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.people.codes import EMAIL_CODE_LIFETIME
from bot.domain.people.people import Member
from bot.facts.calls import list_call_group_ids
from bot.facts.groups import list_groups_of
from bot.home.cards import start
from bot.people.stopped_mail import STOP_ALL_ARGUMENT, has_emails_to_stop
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.prompts.cards.reminders import render_reminder_settings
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
    return {
        "settings": l10n.fields(render_reminder_settings(member, tx.now, l10n)),
        "is_paused": member.snoozed_until is not None and member.snoozed_until > tx.now,
        "muted": [*_list_muted(tx, member, l10n)],
    }


def _list_muted(tx: Transaction, member: Member, l10n: Localizer) -> Iterator[tuple[str, Button]]:
    """Yields each kind of message that the member has turned off, and the button that turns it on again."""
    # A member who wants fewer messages gets no call reminders from any group.
    call_group_ids = () if member.wants_fewer else list_call_group_ids(tx, member)
    for group in tx.groups.all():
        if group.id in call_group_ids and tx.calls.is_muted(group.id, member.id):
            button = l10n.button("Turn on reminders", "call-reminders-on", group.slug)
            yield l10n.words("Call reminders are off: {group}", group=group), button
    own_groups = {group.id: group for group in list_groups_of(tx, member)}
    for group in own_groups.values():
        if member.id in tx.news_schedules.list_muted_member_ids(group.id):
            button = l10n.button("Resume update requests", "unmute-news", group.slug)
            yield l10n.words("Update requests are off: {group}", group=group), button
    for poll in tx.poll_schedules.list_running():
        if poll.group_id in own_groups and member.id in tx.poll_schedules.list_muted_member_ids(poll.id):
            button = l10n.button("Resume messages", "unmute-poll", str(poll.id))
            yield l10n.words("Messages about this poll are off: {question}", question=poll.question), button
