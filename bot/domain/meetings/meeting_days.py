"""Simple recurrence rules for meetings, such as “the second Tuesday of each month”.

A community's calendar rule is an RFC 5545 recurrence rule. `MeetingDays` covers the rules that are simple
enough to describe in a few words.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import count

from bot.domain.rhythms import LAST_IN_MONTH, Rhythm, compute_weekday_ordinal

_WEEKDAYS = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")
_BYDAY = re.compile(rf"\+?(-1|[1-4])?({'|'.join(_WEEKDAYS)})")
"""Matches a `BYDAY` value: "TU", "2TU" for the second Tuesday, or "-1TU" for the last one."""


@dataclass(frozen=True, slots=True)
class MeetingDays:
    """A weekday that recurs either every few `weeks`, or in a given `week_of_month`. The other field is 0."""

    weekday: int
    """Monday is 0."""
    weeks: int = 0
    week_of_month: int = 0
    """Which of the month's Mondays, Tuesdays and so on it is: 1 to 4, or `LAST_IN_MONTH`."""
    months: tuple[int, ...] = ()
    """The months in which it occurs, or empty for every month."""

    def to_rrule(self) -> str:
        """Returns the rule in the syntax of RFC 5545."""
        weekday = _WEEKDAYS[self.weekday]
        if self.weeks:
            return f"FREQ=WEEKLY;INTERVAL={self.weeks};BYDAY={weekday}"
        day = f"BYDAY={-1 if self.week_of_month == LAST_IN_MONTH else self.week_of_month}{weekday}"
        months = ",".join(map(str, self.months))
        return f"FREQ=YEARLY;BYMONTH={months};{day}" if months else f"FREQ=MONTHLY;{day}"

    def find_first(self, since: date) -> date:
        """Returns the first day on or after `since` on which the rule can begin."""
        days = (since + timedelta(days=offset) for offset in count())
        return next(filter(self._can_begin_on, days))

    def _can_begin_on(self, day: date) -> bool:
        rhythm = Rhythm.MONTHLY_LAST if self.week_of_month == LAST_IN_MONTH else Rhythm.MONTHLY
        has_month = not self.months or day.month in self.months
        return (
            day.weekday() == self.weekday
            and has_month
            and self.week_of_month in (0, compute_weekday_ordinal(day, rhythm))
        )


def read_meeting_days(rule: str) -> MeetingDays | None:
    """Parses a valid RFC 5545 rule. Returns None if it is too complex for `MeetingDays`."""
    parts = dict(part.split("=") for part in rule.split(";"))
    frequency = parts.pop("FREQ")
    interval = int(parts.pop("INTERVAL", "1"))
    months = tuple(sorted({int(month) for month in parts.pop("BYMONTH", "").split(",") if month}))
    day = _BYDAY.fullmatch(parts.pop("BYDAY", ""))
    if parts or day is None:
        return None
    # In "2TU", `day[1]` is the week of the month and `day[2]` the weekday.
    weekday = _WEEKDAYS.index(day[2])
    if frequency == "WEEKLY":
        is_plain = interval in (1, 2, 4) and not (day[1] or months)
        return MeetingDays(weekday, weeks=interval) if is_plain else None
    if interval > 1 or not day[1] or (frequency == "YEARLY" and not months):
        return None
    return MeetingDays(weekday, week_of_month=LAST_IN_MONTH if day[1] == "-1" else int(day[1]), months=months)
