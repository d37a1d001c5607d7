"""Builds calendar invitations, and renders the email for one that is not attached to another message.

A `CalendarDifference` is one change that a member's calendar needs. `before` is what the calendar has, and
`entry` is what it will have. An entry's `digest` is a hash of the time, place and link, and an empty one
removes the event. `subject` is the group's call or the meeting's session, or None if that is cancelled.
"""

from dataclasses import replace

from bot.domain.calendar_events import EMAILED_FILE_DIGEST, CalendarEntry, Event, Invitation
from bot.domain.groups.calls import Call
from bot.domain.meetings.meetings import Attendance
from bot.domain.meetings.sessions import Session
from bot.domain.people.people import Member
from bot.facts.calls import is_for_everybody
from bot.facts.meetings import read_meeting
from bot.facts.privacy import is_hidden
from bot.groups.cards import calls
from bot.meetings.calendar_entries import CalendarDifference
from bot.meetings.cards.calendar_feeds import list_session_events
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Link, Style, Text, link_button


def build_invitation(
    tx: Transaction, difference: CalendarDifference, member: Member, l10n: Localizer, url: str
) -> Invitation:
    event = replace(_build_event(tx, difference, member, l10n, url), revision=difference.entry.sequence)
    return Invitation(event, member.name, difference.entry)


def _build_event(
    tx: Transaction, difference: CalendarDifference, member: Member, l10n: Localizer, url: str
) -> Event:
    entry = difference.entry
    subject = difference.subject
    if subject is None or not entry.digest:
        title = _format_removed_title(tx, entry, member, l10n, url)
        return Event(entry.uid, entry.sequence, tx.now, title, entry.starts_at, entry.ends_at, cancelled=True)
    if isinstance(subject, Call):
        return calls.build_calendar_event(tx, subject, l10n, url)
    return _build_session_event(tx, subject, l10n, url)


def _build_session_event(tx: Transaction, session: Session, l10n: Localizer, url: str) -> Event:
    events = list_session_events(tx, read_meeting(tx, session.meeting_id), l10n, url, with_link=True)
    return next(event for event in events if event.uid == session.uid)


def _format_removed_title(
    tx: Transaction, entry: CalendarEntry, member: Member, l10n: Localizer, url: str
) -> str:
    """Returns the title for an event's cancellation.

    Somebody who has left the community gets a generic title, because the real one may be new to them.
    """
    # Only a call has a `group_id`.
    if entry.group_id and is_for_everybody(tx, entry.group_id):
        if member.is_in_community:
            for call in tx.calls.list_ending_after([entry.group_id], tx.now):
                if call.uid == entry.uid:
                    return calls.name_call(tx, call, l10n)
        return l10n.words("Call for all members")
    if entry.group_id:
        return l10n.words("{group} call", group=tx.groups.get(entry.group_id))
    if member.is_in_community and (session := tx.sessions.find_by_uid(entry.uid)):
        return _build_session_event(tx, session, l10n, url).title
    return tx.groups.plenary.name_in(l10n.language)


def render_invitation(
    tx: Transaction, difference: CalendarDifference, event: Event, zone: str, l10n: Localizer
) -> Card:
    name = f"{event.title}, {l10n.day_and_hour(event.starts_at, zone)}"
    is_link = event.place.startswith(("https://", "http://"))
    place = Link(event.place, event.place) if is_link else event.place
    return l10n.card(
        _format_title(tx, difference, name, l10n),
        l10n.text("{begins} to {ends}", begins=event.starts_at, ends=difference.entry.ends_at),
        _describe_change(difference, l10n),
        l10n.paragraph(place) if event.place else None,
        l10n.paragraph(event.description) if event.description and not is_link else None,
        link_button(l10n.words("Details"), event.url) if event.url else None,
        l10n.button("Stop invitations", "calendar-mails", "off", style=Style.MUTED),
    )


def add_decline_option(
    tx: Transaction, card: Card, subject: Call | Session, member: Member, l10n: Localizer
) -> Card:
    """Adds a note to an email with an invitation, saying that declining it in a calendar notifies nobody.

    It also adds a button to decline, if the member can and the card has none yet.
    """
    note = l10n.text(
        "If the event does not appear in your calendar, accept the invitation. "
        "Choosing “Decline” in your calendar does not notify anyone.",
        Style.MUTED,
    )
    decline_button = _decline_button(tx, subject, member, l10n)
    if decline_button is None or any(button.command == decline_button.command for button in card.buttons):
        return replace(card, body=(*card.body, note))
    return replace(
        card, body=(*card.body, note, *_explain_declining(tx, subject, l10n), Actions((decline_button,)))
    )


def _explain_declining(tx: Transaction, subject: Call | Session, l10n: Localizer) -> list[Text]:
    if isinstance(subject, Call) or len(tx.sessions.of_meeting(subject.meeting_id)) == 1:
        return []
    return [
        l10n.text("If you select “I can’t come”, your response applies to the whole meeting.", Style.MUTED)
    ]


def _decline_button(
    tx: Transaction, subject: Call | Session, member: Member, l10n: Localizer
) -> Button | None:
    if isinstance(subject, Call):
        return calls.choose_absence_button(tx, subject, member, l10n)
    if member.organisation_id is None:
        return None
    return l10n.button("I can’t come", "attend", str(subject.meeting_id), Attendance.NO.value)


def _describe_change(difference: CalendarDifference, l10n: Localizer) -> Text | None:
    """Says what has changed, or returns None if the event is new or removed.

    It also returns None if the invitation replaces a plain calendar file, which earlier releases sent.
    """
    before = difference.before
    entry = difference.entry
    if before is None or not entry.digest or before.digest == EMAILED_FILE_DIGEST:
        return None
    if before.starts_at != entry.starts_at:
        return l10n.text("Previously scheduled for {was}.", was=before.starts_at)
    if before.ends_at != entry.ends_at:
        return l10n.text("Previous end time: {was}.", was=before.ends_at)
    if isinstance(difference.subject, Call) and not difference.subject.place:
        if difference.subject.link:
            return l10n.text("The link to join has changed.")
        return l10n.text("The call no longer has a location or a link.")
    return l10n.text("The location or the link has changed.")


def _is_replaced(tx: Transaction, entry: CalendarEntry) -> bool:
    """Whether the group has another call at the time of a cancelled one."""
    coming = tx.calls.list_upcoming([entry.group_id]) if entry.group_id else ()
    return any(call.starts_at == entry.starts_at for call in coming)


def _format_title(tx: Transaction, difference: CalendarDifference, name: str, l10n: Localizer) -> str:
    group_id = difference.entry.group_id
    if group_id and is_hidden(tx, tx.groups.get(group_id)):  # the call may still take place
        return l10n.words("Removed from your calendar: {event}", event=name)
    if difference.subject is None and _is_replaced(tx, difference.entry):
        return l10n.words("Replaced by a new invitation: {event}", event=name)
    if difference.subject is None:
        return l10n.words("Cancelled: {event}", event=name)
    if not difference.entry.digest:
        return l10n.words("Removed from your calendar: {event}", event=name)
    if difference.before is None:
        return l10n.words("Invitation: {event}", event=name)
    if difference.before.starts_at != difference.entry.starts_at:
        return l10n.words("Rescheduled: {event}", event=name)
    return l10n.words("Updated in your calendar: {event}", event=name)
