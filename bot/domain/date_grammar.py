"""Parses a typed day, time of day or duration word by word, such as “next Friday at 3pm”.

`bot.domain.dates` first removes time zones and remarks from the line, and then calls `DateParser.list_dates`.
Typed dates are often ambiguous, so the parser collects every possible meaning. A line may also reschedule an
event, which is then called the planned event.

Numbers and letters are separate words, and punctuation is no word: “3pm” and “15:00” are two words each. A
`Word` has its `text` in lower case, and its `start` and `end` in the line.

The `Vocabulary` has the words of the locale files, in two forms. `words(name)` returns a set of words:

- "next": “next”
- "more": “more” in “two more days”
- "single": “a” in “a week”
- "moving": “by” and “later”
- "earlier": “earlier” and “before”
- "at": words before an hour, such as “at” and “after”
- "beginning", "ending", "deadline" and "negating": words such as “from”, “until” and “no”

`values[name]` maps phrases, as tuples of words, to numbers. `find_number(name, word)` looks up one word in
it:

- "months" (January is 1), "weekdays" (Monday is 0) and "units" (a minute is 1)
- "days": “tomorrow” is 1
- "ends": “end of the month” is 0, and “end of next month” is 1
- "hours": “midnight” is 0, and “noon” is 12
- "halves": “am” is 0, and “pm” is 1
- "parts": parts of the day, such as “evening”
- "around": filler words such as “on”, “the” and “th”, whose numbers do not matter
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta

from bot.domain.instants import END_OF_WORKING_DAY, add_months
from bot.domain.typed_words import Word
from bot.domain.vocabulary import Vocabulary

ISO_DATE = re.compile(r"(\d{4})([-/.])(\d\d?)\2(\d\d?)(?!\d)")
"""A date such as “2027-05-14” or “2027/5/14”. The groups are year, separator, month and day."""
_MINUTE_UNIT, HOUR_UNIT, _DAY_UNIT, _WEEK_UNIT, _MONTH_UNIT = range(1, 6)
"""The units of time, numbered as in the vocabulary's "units"."""
UNIT_ABBREVIATIONS = {_MINUTE_UNIT: "min", HOUR_UNIT: "h", _DAY_UNIT: "d", _WEEK_UNIT: "w", _MONTH_UNIT: "mo"}
_MINUTES_PER_UNIT = {_MINUTE_UNIT: 1, HOUR_UNIT: 60, _DAY_UNIT: 24 * 60, _WEEK_UNIT: 7 * 24 * 60}
_DATE_SEPARATORS = ("/", ".", "-")
_NEGATIVE_NUMBER = re.compile(r"(?:^|\s)[-−–]\s?\d")
"""The “-1” in “by -1 week”, but not the hyphen in “3-4”."""
_HOUR_AND_MINUTES = re.compile(r"\d\d?[:.]\d\d(?![\d:])")
"""“10:00” or “10.00”."""
_MORNING, _AFTERNOON, _NIGHT = range(3)
"""The parts of the day, numbered as in the vocabulary's "parts". The night includes the evening."""
_LAST_NIGHT_HOUR = 4
"""“At night”, an hour up to this one is after midnight, and a later one is in the evening."""
_LAST_AMBIGUOUS_HOUR = 7
"""An hour up to this one can also be meant as p.m.: “tomorrow at 3”."""
_DEFAULT_TIME = timedelta(hours=END_OF_WORKING_DAY.hour)
"""The time of day that a date without a time stands for: 17:00."""
_FULL_DAY = timedelta(days=1)
_COMPACT_TIME_DIGITS = len("1700")
_MAX_DAY_OF_MONTH = 31
_DECEMBER = 12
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
    is_night = day_part >= _NIGHT
    if is_night and hour == 12:  # 12 de la noche
        return 24
    is_pm = day_part == _AFTERNOON or (is_night and hour > _LAST_NIGHT_HOUR)
    return hour % 12 + 12 if is_pm else hour % 12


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
    """`_MORNING`, `_AFTERNOON` or `_NIGHT`, if the line names a part of the day."""
    is_calendar_date: bool = False
    """Whether the day is given by a month's name with a number, or by a date with its year."""
    is_short_date: bool = False
    """Whether the day is given by a word such as “tomorrow”, or by two numbers such as “14/9”."""
    is_time_guessed: bool = False
    """Whether a number without “at” was taken for the time: “Friday 11”, “May 10-12”, “1 May 1950”."""
    is_qualified: bool = False
    """Whether a skipped word says more about the date than that it is meant: “after”, “until”, “no”."""
    index: int = 0
    """The index of the current word."""
    words: tuple[Word, ...] = ()
    texts: list[str] = field(default_factory=list)
    """The text of each of the `words`, with numbers as digits."""

    def list_dates(self) -> Iterable[str]:
        """Returns every possible meaning of the line, or nothing if a word is not understood.

        A meaning looks like "2027-05-14", "2027-05-14 17:00", "in 2d" or "by -1w".
        """
        self._split_line()
        try:
            if not self._read_all_words():
                return ()
        except ValueError:  # no such day or hour
            return ()
        if date.max in self.days:  # it has no 24:00
            return ()
        if self.duration:
            return self._list_duration_meanings(*self.duration)
        if self.planned_day and self.times and not self._has_day:
            self.days = [self.planned_day]  # a time alone keeps the event's day
        return self._list_day_meanings() if self._has_day else self._list_time_meanings()

    def names_day(self) -> bool:
        """Whether the line names a day, even where nobody has asked for a date.

        “14 May”, “14/9/2027” and “Friday 10:00” do. “Friday”, “14/9” and “10.00” may be something else.
        """
        if not self.list_dates() or self.duration or self.is_time_guessed or self.is_qualified:
            return False
        return self.is_calendar_date or bool(self.times and (self.weekdays or self.is_short_date))

    def _split_line(self) -> None:
        """Fills `words` and `texts`."""
        ignored_words = self.vocabulary.words("more")
        all_words = self.vocabulary.split_line(self.line)
        self.words = tuple(word for word in all_words if word.text not in ignored_words)
        texts_with_digits = self.vocabulary.convert_number_words(word.text for word in self.words)
        # Names of months stay as they are, because French “sept” is both seven and September.
        self.texts = [
            word.text if self.vocabulary.find_number("months", word.text) else with_digits
            for word, with_digits in zip(self.words, texts_with_digits, strict=True)
        ]

    def _read_all_words(self) -> bool:
        """Reads the line into the fields. Returns False if a word is not understood or names a second day."""
        while self.index < len(self.texts):
            previous_days = self.days
            previous_weekdays = self.weekdays
            consumed = self._read_next()
            if not consumed:
                return False
            is_new_date = self.days != previous_days
            is_new_weekday = self.weekdays != previous_weekdays
            # A second day is refused (“from Monday to Friday”), unless the first is today (“from today to
            # 9 October”).
            if is_new_weekday and previous_weekdays:
                return False
            if is_new_date and previous_days and previous_days != [self.now.date()]:
                return False
            self.index += consumed
            self._note_part_of_day(is_new_day=is_new_date or is_new_weekday)
            self._apply_part_of_day()
        return True

    def _list_duration_meanings(self, number: int, unit: int) -> Sequence[str]:
        """Returns the duration itself, or the date to which it leads if there is a time: “in 2 days at 9:00”.

        A duration never goes with a day. It goes with a time only if it is in days or weeks.
        """
        if self._has_day:
            return ()
        signed_number = -number if self._is_earlier else number
        if not self.times:
            preposition = "by" if self.is_shift else "in"
            return (f"{preposition} {signed_number}{UNIT_ABBREVIATIONS[unit]}",)
        start = self.planned_day if self.is_shift else self.now.date()
        if start is None or unit not in (_DAY_UNIT, _WEEK_UNIT):
            return ()
        self.days = [start + timedelta(minutes=signed_number * _MINUTES_PER_UNIT[unit])]
        return self._list_day_meanings()

    def _list_time_meanings(self) -> list[str]:
        """Returns the meanings of a time without a day: today, or tomorrow if it has already passed."""
        midnight = datetime.combine(self.now_in_zone.date(), time())
        moments_today = (midnight + time_of_day for time_of_day in self.times)
        moments = (moment if moment > self.now_in_zone else moment + _FULL_DAY for moment in moments_today)
        return [f"{moment:%Y-%m-%d %H:%M}" for moment in moments]

    def _list_day_meanings(self) -> list[str]:
        """Returns each possible day with each possible time, or alone if the line has no time."""
        times = self.times or [_DEFAULT_TIME]
        days = self._reconcile_with_weekday()
        moments = [datetime.combine(day, time()) + time_of_day for day in days for time_of_day in times]
        # Drop the meanings that are earlier today, unless there are no others.
        today = self.now_in_zone.date()
        usable_moments = [moment for moment in moments if moment > self.now_in_zone or moment.date() < today]
        date_format = "%Y-%m-%d %H:%M" if self.times else "%Y-%m-%d"
        dates = [f"{moment:{date_format}}" for moment in usable_moments or moments]
        return [*map(str, self.numbered_days), *dates]

    def _note_part_of_day(self, *, is_new_day: bool) -> None:
        """Sets `day_part` if the last one or two words that were read name a part of the day.

        In “tonight until Friday at 8” a new day follows the part of the day, which then does not apply.
        """
        if is_new_day and not self.times:
            self.day_part = None
        parts = self.vocabulary.values.get("parts", {})
        words_read = self.texts[: self.index]
        for length in (2, 1):
            last_words = tuple(words_read[-length:])
            if last_words in parts:
                self.day_part = parts[last_words]
                return

    def _apply_part_of_day(self) -> None:
        """Adjusts a time without “am” or “pm” to the part of the day: “Friday evening at 8” is 20:00."""
        if self.day_part is None or not self.times:
            return
        if any((text,) in self.vocabulary.values["halves"] for text in self.texts):
            return
        # An ambiguous “at 3” has two times, 15:00 and 3:00, so the last one has the typed hour.
        hour, minutes = divmod(self.times[-1], timedelta(hours=1))
        adjusted_hour = to_24_hours(hour, self.day_part)
        becomes_later = 0 < hour < adjusted_hour
        is_early_morning = self.day_part == _MORNING and hour <= _LAST_AMBIGUOUS_HOUR
        is_late_night = self.day_part >= _NIGHT and 0 < hour <= _LAST_NIGHT_HOUR
        if becomes_later or is_early_morning:
            self.times = [timedelta(hours=adjusted_hour) + minutes]
        elif is_late_night and len(self.times) > 1:
            # “Tonight at 1” is 13:00, or 1:00 on the next day.
            self.times = [timedelta(hours=hour + added_hours) + minutes for added_hours in (12, 24)]

    @property
    def _has_day(self) -> bool:
        return bool(self.days or self.weekdays)

    @property
    def _is_earlier(self) -> bool:
        """Whether the event is moved to an earlier time: “a week earlier”, “-1 week”."""
        if not (self.planned_day and self.is_shift):
            return False
        has_word = not self.vocabulary.words("earlier").isdisjoint(self.texts)
        return has_word or bool(_NEGATIVE_NUMBER.search(self.line))

    def _reconcile_with_weekday(self) -> Sequence[date]:
        """Returns the days that fit both the date and the weekday, as in “Friday, 5 September”.

        If they disagree, either may be the mistake, so the result has the date and the Friday nearest to it.
        """
        if not self.days or not self.weekdays:
            return self.days or self.weekdays
        weekday = self.weekdays[0].weekday()
        if matching_days := [day for day in self.days if day.weekday() == weekday]:
            return matching_days
        # The nearest such weekday is between 3 days before and 3 days after the date.
        nearest = (day + timedelta(days=(weekday - day.weekday() + 3) % 7 - 3) for day in self.days)
        return sorted({*self.days, *nearest})

    def _read_next(self) -> int:
        """Reads the day, time, duration or filler that begins at the current word."""
        text = self.texts[self.index]
        if text.isdecimal():
            return self._read_number(int(text))
        if consumed := self._read_named_day_or_hour():
            return consumed
        month = self.vocabulary.find_number("months", text)
        if month and (day := self._peek_number(1)):  # “April 10”
            is_time = _HOUR_AND_MINUTES.match(self.line, self.words[self.index + 1].start)  # “April 10:00”
            return 0 if is_time else self._read_written_date(day, month, consumed=2)
        unit = self.vocabulary.find_number("units", text)
        if unit and self._peek_word(-1) in self.vocabulary.words("single"):  # “a week”
            return self._read_duration(number=1, unit=unit, consumed=1)
        return self._read_filler(text)

    def _read_named_day_or_hour(self) -> int:
        """Reads a phrase such as “end of the month”, “tomorrow”, “Friday” or “noon”."""
        setters = {
            "ends": self._set_end_of_month,
            "days": self._set_days_ahead,
            "weekdays": self._set_weekday,
            "hours": self._set_named_hour,
        }
        for kind, set_value in setters.items():
            phrase_values = self.vocabulary.values.get(kind, {})
            for length in (4, 3, 2, 1):
                value = phrase_values.get(self._peek_phrase(length))
                if value is not None and self.index + length <= len(self.texts):
                    set_value(value)
                    return length
        return 0

    def _read_filler(self, text: str) -> int:
        """Skips words that have no value of their own. `text` is the current word."""
        if self.planned_day and text in self.vocabulary.words("earlier") and not self._is_filler(text):
            # `_is_earlier` finds this word again. It cannot follow a time without a duration: “3pm earlier”.
            return 0 if self.times and not self.duration else 1
        if text in self.vocabulary.words("next") and self._follows_at():
            is_last_word = self.index + 1 == len(self.texts)
            return 0 if is_last_word else 1  # “after next Friday”, but not “Friday after next”
        is_article = text in self.vocabulary.words("rhythm small")  # “on”, « le »
        if text in self.vocabulary.words("beginning", "ending", "deadline", "negating") and not is_article:
            self.is_qualified = True
        fillers = self.vocabulary.values.get("around", {})
        return next((length for length in (3, 2, 1) if self._peek_phrase(length) in fillers), 0)

    def _read_number(self, number: int) -> int:
        """Reads what begins with a number: a date in digits, a time, a duration, or a day and its month."""
        if iso := ISO_DATE.match(self.line, self.words[self.index].start):
            year, _, iso_month, day = iso.groups()
            self.days = [date(int(year), int(iso_month), int(day))]
            self.is_calendar_date = True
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
            return self._read_duration(number, unit, consumed=2)
        for offset in (1, 2, 3):  # 3 May, 3rd of May
            if month := self.vocabulary.find_number("months", self._peek_word(offset)):
                return self._read_written_date(number, month, consumed=offset + 1)
            if not self._is_filler(self._peek_word(offset)):
                break
        return self._read_bare_number(number)

    def _read_bare_number(self, number: int) -> int:
        """Reads a day of the month (“the 4th”), or an hour after a day (“Friday 1700”, “tomorrow at 3”)."""
        if self._is_ordinal():
            self._set_day_of_month(number)
            return 2
        # In “Friday 11” the 11 may be the hour or the day. While `numbered_days` keeps that open, another
        # time may follow.
        has_certain_time = self.times and not self.numbered_days
        if not self._has_day or has_certain_time:
            return 0
        if len(self._peek_word(0)) == _COMPACT_TIME_DIGITS:  # 1700
            hour, minute = divmod(number, 100)
            self._read_time(hour, minute, consumed=1)
            self.is_time_guessed = not self._follows_at()
            return 1
        numbered_days = [] if self.days or self.numbered_days else self._find_numbered_weekday(number)
        if number < 24:
            hours = (number + 12, number) if 0 < number <= _LAST_AMBIGUOUS_HOUR else (number,)
            self._set_times(*(timedelta(hours=hour) for hour in hours))
            self.numbered_days = numbered_days
            self.is_time_guessed = not self._follows_at()
            return 1
        if numbered_days:  # in “Friday 25”, the number cannot be an hour
            self.days = numbered_days
            return 1
        return 0

    def _follows_at(self) -> bool:
        return self._peek_word(-1) in self.vocabulary.words("at")

    def _set_day_of_month(self, number: int) -> None:
        """Sets the next day with this number, as in “the 4th”.

        If an event is rescheduled, that day in the event's month is a meaning too, and is listed first.
        """
        today = self.now.date()
        self.days = [self._find_numbered_day(number, today)]
        if self.planned_day:
            start_of_planned_month = self.planned_day.replace(day=1)
            in_planned_month = self._find_numbered_day(number, max(start_of_planned_month, today))
            self.days = [*dict.fromkeys((in_planned_month, *self.days))]

    def _find_numbered_weekday(self, number: int) -> list[date]:
        """Returns the next day with this number if it falls on the named weekday, and otherwise no day."""
        day = self._find_numbered_day(number, self.now.date())
        return [day] if day.weekday() in {named.weekday() for named in self.weekdays} else []

    def _is_ordinal(self) -> bool:
        """Whether a suffix directly follows the current number, as in “4th”."""
        if self.index + 1 == len(self.words):
            return False
        number, suffix = self.words[self.index : self.index + 2]
        return suffix.start == number.end and self._is_filler(suffix.text)

    def _find_numbered_day(self, number: int, start: date) -> date:
        """Returns the first date from `start` on whose day of the month is `number`."""
        if not 0 < number <= _MAX_DAY_OF_MONTH:
            raise ValueError(number)
        days = (start + timedelta(days=offset) for offset in range(2 * _MAX_DAY_OF_MONTH))
        return next(day for day in days if day.day == number)

    def _is_dotted_time(self, next_number: int) -> bool:
        """Whether a dot separates hours and minutes, because `next_number` cannot be a month: “17.30”."""
        has_one_dot = self._peek_separator(1) == "." and self._peek_separator(2) != "."
        return has_one_dot and not 1 <= next_number <= _DECEMBER

    def _read_numeric_time(self, number: int, next_number: int | None) -> int:
        """Reads “3pm”, “15:00”, “14h30” or “14h”."""
        minutes = next_number if self._peek_separator(1) in (":", ".") else None
        consumed = 1 if minutes is None else 2
        day_half = self.vocabulary.find_number("halves", self._peek_word(consumed))  # 0 is am, and 1 is pm
        if day_half is not None:
            hour = number if number > 12 else number % 12 + 12 * day_half
            return self._read_time(hour, minutes or 0, consumed + 1)
        if minutes is not None:
            return self._read_hours_and_minutes(number, minutes, consumed)
        if self.vocabulary.find_number("units", self._peek_word(1)) == HOUR_UNIT:
            return self._read_time_with_unit(number)
        return 0

    def _read_time_with_unit(self, number: int) -> int:
        """Reads “14h30” or “14h”.

        “14h” is a time only with a day, a time zone or a word such as “at”. Otherwise it is a duration.
        """
        minutes = self._peek_number(2)
        # The second number is separate after punctuation, or if it has its own unit: “1h 30min”.
        is_separate = self._peek_separator(2) or self.vocabulary.find_number("units", self._peek_word(3))
        if minutes is not None and not is_separate:
            return self._read_hours_and_minutes(number, minutes, consumed=3)
        is_time = self._has_day or self.has_zone or self._follows_at()
        if not is_time:
            return 0
        if len(self._peek_word(0)) == _COMPACT_TIME_DIGITS:  # 1700 hrs
            hour, minute = divmod(number, 100)
            return self._read_time(hour, minute, consumed=2)
        return self._read_time(number, minute=0, consumed=2)

    def _read_hours_and_minutes(self, hours: int, minutes: int, consumed: int) -> int:
        """Reads “1:30” or “1h30” as a time of day, but “in 1h30” and “by 1h30” as durations."""
        counts_from_now = FROM_NOW_WORDS & {self._peek_word(-1), self._peek_word(-2)}
        if not self._has_day and (counts_from_now or self._has_shift_marker(consumed)):
            return self._read_duration(60 * hours + minutes, _MINUTE_UNIT, consumed)
        if self.vocabulary.find_number("units", self._peek_word(consumed)) == HOUR_UNIT:  # 17:00h
            consumed += 1
        self._read_time(hours, minutes, consumed)
        # “5:30” can also mean 17:30, but “05:30” and “5h30” cannot. “5:30” has two words, and “5h30” three.
        can_be_pm = consumed == 2 and len(self._peek_word(0)) == 1 and 0 < hours <= _LAST_AMBIGUOUS_HOUR
        if can_be_pm:
            # The afternoon is the more likely meaning, so it comes first.
            self.times.insert(0, self.times[0] + timedelta(hours=12))
        return consumed

    def _peek_word(self, offset: int) -> str:
        """Returns the word at this offset from the current one, or "" outside the line."""
        index = self.index + offset
        return self.texts[index] if 0 <= index < len(self.texts) else ""

    def _peek_phrase(self, length: int) -> tuple[str, ...]:
        """Returns `length` words from the current one on, or fewer at the end of the line."""
        return tuple(self.texts[self.index : self.index + length])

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
        if (hour, minute) == (24, 0):
            self._set_times(_FULL_DAY)
        else:
            checked = time(hour, minute)  # raises ValueError if there is no such time
            self._set_times(timedelta(hours=checked.hour, minutes=checked.minute))
        return consumed

    def _set_times(self, *times: timedelta) -> None:
        """Stores the possible times of day. Raises ValueError if the line already has another time.

        The exception is a number after a weekday, which now turns out to be the day: “Friday 11, 17:00”.
        """
        if self.times and not self.numbered_days and self.times != [*times]:
            raise ValueError(times)
        self.times = [*times]
        self.is_time_guessed = False
        self.days = self.days or self.numbered_days
        self.numbered_days = []

    def _read_duration(self, number: int, unit: int, consumed: int) -> int:
        """Reads a duration, or adds the next part to one: “1 hour 30 minutes”."""
        is_shift = self._is_shift(consumed)
        is_negative = self.line[: self.words[self.index].start].endswith(("-", "−"))
        words_after = self.texts[self.index + consumed :]
        ends_with_earlier = len(words_after) == 1 and words_after[0] in self.vocabulary.words("earlier")
        # Only the shift of a planned event can go backwards: “-1 day”, “1 day before”.
        if (is_negative or ends_with_earlier) and not (self.planned_day and is_shift):
            return 0
        # “2 months” alone stays a duration. With further words, as in “in 2 months”, it gives a day.
        if unit == _MONTH_UNIT and not is_shift and len(self.texts) > 2:
            self.days = [add_months(self.now.date(), number)]
            return consumed
        if self.duration:
            previous_number, previous_unit = self.duration
            # A further part needs a smaller unit, and months cannot be converted to one.
            if not unit < previous_unit < _MONTH_UNIT:
                return 0
            number += previous_number * _MINUTES_PER_UNIT[previous_unit] // _MINUTES_PER_UNIT[unit]
        self.duration = (number, unit)
        self.is_shift = self.is_shift or is_shift
        return consumed

    def _is_shift(self, length: int) -> bool:
        """Whether the duration in the next `length` words counts from an event's date, and not from now."""
        if self._has_shift_marker(length):
            return True
        return bool(self.planned_day) and FROM_NOW_WORDS.isdisjoint(self.texts[: self.index])

    def _has_shift_marker(self, length: int) -> bool:
        """Whether the text around a duration of `length` words marks it as a shift."""
        shift_words = self.vocabulary.words("moving")
        words_before = {*self.texts[: self.index]} - self.vocabulary.words("single")
        if words_before and words_before <= shift_words:  # “by 2 days”
            return True
        text_before = self.line[: self.words[self.index].start].strip()
        if self.planned_day and text_before in ("+", "-", "−"):  # “+2 days”
            return True
        if not FROM_NOW_WORDS.isdisjoint(words_before):
            return False
        # “2 days later”, and for a planned event also “2 days earlier”.
        trailing_markers = self.vocabulary.words("moving", "earlier") if self.planned_day else shift_words
        return not trailing_markers.isdisjoint(self.texts[self.index + length :])

    def _set_end_of_month(self, months: int) -> None:
        """Sets the last day of this month (0), or of the month that is `months` ahead."""
        first = add_months(self.now.date().replace(day=1), months + 1)
        self.days = [first - timedelta(days=1)]

    def _set_days_ahead(self, count: int) -> None:
        self.days = [self.now.date() + timedelta(days=count)]
        self.is_short_date = True

    def _set_weekday(self, weekday: int) -> None:
        """Sets the days that a weekday can mean.

        `weekday` is 0 for Monday. From 7 on it means a week later, as in the French “lundi en 8”.

        “Next Friday” can be in this week or the next. On a Friday, “Friday” can be today or in a week.
        """
        today = self.now.date()
        next_day = today + timedelta(days=(weekday - today.weekday()) % 7, weeks=weekday // 7)
        follows_next = self._peek_word(-1) in self.vocabulary.words("next")
        is_this_week = next_day.isocalendar()[:2] == today.isocalendar()[:2]  # the same year and week
        is_ambiguous = next_day == today or (follows_next and is_this_week)
        self.weekdays = [next_day, next_day + timedelta(weeks=1)] if is_ambiguous else [next_day]
        # If the event is planned well after that day, the weekday in its own week is the first meaning.
        if self.planned_day and self.planned_day - next_day > timedelta(days=3):
            offset = timedelta(days=next_day.weekday() - self.planned_day.weekday())
            self.weekdays = [*dict.fromkeys((self.planned_day + offset, *self.weekdays))]

    def _set_named_hour(self, hour: int) -> None:
        """Sets noon or midnight. “Friday midnight” can be the beginning or the end of Friday."""
        if hour == 0:
            self._set_times(timedelta(), _FULL_DAY)
        else:
            self._set_times(timedelta(hours=hour))

    def _read_written_date(self, day: int, month: int, consumed: int) -> int:
        """Reads a date whose month is written as a word, and its year if one follows."""
        self.is_calendar_date = True
        # In “1 de mayo de 2027”, the month is the phrase “de mayo de”, which takes one more word.
        month_phrase = tuple(self._peek_word(offset) for offset in (consumed - 2, consumed - 1, consumed))
        if month_phrase in self.vocabulary.values.get("months", {}):
            consumed += 1
        next_word = self._peek_word(consumed)
        has_four_digits = next_word.isdecimal() and len(next_word) == 4
        if has_four_digits and int(next_word) >= self.now.year - 1:  # 1700 is an hour
            self.days = [self._resolve_date(day, month, year=int(next_word))]
            return consumed + 1
        self.days = [self._resolve_date(day, month)]
        return consumed

    def _read_numeric_date(self, first: int, second: int) -> int:
        """Reads a date such as “3/4”, which can be 3 April or 4 March, and its year if one follows."""
        year = self._peek_number(2) if self._peek_separator(2) in _DATE_SEPARATORS else None
        if year is not None and year < 100:
            year += 2000
        orders = {(first, second), (second, first)}
        self.days = sorted(self._resolve_date(day, month, year or 0) for day, month in orders if month <= 12)
        self.is_short_date = year is None
        # “3.12.1” is more likely a version than a day in 2001.
        self.is_calendar_date = year is not None and (len(self._peek_word(2)) == 4 or year >= self.now.year)
        return 3 if year is not None else 2

    def _resolve_date(self, day: int, month: int, year: int = 0) -> date:
        """Returns the date with this day and month.

        Without a `year` (0), that is its next occurrence, or the last one if it was within `_RECENT_PAST`.
        """
        if year:
            return date(year, month, day)
        first_year = self.now.year
        if (month, day) == (2, 29):
            first_year += -first_year % 4  # rounds up to a leap year
        candidate = date(first_year, month, day)
        if candidate >= self.now.date() - _RECENT_PAST:
            return candidate
        return candidate.replace(year=first_year + 1)
