"""Writes calendars as iCalendar files (RFC 5545). The same events always give the same bytes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from icalendar import Calendar
from icalendar import Event as Component

from bot.domain.calendar_events import Event, Invitation

TYPE = "text/calendar; charset=utf-8"
REFRESH = timedelta(hours=4)
"""How often calendar programs should fetch the file again."""


def write_calendar(name: str, events: Sequence[Event]) -> bytes:
    """A feed, or a download if it has no `name`. Outlook opens a file with a name as a second calendar."""
    calendar = _begin_calendar("PUBLISH")
    if name:
        calendar.add("x-wr-calname", name)
        calendar.add("refresh-interval", REFRESH, {"VALUE": "DURATION"})
    for event in events:
        calendar.add_component(_write_event(event))
    content: bytes = calendar.to_ical()
    return content


def write_invitation(
    invitation: Invitation, community: str, sender: str, to: str, sent_at: datetime
) -> bytes:
    """An invitation or its cancellation that expects no reply (RFC 5546, 3.2.2 and 3.2.5).

    The organiser is the mail's sender, because mail programs distrust any other (RFC 6047, 2.2).
    """
    component = _write_event(replace(invitation.event, changed_at=sent_at))
    component.add("organizer", f"mailto:{sender}", {"CN": community})
    part = {"ROLE": "REQ-PARTICIPANT", "PARTSTAT": "NEEDS-ACTION", "RSVP": "FALSE"}
    component.add("attendee", f"mailto:{to}", {"CN": invitation.attendee, **part})
    calendar = _begin_calendar(invitation.method)
    calendar.add_component(component)
    content: bytes = calendar.to_ical()
    return content


def _begin_calendar(method: str) -> Calendar:
    calendar = Calendar()
    calendar.add("prodid", "-//Plenary//Calendar//EN")
    calendar.add("version", "2.0")
    calendar.add("method", method)
    return calendar


def _write_event(event: Event) -> Component:
    component = Component()
    component.add("uid", event.uid)
    component.add("sequence", event.revision)
    component.add("dtstamp", _in_utc(event.changed_at))
    component.add("last-modified", _in_utc(event.changed_at))
    component.add("summary", event.title)
    component.add("dtstart", _in_utc(event.starts_at))
    if event.ends_at:
        component.add("dtend", _in_utc(event.ends_at))
    else:
        component.add("transp", "TRANSPARENT")
    component.add("status", "CANCELLED" if event.cancelled else "CONFIRMED")
    for key, text in (("location", event.place), ("description", event.description), ("url", event.url)):
        if text:
            component.add(key, text)
    return component


def _in_utc(at: datetime) -> datetime:
    """Nothing repeats, so no event needs a zone. Outlook reads UTC best."""
    return at.replace(microsecond=0).astimezone(UTC)
