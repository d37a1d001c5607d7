"""Recurring polls. A schedule posts *rounds*, each of which is an ordinary poll."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import takewhile

from bot.domain.instants import from_local, to_local
from bot.domain.schedules import Timetable
from bot.domain.votes.quick_polls import PollSettings

MAX_UNANSWERED_ROUNDS = 3
"""A schedule stops after this many rounds in a row without an answer."""
MAX_SCHEDULES_PER_AUTHOR = 20


@dataclass(frozen=True, slots=True)
class PollSchedule:
    """A poll that is posted again and again, in a conversation or to a group."""

    id: int
    """0 until it is stored."""
    conversation_id: int
    asker_id: int
    group_id: int | None
    question: str
    options: tuple[str, ...]
    """Always text, so that “Saturday 10:00” fits every week."""
    settings: PollSettings
    timetable: Timetable
    zone: str
    """Its author's time zone when they set it."""
    duration: timedelta | None
    """How long a round is open, on the local clock. None means until the next round."""
    sends_messages: bool
    """Whether the group's people outside its channels get each round as a private message."""
    set_at: datetime
    posted_until: datetime
    """The rounds up to this time have been posted or left out."""
    stopped_at: datetime | None = None
    """When it was stopped, if not by its author. They can start it again."""

    def find_next_round(self, after: datetime) -> datetime:
        return self.timetable.find_next(after, self.zone)

    def find_due_round(self, now: datetime) -> datetime | None:
        """Returns when the round to post now was due. After an outage, that is only the latest."""
        times = self.timetable.iterate_times(self.posted_until, self.zone)
        return max(takewhile(lambda at: at <= now, times), default=None)

    def find_deadline(self, opens_at: datetime) -> datetime:
        if self.duration is None:
            return self.find_next_round(opens_at)
        return from_local(to_local(opens_at, self.zone).replace(tzinfo=None) + self.duration, self.zone)
