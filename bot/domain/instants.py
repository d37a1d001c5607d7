"""Parses times in their exact forms ("in 5d", "2027-05-14 17:00 Europe/Rome"), and converts local times.

An instant is an aware `datetime` in UTC. Freer wording, such as “next Friday at 3”, first goes through
`bot.domain.dates`, which produces these forms.
"""

import re
from calendar import monthrange
from collections.abc import Sequence
from datetime import MAXYEAR, UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.domain.expecting import expect
from bot.domain.refusal import Refusal
from bot.domain.zones import find_abbreviated_zones, is_iana_zone, load_zone, parse_utc_offset

_DURATION = re.compile(
    r"(?:in|dans|by)?\s*((?:(?<=by )-)?\d{1,4})\s*"
    r"(min(?:ute)?s?|h(?:ours?|eures?)?|d(?:ays?)?|j(?:ours?)?|w(?:eeks?)?|s(?:em(?:aines?)?)?|mo(?:nths?|is)?)",
    re.IGNORECASE,
)
"""A duration such as “in 5d”, “72h” or “by -2 days”. The groups are the number and the unit."""
_DATE = re.compile(
    r"(\d{4}-\d{2}-\d{2})(?:(?: |(T))(\d{1,2}):(\d{2})(?::\d{2}(?:\.\d+)?)?)?"
    r"(?:(?:\s+(?!-)|(?=[Z+])|(?(2)(?=-)|(?!)))([A-Za-z+\-][A-Za-z_+\-/0-9:]*))?"
)
"""An ISO date with an optional time and zone. The groups are date, "T", hour, minute and zone.

A minus directly after the time begins an offset only if there is a "T": “2027-05-14T17:00-05:00” is behind
UTC, but “2027-05-14 17:00-19:00” is a range of times.
"""
# The units by their first letter; "j" is French "jour", and "s" is French "semaine".
_UNITS = {
    "m": timedelta(minutes=1),
    "h": timedelta(hours=1),
    "d": timedelta(days=1),
    "j": timedelta(days=1),
    "w": timedelta(weeks=1),
    "s": timedelta(weeks=1),
}


END_OF_WORKING_DAY = time(17)
"""The time that a date without a time stands for."""
MAX_DURATION = timedelta(days=1)
"""The longest duration that `parse_duration` accepts."""


def from_local(local: datetime, zone: str) -> datetime:
    """Converts a naive `local` time in `zone` to an instant.

    A time that is skipped when the clocks change becomes later by the skipped hour. Of a time that occurs
    twice, the first is meant, unless `fold` is set in `local`.
    """
    return local.replace(tzinfo=load_zone(zone)).astimezone(UTC)


def to_local(at: datetime, zone: str) -> datetime:
    """Converts an instant to the naive local time in an IANA zone."""
    return at.astimezone(ZoneInfo(zone)).replace(tzinfo=None)


def add_in_local_time(at: datetime, duration: timedelta, zone: str) -> datetime:
    """Adds `duration` in local time, so that whole days keep the time of day even if the clocks change."""
    return from_local(to_local(at, zone) + duration, zone)


def format_local_time(at: datetime, zone: str) -> str:
    """Formats an instant as a member in `zone` would type it: "2027-05-14 17:00"."""
    return f"{to_local(at, zone):%Y-%m-%d %H:%M}"


def parse_instant(text: str, now: datetime, zone: str, default_time: time | None = None) -> datetime:
    """Returns the instant that `text` means to a writer in `zone`. Refuses invalid text and past times.

    A date without a time, or a number of whole days, gets `default_time`. If that is None, a date means
    17:00, and whole days keep the time of `now`.
    """
    moment = _add_typed_duration(text, now, zone, default_time)
    if moment is None:
        moment = _parse_date(text, zone, default_time or END_OF_WORKING_DAY)
    if moment is None:
        raise Refusal(
            "“{words}” is not a valid date or time.",
            words=text,
            remedy="Enter “in 5d”, “in 72h” or a date such as 2027-05-14 17:00 Europe/Rome.",
        )
    return _refuse_past(moment, now)


def _refuse_past(at: datetime, now: datetime) -> datetime:
    if at <= now:
        raise Refusal(
            "That time is in the past. The requested time was {at}.", at=at, remedy="Choose a later time."
        )
    return at


def is_exact_time(text: str) -> bool:
    """Whether `text` has a form that `parse_instant` understands."""
    if _DURATION.fullmatch(text.strip()):
        return True
    match = _DATE.fullmatch(text.strip())
    if match is None:
        return False
    *_, zone = match.groups()
    if not zone:
        return True
    return len(find_abbreviated_zones(zone)) == 1 or is_iana_zone(zone) or parse_utc_offset(zone) is not None


def expand_minutes_unit(text: str) -> str:
    """Rewrites “in 10m” as “in 10min”. `_DURATION` does not accept a bare “m”, which could also be months."""
    return re.sub(r"(?<=\d) ?m$", "min", text)


def is_shift(text: str) -> bool:
    """Whether `text` shifts a time by a duration: “by 2 days”, or “by -2 days” for an earlier time."""
    return bool(_DURATION.fullmatch(text.strip())) and text.split(maxsplit=1)[0].casefold() == "by"


def parse_new_time(
    text: str, planned: datetime, now: datetime, zone: str, default_time: time | None = None
) -> datetime:
    """Returns the new time of an event. “by 2 days” counts from `planned`, and everything else from now."""
    if not is_shift(text):
        return parse_instant(text, now, zone, default_time)
    new_time = expect(_add_typed_duration(text, planned, zone))
    return _refuse_past(new_time, now)


def parse_postponement(
    text: str, planned: datetime, now: datetime, zone: str, default_time: time | None = None
) -> datetime:
    """Like `parse_new_time`, but “2 days” also counts from `planned`. “In 2 days” still counts from now.

    Other words before the duration or the date, such as “by” or “to” in any language, are ignored.
    """
    if is_shift(text):
        return parse_new_time(text, planned, now, zone, default_time)
    tokens = text.split()
    rest = " ".join(tokens[find_instant_start(tokens) :])
    if is_shift(f"by {rest}"):
        return parse_new_time(f"by {rest}", planned, now, zone, default_time)
    return parse_new_time(rest or text, planned, now, zone, default_time)


def parse_duration(text: str) -> timedelta:
    """Parses a duration of up to one day, such as "4h" or "90 min". Refuses anything else."""
    duration = timedelta(0)
    if match := _DURATION.fullmatch(text.strip()):
        number, unit_name = match.groups()
        if not _is_month(unit_name):
            duration = int(number) * _get_unit(unit_name)
    if not timedelta(0) < duration <= MAX_DURATION:
        raise Refusal(
            "“{words}” is not a valid duration.",
            words=text,
            remedy="Enter a duration of up to one day, such as “4h” or “90 min”.",
        )
    return duration


def find_instant_start(words: Sequence[str]) -> int:
    """Returns the index of the word that begins a date or a duration, or `len(words)` if there is none."""
    for index, word in enumerate(words):
        if word[:1].isdecimal() or _DURATION.match(word):
            follows_in = index > 0 and words[index - 1].casefold() in ("in", "dans")
            return index - 1 if follows_in else index
    return len(words)


def _add_typed_duration(
    text: str, start: datetime, zone: str, default_time: time | None = None
) -> datetime | None:
    """Returns `start` plus the duration in `text`, or None if the text is not a duration.

    Days, weeks and months keep the local time of day in `zone`, or end at `default_time` if it is given.
    """
    match = _DURATION.fullmatch(text.strip())
    if match is None:
        return None
    number, unit_name = match.groups()
    count = int(number)
    unit = _get_unit(unit_name)
    local_time = start.astimezone(load_zone(zone)).replace(tzinfo=None)
    if _is_month(unit_name):
        local_time = datetime.combine(add_months(local_time.date(), count), local_time.time())
    elif unit < timedelta(days=1) or count == 0:
        return start + count * unit
    else:
        local_time += count * unit
    if default_time:
        local_time = datetime.combine(local_time.date(), default_time)
    return from_local(local_time, zone)


def _get_unit(unit_name: str) -> timedelta:
    """Returns the length of a unit. Check `_is_month` too, because “month” begins like “minute”."""
    return _UNITS[unit_name[0].casefold()]


def _is_month(unit: str) -> bool:
    return unit.casefold().startswith("mo")


def add_months(day: date, months: int) -> date:
    """Returns the same day some months later, or the last day of that month if it is too short."""
    years, month = divmod(day.month - 1 + months, 12)
    first = date(day.year + years, month + 1, 1)
    return first.replace(day=min(day.day, monthrange(first.year, first.month)[1]))


def _parse_date(text: str, zone: str, default_time: time) -> datetime | None:
    """Parses an ISO date with an optional time and zone. Returns None if it is invalid or ambiguous.

    The calendar's last year is invalid, because adding a call's length or a reminder to it could overflow.
    """
    match = _DATE.fullmatch(text.strip())
    if match is None:
        return None
    day, _, hour, minute, zone_name = match.groups()
    try:
        time_of_day = time(int(hour), int(minute)) if hour else default_time
        zones = find_abbreviated_zones(zone_name, zone) if zone_name else ()
        if len(zones) > 1:
            return None
        chosen_zone = zones[0] if zones else (zone_name or zone)
        local_time = datetime.combine(date.fromisoformat(day), time_of_day)
        return from_local(local_time, chosen_zone) if local_time.year < MAXYEAR else None
    except ValueError, KeyError, OSError, OverflowError:  # a region without a city is an OSError
        return None


def find_end_of_day(day: date, zone: str) -> datetime:
    """Returns the midnight that ends `day` in an IANA zone. Raises OverflowError for `date.max`."""
    midnight = datetime.combine(day + timedelta(days=1), time(), ZoneInfo(zone))
    return midnight.astimezone(UTC)
