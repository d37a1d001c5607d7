"""When a recurring poll or update request is due, and the parts of a schedule as people type it."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, time, timedelta
from typing import NamedTuple

from bot.domain.instants import from_local
from bot.domain.prompts.daytime import find_weekend
from bot.domain.rhythm_grammar import find_rhythm_spans
from bot.domain.rhythms import Rhythm, iterate_days
from bot.domain.vocabulary import Vocabulary

DEFAULT_HOUR = time(10)

_HOUR = re.compile(r"(?i)(?:\w{1,3} ){0,2}?\d{1,2}(?:[:h.]\d\d| ?h)?(?: ?[ap]m)?(?!\w)")
"""Matches a time of day, which may follow up to two short words: “at 10”, “a las 10:30”."""
_SEPARATORS = " ,:;–—\n\u00a0"
_QUOTED = re.compile(r'["“«]\s*([^"“”«»]*?)\s*["”»]')
"""Matches a text in quotation marks, such as « Quoi de neuf ? ». Group 1 is the text without them."""


@dataclass(frozen=True, slots=True)
class Timetable:
    """The days and the hour of a schedule. They are local, so a change of the clocks does not move them."""

    rhythm: Rhythm
    begins: datetime
    """The first day and the time of day, without a time zone."""

    @property
    def is_daily(self) -> bool:
        return self.rhythm is Rhythm.WEEKDAYS

    def iterate_times(self, after: datetime, zone: str) -> Iterator[datetime]:
        """Yields the instants after `after`, without end. The zone also says which days are the weekend."""
        earliest_day = after.date() - timedelta(days=1)  # in any time zone
        days = iterate_days(self.rhythm, self.begins.date(), find_weekend(zone))
        local_times = (datetime.combine(day, self.begins.time()) for day in days if day >= earliest_day)
        return (at for local in local_times if (at := from_local(local, zone)) > after)

    def find_next(self, after: datetime, zone: str) -> datetime:
        return next(self.iterate_times(after, zone))


class TypedSchedule(NamedTuple):
    """The parts of a typed schedule, still as text. `hour` and `question` may be empty."""

    rhythm: str
    hour: str
    question: str


def split_schedule(text: str, vocabulary: Vocabulary) -> TypedSchedule | None:
    """Splits a text such as “every Friday 10:00 What is new?” into rhythm, hour and question.

    Returns None if it does not begin with a rhythm, or is an ordinary sentence: “Fridays are busy”.
    """
    rhythm_end = 0
    # `find_rhythm_spans` returns the character range of each phrase that describes a rhythm. The rhythm is
    # the run of such phrases at the start of the text, with only separators between them.
    for part in find_rhythm_spans(text, vocabulary):
        text_between = text[rhythm_end : part.start].strip(_SEPARATORS)
        if not text_between:
            rhythm_end = part.stop
    rest = text[rhythm_end:].lstrip(_SEPARATORS)
    hour = _HOUR.match(rest)
    # If the text begins with a capital and the word after the rhythm does not, as in “Fridays are busy”, then
    # the rhythm is only the start of a sentence.
    is_sentence = rest[:1].islower() and not text[:1].islower()
    if not rhythm_end or (is_sentence and not hour):
        return None
    hour_text = hour[0] if hour else ""
    question = rest.removeprefix(hour_text).lstrip(_SEPARATORS)
    quoted = _QUOTED.fullmatch(question)
    return TypedSchedule(text[:rhythm_end], hour_text, quoted[1] if quoted else question)
