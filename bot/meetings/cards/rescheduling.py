"""Messages about a session that is moved or cancelled, and about a new link."""

from __future__ import annotations

from datetime import datetime

from bot.domain.calendar_events import Event
from bot.domain.meetings.sessions import Session
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.meetings import find_session_number, read_meeting
from bot.meetings.cards.calendar_feeds import list_events
from bot.meetings.cards.sessions import name_session
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Card, Link, Strong, Text


def describe_move(name: str, was: datetime, at: datetime, speech: Speech) -> Text:
    """A move that is not confirmed yet."""
    return speech.text("{name} would begin {at} instead of {was}.", name=Strong(name), was=was, at=at)


def describe_moved(name: str, was: datetime, at: datetime, speech: Speech) -> Text:
    return speech.text(
        "{meeting} was to begin {was}; now it begins {at}.", meeting=Strong(name), was=was, at=at
    )


def name_with_meeting(tx: Transaction, session: Session, speech: Speech) -> str:
    """A cancelled session has no number any more, so it may have only the meeting's name."""
    name = session.sitting.title
    if not name and not session.dropped_at:
        name = name_session(session, find_session_number(tx, session), speech)
    return ", ".join(filter(None, (speech.title(read_meeting(tx, session.meeting_id)), name)))


def render_session_change(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    """The prompt's `unit` is the time at which the session was to begin."""
    session, was = tx.sessions.get(prompt.subject_id), datetime.fromisoformat(prompt.unit)
    if session is None or max(was, session.ends_at) <= tx.now:
        return None
    meeting, name = read_meeting(tx, session.meeting_id), name_with_meeting(tx, session, speech)
    if meeting.dropped_at or (session.starts_at == was and not session.dropped_at):
        return None
    button = speech.button("See the meeting", "meeting", str(meeting.id))
    if session.dropped_at:
        loss = speech.text("{name}: the session of {at} does not take place.", name=Strong(name), at=was)
        return speech.card(speech.words("A session is cancelled"), loss, button)
    return speech.card(
        speech.words("A session has a new time"),
        describe_moved(name, was, session.starts_at, speech),
        speech.button("Add to calendar", "web", f"calendar/sessions/{session.id}.ics"),
        button,
    )


def render_new_link(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    meeting = read_meeting(tx, prompt.subject_id)
    if not (meeting.link and meeting.is_ahead(tx.now)):
        return None
    return speech.card(
        speech.words("New link for {meeting}", meeting=meeting),
        speech.text("Join online: {link}", link=Link(meeting.link, meeting.link)),
        speech.button("See the meeting", "meeting", str(meeting.id)),
    )


def list_session_events(tx: Transaction, prompt: Prompt, speech: Speech, url: str) -> list[Event]:
    session = tx.sessions.get(prompt.subject_id)
    return list_events(tx, read_meeting(tx, session.meeting_id), speech, url, link=True) if session else []


def list_moved_events(tx: Transaction, prompt: Prompt, speech: Speech, url: str) -> list[Event]:
    meeting = read_meeting(tx, tx.meetings.get_move(prompt.subject_id).meeting_id)
    return list_events(tx, meeting, speech, url, link=True)


def list_meeting_events(tx: Transaction, prompt: Prompt, speech: Speech, url: str) -> list[Event]:
    return list_events(tx, read_meeting(tx, prompt.subject_id), speech, url, link=True)
