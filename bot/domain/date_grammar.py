"""Reads a day, an hour or a length of time word by word, once places and remarks are removed."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta

from bot.domain.instants import END_OF_DAY, add_months
from bot.domain.typed_words import Word
from bot.domain.vocabulary import Vocabulary

ISO_DATE = re.compile(r"(\d{4})([-/.])(\d\d?)\2(\d\d?)(?!\d)")
_MINUTE, HOUR, _DAY, _WEEK, _MONTH = range(1, 6)
UNIT_LETTERS = {_MINUTE: "min", HOUR: "h", _DAY: "d", _WEEK: "w", _MONTH: "mo"}
_MINUTES = {_MINUTE: 1, HOUR: 60, _DAY: 24 * 60, _WEEK: 7 * 24 * 60}
_PARTING = ("/", ".", "-")
_NEGATIVE = re.compile(r"(?:^|\s)[-−–]\s?\d")
_HOUR_AND_MINUTES = re.compile(r"\d\d?[:.]\d\d(?![\d:])")
_LAST_OF_NIGHT = 4
_MORNING = 7
"""Up to this number, an hour can be in the afternoon."""
_EVENING = timedelta(hours=END_OF_DAY.hour)
_END = timedelta(days=1)
_LONG_HOUR = len("1700")
_LAST_DAY, _DECEMBER = 31, 12
WITHIN = frozenset({"in", "dans", "en", "dentro"})
"""Words before a length of time that counts from now. After them, 1h30 is no hour."""
_JUST_PAST = timedelta(weeks=2)
"""A date without a year that is so little past is a mistake, and not next year's."""


def to_24_hours(hour: int, part: int) -> int:
    """The hour from 0 to 23. `part` is 0 before noon, 1 after noon, and 2 at night."""
    if hour > 12:
        return hour
    if part > 1 and hour == 12:  # 12 de la noche
        return 24
    return hour % 12 + 12 * (part == 1 or (part > 1 and hour % 12 > _LAST_OF_NIGHT))


@dataclass(slots=True)
class DateReading:
    """Reads a date from left to right."""

    line: str
    now: datetime
    there: datetime
    """the current time at the place that is named with the hour"""
    vocabulary: Vocabulary
    has_place: bool = False
    """whether a place was named after the hour"""
    moved: date | None = None
    """the day of something that the line moves"""
    days: list[date] = field(default_factory=list)
    weekdays: list[date] = field(default_factory=list)
    """the days that the name of a weekday can mean"""
    numbered: list[date] = field(default_factory=list)
    """what a number after a weekday can mean instead of an hour: “Friday 11”"""
    clocks: list[timedelta] = field(default_factory=list)
    """since midnight, because a day also ends at 24:00"""
    lasts: tuple[int, int] | None = None
    """a number of units of time"""
    moves: bool = False
    """whether something is moved by this length"""
    part: int | None = None
    """0 in the morning, 1 in the afternoon, 2 in the evening or at night"""
    at: int = 0
    words: tuple[Word, ...] = ()
    texts: list[str] = field(default_factory=list)

    def list_dates(self) -> Iterable[str]:
        """All possible dates. Empty if a word is left over."""
        more = self.vocabulary.words("more")
        self.words = tuple(word for word in self.vocabulary.split_line(self.line) if word.text not in more)
        numbers = self.vocabulary.write_digits(word.text for word in self.words)
        # French “sept” is seven, and short for September.
        self.texts = [
            w.text if self.vocabulary.find_number("months", w.text) else n
            for w, n in zip(self.words, numbers, strict=True)
        ]
        try:
            while self.at < len(self.texts):
                named, weekdays = self.days, self.weekdays
                taken = self._count_taken()
                is_later = bool(named) and named not in (self.days, [self.now.date()])
                if not taken or is_later or (weekdays and weekdays != self.weekdays):
                    return ()  # “from Monday to Friday”, but not “from today to 9 October”
                self.at += taken
                self._apply_part_of_day((named, weekdays) != (self.days, self.weekdays))
        except ValueError:  # no such day or hour
            return ()
        if self.lasts:
            number, unit = self.lasts
            start = self.moved if self.moves else self.now.date()
            if self._has_day or (self.clocks and not (start and HOUR < unit < _MONTH)):
                return ()
            number *= -1 if self._is_earlier else 1
            if not (start and self.clocks):
                return (f"{'by' if self.moves else 'in'} {number}{UNIT_LETTERS[unit]}",)
            self.days = [start + timedelta(minutes=number * _MINUTES[unit])]
        if self.moved and self.clocks and not self._has_day:
            self.days = [self.moved]
        if not self._has_day:
            today = [datetime.combine(self.there.date(), time()) + clock for clock in self.clocks]
            return [f"{at + timedelta(days=at <= self.there):%Y-%m-%d %H:%M}" for at in today]
        form, clocks = ("%Y-%m-%d %H:%M", self.clocks) if self.clocks else ("%Y-%m-%d", [_EVENING])
        days = self._compare_with_weekday()
        moments = [datetime.combine(day, time()) + clock for day in days for clock in clocks]
        left = [at for at in moments if at > self.there or at.date() < self.there.date()]
        dates = [f"{at:{form}}" for at in left or moments]
        return [*map(str, self.numbered), *dates]

    def _apply_part_of_day(self, is_new_day: bool) -> None:
        """Reads “Friday evening at 8” as 20:00, but not “tonight until Friday at 8”."""
        parts = self.vocabulary.values.get("parts", {})
        named = (parts.get(tuple(self.texts[: self.at][-length:])) for length in (2, 1))
        before = None if is_new_day and not self.clocks else self.part
        self.part = next((part for part in named if part is not None), before)
        if (
            self.part is not None
            and self.clocks
            and not any((t,) in self.vocabulary.values["halves"] for t in self.texts)
        ):
            hour, rest = divmod(self.clocks[-1], timedelta(hours=1))
            later = to_24_hours(hour, self.part)
            if 0 < hour < later or (self.part == 0 and hour <= _MORNING):
                self.clocks = [timedelta(hours=later) + rest]
            elif self.part > 1 and 0 < hour <= _LAST_OF_NIGHT and len(self.clocks) > 1:  # “tonight at 1”
                self.clocks = [timedelta(hours=hour + half) + rest for half in (12, 24)]

    @property
    def _has_day(self) -> bool:
        return bool(self.days or self.weekdays)

    @property
    def _is_earlier(self) -> bool:
        """Whether something is moved to an earlier time: “a week earlier”, “-1 week”."""
        has_word = not self.vocabulary.words("earlier").isdisjoint(self.texts)
        return bool(self.moved) and self.moves and (has_word or bool(_NEGATIVE.search(self.line)))

    def _compare_with_weekday(self) -> Sequence[date]:
        """The days that fit the weekday. If none does, either may be the mistake: “Friday, 5 September”."""
        if not self.days or not self.weekdays:
            return self.days or self.weekdays
        weekday = self.weekdays[0].weekday()
        if fitting := [day for day in self.days if day.weekday() == weekday]:
            return fitting
        nearest = (day + timedelta(days=(weekday - day.weekday() + 3) % 7 - 3) for day in self.days)
        return sorted({*self.days, *nearest})

    def _count_taken(self) -> int:
        """How many of the next words are a day, an hour, a length of time, or words around a date."""
        text = self.texts[self.at]
        if text.isdecimal():
            return self._number(int(text))
        kinds = {
            "ends": self._end_of,
            "days": self._in_days,
            "weekdays": self._weekday,
            "hours": self._hour,
        }
        for kind, take in kinds.items():
            counts = self.vocabulary.values.get(kind, {})
            for length in (4, 3, 2, 1):
                count = counts.get(tuple(self.texts[self.at : self.at + length]))
                if count is not None and self.at + length <= len(self.texts):
                    take(count)
                    return length
        if (month := self.vocabulary.find_number("months", text)) and (day := self._figure(1)):
            is_hour = _HOUR_AND_MINUTES.match(self.line, self.words[self.at + 1].start)  # “April 10:00”
            return 0 if is_hour else self._read_written_date(day, month, 2)
        unit = self.vocabulary.find_number("units", text)
        if unit and self._text(-1) in self.vocabulary.words("single"):
            return self._lasts(1, unit, 1)
        if self.moved and text in self.vocabulary.words("earlier") and not self._is_around(text):
            return int(not self.clocks or bool(self.lasts))
        around = self.vocabulary.values.get("around", {})
        if text in self.vocabulary.words("next") and self._text(-1) in self.vocabulary.words("at"):
            return int(self.at + 1 < len(self.texts))  # “after next Friday”, but not “Friday after next”
        return next((n for n in (3, 2, 1) if tuple(self.texts[self.at : self.at + n]) in around), 0)

    def _number(self, number: int) -> int:
        """Reads a number: a date in digits, an hour, a length of time, or a day with its month."""
        if iso := ISO_DATE.match(self.line, self.words[self.at].start):
            self.days = [date(*map(int, iso.group(1, 3, 4)))]
            return 3
        second = self._figure(1)
        if second is not None and self._between(1) in _PARTING and not self._is_dotted_hour(second):
            return self._read_figures(number, second)
        if taken := self._hour_in_figures(number, second):
            return taken
        if unit := self.vocabulary.find_number("units", self._text(1)):
            return self._lasts(number, unit, 2)
        for skipped in (1, 2, 3):  # 3 May, 3rd of May
            if month := self.vocabulary.find_number("months", self._text(skipped)):
                return self._read_written_date(number, month, skipped + 1)
            if not self._is_around(self._text(skipped)):
                break
        return self._number_beside_day(number)

    def _number_beside_day(self, number: int) -> int:
        """The number of a day, or a bare hour after one: “the 4th”, “Friday 1700”, “tomorrow at 3”."""
        if self._is_ordinal():
            self.days = [self._find_numbered_day(number, self.now.date())]
            if self.moved:  # or the one in the month that is planned
                planned = self._find_numbered_day(number, max(self.moved.replace(day=1), self.now.date()))
                self.days = [*dict.fromkeys((planned, *self.days))]
            return 2
        if not self._has_day or (self.clocks and not self.numbered):
            return 0
        if len(self._text(0)) == _LONG_HOUR:  # 1700
            return self._clock(*divmod(number, 100), 1)
        numbered = [] if self.days or self.numbered else self._find_numbered_weekday(number)
        if number < 24:
            hours = (number + 12, number) if 0 < number <= _MORNING else (number,)
            self._set_clocks(*(timedelta(hours=hour) for hour in hours))
            self.numbered = numbered
            return 1
        self.days = self.days or numbered
        return int(bool(numbered))

    def _find_numbered_weekday(self, number: int) -> list[date]:
        """The next day with this number, if it is the weekday that is named."""
        day = self._find_numbered_day(number, self.now.date())
        return [day] if day.weekday() in {named.weekday() for named in self.weekdays} else []

    def _is_ordinal(self) -> bool:
        """Whether an ending follows the number, as in “4th”."""
        number, *after = self.words[self.at : self.at + 2]
        return any(word.start == number.end and self._is_around(word.text) for word in after)

    def _find_numbered_day(self, number: int, start: date) -> date:
        """The first day from `start` on that has this number in its month."""
        if not 0 < number <= _LAST_DAY:
            raise ValueError(number)
        days = (start + timedelta(days=ahead) for ahead in range(2 * _LAST_DAY))
        return next(day for day in days if day.day == number)

    def _is_dotted_hour(self, second: int) -> bool:
        """Whether a dot parts an hour from its minutes, because there is no such month: “17.30”."""
        return self._between(1) == "." != self._between(2) and (second == 0 or second > _DECEMBER)

    def _hour_in_figures(self, number: int, second: int | None) -> int:
        """Reads 15:00, 14h30 or 3pm. 14h needs a day or “à” before it; otherwise it is a length of time."""
        following = self._text(1)
        minutes = second if second is not None and self._between(1) in (":", ".") else None
        taken = 1 if minutes is None else 2
        if (half := self.vocabulary.find_number("halves", self._text(taken))) is not None:
            hour = number if number > 12 else number % 12 + 12 * half
            return self._clock(hour, minutes or 0, taken + 1)
        if minutes is None:
            if self.vocabulary.find_number("units", following) != HOUR:
                return 0
            taken = 3
            has_unit = self._between(2) or self.vocabulary.find_number("units", self._text(3))
            minutes = None if has_unit else self._figure(2)
        if minutes is not None:
            if not self._has_day and (WITHIN & {self._text(-1), self._text(-2)} or self._says_moving(taken)):
                return self._lasts(60 * number + minutes, _MINUTE, taken)
            taken += self.vocabulary.find_number("units", self._text(taken)) == HOUR  # 17:00h
            self._clock(number, minutes, taken)
            if taken == 2 and len(self._text(0)) == 1 and 0 < number < _MORNING:  # “5:30”, but not “05:30”
                self.clocks.insert(0, self.clocks[0] + _END / 2)
            return taken
        is_clock = self._has_day or self.has_place or self._text(-1) in self.vocabulary.words("at")
        hour, minute = divmod(number, 100) if len(self._text(0)) == _LONG_HOUR else (number, 0)  # 1700 hrs
        return self._clock(hour, minute, 2) if is_clock else 0

    def _text(self, ahead: int) -> str:
        at = self.at + ahead
        return self.texts[at] if 0 <= at < len(self.texts) else ""

    def _is_around(self, text: str) -> bool:
        return (text,) in self.vocabulary.values.get("around", {})

    def _figure(self, ahead: int) -> int | None:
        text = self._text(ahead)
        return int(text) if text.isdecimal() else None

    def _between(self, ahead: int) -> str:
        """The characters before a word."""
        at = self.at + ahead
        if at >= len(self.words):
            return ""
        return self.line[self.words[at - 1].end : self.words[at].start].strip()

    def _clock(self, hour: int, minute: int, taken: int) -> int:
        is_end = (hour, minute) == (24, 0)
        self._set_clocks(_END if is_end else timedelta(hours=time(hour, minute).hour, minutes=minute))
        return taken

    def _set_clocks(self, *clocks: timedelta) -> None:
        """The hour of the day. A number after a weekday was then its date: “Friday 11, 17:00”.

        Raises ValueError for a second hour.
        """
        if self.clocks and not self.numbered and self.clocks != [*clocks]:
            raise ValueError(clocks)
        self.clocks = [*clocks]
        self.days, self.numbered = self.days or self.numbered, []

    def _lasts(self, number: int, unit: int, taken: int) -> int:
        """Reads a length of time, perhaps the next part of one: “1 hour 30 minutes”."""
        is_negative = self.line[: self.words[self.at].start].endswith(("-", "−"))
        is_before = self.texts[self.at + taken :] in ([w] for w in self.vocabulary.words("earlier"))
        if (is_negative or is_before) and not (self.moved and self._moves(taken)):
            return 0
        if unit == _MONTH and not self._moves(taken) and len(self.texts) > 2:
            self.days = [add_months(self.now.date(), number)]
            return taken
        if self.lasts:
            (before, larger), smaller = self.lasts, unit
            if not smaller < larger < _MONTH:
                return 0
            number += before * _MINUTES[larger] // _MINUTES[smaller]
        self.lasts, self.moves = (number, unit), self.moves or self._moves(taken)
        return taken

    def _moves(self, taken: int) -> bool:
        """Whether this length counts from a date that is moved, and not from now."""
        return self._says_moving(taken) or (bool(self.moved) and WITHIN.isdisjoint(self.texts[: self.at]))

    def _says_moving(self, taken: int) -> bool:
        """Whether words around a length say so: “by 2 days”, “2 days later”."""
        moving, single = self.vocabulary.words("moving"), self.vocabulary.words("single")
        before = {*self.texts[: self.at]} - single
        after = moving | self.vocabulary.words("earlier") if self.moved else moving
        is_later = WITHIN.isdisjoint(before) and not after.isdisjoint(self.texts[self.at + taken :])
        is_signed = bool(self.moved) and self.line[: self.words[self.at].start].strip() in ("+", "-", "−")
        return (bool(before) and before <= moving) or is_later or is_signed

    def _end_of(self, months: int) -> None:
        """The last day of this month, or of a later one."""
        first = add_months(self.now.date().replace(day=1), months + 1)
        self.days = [first - timedelta(days=1)]

    def _in_days(self, count: int) -> None:
        self.days = [self.now.date() + timedelta(days=count)]

    def _weekday(self, count: int) -> None:
        """“Next Friday” can mean this week or next week. On a Friday, “Friday” can be today or in a week."""
        coming = self.now.date() + timedelta(days=(count - self.now.weekday()) % 7, weeks=count // 7)
        unsure = self._text(-1) in self.vocabulary.words("next")
        this_week = coming.isocalendar()[:2] == self.now.date().isocalendar()[:2]
        both = coming == self.now.date() or (unsure and this_week)
        self.weekdays = [coming, coming + timedelta(weeks=1)] if both else [coming]
        if self.moved and self.moved - coming > timedelta(days=3):  # or the day of the week that is planned
            planned = self.moved + timedelta(days=coming.weekday() - self.moved.weekday())
            self.weekdays = [*dict.fromkeys((planned, *self.weekdays))]

    def _hour(self, hour: int) -> None:
        """“Friday midnight” can be the beginning or the end of Friday."""
        self._set_clocks(*([timedelta(hours=hour)] if hour else [timedelta(), _END]))

    def _read_written_date(self, day: int, month: int, taken: int) -> int:
        months = self.vocabulary.values.get("months", {})
        if (self._text(taken - 2), self._text(taken - 1), self._text(taken)) in months:  # 1 de mayo de 2027
            taken += 1
        year = self._text(taken)
        named = int(year) if year.isdecimal() and len(year) == 4 else 0
        named = named if named >= self.now.year - 1 else 0  # 1700 is an hour
        self.days = [self._coming(day, month, named)]
        return taken + bool(named)

    def _read_figures(self, first: int, second: int) -> int:
        """Reads 3/4, which can be the third of April or the fourth of March."""
        year = self._figure(2) if self._between(2) in _PARTING else None
        full = year + 2000 if year is not None and year < 100 else year or 0
        orders = {(first, second), (second, first)}
        self.days = sorted(self._coming(day, month, full) for day, month in orders if month <= 12)
        return 3 if year is not None else 2

    def _coming(self, day: int, month: int, year: int = 0) -> date:
        if year:
            return date(year, month, day)
        this = (
            date(self.now.year, month, day)
            if (month, day) != (2, 29)
            else date(self.now.year + -self.now.year % 4, 2, 29)
        )
        return this if this >= self.now.date() - _JUST_PAST else this.replace(year=this.year + 1)
