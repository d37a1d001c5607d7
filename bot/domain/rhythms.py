"""The rhythms in which an event can repeat, such as weekly or monthly, and the dates that they produce.

A monthly rhythm keeps the weekday, and not the day of the month: it means “the second Tuesday” or “the last
Friday”. The first date decides which.
"""

from collections.abc import Collection, Iterator
from datetime import date, timedelta
from enum import StrEnum
from itertools import count

LAST_IN_MONTH = 5
"""The ordinal for “the last Monday of the month”. It replaces the fifth, which not every month has."""
_WEEK = timedelta(weeks=1)


class Rhythm(StrEnum):
    """How often an event repeats. The values are stored, and buttons and forms send them."""

    WEEKDAYS = "working-days"
    """Every day outside the weekend. Polls and update requests can have it, but calls cannot."""
    WEEKLY = "1-week"
    FORTNIGHTLY = "2-weeks"
    FOUR_WEEKLY = "4-weeks"
    MONTHLY = "nth-weekday"
    MONTHLY_LAST = "last-weekday"

    @property
    def is_monthly(self) -> bool:
        return self in (Rhythm.MONTHLY, Rhythm.MONTHLY_LAST)


WEEKS_BY_RHYTHM = {Rhythm.WEEKLY: 1, Rhythm.FORTNIGHTLY: 2, Rhythm.FOUR_WEEKLY: 4}


def compute_weekday_ordinal(day: date, rhythm: Rhythm) -> int:
    """Returns which of its month's Mondays, Tuesdays and so on a day is: 1 to 4, or `LAST_IN_MONTH`.

    A fourth one that is also the last counts as the last only if `rhythm` is `MONTHLY_LAST`.
    """
    is_last = rhythm is Rhythm.MONTHLY_LAST and (day + _WEEK).month != day.month
    return LAST_IN_MONTH if is_last else (day.day - 1) // 7 + 1


def fit_rhythm(rhythm: Rhythm, first: date) -> Rhythm:
    """Adjusts a monthly rhythm to its `first` day.

    A fifth Monday makes it `MONTHLY_LAST`, and a Monday that is not the last of its month makes it `MONTHLY`.
    """
    if not rhythm.is_monthly:
        return rhythm
    return Rhythm.MONTHLY_LAST if compute_weekday_ordinal(first, rhythm) == LAST_IN_MONTH else Rhythm.MONTHLY


def iterate_days(rhythm: Rhythm, first: date, weekend: Collection[int] = ()) -> Iterator[date]:
    """Yields the days of a rhythm from `first` on, without end. Only `WEEKDAYS` leaves out the `weekend`."""
    if rhythm is Rhythm.WEEKDAYS:
        all_days = (first + timedelta(days=offset) for offset in count())
        return (day for day in all_days if day.weekday() not in weekend)
    days = (first + weeks * _WEEK for weeks in count(0, WEEKS_BY_RHYTHM.get(rhythm, 1)))
    if not rhythm.is_monthly:
        return days
    # Here `days` has one day in every week. Keep those that have the same place in their month as `first`.
    ordinal = compute_weekday_ordinal(first, rhythm)
    return (day for day in days if compute_weekday_ordinal(day, fit_rhythm(rhythm, first)) == ordinal)
