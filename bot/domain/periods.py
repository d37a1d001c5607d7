"""Finds the words in a sentence that name a date, two dates, or two hours of the day."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from bot.domain.dates import read_hours
from bot.domain.vocabulary import Vocabulary

_OF_DATES = ("months", "weekdays", "days", "units", "ends", "hours", "halves")
_OF_SENTENCES = {"back", "no", "be", "again", "then", "mon"}
"""Words that a date may have around it, but that say what a sentence is about."""
_TO = r"to|until|till|and|for|au|et|pour|pendant|jusqu\S+|al|y|hasta|por|durante|[-–]"
_RANGE = re.compile(rf"\s(?:{_TO})\s|[-–](?=\d\d? \D)", re.IGNORECASE)
_FIGURES = re.compile(r"\d[:/]\d|\d(?:st|nd|rd|th)\b")
_LONGEST_DATE = 12


@dataclass(frozen=True, slots=True)
class Period:
    """It has either hours, or a last day and perhaps a first one, both as they were typed."""

    places: Sequence[int]
    hours: str = ""
    first: str = ""
    last: str = ""


def find_periods(
    words: Sequence[str],
    quote: Callable[[Sequence[int]], str],
    is_date: Callable[[str], object],
    vocabulary: Vocabulary,
) -> Iterator[Period]:
    """The longest period in each run of words that may belong to one. `quote` gives the text of places."""
    values = vocabulary.values
    core = {phrase[-1] for kind in _OF_DATES for phrase in values.get(kind, ())} - {"am", "d", "de"}
    parts = {word for some in values.values() for phrase in some for word in phrase} - _OF_SENTENCES
    is_part = [word in parts or word.isdecimal() or word in ("j", "my") for word in words]
    for is_run, run in groupby(range(len(words)), key=is_part.__getitem__):
        places = [*run][:_LONGEST_DATE]
        if is_run and (any(words[at] in core for at in places) or _FIGURES.search(quote(places))):
            sizes = range(len(places), 0, -1)
            spans = (places[at : at + size] for size in sizes for at in range(len(places) - size + 1))
            periods = (_read_period(span, quote(span), is_date, vocabulary) for span in spans)
            if period := next(filter(None, periods), None):
                yield period


def _read_period(
    places: Sequence[int], text: str, is_date: Callable[[str], object], vocabulary: Vocabulary
) -> Period | None:
    if hours := read_hours(text, vocabulary):
        return Period(places, hours=hours)
    first, _, last = _RANGE.sub("\n", text, count=1).partition("\n")
    if last and is_date(last):
        for start in (first, f"{first} {last.split(maxsplit=1)[-1]}"):  # “from 3 to 10 May”
            if is_date(start):
                return Period(places, first=start, last=last)
    return Period(places, last=text) if is_date(text) else None
