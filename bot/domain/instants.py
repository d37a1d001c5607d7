"""Instants as members type them: "in 5d", "72h", "2027-05-14 17:00 Europe/Rome"."""

from __future__ import annotations

import re
from calendar import monthrange
from collections.abc import Sequence
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.domain.expecting import expect
from bot.domain.refusal import Refusal
from bot.domain.zones import find_abbreviated_zones, is_known, load_zone, read_offset

_SPAN = re.compile(
    r"(?:in|dans|by)?\s*((?:(?<=by )-)?\d{1,4})\s*"
    r"(min(?:ute)?s?|h(?:ours?|eures?)?|d(?:ays?)?|j(?:ours?)?|w(?:eeks?)?|s(?:em(?:aines?)?)?|mo(?:nths?|is)?)",
    re.IGNORECASE,
)
_DATE = re.compile(
    r"(\d{4}-\d{2}-\d{2})(?:(?: |(T))(\d{1,2}):(\d{2})(?::\d{2}(?:\.\d+)?)?)?"
    r"(?:(?:\s+(?!-)|(?=[Z+])|(?(2)(?=-)|(?!)))([A-Za-z+\-][A-Za-z_+\-/0-9:]*))?"
)
"""“2027-05-14T17:00-05:00” has hours behind UTC, but “2027-05-14 17:00-19:00” has two hours."""
# By their first letter; "j" is French "jour", "s" French "semaine".
_UNITS = {
    "m": timedelta(minutes=1),
    "h": timedelta(hours=1),
    "d": timedelta(days=1),
    "j": timedelta(days=1),
    "w": timedelta(weeks=1),
    "s": timedelta(weeks=1),
}


END_OF_DAY = time(17)
LONGEST = timedelta(days=1)
"""The longest time that `read_length` accepts."""


def from_local(local: datetime, zone: str) -> datetime:
    """The instant (aware UTC) at which the clocks of an IANA zone show `local`, which has no zone.

    A time that the clocks skip becomes later by the skipped hour. If they show a time twice, the first is
    meant, unless `fold` is set in `local`.
    """
    return local.replace(tzinfo=load_zone(zone)).astimezone(UTC)


def to_local(at: datetime, zone: str) -> datetime:
    """The local time in an IANA zone at an instant, without the zone."""
    return at.astimezone(ZoneInfo(zone)).replace(tzinfo=None)


def add_by_clock(at: datetime, later: timedelta, zone: str) -> datetime:
    """A later instant by the clocks of a zone: whole days keep the hour, even if the clocks change."""
    return from_local(to_local(at, zone) + later, zone)


def write_moment(at: datetime, zone: str) -> str:
    """An instant as somebody in the zone would type it."""
    return f"{to_local(at, zone):%Y-%m-%d %H:%M}"


def read_instant(words: str, now: datetime, zone: str, hour: time | None = None) -> datetime:
    """The instant (aware UTC) that `words` mean to somebody in `zone`.

    A date alone, or a number of whole days, means that `hour` there. Without an `hour`, a date means five
    o'clock, and whole days keep the time of `now`. Refuses words that it does not understand, and the past.
    """
    moment = _span(words, now, zone, hour) or _date(words, zone, hour or END_OF_DAY)
    if moment is None:
        raise Refusal(
            "“{words}” is not a valid date or time.",
            words=words,
            remedy="Enter “in 5d”, “in 72h” or a date such as 2027-05-14 17:00 Europe/Rome.",
        )
    return _refuse_past(moment, now)


def _refuse_past(at: datetime, now: datetime) -> datetime:
    if at <= now:
        raise Refusal(
            "That time is in the past. The requested time was {at}.", at=at, remedy="Choose a later time."
        )
    return at


def is_exact(words: str) -> bool:
    """Whether `words` have a form that `read_instant` understands."""
    dated = _DATE.fullmatch(words.strip())
    zone = dated and (dated[5] or "UTC")
    is_clear = zone and (
        len(find_abbreviated_zones(zone)) == 1 or is_known(zone) or read_offset(zone) is not None
    )
    return bool(is_clear or _SPAN.fullmatch(words.strip()))


def spell_minutes(words: str) -> str:
    """Writes “in 10m” as “in 10min”."""
    return re.sub(r"(?<=\d) ?m$", "min", words)


def is_by(words: str) -> bool:
    """Whether `words` move something by a length of time: “by 2 days”, or “by -2 days” to an earlier time."""
    return bool(_SPAN.fullmatch(words.strip())) and words.split(maxsplit=1)[0].casefold() == "by"


def shift(words: str, planned: datetime, now: datetime, zone: str, hour: time | None = None) -> datetime:
    """The new time of something `planned`: “by 2 days” counts from that time, everything else from now."""
    if not is_by(words):
        return read_instant(words, now, zone, hour)
    moved = expect(_span(words, planned, zone))
    return _refuse_past(moved, now)


def put_off(words: str, planned: datetime, now: datetime, zone: str, hour: time | None = None) -> datetime:
    """The same, but “2 days” counts from `planned` too. “In 2 days” still counts from now.

    Other words before the length or the date, such as “by” or “to” in any language, are ignored.
    """
    if is_by(words):
        return shift(words, planned, now, zone, hour)
    tokens = words.split()
    rest = " ".join(tokens[find_instant_start(tokens) :])
    return shift(f"by {rest}" if is_by(f"by {rest}") else rest or words, planned, now, zone, hour)


def read_length(words: str) -> timedelta:
    """Reads a length of time, such as "4h" or "90 min", up to a day. Refuses anything else."""
    match = _SPAN.fullmatch(words.strip())
    is_short = match is not None and not _is_month(match[2])
    duration = int(match[1]) * _UNITS[match[2][0].casefold()] if match and is_short else timedelta(0)
    if not timedelta(0) < duration <= LONGEST:
        raise Refusal(
            "“{words}” is not a valid duration.",
            words=words,
            remedy="Enter a duration of up to one day, such as “4h” or “90 min”.",
        )
    return duration


def find_instant_start(words: Sequence[str]) -> int:
    """The index of the word with which an instant begins; the number of words if there is none."""
    for index, word in enumerate(words):
        if word[0].isdecimal() or _SPAN.match(word):
            return index - 1 if index and words[index - 1].casefold() in ("in", "dans") else index
    return len(words)


def _span(words: str, start: datetime, zone: str, hour: time | None = None) -> datetime | None:
    """The end of a length of time. Whole days keep the hour by the clocks of `zone`, or end at `hour`."""
    match = _SPAN.fullmatch(words.strip())
    if match is None:
        return None
    lasts, unit = int(match[1]), _UNITS[match[2][0].casefold()]
    there = start.astimezone(load_zone(zone)).replace(tzinfo=None)
    if _is_month(match[2]):
        there = datetime.combine(add_months(there.date(), lasts), there.time())
    elif unit < LONGEST or not lasts:
        return start + lasts * unit
    else:
        there += lasts * unit
    return from_local(datetime.combine(there.date(), hour) if hour else there, zone)


def _is_month(unit: str) -> bool:
    return unit.casefold().startswith("mo")


def add_months(day: date, months: int) -> date:
    """The same day some months later, or the last day of a shorter month."""
    years, month = divmod(day.month - 1 + months, 12)
    first = date(day.year + years, month + 1, 1)
    return first.replace(day=min(day.day, monthrange(first.year, first.month)[1]))


def _date(words: str, zone: str, usual: time) -> datetime | None:
    match = _DATE.fullmatch(words.strip())
    if match is None:
        return None
    day, _, hour, minute, named = match.groups()
    try:
        at = time(int(hour), int(minute)) if hour else usual
        places = find_abbreviated_zones(named, zone) if named else ()
        if len(places) > 1:
            return None
        there = places[0] if places else named or zone
        return from_local(datetime.combine(date.fromisoformat(day), at), there)
    except (ValueError, KeyError, OSError, OverflowError):  # a folder of zones is an OSError
        return None


def find_end_of_day(day: date, zone: str) -> datetime:
    """The end of a day in an IANA zone. Raises OverflowError for the last day of the calendar."""
    midnight = datetime.combine(day + timedelta(days=1), time(), ZoneInfo(zone))
    return midnight.astimezone(UTC)
