"""Builds the line that tells the reader of an old reminder what has become of its meeting or session.

A meeting `is_ahead` until it is over or cancelled, so also while it runs.
"""

from datetime import datetime

from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.facts.usage import uses_sessions
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans


def describe_meeting_status(
    meeting: Meeting, planned_start: datetime, now: datetime, l10n: Localizer
) -> Spans:
    """Says if a meeting is cancelled, over, started or moved from `planned_start`, or else nothing."""
    if not meeting.is_ahead(now):
        return describe_meeting_end(meeting, now, l10n)
    if meeting.has_begun(now):
        return l10n.say("This meeting has started.")
    return l10n.say("This meeting has been rescheduled.") if meeting.starts_at != planned_start else ()


def describe_meeting_end(meeting: Meeting, now: datetime, l10n: Localizer) -> Spans:
    """Says that a meeting is cancelled or over. Otherwise it is empty."""
    if meeting.cancelled_at:
        return l10n.say("This meeting has been cancelled.")
    return () if meeting.is_ahead(now) else l10n.say("This meeting has ended.")


def describe_session_status(
    tx: Transaction, meeting: Meeting, session: Session, l10n: Localizer, *, has_moved: bool
) -> Spans:
    """Says that a session is cancelled, over or moved. It is empty while the announced time still applies.

    A community that does not use sessions reads “meeting” instead.
    """
    if meeting.cancelled_at:
        return describe_meeting_end(meeting, tx.now, l10n)
    if session.cancelled_at:
        return l10n.say("This session has been cancelled.")
    if not uses_sessions(tx):
        moved = l10n.say("This meeting has been rescheduled.") if has_moved else ()
        return describe_meeting_end(meeting, tx.now, l10n) or moved
    if session.ends_at <= tx.now:
        return l10n.say("This session has ended.")
    return l10n.say("This session has been rescheduled to {at}.", at=session.starts_at) if has_moved else ()
