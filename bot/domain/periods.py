"""Finds the words in a sentence that name a day, two days, or two hours of the day."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from itertools import groupby

from bot.domain.dates import find_dates, read_hours
from bot.domain.instants import read_instant, to_local
from bot.domain.refusal import Refusal
from bot.domain.vocabulary import Vocabulary
from bot.domain.zones import ZonesOf

_OF_DATES = ("months", "weekdays", "days", "units", "ends", "hours", "halves")
_OF_SENTENCES = {"back", "no", "be", "again", "then", "mon", "retour", "vuelvo", "volvemos", "regreso"}
"""Words that a date may have around it, but that say what a sentence is about."""
_TO = r"to|until|till|and|for|au|et|pour|pendant|jusqu\S+|al|y|hasta|por|durante|[-–]"
_RANGE = re.compile(rf"\s(?:{_TO})\s|[-–](?=\d\d? \D)", re.IGNORECASE)
_FIGURES = re.compile(r"\d[:/]\d|\d(?:st|nd|rd|th)\b")
_LONGEST_DATE = 12


@dataclass(frozen=True, slots=True)
class Day:
    day: date
    typed: str
    """as a command accepts it"""

    @property
    def is_length(self) -> bool:
        return self.typed.startswith("in ")

    def write(self, vocabulary: Vocabulary) -> str:
        return f"{self.day.day} {vocabulary.months[self.day.month - 1].removesuffix(' de')}"


@dataclass(frozen=True, slots=True)
class Period:
    """It has either hours, or a last day and perhaps a first one."""

    places: Sequence[int]
    hours: str = ""
    first: Day | None = None
    last: Day | None = None
    end: str = ""
    """the words for the last day, if there is a first one"""


@dataclass(frozen=True, slots=True)
class PeriodReader:
    """Reads periods for somebody in `zone`."""

    now: datetime
    zone: str
    vocabulary: Vocabulary
    zones_of: ZonesOf

    def find(self, words: Sequence[str], quote: Callable[[Sequence[int]], str]) -> Iterator[Period]:
        """The longest in each run of words that may belong to one. `quote` gives the text of places."""
        values = self.vocabulary.values
        core = {phrase[-1] for kind in _OF_DATES for phrase in values.get(kind, ())} - {"am", "d", "de"}
        parts = {word for some in values.values() for phrase in some for word in phrase} - _OF_SENTENCES
        parts |= self.vocabulary.words("more")
        is_part = [word in parts or word.isdecimal() or word in ("j", "my") for word in words]
        for is_run, run in groupby(range(len(words)), key=is_part.__getitem__):
            places = [*run][:_LONGEST_DATE]
            if is_run and (any(words[at] in core for at in places) or _FIGURES.search(quote(places))):
                sizes = range(len(places), 0, -1)
                spans = (places[at : at + size] for size in sizes for at in range(len(places) - size + 1))
                if period := next(filter(None, (self._read(span, quote(span)) for span in spans)), None):
                    yield period

    def _read(self, places: Sequence[int], text: str) -> Period | None:
        if hours := read_hours(text, self.vocabulary):
            return Period(places, hours=hours)
        start, _, end = _RANGE.sub("\n", text, count=1).partition("\n")
        last = self._read_day(end) if end else None
        # “From 3 to 10 May” has the month only once.
        first = last and (self._read_day(start) or self._read_day(f"{start} {end.split(maxsplit=1)[-1]}"))
        if first and last:
            last = self._count_from(first, last)
            return (
                Period(places, first=first, last=last, end=end) if first.day <= last.day else Period(places)
            )
        day = self._read_day(text)
        return Period(places, last=day) if day else None

    def _count_from(self, first: Day, last: Day) -> Day:
        """A length counts from the first day. On a Tuesday, “Monday to Friday” ends in the next week."""
        if not last.is_length and first.day <= last.day:
            return last
        shift = first.day - to_local(self.now, self.zone).date() if last.is_length else timedelta(weeks=1)
        return Day(last.day + shift, (last.day + shift).isoformat())

    def _read_day(self, words: str) -> Day | None:
        """None if the words are no date, or if it is past."""
        with suppress(Refusal):
            if meant := find_dates(words, self.now, self.zone, self.vocabulary, self.zones_of):
                day = to_local(read_instant(meant[0], self.now, self.zone), self.zone).date()
                return Day(day, meant[0] if len(meant) == 1 else words)
        return None
