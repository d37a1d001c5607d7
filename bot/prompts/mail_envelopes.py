"""What a mail says besides its card: who sends it and why, who reads replies, and its calendar invitation."""

from __future__ import annotations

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
from bot.people.cards.code_mails import AccountCodeMail, AddressCodeMail
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.messenger import Envelope
from bot.prompts.kinds import ASKING, REMINDERS, WITH_SECRET, load_notification
from bot.views import Card, Text

AFTER_NOTICE = timedelta(seconds=5)


def prepare_mail(
    tx: Transaction, prompts: Sequence[Prompt], card: Card, member: Member, l10n: Localizer, url: str
) -> tuple[Card, Envelope]:
    """The card and the envelope of a mail, which takes a calendar invitation along if one is due."""
    envelope = build_envelope(tx, prompts, member, l10n)
    difference = _find_difference(tx, prompts, member, l10n, url)
    if difference is None:
        return card, envelope
    invitation = build_invitation(tx, difference, member, l10n, url)
    if difference.subject and not invitation.event.cancelled:
        card = add_decline_option(tx, card, difference.subject, member, l10n)
    return card, replace(envelope, invitation=invitation)


def build_envelope(tx: Transaction, prompts: Sequence[Prompt], member: Member, l10n: Localizer) -> Envelope:
    community = choose_name(tx.community.names, l10n.language)
    explained = (
        load_notification(one).explain(RenderContext.from_prompt(tx, one, member, l10n)) for one in prompts
    )
    reasons = [reason for reason in explained if reason] or [_explain_membership(tx, member, community, l10n)]
    writers = (load_notification(prompt).find_writer(tx) for prompt in prompts)
    writer = next(filter(None, writers), None)
    reply_to, note = _route_replies(tx, writer, l10n)
    return Envelope(
        community,
        (*dict.fromkeys(reasons), note),
        is_private=prompts[0].kind in WITH_SECRET,
        member_id=0 if prompts[0].kind in (AccountCodeMail.name, AddressCodeMail.name) else member.id,
        reply_to=reply_to,
        is_quoted=writer is not None,
    )


def _route_replies(tx: Transaction, writer: Member | None, l10n: Localizer) -> tuple[tuple[str, ...], Text]:
    """The addresses that get replies to a mail, and the sentence that says so."""
    secretariat = _list_addresses(tx.people.list_with_role("secretary"))
    if writer is None and secretariat:
        return secretariat, l10n.text(
            "Replies to this email go to the secretariat. A reply does not count as a vote."
        )
    if writer is None:
        return (), say_replies_unread(l10n)
    if own := _list_addresses([writer]):
        return own, l10n.text(
            "Replies to this email go to {person}. "
            "Plenary cannot see them, so the question will stay on your to-do list.",
            person=writer.name,
        )
    return secretariat, l10n.text(
        "Replies to this email will not reach {person}. Use the button above instead.", person=writer.name
    )


def say_replies_unread(l10n: Localizer) -> Text:
    return l10n.text("Replies to this email are not monitored. A reply does not count as a vote.")


def _list_addresses(members: Iterable[Member]) -> tuple[str, ...]:
    """Addresses with other characters than ASCII are left out, because many servers would refuse the mail."""
    known = (member.mail for member in members)
    return tuple(dict.fromkeys(mail for mail in known if is_email_address(mail) and mail.isascii()))


def _explain_membership(tx: Transaction, member: Member, community: str, l10n: Localizer) -> Text:
    if member.organisation_id is None:
        return l10n.text("You are receiving this because you are part of {community}.", community=community)
    organisation = tx.organisations.get(member.organisation_id).name
    return l10n.text(
        "You are receiving this message because you take part on behalf of {organisation}.",
        organisation=organisation,
    )


def _find_difference(
    tx: Transaction, prompts: Sequence[Prompt], member: Member, l10n: Localizer, url: str
) -> CalendarDifference | None:
    """The first event of these messages that the reader's calendar does not have as it is now.

    A mail that asks something gets none, because mail programs delete it once they have used its invitation.
    """
    if prompts[0].kind == CalendarInvitation.name:
        return CalendarInvitation.from_prompt(prompts[0]).find_difference(tx, member)
    if any(prompt.kind in ASKING for prompt in prompts):
        return None
    uids = _list_uids(tx, prompts, member, l10n, url)
    differences = list_calendar_differences(tx, member) if uids else ()
    return next((one for one in differences if one.entry.uid in uids), None)


def _list_uids(
    tx: Transaction, prompts: Iterable[Prompt], member: Member, l10n: Localizer, url: str
) -> set[str]:
    """The events that these messages tell of. A reminder is no news, and may wait for days."""
    uids: set[str] = set()
    for prompt in prompts:
        if prompt.kind not in REMINDERS:
            ctx = RenderContext.from_prompt(tx, prompt, member, l10n, url)
            uids.update(event.uid for event in load_notification(prompt).list_calendar_events(ctx))
    return uids


def find_time_after_notice(
    tx: Transaction, invitation: Prompt, member: Member, l10n: Localizer, url: str
) -> datetime | None:
    """When to look at an invitation again, if a waiting mail with the same news can take it along."""
    if reads_in_chat(tx, member):
        return None
    uid = CalendarInvitation.from_prompt(invitation).uid
    for notice in (waiting.prompt for waiting in tx.deliveries.list_pending_for(member.id)):
        if uid in _list_uids(tx, [notice], member, l10n, url):
            return max(notice.due_at, tx.now) + AFTER_NOTICE
    return None
