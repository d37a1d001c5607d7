"""Calls that repeat: their rhythm, and the times that follow from it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot.domain.groups.calls import UNPLANNED, Call
from bot.domain.instants import from_local, to_local
from bot.domain.rhythms import WEEKS, Rhythm, find_place, iterate_days

PLANNED_AHEAD = 4
"""How many coming calls of a series exist as ordinary calls."""
CHANGEABLE_AHEAD = timedelta(days=366)
"""A lead can move or cancel the later calls of a series within this time."""
_MONTH = timedelta(days=31)
_EPOCH = date(2001, 1, 1)


@dataclass(frozen=True, slots=True)
class Pattern:
    """When a series takes place. Two series with the same times have equal patterns."""

    rhythm: Rhythm
    example: datetime
    """one of its times by the clocks of `zone`, long ago"""
    zone: str

    def write(self) -> str:
        return f"{self.rhythm} {self.example.isoformat()} {self.zone}"

    @classmethod
    def read(cls, written: str) -> Pattern:
        rhythm, example, zone = written.split()
        return cls(Rhythm(rhythm), datetime.fromisoformat(example), zone)


@dataclass(frozen=True, slots=True)
class Series:
    """The model for calls that are not planned yet."""

    id: int
    """the number of its first call"""
    group_id: int
    rhythm: Rhythm
    starts_at: datetime
    """of the first call with this rhythm. It sets the weekday, the hour and the week of the month"""
    ends_at: datetime
    zone: str
    """whose clocks it follows"""
    link: str
    topic: str
    member_id: int
    planned_until: datetime
    """the last of its times that has been planned or left out"""
    ended_at: datetime | None = None
    place: str = ""

    @property
    def length(self) -> timedelta:
        return self.ends_at - self.starts_at

    @property
    def pattern(self) -> Pattern:
        first = to_local(self.starts_at, self.zone)
        days = (first.date() - _EPOCH).days % (7 * WEEKS.get(self.rhythm, 1))
        weekdays = (_EPOCH + timedelta(days=days, weeks=weeks) for weeks in range(5))
        place = find_place(first.date(), self.rhythm)
        day = next(d for d in weekdays if not self.rhythm.is_monthly or find_place(d, self.rhythm) == place)
        return Pattern(self.rhythm, datetime.combine(day, first.time()), self.zone)

    def iterate_starts(self, after: datetime) -> Iterator[datetime]:
        """Its times after an instant, without end. They keep their local hour when the clocks change."""
        first = to_local(self.starts_at, self.zone)
        days = iterate_days(self.rhythm, first.date())
        starts = (from_local(datetime.combine(day, first.time()), self.zone) for day in days)
        return (start for start in starts if start > after)

    def foresee_call(self, start: datetime, now: datetime) -> Call:
        """Its call at one of its times, before that is planned."""
        return Call(
            UNPLANNED,
            self.group_id,
            start,
            start + self.length,
            self.zone,
            self.link,
            self.topic,
            self.member_id,
            planned_at=now,
            changed_at=now,
            series_id=self.id,
            place=self.place,
        )

    def has_moved(self, call: Call) -> bool:
        """Whether a lead has taken one of its calls out of the rhythm."""
        usual = next(self.iterate_starts(call.starts_at - timedelta(seconds=1)))
        return call.revision > 0 and call.starts_at != usual

    def list_followed_up(self, held: Iterable[Call]) -> Iterator[Call]:
        """The calls after which its leads are asked for news: the first, and then at most one a month."""
        asked: datetime | None = None
        for call in (call for call in held if call.series_id == self.id):
            start = to_local(call.starts_at, self.zone)
            if (
                asked is None
                or start - asked >= _MONTH
                or (self.rhythm.is_monthly and start.month != asked.month)
            ):
                asked = start
                yield call


def keep_next_of_series(calls: Iterable[Call]) -> list[Call]:
    """The calls without those that follow another one of their series."""
    first: dict[int, Call] = {}
    for call in calls:
        first.setdefault(call.series_id or call.id, call)
    return [*first.values()]
