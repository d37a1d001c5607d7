"""Calendar invitations, and the mail for one that no other message takes along."""

from __future__ import annotations

from dataclasses import replace

from bot.domain.calendar_events import MAILED_AS_FILE, CalendarEntry, Event, Invitation
from bot.domain.groups.calls import Call
from bot.domain.meetings.meetings import Attendance
from bot.domain.meetings.sessions import Session
from bot.domain.people.people import Member
from bot.facts.meetings import read_meeting
from bot.groups.cards import calls
from bot.meetings.calendar_entries import Difference
from bot.meetings.cards.calendar_feeds import list_events
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Link, Style, Text, link_button


def build_invitation(
    tx: Transaction, difference: Difference, member: Member, speech: Speech, url: str
) -> Invitation:
    event = replace(_build_event(tx, difference, member, speech, url), revision=difference.entry.sequence)
    return Invitation(event, member.name, difference.entry)


def _build_event(tx: Transaction, difference: Difference, member: Member, speech: Speech, url: str) -> Event:
    entry = difference.entry
    subject = difference.subject
    if subject is None or not entry.digest:
        title = _name_removed(tx, entry, member, speech, url)
        return Event(entry.uid, entry.sequence, tx.now, title, entry.starts_at, entry.ends_at, cancelled=True)
    if isinstance(subject, Call):
        return calls.build_event(tx, subject, speech, url)
    return _build_session_event(tx, subject, speech, url)


def _build_session_event(tx: Transaction, session: Session, speech: Speech, url: str) -> Event:
    events = list_events(tx, read_meeting(tx, session.meeting_id), speech, url, link=True)
    return next(event for event in events if event.uid == session.uid)


def _name_removed(tx: Transaction, entry: CalendarEntry, member: Member, speech: Speech, url: str) -> str:
    """Somebody who has left does not get a session's title, because it may be new to them."""
    if entry.group_id:
        return speech.words("{group} call", group=tx.groups.get(entry.group_id))
    if member.is_in_community and (session := tx.sessions.find_by_uid(entry.uid)):
        return _build_session_event(tx, session, speech, url).title
    return tx.groups.plenary.name_in(speech.language)


def render_invitation(
    tx: Transaction, difference: Difference, event: Event, zone: str, speech: Speech
) -> Card:
    name = f"{event.title}, {speech.day_and_hour(event.starts_at, zone)}"
    is_link = event.place.startswith(("https://", "http://"))
    return speech.card(
        _write_title(tx, difference, name, speech),
        speech.text("{begins} to {ends}", begins=event.starts_at, ends=difference.entry.ends_at),
        _describe_change(difference, speech),
        speech.paragraph(Link(event.place, event.place) if is_link else event.place) if event.place else None,
        speech.paragraph(event.about) if event.about and not is_link else None,
        link_button(speech.words("Details"), event.url) if event.url else None,
        speech.button("Stop invitations", "calendar-mails", "off", style=Style.MUTED),
    )


def add_way_to_answer(
    tx: Transaction, card: Card, subject: Call | Session, member: Member, speech: Speech
) -> Card:
    """The mail of an invitation, which says that nobody reads the answers of calendar programs."""
    note = speech.text(
        "If your calendar does not show it, accept the invitation. “Decline” reaches nobody.", Style.MUTED
    )
    excuse = _offer_excuse(tx, subject, member, speech)
    if excuse is None or any(button.command == excuse.command for button in card.buttons):
        return replace(card, body=(*card.body, note))
    return replace(card, body=(*card.body, note, *_explain_excuse(tx, subject, speech), Actions((excuse,))))


def _explain_excuse(tx: Transaction, subject: Call | Session, speech: Speech) -> list[Text]:
    if isinstance(subject, Call) or len(tx.sessions.of_meeting(subject.meeting_id)) == 1:
        return []
    return [speech.text("“I can’t come” is your answer for the whole meeting.", Style.MUTED)]


def _offer_excuse(tx: Transaction, subject: Call | Session, member: Member, speech: Speech) -> Button | None:
    if isinstance(subject, Call):
        return calls.choose_excuse(tx, subject, member, speech)
    if member.organisation_id is None:
        return None
    return speech.button("I can’t come", "attend", str(subject.meeting_id), Attendance.NO.value)


def _describe_change(difference: Difference, speech: Speech) -> Text | None:
    before = difference.before
    entry = difference.entry
    if before is None or not entry.digest or before.digest == MAILED_AS_FILE:
        return None
    if before.starts_at != entry.starts_at:
        return speech.text("Before, it was {was}.", was=before.starts_at)
    if before.ends_at != entry.ends_at:
        return speech.text("Before, it ended {was}.", was=before.ends_at)
    if isinstance(difference.subject, Call):
        has_link = speech.text("The link to join is new.")
        return has_link if difference.subject.link else speech.text("The link to join has been removed.")
    return speech.text("The place or the link has changed.")


def _is_replaced(tx: Transaction, entry: CalendarEntry) -> bool:
    """Whether the group has another call at the time of a cancelled one."""
    coming = tx.calls.list_coming([entry.group_id]) if entry.group_id else ()
    return any(call.starts_at == entry.starts_at for call in coming)


def _write_title(tx: Transaction, difference: Difference, name: str, speech: Speech) -> str:
    if difference.subject is None and _is_replaced(tx, difference.entry):
        return speech.words("Replaced by a new invitation: {event}", event=name)
    if difference.subject is None:
        return speech.words("Cancelled: {event}", event=name)
    if not difference.entry.digest:
        return speech.words("Removed from your calendar: {event}", event=name)
    if difference.before is None:
        return speech.words("For your calendar: {event}", event=name)
    if difference.before.starts_at != difference.entry.starts_at:
        return speech.words("Moved in your calendar: {event}", event=name)
    return speech.words("Updated in your calendar: {event}", event=name)
