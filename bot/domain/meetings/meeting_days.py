"""The calendar rules that can be said in a few words, such as “the second Tuesday of each month”."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import count

from bot.domain.rhythms import LAST, Rhythm, find_place

_WEEKDAYS = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")
_DAY = re.compile(rf"\+?(-1|[1-4])?({'|'.join(_WEEKDAYS)})")


@dataclass(frozen=True, slots=True)
class MeetingDays:
    """A weekday that comes every few `weeks`, or has a `place` in its month."""

    weekday: int
    """from 0 for Monday"""
    weeks: int = 0
    place: int = 0
    """1 to 4, or `LAST`"""
    months: tuple[int, ...] = ()
    """empty for every month"""

    def write_rule(self) -> str:
        """The rule in the syntax of RFC 5545."""
        weekday = _WEEKDAYS[self.weekday]
        if self.weeks:
            return f"FREQ=WEEKLY;INTERVAL={self.weeks};BYDAY={weekday}"
        day = f"BYDAY={-1 if self.place == LAST else self.place}{weekday}"
        months = ",".join(map(str, self.months))
        return f"FREQ=YEARLY;BYMONTH={months};{day}" if months else f"FREQ=MONTHLY;{day}"

    def find_first(self, since: date) -> date:
        days = (since + timedelta(days=later) for later in count())
        return next(filter(self._can_begin_on, days))

    def _can_begin_on(self, day: date) -> bool:
        rhythm = Rhythm.MONTHLY_LAST if self.place == LAST else Rhythm.MONTHLY
        has_month = not self.months or day.month in self.months
        return day.weekday() == self.weekday and has_month and self.place in (0, find_place(day, rhythm))


def read_meeting_days(rule: str) -> MeetingDays | None:
    """Reads a valid rule of RFC 5545. Returns None if it needs more words."""
    parts = dict(part.split("=") for part in rule.split(";"))
    frequency = parts.pop("FREQ")
    interval = int(parts.pop("INTERVAL", "1"))
    months = tuple(sorted({int(month) for month in parts.pop("BYMONTH", "").split(",") if month}))
    day = _DAY.fullmatch(parts.pop("BYDAY", ""))
    if parts or day is None:
        return None
    weekday = _WEEKDAYS.index(day[2])
    if frequency == "WEEKLY":
        is_plain = interval in (1, 2, 4) and not (day[1] or months)
        return MeetingDays(weekday, weeks=interval) if is_plain else None
    if interval > 1 or not day[1] or (frequency == "YEARLY" and not months):
        return None
    return MeetingDays(weekday, place=LAST if day[1] == "-1" else int(day[1]), months=months)
