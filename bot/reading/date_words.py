"""Finds each run of words in a sentence that says when. It does not read them."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from bot.reading.line import Line

_CLOCK = re.compile(r"\d[:h.]\d\d|\d ?h", re.IGNORECASE)
_FIGURES = re.compile(r"\d[:/]\d|\d(?:st|nd|rd|th|h|[ap]m)|\d{4}-\d\d-\d|\d\.\d\d?\.\d")
_ABBREVIATION = re.compile(r"[A-Z]{1,4}T|UTC")
_ORDINALS = [f"rhythm {place}" for place in ("first", "second", "third", "fourth", "fifth", "last")]
_LONGEST_PHRASE = 4
_LONGEST_DATE = 24
"""In words."""
_WEEK = 4


@dataclass(frozen=True, slots=True)
class Run:
    places: range
    """the words that a placeholder replaces. “After” stays: “no messages after 7pm” is no pause until then"""
    needed: range
    """the words to read, without the small ones at the end, which lead to the rest of the sentence"""
    is_firm: bool
    """whether it has a day or an hour. “Next week” and “in March” have none"""
    is_vague: bool
    """whether it says when even if it is not firm. “The minutes” and “may I” do not"""
    is_cut: bool
    """whether it may go on in words that are no date: “the Friday after the course”"""


class DateWords:
    """`words` are those of the line, with "" for some that name something else.

    `event` is the place of its word for a call or a meeting, or -1.
    """

    def __init__(self, line: Line, words: Sequence[str], rhythm: Collection[int], event: int) -> None:
        self._line = line
        self._words = words
        self._known = known = line.vocabulary
        figures = {at for at, word in enumerate(known.convert_number_words(words)) if word.isdecimal()}
        self._around = self._find_values("around") | self._find_phrases("more")
        self._around -= self._find_phrases("no date") | (self._find_phrases("roughly") - _shift(figures, -1))
        # “I am”, “Friday’s”, “d’accord”
        short = {at for at, word in enumerate(words) if len(word) < 3} - _shift(figures, 1)
        units = self._find_values("units") - short
        halves = self._find_values("halves")
        counted = (units | halves) & _shift(figures, 1)
        days = self._find_values("weekdays", "days", "ends", "hours")
        months = self._find_values("months") - self._around
        self._firm = days | counted
        self._figures = figures
        self._months = months
        places = self._find_places(event)
        clocks = (self._find_phrases("clock") - self._around) | self._find_abbreviations()
        hours = ((halves | places | clocks) & _shift(figures, 1)) | self._find_values("hours")
        hours |= self._find_phrases("at") & _shift(figures, -1)
        if not (hours or _CLOCK.search(line.text)):  # “in Goma until Friday” names no time zone
            places = clocks = set()
        self._places = places
        own = self._find_phrases("own clock") & (_shift(clocks, -1) | _shift(clocks | units, 1))
        long = {at for at in units if known.values["units"].get((words[at],), 0) >= _WEEK} | months
        self._vague = {at for at in long if len(words[at]) > 3} | clocks | self._find_phrases("other day")
        self._telling = figures | units | days | months | places | clocks | own | {*rhythm}
        self._telling |= (halves | self._find_values("parts")) - (short - _shift(halves & counted, 1))
        self._telling |= self._find_phrases("other day", "shifting", "earlier", "rhythm every", *_ORDINALS)
        # “Mon” is Monday, unless it is the French word before a noun.
        self._telling -= self._find({("mon",)}) - _shift(self._telling | self._around | {len(words)}, -1)

    def _find(self, phrases: Collection[tuple[str, ...]]) -> set[int]:
        starts = range(len(self._words))
        sizes = range(1, _LONGEST_PHRASE + 1)
        spans = (starts[at : at + size] for at in starts for size in sizes)
        return {at for span in spans if tuple(self._words[span.start : span.stop]) in phrases for at in span}

    def _find_values(self, *kinds: str) -> set[int]:
        return self._find({phrase for kind in kinds for phrase in self._known.values.get(kind, ())})

    def _find_phrases(self, *names: str) -> set[int]:
        return self._find({phrase for name in names for phrase in self._known.classes.get(name, ())})

    def _find_places(self, event: int) -> set[int]:
        places = {at for zone in self._line.zones for at in zone.places} - self._around
        if event < min(self._figures, default=0):  # “réunion vendredi 14h” does not name the island
            places.discard(event)
        return places

    def _find_abbreviations(self) -> set[int]:
        """The places of words that look like a time zone, even an unknown one."""
        line = self._line
        named = (
            at for at, word in enumerate(self._words) if word and _ABBREVIATION.fullmatch(line.between([at]))
        )
        return set() if line.text.isupper() else {*named}

    def list_runs(self) -> Iterator[Run]:
        """Every run that may be a date."""
        parts = self._telling | self._around
        for _, run in groupby(range(len(self._words)), key=parts.__contains__):
            places = [*run]
            if self._telling.intersection(places):
                yield self._describe(range(places[0], places[-1] + 1))

    def _describe(self, places: range) -> Run:
        line = self._line
        known = self._known
        is_last = places.stop == len(self._words)
        small = known.words("small") - known.words("single")
        kept = (at for at in places if at in self._telling or is_last or line.texts[at] not in small)
        needed = range(places.start, max(kept) + 1)
        is_relative = line.texts[needed[-1]] in known.words("relative")
        zones = (line.between([at]) for at in self._places.intersection(places))
        is_word = any(len(zone) < 4 and known.is_ordinary_word(zone) for zone in zones)  # “15h est possible”
        is_cut = len(places) > _LONGEST_DATE or (not is_last and (is_relative or is_word))
        is_numbered = self._figures.intersection(places) and self._months.intersection(places)
        is_firm = self._firm.intersection(places) or is_numbered or _FIGURES.search(line.between(places))
        is_after = line.texts[places.start] in known.words("relative") & known.words("beginning")
        return Run(places[is_after:], needed, bool(is_firm), not self._vague.isdisjoint(places), is_cut)


def _shift(places: set[int], step: int) -> set[int]:
    return {at + step for at in places}
