"""Parses a typed day, time of day or duration word by word, such as “next Friday at 3pm”.

`bot.domain.dates` first removes time zones and remarks from the line, and then calls `DateParser.list_dates`.
Typed dates are often ambiguous, so the parser collects every possible meaning.

The words come from the `Vocabulary`, which loads `bot/locales/en.toml` and its translations. `words("next")`
returns a class of words, and `find_number("months", word)` the number that a word stands for. The less
obvious classes are:

- "around": filler words such as “on”, “the” and “th”
- "halves": “am” and “pm”
- "parts": parts of the day, such as “evening”
- "more": “more” in “two more days”
- "single": “a” in “a week”
- "moving": “by” and “later”
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta

from bot.domain.instants import END_OF_WORKING_DAY, add_months
from bot.domain.typed_words import Word
from bot.domain.vocabulary import Vocabulary

ISO_DATE = re.compile(r"(\d{4})([-/.])(\d\d?)\2(\d\d?)(?!\d)")
_MINUTE_UNIT, HOUR_UNIT, _DAY_UNIT, _WEEK_UNIT, _MONTH_UNIT = range(1, 6)
"""The units of time, numbered as in the vocabulary's "units"."""
UNIT_ABBREVIATIONS = {_MINUTE_UNIT: "min", HOUR_UNIT: "h", _DAY_UNIT: "d", _WEEK_UNIT: "w", _MONTH_UNIT: "mo"}
_MINUTES_PER_UNIT = {_MINUTE_UNIT: 1, HOUR_UNIT: 60, _DAY_UNIT: 24 * 60, _WEEK_UNIT: 7 * 24 * 60}
_DATE_SEPARATORS = ("/", ".", "-")
_NEGATIVE_NUMBER = re.compile(r"(?:^|\s)[-−–]\s?\d")
_HOUR_AND_MINUTES = re.compile(r"\d\d?[:.]\d\d(?![\d:])")
_LAST_NIGHT_HOUR = 4
"""“At night”, an hour up to this one is after midnight, and a later one is in the evening."""
_LAST_AMBIGUOUS_HOUR = 7
"""An hour up to this one can also be meant as p.m.: “tomorrow at 3”."""
_DEFAULT_TIME = timedelta(hours=END_OF_WORKING_DAY.hour)
"""The time of day that a date without a time stands for."""
_FULL_DAY = timedelta(days=1)
_COMPACT_TIME_DIGITS = len("1700")
_MAX_DAY_OF_MONTH, _DECEMBER = 31, 12
FROM_NOW_WORDS = frozenset({"in", "dans", "en", "dentro"})
"""Words before a duration that counts from now. After them, “1h30” is not a time of day."""
_RECENT_PAST = timedelta(weeks=2)
"""A date without a year that passed at most this long ago is a mistake, and does not mean next year."""


def to_24_hours(hour: int, day_part: int) -> int:
    """Converts an hour to the 24-hour clock, where 24 is the midnight at the end of the day.

    `day_part` is 0 before noon, 1 after noon, and 2 at night.
    """
    if hour > 12:
        return hour
    if day_part > 1 and hour == 12:  # 12 de la noche
        return 24
    return hour % 12 + 12 * (day_part == 1 or (day_part > 1 and hour % 12 > _LAST_NIGHT_HOUR))


@dataclass(slots=True)
class DateParser:
    """Parses one line from left to right. The fields from `days` on are its state, so it is used only once.

    The `_read_…` methods store what they find at the current word, and return the number of words that they
    have consumed, or 0 if the words do not fit. Their parameter `consumed` is that number so far. Any method
    may raise ValueError for a day or time that does not exist.
    """

    line: str
    now: datetime
    """The writer's local time, without a time zone."""
    now_in_zone: datetime
    """The local time in the zone that the line names. Without such a zone, it equals `now`."""
    vocabulary: Vocabulary
    has_zone: bool = False
    """Whether a place or time zone was named after the time."""
    planned_day: date | None = None
    """The current date of the event, if the line reschedules one."""
    days: list[date] = field(default_factory=list)
    """The days that the date in the line can mean."""
    weekdays: list[date] = field(default_factory=list)
    """The days that the name of a weekday can mean."""
    numbered_days: list[date] = field(default_factory=list)
    """The day that a number after a weekday can mean instead of an hour: “Friday 11”."""
    times: list[timedelta] = field(default_factory=list)
    """The possible times of day. They are offsets from midnight, because `time` cannot hold 24:00."""
    duration: tuple[int, int] | None = None
    """The duration in the line, as (number, unit)."""
    is_shift: bool = False
    """Whether the duration shifts an event (“by 2 days”), and does not count from now (“in 2 days”)."""
    day_part: int | None = None
    """0 in the morning, 1 in the afternoon, 2 in the evening or at night."""
    index: int = 0
    """The index of the current word."""
    words: tuple[Word, ...] = ()
    texts: list[str] = field(default_factory=list)
    """The text of each of the `words`, with numbers as digits."""

    def list_dates(self) -> Iterable[str]:
        """Returns every possible meaning of the line, or nothing if a word is not understood.

        A meaning looks like "2027-05-14", "2027-05-14 17:00", "in 2d" or "by -1w".
        """
        ignored_words = self.vocabulary.words("more")
        self.words = tuple(
            word for word in self.vocabulary.split_line(self.line) if word.text not in ignored_words
        )
        numbers = self.vocabulary.convert_number_words(word.text for word in self.words)
        # Names of months stay as they are, because French “sept” is both seven and September.
        self.texts = [
            w.text if self.vocabulary.find_number("months", w.text) else n
            for w, n in zip(self.words, numbers, strict=True)
        ]
        try:
            while self.index < len(self.texts):
                previous_days, previous_weekdays = self.days, self.weekdays
                consumed = self._read_next()
                has_second_day = bool(previous_days) and previous_days not in (self.days, [self.now.date()])
                if (
                    not consumed
                    or has_second_day
                    or (previous_weekdays and previous_weekdays != self.weekdays)
                ):
                    # A second day is refused (“from Monday to Friday”), unless the first is today (“from
                    # today to 9 October”).
                    return ()
                self.index += consumed
                self._apply_part_of_day((previous_days, previous_weekdays) != (self.days, self.weekdays))
        except ValueError:  # no such day or hour
            return ()
        if self.duration:
            number, unit = self.duration
            start = self.planned_day if self.is_shift else self.now.date()
            # A duration never goes with a day. It goes with a time only if it is in days or weeks.
            if self._has_day or (self.times and not (start and HOUR_UNIT < unit < _MONTH_UNIT)):
                return ()
            number *= -1 if self._is_earlier else 1
            if not (start and self.times):
                return (f"{'by' if self.is_shift else 'in'} {number}{UNIT_ABBREVIATIONS[unit]}",)
            self.days = [start + timedelta(minutes=number * _MINUTES_PER_UNIT[unit])]
        if self.planned_day and self.times and not self._has_day:
            self.days = [self.planned_day]
        if not self._has_day:
            # A time without a day means today, or tomorrow if it has already passed.
            moments_today = [
                datetime.combine(self.now_in_zone.date(), time()) + time_of_day for time_of_day in self.times
            ]
            return [
                f"{moment + timedelta(days=moment <= self.now_in_zone):%Y-%m-%d %H:%M}"
                for moment in moments_today
            ]
        date_format, times = ("%Y-%m-%d %H:%M", self.times) if self.times else ("%Y-%m-%d", [_DEFAULT_TIME])
        days = self._reconcile_with_weekday()
        moments = [datetime.combine(day, time()) + time_of_day for day in days for time_of_day in times]
        # Drop the meanings that are earlier today, unless there are no others.
        usable_moments = [
            moment
            for moment in moments
            if moment > self.now_in_zone or moment.date() < self.now_in_zone.date()
        ]
        dates = [f"{moment:{date_format}}" for moment in usable_moments or moments]
        return [*map(str, self.numbered_days), *dates]

    def _apply_part_of_day(self, is_new_day: bool) -> None:
        """Notes a part of the day in the words just read, and adjusts the time to it.

        “Friday evening at 8” is 20:00. In “tonight until Friday at 8” a new day follows the part of the day,
        which then does not apply.
        """
        parts = self.vocabulary.values.get("parts", {})
        named_parts = (parts.get(tuple(self.texts[: self.index][-length:])) for length in (2, 1))
        previous_part = None if is_new_day and not self.times else self.day_part
        self.day_part = next((part for part in named_parts if part is not None), previous_part)
        if (
            self.day_part is not None
            and self.times
            and not any((t,) in self.vocabulary.values["halves"] for t in self.texts)
        ):
            hour, minutes = divmod(self.times[-1], timedelta(hours=1))
            adjusted_hour = to_24_hours(hour, self.day_part)
            if 0 < hour < adjusted_hour or (self.day_part == 0 and hour <= _LAST_AMBIGUOUS_HOUR):
                self.times = [timedelta(hours=adjusted_hour) + minutes]
            elif self.day_part > 1 and 0 < hour <= _LAST_NIGHT_HOUR and len(self.times) > 1:  # “tonight at 1”
                self.times = [timedelta(hours=hour + half) + minutes for half in (12, 24)]

    @property
    def _has_day(self) -> bool:
        return bool(self.days or self.weekdays)

    @property
    def _is_earlier(self) -> bool:
        """Whether the event is moved to an earlier time: “a week earlier”, “-1 week”."""
        has_word = not self.vocabulary.words("earlier").isdisjoint(self.texts)
        return (
            bool(self.planned_day)
            and self.is_shift
            and (has_word or bool(_NEGATIVE_NUMBER.search(self.line)))
        )

    def _reconcile_with_weekday(self) -> Sequence[date]:
        """Returns the days that fit both the date and the weekday, as in “Friday, 5 September”.

        If they disagree, either may be the mistake, so the result has the date and the Friday nearest to it.
        """
        if not self.days or not self.weekdays:
            return self.days or self.weekdays
        weekday = self.weekdays[0].weekday()
        if matching_days := [day for day in self.days if day.weekday() == weekday]:
            return matching_days
        nearest = (day + timedelta(days=(weekday - day.weekday() + 3) % 7 - 3) for day in self.days)
        return sorted({*self.days, *nearest})

    def _read_next(self) -> int:
        """Reads the day, time, duration or filler that begins at the current word."""
        text = self.texts[self.index]
        if text.isdecimal():
            return self._read_number(int(text))
        setters = {
            "ends": self._set_end_of_month,
            "days": self._set_days_ahead,
            "weekdays": self._set_weekday,
            "hours": self._set_named_hour,
        }
        for kind, set_value in setters.items():
            phrase_values = self.vocabulary.values.get(kind, {})
            for length in (4, 3, 2, 1):
                value = phrase_values.get(tuple(self.texts[self.index : self.index + length]))
                if value is not None and self.index + length <= len(self.texts):
                    set_value(value)
                    return length
        if (month := self.vocabulary.find_number("months", text)) and (day := self._peek_number(1)):
            is_time = _HOUR_AND_MINUTES.match(self.line, self.words[self.index + 1].start)  # “April 10:00”
            return 0 if is_time else self._read_written_date(day, month, 2)
        unit = self.vocabulary.find_number("units", text)
        if unit and self._peek_word(-1) in self.vocabulary.words("single"):
            return self._read_duration(1, unit, 1)
        if self.planned_day and text in self.vocabulary.words("earlier") and not self._is_filler(text):
            return int(not self.times or bool(self.duration))
        fillers = self.vocabulary.values.get("around", {})
        if text in self.vocabulary.words("next") and self._peek_word(-1) in self.vocabulary.words("at"):
            return int(self.index + 1 < len(self.texts))  # “after next Friday”, but not “Friday after next”
        return next((n for n in (3, 2, 1) if tuple(self.texts[self.index : self.index + n]) in fillers), 0)

    def _read_number(self, number: int) -> int:
        """Reads what begins with a number: a date in digits, a time, a duration, or a day and its month."""
        if iso := ISO_DATE.match(self.line, self.words[self.index].start):
            self.days = [date(*map(int, iso.group(1, 3, 4)))]
            return 3
        next_number = self._peek_number(1)
        if (
            next_number is not None
            and self._peek_separator(1) in _DATE_SEPARATORS
            and not self._is_dotted_time(next_number)
        ):
            return self._read_numeric_date(number, next_number)
        if consumed := self._read_numeric_time(number, next_number):
            return consumed
        if unit := self.vocabulary.find_number("units", self._peek_word(1)):
            return self._read_duration(number, unit, 2)
        for skipped in (1, 2, 3):  # 3 May, 3rd of May
            if month := self.vocabulary.find_number("months", self._peek_word(skipped)):
                return self._read_written_date(number, month, skipped + 1)
            if not self._is_filler(self._peek_word(skipped)):
                break
        return self._read_bare_number(number)

    def _read_bare_number(self, number: int) -> int:
        """Reads a day of the month (“the 4th”), or a bare hour after a day (“Friday 1700”,
        “tomorrow at 3”).
        """
        if self._is_ordinal():
            self.days = [self._find_numbered_day(number, self.now.date())]
            if self.planned_day:  # or that day in the month of the planned event
                planned = self._find_numbered_day(
                    number, max(self.planned_day.replace(day=1), self.now.date())
                )
                self.days = [*dict.fromkeys((planned, *self.days))]
            return 2
        if not self._has_day or (self.times and not self.numbered_days):
            return 0
        if len(self._peek_word(0)) == _COMPACT_TIME_DIGITS:  # 1700
            return self._read_time(*divmod(number, 100), 1)
        numbered_days = [] if self.days or self.numbered_days else self._find_numbered_weekday(number)
        if number < 24:
            hours = (number + 12, number) if 0 < number <= _LAST_AMBIGUOUS_HOUR else (number,)
            self._set_times(*(timedelta(hours=hour) for hour in hours))
            self.numbered_days = numbered_days
            return 1
        self.days = self.days or numbered_days
        return int(bool(numbered_days))

    def _find_numbered_weekday(self, number: int) -> list[date]:
        """Returns the next day with this number if it falls on the named weekday, and otherwise no day."""
        day = self._find_numbered_day(number, self.now.date())
        return [day] if day.weekday() in {named.weekday() for named in self.weekdays} else []

    def _is_ordinal(self) -> bool:
        """Whether a suffix directly follows the current number, as in “4th”."""
        number, *after = self.words[self.index : self.index + 2]
        return any(word.start == number.end and self._is_filler(word.text) for word in after)

    def _find_numbered_day(self, number: int, start: date) -> date:
        """Returns the first date from `start` on whose day of the month is `number`."""
        if not 0 < number <= _MAX_DAY_OF_MONTH:
            raise ValueError(number)
        days = (start + timedelta(days=offset) for offset in range(2 * _MAX_DAY_OF_MONTH))
        return next(day for day in days if day.day == number)

    def _is_dotted_time(self, next_number: int) -> bool:
        """Whether a dot separates hours and minutes, because `next_number` cannot be a month: “17.30”."""
        return self._peek_separator(1) == "." != self._peek_separator(2) and (
            next_number == 0 or next_number > _DECEMBER
        )

    def _read_numeric_time(self, number: int, next_number: int | None) -> int:
        """Reads “15:00”, “14h30” or “3pm”.

        “14h” is a time only with a day, a time zone or a word such as “at”. Otherwise it is a duration.
        """
        next_word = self._peek_word(1)
        minutes = next_number if next_number is not None and self._peek_separator(1) in (":", ".") else None
        consumed = 1 if minutes is None else 2
        if (day_half := self.vocabulary.find_number("halves", self._peek_word(consumed))) is not None:
            hour = number if number > 12 else number % 12 + 12 * day_half
            return self._read_time(hour, minutes or 0, consumed + 1)
        if minutes is None:
            if self.vocabulary.find_number("units", next_word) != HOUR_UNIT:
                return 0
            consumed = 3
            has_unit = self._peek_separator(2) or self.vocabulary.find_number("units", self._peek_word(3))
            minutes = None if has_unit else self._peek_number(2)
        if minutes is not None:
            # “in 1h30” and “by 1h30” are durations.
            if not self._has_day and (
                FROM_NOW_WORDS & {self._peek_word(-1), self._peek_word(-2)}
                or self._has_shift_marker(consumed)
            ):
                return self._read_duration(60 * number + minutes, _MINUTE_UNIT, consumed)
            consumed += self.vocabulary.find_number("units", self._peek_word(consumed)) == HOUR_UNIT  # 17:00h
            self._read_time(number, minutes, consumed)
            if (
                consumed == 2 and len(self._peek_word(0)) == 1 and 0 < number < _LAST_AMBIGUOUS_HOUR
            ):  # “5:30”, but not “05:30”
                # The afternoon is the more likely meaning, so it comes first.
                self.times.insert(0, self.times[0] + _FULL_DAY / 2)
            return consumed
        is_time = self._has_day or self.has_zone or self._peek_word(-1) in self.vocabulary.words("at")
        hour, minute = (
            divmod(number, 100) if len(self._peek_word(0)) == _COMPACT_TIME_DIGITS else (number, 0)
        )  # 1700 hrs
        return self._read_time(hour, minute, 2) if is_time else 0

    def _peek_word(self, offset: int) -> str:
        """Returns the word at this offset from the current one, or "" outside the line."""
        index = self.index + offset
        return self.texts[index] if 0 <= index < len(self.texts) else ""

    def _is_filler(self, text: str) -> bool:
        return (text,) in self.vocabulary.values.get("around", {})

    def _peek_number(self, offset: int) -> int | None:
        """Returns the number at this offset from the current word, or None if there is no number."""
        text = self._peek_word(offset)
        return int(text) if text.isdecimal() else None

    def _peek_separator(self, offset: int) -> str:
        """Returns the punctuation before the word at this offset from the current one."""
        index = self.index + offset
        if index >= len(self.words):
            return ""
        return self.line[self.words[index - 1].end : self.words[index].start].strip()

    def _read_time(self, hour: int, minute: int, consumed: int) -> int:
        is_end_of_day = (hour, minute) == (24, 0)
        self._set_times(
            _FULL_DAY if is_end_of_day else timedelta(hours=time(hour, minute).hour, minutes=minute)
        )
        return consumed

    def _set_times(self, *times: timedelta) -> None:
        """Stores the possible times of day. Raises ValueError if the line already has another time.

        An earlier number after a weekday then turns out to be the day of the month: “Friday 11, 17:00”.
        """
        if self.times and not self.numbered_days and self.times != [*times]:
            raise ValueError(times)
        self.times = [*times]
        self.days, self.numbered_days = self.days or self.numbered_days, []

    def _read_duration(self, number: int, unit: int, consumed: int) -> int:
        """Reads a duration, or adds the next part to one: “1 hour 30 minutes”."""
        is_negative = self.line[: self.words[self.index].start].endswith(("-", "−"))
        ends_with_earlier = self.texts[self.index + consumed :] in (
            [w] for w in self.vocabulary.words("earlier")
        )
        if (is_negative or ends_with_earlier) and not (self.planned_day and self._is_shift(consumed)):
            return 0
        if unit == _MONTH_UNIT and not self._is_shift(consumed) and len(self.texts) > 2:
            self.days = [add_months(self.now.date(), number)]
            return consumed
        if self.duration:
            (previous_number, previous_unit), new_unit = self.duration, unit
            if not new_unit < previous_unit < _MONTH_UNIT:
                return 0
            number += previous_number * _MINUTES_PER_UNIT[previous_unit] // _MINUTES_PER_UNIT[new_unit]
        self.duration, self.is_shift = (number, unit), self.is_shift or self._is_shift(consumed)
        return consumed

    def _is_shift(self, length: int) -> bool:
        """Whether the duration in the next `length` words counts from an event's date, and not from now."""
        return self._has_shift_marker(length) or (
            bool(self.planned_day) and FROM_NOW_WORDS.isdisjoint(self.texts[: self.index])
        )

    def _has_shift_marker(self, length: int) -> bool:
        """Whether the text around a duration of `length` words marks a shift: “by 2 days”, “2 days later”."""
        shift_words, articles = self.vocabulary.words("moving"), self.vocabulary.words("single")
        words_before = {*self.texts[: self.index]} - articles
        trailing_markers = shift_words | self.vocabulary.words("earlier") if self.planned_day else shift_words
        has_trailing_marker = FROM_NOW_WORDS.isdisjoint(words_before) and not trailing_markers.isdisjoint(
            self.texts[self.index + length :]
        )
        is_signed = bool(self.planned_day) and self.line[: self.words[self.index].start].strip() in (
            "+",
            "-",
            "−",
        )
        return (bool(words_before) and words_before <= shift_words) or has_trailing_marker or is_signed

    def _set_end_of_month(self, months: int) -> None:
        """Sets the last day of this month (0), or of the month that is `months` ahead."""
        first = add_months(self.now.date().replace(day=1), months + 1)
        self.days = [first - timedelta(days=1)]

    def _set_days_ahead(self, count: int) -> None:
        self.days = [self.now.date() + timedelta(days=count)]

    def _set_weekday(self, weekday: int) -> None:
        """Sets the days that a weekday can mean. `weekday` is 0 for Monday, and from 7 on a week later.

        “Next Friday” can be in this week or the next. On a Friday, “Friday” can be today or in a week.
        """
        next_day = self.now.date() + timedelta(days=(weekday - self.now.weekday()) % 7, weeks=weekday // 7)
        follows_next = self._peek_word(-1) in self.vocabulary.words("next")
        is_this_week = next_day.isocalendar()[:2] == self.now.date().isocalendar()[:2]
        is_ambiguous = next_day == self.now.date() or (follows_next and is_this_week)
        self.weekdays = [next_day, next_day + timedelta(weeks=1)] if is_ambiguous else [next_day]
        if self.planned_day and self.planned_day - next_day > timedelta(
            days=3
        ):  # or that day in the event's own week
            planned = self.planned_day + timedelta(days=next_day.weekday() - self.planned_day.weekday())
            self.weekdays = [*dict.fromkeys((planned, *self.weekdays))]

    def _set_named_hour(self, hour: int) -> None:
        """Sets noon or midnight. “Friday midnight” can be the beginning or the end of Friday."""
        self._set_times(*([timedelta(hours=hour)] if hour else [timedelta(), _FULL_DAY]))

    def _read_written_date(self, day: int, month: int, consumed: int) -> int:
        """Reads a date whose month is written as a word, and its year if one follows."""
        months = self.vocabulary.values.get("months", {})
        if (
            self._peek_word(consumed - 2),
            self._peek_word(consumed - 1),
            self._peek_word(consumed),
        ) in months:  # 1 de mayo de 2027
            consumed += 1
        year_text = self._peek_word(consumed)
        year = int(year_text) if year_text.isdecimal() and len(year_text) == 4 else 0
        year = year if year >= self.now.year - 1 else 0  # 1700 is an hour
        self.days = [self._resolve_date(day, month, year)]
        return consumed + bool(year)

    def _read_numeric_date(self, first: int, second: int) -> int:
        """Reads a date such as “3/4”, which can be 3 April or 4 March, and its year if one follows."""
        year = self._peek_number(2) if self._peek_separator(2) in _DATE_SEPARATORS else None
        full_year = year + 2000 if year is not None and year < 100 else year or 0
        orders = {(first, second), (second, first)}
        self.days = sorted(self._resolve_date(day, month, full_year) for day, month in orders if month <= 12)
        return 3 if year is not None else 2

    def _resolve_date(self, day: int, month: int, year: int = 0) -> date:
        """Returns the date in `year`.

        If that is 0, returns its next occurrence, or one that has just passed.
        """
        if year:
            return date(year, month, day)
        candidate = (
            date(self.now.year, month, day)
            if (month, day) != (2, 29)
            # This year if it is a leap year, and otherwise the next leap year.
            else date(self.now.year + -self.now.year % 4, 2, 29)
        )
        return (
            candidate
            if candidate >= self.now.date() - _RECENT_PAST
            else candidate.replace(year=candidate.year + 1)
        )
