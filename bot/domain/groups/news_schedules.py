"""Recurring update requests: when a group's members are asked, and who is left out.

“News” is the code's word for ordinary updates.
"""

from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot.domain.instants import from_local, to_local
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import (
    MIDNIGHT,
    find_latest_within_hours,
    find_next_within_hours,
    is_within_hours,
)
from bot.domain.schedules import Timetable

RECENT_POST_WINDOW = timedelta(days=3)
"""A member who has posted or was asked within this time is not asked, unless the request is daily."""
SCHEDULED_REQUEST_LIFETIME = timedelta(days=4)
"""Long enough to wait over a weekend for the reader's working hours, but over before next week's request."""


@dataclass(frozen=True, slots=True)
class NewsSchedule:
    """The schedule on which a group's members are asked to post an update, each in their own time zone."""

    group_id: int
    timetable: Timetable
    question: str
    """In Markdown. May be empty."""
    member_id: int
    """The member who set the schedule."""
    set_at: datetime

    def find_send_time(self, due_at: datetime, member: Member, now: datetime) -> datetime | None:
        """Returns when to queue the request that is due then, or None to leave it out.

        A daily request cannot wait for the next day's working hours, because that day has its own. So it
        moves into the hours of its own day, if any are left.
        """
        if not self.timetable.is_daily:
            return due_at
        zone = member.zone
        day = to_local(due_at, zone).date()
        later = find_next_within_hours(max(due_at, now), zone, member.hours)
        earlier = max(find_latest_within_hours(due_at, zone, member.hours), now)
        for at in (later, earlier):
            if to_local(at, zone).date() == day and is_within_hours(at, zone, member.hours):
                return at
        return None

    def find_recent_start(self, due_at: datetime, zone: str) -> datetime:
        """Returns from when on a member's update, or another request to them, replaces this request."""
        if self.timetable.is_daily:
            return _find_midnight(to_local(due_at, zone).date(), zone)
        return due_at - RECENT_POST_WINDOW

    def find_deadline(self, due_at: datetime, zone: str) -> datetime:
        if self.timetable.is_daily:
            return _find_midnight(to_local(due_at, zone).date() + timedelta(days=1), zone)
        return due_at + SCHEDULED_REQUEST_LIFETIME


def _find_midnight(day: date, zone: str) -> datetime:
    return from_local(datetime.combine(day, MIDNIGHT), zone)
