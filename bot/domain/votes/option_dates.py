"""Decides whether the options of a poll or a vote are dates. All other options stay as they were typed.

An option names a day by a month's name with a number, by a date with its year, or by a time next to a
weekday, “tomorrow” or “14/9”. Prices, times of day and weekdays alone name none.
"""

import re
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from bot.domain.dates import find_dates, find_dates_and_remark, names_day
from bot.domain.instants import is_exact_time
from bot.domain.text_limits import MAX_OPTIONS_LENGTH
from bot.domain.vocabulary import Vocabulary
from bot.domain.votes.drafts import MAX_VOTE_OPTIONS

_RFC_3339 = re.compile(
    r"(\d{4}-\d\d-\d\d)(?:T| (?=\d\d:\d\d:))(\d\d:\d\d)(?::\d\d(?:\.\d+)?)?(Z|[+-]\d\d:\d\d)?", re.IGNORECASE
)
"""A time such as “2027-05-14T10:00:00+02:00”. The groups are day, time without seconds, and offset.

Without the “T” it needs seconds, because “2027-05-14 10:00-12:00” is a range.
"""
_DATE_CHARACTERS = re.compile(r"[\w\s.,:;/()+°'’–—-]+")
"""The characters of a date. The date parser would skip others, such as the “£” in “Sat £12.50”."""


class OptionDate(NamedTuple):
    """The day that an option names."""

    readings: tuple[str, ...]
    """Its possible meanings, the most likely first: "2027-05-14", or "2027-05-14 10:00" with a time."""
    remark: str
    """The words after the date, such as “online” in “Friday 10:00 (online)”."""

    @property
    def exact_time(self) -> str:
        """The only reading if it has a time of day, otherwise ""."""
        first, *others = self.readings
        return first if ":" in first[: len("2027-05-14 10:00")] and not others else ""


def read_option_dates(
    options: Sequence[str], now: datetime, zone: str, vocabulary: Vocabulary
) -> Mapping[str, OptionDate]:
    """Maps each option to its date, for a writer in `zone`. The result is empty unless each names a day.

    One option such as “none of these” is allowed next to several dates, and is left out of the result.
    """
    distinct_options = dict.fromkeys(options)
    if len(distinct_options) > MAX_VOTE_OPTIONS or sum(map(len, distinct_options)) > MAX_OPTIONS_LENGTH:
        return {}  # no poll or vote accepts that much, and parsing dates is slow
    dates = {text: day for text in distinct_options if (day := _read_date(text, now, zone, vocabulary))}
    match [option for option in distinct_options if option not in dates]:
        case []:
            return dates
        case [other] if len(dates) > 1 and not any(map(str.isdecimal, other)):
            # “Wednesday” is another proposal, and must not exclude the dates as “none of these” does.
            return {} if find_dates(other, now, zone, vocabulary) else dates
        case _:
            return {}


def _read_date(option: str, now: datetime, zone: str, vocabulary: Vocabulary) -> OptionDate | None:
    text = _rewrite_rfc_3339(option)
    readings, remark = find_dates_and_remark(text, now, zone, vocabulary, zones_of=lambda _: (), planned=None)
    date_text = text.rpartition(remark)[0].rstrip(" ,;.(-–—") if remark else text
    # A reading is not exact if its time zone is unknown, as in “Friday 10:00 Zoom/Teams”.
    is_date = readings and all(map(is_exact_time, readings)) and _DATE_CHARACTERS.fullmatch(date_text)
    return OptionDate(readings, remark) if is_date and names_day(date_text, now, zone, vocabulary) else None


def _rewrite_rfc_3339(option: str) -> str:
    """Turns “2027-05-14T10:00:00+02:00” into “2027-05-14 10:00 UTC+02:00”. Other texts stay as they are."""
    match = _RFC_3339.fullmatch(option)
    if match is None:
        return option
    day, time_of_day, offset = match.groups()
    return f"{day} {time_of_day} UTC{offset.strip('Zz')}" if offset else f"{day} {time_of_day}"
