"""Builds what an email has besides its card: sender, footer, reply address and calendar invitation.

These parts make up its `Envelope`. A `CalendarDifference` is an event that the reader's calendar lacks, has
in an outdated form, or should not have. An email about such an event carries the invitation that corrects it.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.community import choose_name
from bot.domain.people.mail import is_email_address
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.addresses import reads_in_chat
from bot.meetings.calendar_entries import CalendarDifference, list_calendar_differences
from bot.meetings.calendar_invitations import CalendarInvitation
from bot.meetings.cards.calendar_invitations import add_decline_option, build_invitation
from bot.notifications.notification import RenderContext
from bot.people.cards.announcements import ProfileChangedMail
from bot.people.cards.code_mails import AddressCodeMail
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.messenger import Envelope
from bot.prompts.kinds import ASKING_REMINDERS, KINDS_WITH_SECRET, REMINDERS_BY_NAME, load_notification
from bot.views import Card, Text

DELAY_AFTER_NOTICE = timedelta(seconds=5)
"""A postponed calendar invitation is retried this long after the email that could carry it is due."""


def prepare_mail(
    tx: Transaction, prompts: Sequence[Prompt], card: Card, member: Member, l10n: Localizer, url: str
) -> tuple[Card, Envelope]:
    """Returns the card and the envelope of an email, with a calendar invitation if one is due."""
    envelope = build_envelope(tx, prompts, member, l10n)
    difference = _find_calendar_difference(tx, prompts, member, l10n, url)
    if difference is None:
        return card, envelope
    invitation = build_invitation(tx, difference, member, l10n, url)
    # Declining in a calendar notifies nobody. So the email says that, and offers a button to decline if it
    # can.
    call_or_session = difference.subject
    if call_or_session and not invitation.event.cancelled:
        card = add_decline_option(tx, card, call_or_session, member, l10n)
    return card, replace(envelope, invitation=invitation)


def build_envelope(tx: Transaction, prompts: Sequence[Prompt], member: Member, l10n: Localizer) -> Envelope:
    """Returns the envelope without a calendar invitation. Its `reasons` are the footer's sentences."""
    community = choose_name(tx.community.names, l10n.language)
    explanations = (
        load_notification(prompt).explain(RenderContext.from_prompt(tx, prompt, member, l10n))
        for prompt in prompts
    )
    reasons = [reason for reason in explanations if reason]
    if not reasons:
        reasons = [_explain_membership(tx, member, community, l10n)]
    # The writer is the member whose text the email passes on, if any.
    writers = (load_notification(prompt).find_writer(tx) for prompt in prompts)
    writer = next(filter(None, writers), None)
    reply_to, reply_note = _route_replies(tx, writer, l10n)
    kind_name = prompts[0].kind
    # These two emails go to an address that is not the member's yet, or any more. With `member_id=0`, they
    # have no link that stops the member's emails.
    is_address_unverified = kind_name in (ProfileChangedMail.name, AddressCodeMail.name)
    return Envelope(
        community,
        reasons=(*dict.fromkeys(reasons), reply_note),
        is_private=kind_name in KINDS_WITH_SECRET,
        member_id=0 if is_address_unverified else member.id,
        reply_to=reply_to,
        is_quoted=writer is not None,  # a reply will quote it, so its links must require signing in
    )


def _route_replies(tx: Transaction, writer: Member | None, l10n: Localizer) -> tuple[tuple[str, ...], Text]:
    """Returns the email's Reply-To addresses, and the sentence that says who reads replies.

    `writer` is the member whose text the email passes on, if any.
    """
    secretariat = _list_addresses(tx.people.list_with_role("secretary"))
    if writer is None and secretariat:
        return secretariat, l10n.text(
            "Replies to this email go to the secretariat. A reply does not count as a vote."
        )
    if writer is None:
        return (), render_no_reply_note(l10n)
    if writer_addresses := _list_addresses([writer]):
        return writer_addresses, l10n.text(
            "Replies to this email go to {person}. "
            "Plenary cannot see them, so the question will stay on your to-do list.",
            person=writer.name,
        )
    return secretariat, l10n.text(
        "Replies to this email will not reach {person}. Use the button above instead.", person=writer.name
    )


def render_no_reply_note(l10n: Localizer) -> Text:
    return l10n.text("Replies to this email are not monitored. A reply does not count as a vote.")


def _list_addresses(members: Iterable[Member]) -> tuple[str, ...]:
    """Returns the members' email addresses, except non-ASCII ones, which many servers would refuse."""
    addresses = (member.mail for member in members)
    return tuple(
        dict.fromkeys(address for address in addresses if is_email_address(address) and address.isascii())
    )


def _explain_membership(tx: Transaction, member: Member, community: str, l10n: Localizer) -> Text:
    if member.organisation_id is None:
        return l10n.text("You are receiving this because you are part of {community}.", community=community)
    organisation = tx.organisations.get(member.organisation_id).name
    return l10n.text(
        "You are receiving this message because you take part on behalf of {organisation}.",
        organisation=organisation,
    )


def _find_calendar_difference(
    tx: Transaction, prompts: Sequence[Prompt], member: Member, l10n: Localizer, url: str
) -> CalendarDifference | None:
    """Returns the first event of these prompts that is missing or outdated in the reader's calendar.

    The result is None for an email that asks something, because email programs delete an email once they have
    used its invitation.
    """
    if prompts[0].kind == CalendarInvitation.name:
        return CalendarInvitation.from_prompt(prompts[0]).find_difference(tx, member)
    if any(prompt.kind in ASKING_REMINDERS for prompt in prompts):
        return None
    uids = _list_event_uids(tx, prompts, member, l10n, url)
    if not uids:
        return None
    differences = list_calendar_differences(tx, member)
    return next((difference for difference in differences if difference.entry.uid in uids), None)


def _list_event_uids(
    tx: Transaction, prompts: Iterable[Prompt], member: Member, l10n: Localizer, url: str
) -> set[str]:
    """Returns the calendar UIDs of the events that these prompts are about.

    Reminders are skipped, because they announce nothing new, and can be pending for days.
    """
    uids: set[str] = set()
    for prompt in prompts:
        if prompt.kind not in REMINDERS_BY_NAME:
            ctx = RenderContext.from_prompt(tx, prompt, member, l10n, url)
            uids.update(event.uid for event in load_notification(prompt).list_calendar_events(ctx))
    return uids


def find_time_after_notice(
    tx: Transaction, invitation: Prompt, member: Member, l10n: Localizer, url: str
) -> datetime | None:
    """Returns the time until which to postpone a calendar invitation, or None to send it now.

    It is postponed if a notice can carry it, which is a pending email about the same event. A member who
    reads their messages in a chat gets no such email.
    """
    if reads_in_chat(tx, member):
        return None
    uid = CalendarInvitation.from_prompt(invitation).uid
    for notice in (planned.prompt for planned in tx.deliveries.list_pending_for(member.id)):
        if uid in _list_event_uids(tx, [notice], member, l10n, url):
            return max(notice.due_at, tx.now) + DELAY_AFTER_NOTICE
    return None
