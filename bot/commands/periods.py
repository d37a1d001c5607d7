"""A day with two hours, as the forms of calls and sessions show and send it."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.instants import LONGEST, to_local, write_moment

_CLOCK = r"(\d\d?)(?:[:h](\d\d)|h\b)"
_FROM_TO = re.compile(rf"(?<![\dT:-]){_CLOCK} ?[-–] ?{_CLOCK}")
_HOUR = re.compile(r"(?<![\dT:+-])(\d\d?):(\d\d)")


@dataclass(frozen=True, slots=True)
class PeriodWords:
    start: str
    """the words for its beginning, for `read_move`"""
    length: timedelta | None
    """None if the words name no end. An end before the beginning is on the next day"""


def write_period(starts_at: datetime, ends_at: datetime, zone: str) -> str:
    """For example “2027-05-14 15:00-16:30”."""
    return f"{write_moment(starts_at, zone)}-{to_local(ends_at, zone):%H:%M}"


def split_period(words: str) -> PeriodWords:
    """Splits “Friday 15:00-16:30” into “Friday 15:00” and 90 minutes."""
    span = _FROM_TO.search(words)
    if span is None:
        return PeriodWords(words, None)
    hour, minute, last_hour, last_minute = map(int, span.groups("0"))
    length = timedelta(hours=last_hour - hour, minutes=last_minute - minute) % LONGEST
    return PeriodWords(words.replace(span[0], f"{span[1]}:{minute:02}"), length)


def join_period(start: str, length: timedelta | None) -> str:
    """The reverse of `split_period`. Words without an hour stay as they are."""
    hour = _HOUR.search(start)
    if hour is None or length is None:
        return start
    end = (timedelta(hours=int(hour[1]), minutes=int(hour[2])) + length) % LONGEST
    last_hour, last_minute = divmod(end // timedelta(minutes=1), 60)
    return f"{start[: hour.end()]}-{last_hour:02}:{last_minute:02}{start[hour.end() :]}"
