"""Describes when a meeting began and ended, for its minutes.

The actual times are known if the chair started the first item and ended the meeting in Plenary, or if a
secretary has entered them. Otherwise the minutes give the scheduled times, and say so.

A meeting has one or more sessions. A session's `sitting` holds its scheduled times and its time zone.
"""

from datetime import datetime

from bot.domain.instants import to_local
from bot.domain.meetings.meeting_progress import MAX_OVERRUN
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.facts.agenda import list_agenda_items
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans, join_sentences


def describe_meeting_hours(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Spans:
    sessions = tx.sessions.of_meeting(meeting.id)
    if not sessions:
        return ()
    first = sessions[0]
    last = max(sessions, key=lambda session: session.ends_at)
    began_at, ended_at = find_actual_hours(tx, meeting)
    start = began_at or first.starts_at
    end = ended_at or last.ends_at
    if len(sessions) == 1 and _is_same_day(start, end, first.sitting.zone):
        start_text = f"{to_local(start, first.sitting.zone):%H:%M}"
        end_text = l10n.hour(to_local(end, first.sitting.zone), first.sitting.zone)
    else:
        start_text = l10n.day_and_hour(start, first.sitting.zone)
        end_text = l10n.day_and_hour(end, last.sitting.zone)
    if len(sessions) > 1:  # the timetable has the scheduled hours
        timetable = " · ".join(_format_session(session, l10n) for session in sessions)
        return join_sentences(
            l10n.minutes.say("Timetable: {sessions}.", sessions=timetable),
            l10n.minutes.say("Start: {at}.", at=start_text) if began_at else (),
            l10n.minutes.say("End: {at}.", at=end_text) if ended_at else (),
        )
    if began_at:
        start_sentence = l10n.minutes.say("Start: {at}.", at=start_text)
    else:
        start_sentence = l10n.minutes.say("Scheduled start: {at}.", at=start_text)
    if ended_at:
        end_sentence = l10n.minutes.say("End: {at}.", at=end_text)
    else:
        end_sentence = l10n.minutes.say("Scheduled end: {at}.", at=end_text)
    return join_sentences(start_sentence, end_sentence)


def find_actual_hours(tx: Transaction, meeting: Meeting) -> tuple[datetime | None, datetime | None]:
    """Returns when the meeting began and ended. Each is None if that is not known."""
    sessions = tx.sessions.of_meeting(meeting.id)
    if meeting.minuted_start or not sessions:
        return meeting.minuted_start, meeting.minuted_end
    last = max(sessions, key=lambda session: session.ends_at)
    return _find_start(tx, meeting, sessions[0]), _find_end(meeting, last)


def _find_start(tx: Transaction, meeting: Meeting, first: Session) -> datetime | None:
    """Returns when the first item began.

    None if the chair only began to follow the agenda at a later item, or outside the first session.
    """
    # A pending item is only proposed, and not accepted for the agenda.
    items = [item for item in list_agenda_items(tx, meeting) if not item.is_pending]
    if not items or items[0].begun_at is None:
        return None
    began_at = min(item.begun_at for item in items if item.begun_at)
    # Check-in is open from shortly before the session until its end.
    return began_at if first.is_open_for_check_in(began_at) else None


def _find_end(meeting: Meeting, last: Session) -> datetime | None:
    """Returns when the meeting was ended.

    None if nobody ended it, or only did so long after its last session.
    """
    ended_at = meeting.adjourned_at
    return ended_at if ended_at and ended_at <= last.ends_at + MAX_OVERRUN else None


def _is_same_day(start: datetime, end: datetime, zone: str) -> bool:
    return to_local(start, zone).date() == to_local(end, zone).date()


def _format_session(session: Session, l10n: Localizer) -> str:
    zone = session.sitting.zone
    start = to_local(session.starts_at, zone)
    if _is_same_day(session.starts_at, session.ends_at, zone):
        end_text = l10n.hour(to_local(session.ends_at, zone), zone)
    else:
        end_text = l10n.day_and_hour(session.ends_at, zone)
    return f"{l10n.weekday(start.date())}, {start:%H:%M}–{end_text}"
