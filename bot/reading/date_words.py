"""Finds the words of a sentence that may be a date or a time. `dates.py` then parses them.

A *run* is a sequence of adjacent date words, such as “on Friday at 3pm”. The code works with sets of word
indexes: `_shift(figures, 1)` is the words that follow a number.

Strings such as "units" and "roughly" name lists of words, which `bot/locales/en.toml` explains.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from bot.reading.line import Line

_CLOCK_TIME = re.compile(r"\d[:h.]\d\d|\d ?h", re.IGNORECASE)
_NUMERIC_DATE_OR_TIME = re.compile(r"\d[:/]\d|\d(?:st|nd|rd|th|h|[ap]m)|\d{4}-\d\d-\d|\d\.\d\d?\.\d")
"""Matches within “15:00”, “3/5”, “3rd”, “3pm”, “2027-05-14” and “14.5.2027”."""
_ZONE_ABBREVIATION = re.compile(r"[A-Z]{1,4}T|UTC")
_ORDINAL_CLASSES = [f"rhythm {place}" for place in ("first", "second", "third", "fourth", "fifth", "last")]
_MAX_PHRASE_WORDS = 4
_MAX_DATE_WORDS = 24
_WEEK_UNIT = 4
"""The number of “week” among the vocabulary's "units", which go from minute (1) to month (5)."""


@dataclass(frozen=True, slots=True)
class DateRun:
    """Adjacent words that may be a date."""

    indexes: range
    """The words that a placeholder such as `{date}` replaces for the classifier.

    A leading “after” is not among them, because “no messages after 7pm” is no pause until then.
    """
    parsed_indexes: range
    """The words to parse.

    Small words at the end are left out, because they lead to the rest of the sentence.
    """
    has_day_or_hour: bool
    """False for “next week” and “in March”."""
    has_vague_time: bool
    """Whether it names a time even without a day or an hour. “The minutes” and “may I” do not."""
    may_be_incomplete: bool
    """Whether the date may go on in words that are no date words: “the Friday after the course”."""


class DateWordFinder:
    """Classifies the words of a line, and groups the date words into runs.

    `words` are the line's words, with "" for those that name something else. `rhythm_indexes` are the words
    of a recurrence, such as “every Tuesday”. `event_index` is the index of the word for a call or a meeting,
    or -1.
    """

    def __init__(
        self, line: Line, words: Sequence[str], rhythm_indexes: Collection[int], event_index: int
    ) -> None:
        self._line = line
        self._words = words
        self._vocabulary = vocabulary = line.vocabulary
        figures = {
            index for index, word in enumerate(vocabulary.convert_number_words(words)) if word.isdecimal()
        }
        # Connectors such as “on”, “at” and “next” belong to a run, but do not make one by themselves.
        self._connectors = self._find_values("around") | self._find_phrases("more")
        self._connectors -= self._find_phrases("no date") | (
            self._find_phrases("roughly") - _shift(figures, -1)
        )
        # Very short words only count after a number. Otherwise “I am”, “Friday’s” and “d’accord” would be
        # dates.
        short_words = {index for index, word in enumerate(words) if len(word) < 3} - _shift(figures, 1)
        units = self._find_values("units") - short_words
        am_pm = self._find_values("halves")
        counted_units = (units | am_pm) & _shift(figures, 1)
        days = self._find_values("weekdays", "days", "ends", "hours")
        months = self._find_values("months") - self._connectors
        self._days_and_hours = days | counted_units
        self._figures = figures
        self._months = months
        zone_places = self._find_zone_places(event_index)
        zone_words = (self._find_phrases("clock") - self._connectors) | self._find_abbreviations()
        hours = ((am_pm | zone_places | zone_words) & _shift(figures, 1)) | self._find_values("hours")
        hours |= self._find_phrases("at") & _shift(figures, -1)
        if not (hours or _CLOCK_TIME.search(line.text)):  # “in Goma until Friday” names no time zone
            zone_places = zone_words = set()
        self._zone_places = zone_places
        # “my” or “local” counts next to a word such as “time”.
        own_zone_words = self._find_phrases("own clock") & (
            _shift(zone_words, -1) | _shift(zone_words | units, 1)
        )
        long_periods = {
            index for index in units if vocabulary.values["units"].get((words[index],), 0) >= _WEEK_UNIT
        } | months
        self._vague = (
            {index for index in long_periods if len(words[index]) > 3}
            | zone_words
            | self._find_phrases("other day")
        )
        # Each run needs at least one of these words.
        self._date_words = (
            figures | units | days | months | zone_places | zone_words | own_zone_words | {*rhythm_indexes}
        )
        self._date_words |= (am_pm | self._find_values("parts")) - (
            short_words - _shift(am_pm & counted_units, 1)
        )
        self._date_words |= self._find_phrases(
            "other day", "shifting", "earlier", "rhythm every", *_ORDINAL_CLASSES
        )
        # “Mon” is Monday, unless it is the French word before a noun.
        self._date_words -= self._find({("mon",)}) - _shift(
            self._date_words | self._connectors | {len(words)}, -1
        )

    def _find(self, phrases: Collection[tuple[str, ...]]) -> set[int]:
        """Returns the indexes of all words that are part of one of these phrases."""
        starts = range(len(self._words))
        sizes = range(1, _MAX_PHRASE_WORDS + 1)
        spans = (starts[index : index + size] for index in starts for size in sizes)
        return {
            index for span in spans if tuple(self._words[span.start : span.stop]) in phrases for index in span
        }

    def _find_values(self, *kinds: str) -> set[int]:
        return self._find({phrase for kind in kinds for phrase in self._vocabulary.values.get(kind, ())})

    def _find_phrases(self, *names: str) -> set[int]:
        return self._find({phrase for name in names for phrase in self._vocabulary.classes.get(name, ())})

    def _find_zone_places(self, event_index: int) -> set[int]:
        """Returns the indexes of the words that name a city or a country with a time zone."""
        indexes = {index for zone in self._line.zones for index in zone.indexes} - self._connectors
        if event_index < min(self._figures, default=0):  # “réunion vendredi 14h” does not name the island
            indexes.discard(event_index)
        return indexes

    def _find_abbreviations(self) -> set[int]:
        """Returns the indexes of the words that look like a time zone's abbreviation, even an unknown one."""
        line = self._line
        indexes = (
            index
            for index, word in enumerate(self._words)
            if word and _ZONE_ABBREVIATION.fullmatch(line.text_between([index]))
        )
        return set() if line.text.isupper() else {*indexes}

    def list_runs(self) -> Iterator[DateRun]:
        """Yields every run that may be a date."""
        parts = self._date_words | self._connectors
        for _, run in groupby(range(len(self._words)), key=parts.__contains__):
            indexes = [*run]
            if self._date_words.intersection(indexes):
                yield self._build_run(range(indexes[0], indexes[-1] + 1))

    def _build_run(self, indexes: range) -> DateRun:
        line = self._line
        vocabulary = self._vocabulary
        is_last = indexes.stop == len(self._words)
        small = vocabulary.words("small") - vocabulary.words("single")
        kept_indexes = (
            index
            for index in indexes
            if index in self._date_words or is_last or line.folded_words[index] not in small
        )
        parsed_indexes = range(indexes.start, max(kept_indexes) + 1)
        is_relative = line.folded_words[parsed_indexes[-1]] in vocabulary.words("relative")
        zones = (line.text_between([index]) for index in self._zone_places.intersection(indexes))
        # In “15h est possible”, “est” is not EST.
        is_zone_also_word = any(len(zone) < 4 and vocabulary.is_ordinary_word(zone) for zone in zones)
        may_be_incomplete = len(indexes) > _MAX_DATE_WORDS or (
            not is_last and (is_relative or is_zone_also_word)
        )
        has_day_of_month = self._figures.intersection(indexes) and self._months.intersection(indexes)
        has_day_or_hour = (
            self._days_and_hours.intersection(indexes)
            or has_day_of_month
            or _NUMERIC_DATE_OR_TIME.search(line.text_between(indexes))
        )
        is_after = line.folded_words[indexes.start] in vocabulary.words("relative") & vocabulary.words(
            "beginning"
        )
        # As an index, `is_after` is 1 or 0, so it drops a leading “after”.
        return DateRun(
            indexes[is_after:],
            parsed_indexes,
            bool(has_day_or_hour),
            not self._vague.isdisjoint(indexes),
            may_be_incomplete,
        )


def _shift(indexes: set[int], step: int) -> set[int]:
    return {index + step for index in indexes}
