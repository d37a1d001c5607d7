"""A call: an appointment of a group or of all members, with a link or a location.

Unlike a meeting, a call has no agenda items, sign-up or minutes. Its agenda and its notes are updates.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.instants import add_in_local_time
from bot.domain.refusal import phrase
from bot.domain.text_limits import check_length

DEFAULT_CALL_LENGTH = timedelta(hours=1)
EARLY_JOIN_WINDOW = timedelta(minutes=15)
"""How long before its start people can join a call."""
START_NOTICE_WINDOW = timedelta(minutes=5)
"""The message that a call begins is sent this long before its start, and never later than this after it."""
NEXT_CALL_INTERVAL = timedelta(weeks=4)
"""The time from a call to the one that Plenary suggests as the next."""
MAX_UPCOMING_CALLS = 20
"""The limit for each group. A series counts as one call."""
UNPLANNED_CALL_ID = 0
MAX_TOPIC_LENGTH = 120
"""In code points."""


@dataclass(frozen=True, slots=True)
class Call:
    id: int
    """`UNPLANNED_CALL_ID` for a later call of a series that is not stored yet."""
    group_id: int
    """For a call of all members, the id of the plenary group."""
    starts_at: datetime
    ends_at: datetime
    zone: str
    """The time zone in which it was planned. The next call keeps the same local hour there."""
    link: str
    """The URL for joining it. It may be empty, and visitors never see it."""
    topic: str
    """May be empty. A call of all members uses it as its title."""
    member_id: int
    """The member who planned it."""
    planned_at: datetime
    changed_at: datetime
    revision: int = 0
    cancelled_at: datetime | None = None
    series_id: int | None = None
    place: str = ""
    """Where people meet in person. May be empty."""

    @property
    def uid(self) -> str:
        """The id that identifies the call in calendars."""
        return f"call-{self.id}-{self.planned_at:%Y%m%dT%H%M%SZ}"

    @property
    def length(self) -> timedelta:
        return self.ends_at - self.starts_at

    @property
    def suggested_next_at(self) -> datetime:
        """The suggested start of the next call: the same weekday and local hour four weeks later."""
        return add_in_local_time(self.starts_at, NEXT_CALL_INTERVAL, self.zone)

    @property
    def is_in_person(self) -> bool:
        """Whether it has a location but no link. People then need a reminder the day before."""
        return bool(self.place) and not self.link

    def is_ahead(self, now: datetime) -> bool:
        """Whether it is neither over nor cancelled."""
        return self.cancelled_at is None and now < self.ends_at

    def has_begun(self, now: datetime) -> bool:
        """Whether people can join it, or could earlier."""
        return self.starts_at - EARLY_JOIN_WINDOW <= now

    def is_live(self, now: datetime) -> bool:
        """Whether people can join it now."""
        return self.is_ahead(now) and self.has_begun(now)

    def is_beginning(self, now: datetime) -> bool:
        """Whether it is time for the message that the call begins."""
        return (
            self.is_ahead(now)
            and self.starts_at - START_NOTICE_WINDOW <= now <= self.starts_at + START_NOTICE_WINDOW
        )


def check_topic(text: str) -> str:
    """Returns the topic on one line. Refuses one that is too long."""
    too_long = phrase("The topic is too long ({length} characters, maximum {limit}).")
    return check_length(" ".join(text.split()), MAX_TOPIC_LENGTH, too_long)
