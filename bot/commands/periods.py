"""A day with two hours, as people type it and as the forms of calls and sessions send it."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.date_grammar import to_24_hours
from bot.domain.expecting import expect
from bot.domain.instants import LONGEST, to_local, write_moment

_HALF = (
    r"(?P<am>a\.? ?m\b\.?|du matin|de la (?:ma[ñn]ana|madrugada))"
    r"|(?P<pm>p\.? ?m\b\.?|de l.apr[eè]s.midi|de la tarde)|(?P<night>du soir|de la noche)"
)
_ANY_HALF = re.sub(r"\?P<\w+>", "?:", _HALF)
_FIGURES = r"\d\d?(?:(?:[:h]\d\d|\.(?:00|15|30|45))(?: ?h\b)?| ?(?:h|heures?|horas?)\b)"
_CLOCK = rf"(?:(?:{_FIGURES}|\d\d?) ?(?:{_ANY_HALF})|{_FIGURES})"
"""An hour that cannot be the number of a day."""
_BEGINNING = r"(?<![\w:/.+-])"
_DASHED = re.compile(
    rf"{_BEGINNING}(?P<start>{_CLOCK} ?|\d\d?(?=[-–]\d))[-–] ?(?P<end>{_CLOCK})", re.IGNORECASE
)
_LOOSE_DASH = re.compile(r"(?<=\d) [-–] ?(?=\d)|(?<=\d)[-–] (?=\d)")
_WORDED = tuple(
    re.compile(
        rf"{_BEGINNING}{before}(?P<start>{start}) (?:{joint}) (?:las? )?(?P<end>{_CLOCK})", re.IGNORECASE
    )
    for before, start, joint in (
        ("(?:from|at|de|desde) (?:las? )?", rf"{_CLOCK}|\d\d?", "[-–aà]|to|until|till|hasta|jusqu.[aà]"),
        ("(?:between|entre) (?:las? )?", rf"{_CLOCK}|\d\d?", "and|et|y"),
        ("", _CLOCK, "[aà]|to|until|till|hasta|jusqu.[aà]"),
        ("", r"1[0-2]|\d", "to"),
    )
)
"""A bare number needs a word before it, because “le 7 à 15h” and “May 7 - 3pm” are a day and an hour."""
_PARTS = re.compile(rf"(?P<hour>\d+)(?:[:h.](?P<minute>\d\d))?.*?(?:{_HALF})?", re.IGNORECASE)
_HALF_DAY = LONGEST / 2
_HOUR = re.compile(r"(?<![\dT:+-])(\d\d?):(\d\d)")


@dataclass(frozen=True, slots=True)
class PeriodWords:
    start: str
    """the words for its beginning, for `read_move`"""
    length: timedelta | None
    """None if the words name no end. An end before the beginning is on the next day"""


@dataclass(frozen=True, slots=True)
class _Clock:
    time: timedelta
    """since midnight"""
    has_half: bool
    """whether it has a word such as “pm”"""
    is_short: bool
    """whether its hour has one digit"""


def write_period(starts_at: datetime, ends_at: datetime, zone: str) -> str:
    """For example “2027-05-14 15:00-16:30”."""
    return f"{write_moment(starts_at, zone)}-{to_local(ends_at, zone):%H:%M}"


def split_period(words: str, *, moves: bool = False, is_date: Callable[[str], object] = bool) -> PeriodWords:
    """Splits “Friday 15:00-16:30” or “Friday from 3 to 4:30pm” into “Friday 15:00” and 90 minutes.

    If the words move something, “from 2pm to 3pm” may be its old and its new hour, and is no period.
    “Friday 2 - 3pm” is one only if it is not a date as it stands, like “May 2 - 3pm”.
    """
    patterns = (_DASHED,) if moves else (_DASHED, *_WORDED)
    line = " ".join(words.split())
    if _LOOSE_DASH.search(line) and not is_date(line):
        line = _LOOSE_DASH.sub("-", line)
    span = next(filter(None, (pattern.search(line) for pattern in patterns)), None)
    if span is None:
        return PeriodWords(words, None)
    start = _read_clock(span["start"])
    end = _read_clock(span["end"])
    is_open = not end.has_half and (start.has_half or end.is_short)  # “11:00-1:00”
    length = (end.time - start.time) % (_HALF_DAY if is_open and end.time < start.time else LONGEST)
    begins = start.time
    if end.has_half and not start.has_half and start.time < _HALF_DAY + timedelta(hours=1):  # “2-3pm”
        length %= _HALF_DAY
        begins = (end.time - length) % LONGEST
    hour = _write_clock(begins)
    if start.is_short and not (start.has_half or end.has_half):  # “2:00” may still be in the afternoon
        hour = hour.removeprefix("0")
    return PeriodWords(f"{line[: span.start()]}{hour}{line[span.end() :]}", length)


def _read_clock(words: str) -> _Clock:
    parts = expect(_PARTS.fullmatch(words.strip()))
    half = next((at for at, name in enumerate(("am", "pm", "night")) if parts[name]), None)
    hour = int(parts["hour"]) if half is None else to_24_hours(int(parts["hour"]), half)
    time = timedelta(hours=hour, minutes=int(parts["minute"] or 0))
    return _Clock(time, has_half=half is not None, is_short=len(parts["hour"]) == 1)


def _write_clock(time: timedelta) -> str:
    hour, minute = divmod(time // timedelta(minutes=1), 60)
    return f"{hour:02}:{minute:02}"


def join_period(start: str, length: timedelta | None) -> str:
    """The reverse of `split_period`. Words without an hour stay as they are."""
    hour = _HOUR.search(start)
    if hour is None or length is None:
        return start
    end = (timedelta(hours=int(hour[1]), minutes=int(hour[2])) + length) % LONGEST
    return f"{start[: hour.end()]}-{_write_clock(end)}{start[hour.end() :]}"
