"""The button *Add to calendar*."""

from __future__ import annotations

from datetime import datetime

from bot.domain.groups.calls import Call
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.phrases import Localizer
from bot.views import Button

_FOLDERS = {Call: "calls", Meeting: "meetings", Session: "sessions"}


def offer_calendar(subject: Call | Meeting | Session, now: datetime, l10n: Localizer) -> Button | None:
    """None once it is over or cancelled."""
    is_ahead = subject.ends_at > now if isinstance(subject, Session) else subject.is_ahead(now)
    if not is_ahead:
        return None
    return l10n.button("Add to calendar", "add-to-calendar", f"{_FOLDERS[type(subject)]}/{subject.id}")
