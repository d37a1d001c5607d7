"""A regular request for news: when a group is asked, and how a lead types that."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, time, timedelta
from typing import NamedTuple

from bot.domain.instants import from_local
from bot.domain.rhythm_grammar import find_rhythms
from bot.domain.rhythms import Rhythm, iterate_days
from bot.domain.vocabulary import Vocabulary

JUST_POSTED = timedelta(days=3)
"""Somebody who has posted in the group within this time is not asked."""
USUAL_HOUR = time(10)

_HOUR = re.compile(r"(?i)(?:\w{1,3} ){0,2}?\d{1,2}(?:[:h.]\d\d| ?h)?(?: ?[ap]m)?(?!\w)")
"""It may follow short words: “at 10”, “a las 10:30”."""
_BETWEEN = " ,:;–—\n\u00a0"
_QUOTED = re.compile(r'["“«]\s*([^"“”«»]*?)\s*["”»]')


@dataclass(frozen=True, slots=True)
class NewsSchedule:
    group_id: int
    rhythm: Rhythm
    begins: datetime
    """its first day and its hour, without a time zone: each member is asked by their own clock"""
    question: str
    """in Markdown; may be empty"""
    member_id: int
    """who has set it"""
    set_at: datetime

    def find_next(self, after: datetime, zone: str) -> datetime:
        """When somebody in this time zone is next asked."""
        days = iterate_days(self.rhythm, self.begins.date())
        times = (from_local(datetime.combine(day, self.begins.time()), zone) for day in days)
        return next(at for at in times if at > max(after, self.set_at))


class TypedSchedule(NamedTuple):
    rhythm: str
    hour: str
    question: str


def split_schedule(text: str, vocabulary: Vocabulary) -> TypedSchedule | None:
    """Splits “every Friday 10:00 What is new?”. Returns None for a sentence: “Fridays are busy”."""
    end = 0
    for part in find_rhythms(text, vocabulary):
        if not text[end : part.start].strip(_BETWEEN):
            end = part.stop
    rest = text[end:].lstrip(_BETWEEN)
    hour = _HOUR.match(rest)
    goes_on = rest[:1].islower() and not text[:1].islower()
    if not end or (goes_on and not hour):
        return None
    hour_words = hour[0] if hour else ""
    question = rest.removeprefix(hour_words).lstrip(_BETWEEN)
    quoted = _QUOTED.fullmatch(question)
    return TypedSchedule(text[:end], hour_words, quoted[1] if quoted else question)
