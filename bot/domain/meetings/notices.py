"""When the formal notice of a meeting is due, and how much notice members have had (RULES §3)."""

from datetime import datetime, time, timedelta

from bot.domain.instants import add_in_local_time, from_local, to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CHECK_IN_WINDOW

MAX_NOTICE_DAYS = 90
NOTICE_TIME = time(8)
"""The local time at which a notice goes out."""


def find_notice_time(meeting: Meeting) -> datetime | None:
    """Returns when the notice was sent or is due, or None if the meeting has none."""
    if meeting.notice_sent_at or not meeting.notice_days:
        return meeting.notice_sent_at
    latest = add_in_local_time(meeting.starts_at, -timedelta(days=meeting.notice_days), meeting.zone)
    morning = from_local(datetime.combine(to_local(latest, meeting.zone).date(), NOTICE_TIME), meeting.zone)
    return min(morning, latest - timedelta(hours=1))  # a meeting may start early in the morning


def count_days_until(meeting: Meeting, at: datetime) -> int:
    """Returns the number of whole days from `at` until the meeting starts, by its local time."""
    return max((to_local(meeting.starts_at, meeting.zone) - to_local(at, meeting.zone)).days, 0)


def count_notice_days(meeting: Meeting, now: datetime) -> int:
    """Returns how many days of notice members have had, or will have if nothing changes."""
    return count_days_until(meeting, meeting.notice_sent_at or max(find_notice_time(meeting) or now, now))


def is_notice_short(meeting: Meeting, now: datetime) -> bool:
    return count_notice_days(meeting, now) < meeting.notice_days


def has_moved_since_notice(meeting: Meeting) -> bool:
    """Whether the notice gave another start. A meeting that begins during its check-in has not moved."""
    return abs((meeting.notified_start or meeting.starts_at) - meeting.starts_at) > CHECK_IN_WINDOW
