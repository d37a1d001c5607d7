"""The line that tells the reader of an old reminder what has become of its meeting or session."""

from __future__ import annotations

from datetime import datetime

from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.facts.usage import uses_sessions
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans


def say_meeting_fate(meeting: Meeting, planned_start: datetime, now: datetime, l10n: Localizer) -> Spans:
    """Empty while the meeting is still to begin at `planned_start`."""
    if not meeting.is_ahead(now):
        return say_meeting_end(meeting, now, l10n)
    if meeting.has_begun(now):
        return l10n.say("This meeting has started.")
    return l10n.say("This meeting has been rescheduled.") if meeting.starts_at != planned_start else ()


def say_meeting_end(meeting: Meeting, now: datetime, l10n: Localizer) -> Spans:
    """Empty until the meeting is over or cancelled."""
    if meeting.dropped_at:
        return l10n.say("This meeting has been cancelled.")
    return () if meeting.is_ahead(now) else l10n.say("This meeting has ended.")


def say_session_fate(
    tx: Transaction, meeting: Meeting, session: Session, l10n: Localizer, *, has_moved: bool
) -> Spans:
    """Empty while people can still join the session at the time that they have read."""
    if meeting.dropped_at:
        return say_meeting_end(meeting, tx.now, l10n)
    if session.dropped_at:
        return l10n.say("This session has been cancelled.")
    if not uses_sessions(tx):
        moved = l10n.say("This meeting has been rescheduled.") if has_moved else ()
        return say_meeting_end(meeting, tx.now, l10n) or moved
    if session.ends_at <= tx.now:
        return l10n.say("This session has ended.")
    return l10n.say("This session has been rescheduled to {at}.", at=session.starts_at) if has_moved else ()
