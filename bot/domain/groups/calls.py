"""Calls of a group or of all members: a time with a link or a place, without agenda, sign-up or minutes."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.instants import add_by_clock
from bot.domain.refusal import phrase
from bot.domain.text_limits import check_length

USUAL = timedelta(hours=1)
EARLY = timedelta(minutes=15)
"""How long before its start people can join a call."""
ANNOUNCED = timedelta(minutes=5)
"""The message that a call begins comes this long before its start, and never longer than this after it."""
REPEATED_AFTER = timedelta(weeks=4)
MOST_AHEAD = 20
"""Coming calls of one group. A series counts once."""
UNPLANNED = 0
LONGEST_TOPIC = 120
"""In code points."""


@dataclass(frozen=True, slots=True)
class Call:
    id: int
    """`UNPLANNED` for a later call of a series that is not stored yet"""
    group_id: int
    """the plenary's, if it is for all members"""
    starts_at: datetime
    ends_at: datetime
    zone: str
    """in which it was planned: the next call keeps its hour there"""
    link: str
    """to join it; may be empty, and visitors never see it"""
    topic: str
    """may be empty. It is the title of a call for all members"""
    member_id: int
    """who planned it"""
    planned_at: datetime
    changed_at: datetime
    revision: int = 0
    cancelled_at: datetime | None = None
    series_id: int | None = None
    place: str = ""
    """where people meet; may be empty"""

    @property
    def uid(self) -> str:
        """Identifies it in calendars."""
        return f"call-{self.id}-{self.planned_at:%Y%m%dT%H%M%SZ}"

    @property
    def length(self) -> timedelta:
        return self.ends_at - self.starts_at

    @property
    def repeated_at(self) -> datetime:
        """The same day and hour four weeks later, even if the clocks change."""
        return add_by_clock(self.starts_at, REPEATED_AFTER, self.zone)

    @property
    def is_in_person(self) -> bool:
        """Whether people can only come to a place. They need a reminder the day before, and no link."""
        return bool(self.place) and not self.link

    def is_ahead(self, now: datetime) -> bool:
        """Whether it is neither over nor cancelled."""
        return self.cancelled_at is None and now < self.ends_at

    def is_live(self, now: datetime) -> bool:
        return self.is_ahead(now) and self.starts_at - EARLY <= now

    def is_beginning(self, now: datetime) -> bool:
        return self.is_ahead(now) and self.starts_at - ANNOUNCED <= now <= self.starts_at + ANNOUNCED


def check_topic(text: str) -> str:
    too_long = phrase("The topic is too long ({length} characters, maximum {limit}).")
    return check_length(" ".join(text.split()), LONGEST_TOPIC, too_long)
