"""Reads and writes single values of a community's file: shares, durations, dates, rules and texts."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from fractions import Fraction
from typing import Annotated, Self
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError, available_timezones

from dateutil.rrule import rrulestr
from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    PlainValidator,
    ValidationInfo,
    model_validator,
)
from pydantic_core import PydanticCustomError, PydanticKnownError

from adapters.file_problems import suggest_word
from bot.domain.links import is_web_url
from bot.domain.meetings.meeting_days import MeetingDays
from bot.domain.meetings.sessions import MAX_MEETING_TITLE_LENGTH
from bot.domain.profiles import Quorum, QuorumOf, Share
from bot.domain.spelling import LANGUAGE_TAG, clean_text, find_nearest, fold_text, is_printable, quote_text

_SHARE = re.compile(r"(more than|at least) (\d{1,4}) ?/ ?(\d{1,4})")
_LIMIT = re.compile(r"at most (\d{1,4}) ?/ ?(\d{1,4})")
_DECIMAL = re.compile(r"(more than |at least |at most )?(\d{1,3})([.,]\d{1,6})? ?(%?)")
_BARE = re.compile(r"(\d{1,4}) ?/ ?(\d{1,4})")
_DURATION = re.compile(r"(\d{1,8}) ?([a-z]+)")
_PARTS = {
    "INTERVAL": r"[1-9]\d?",
    "WKST": "(MO|TU|WE|TH|FR|SA|SU)",
    "BYMONTH": "(1[0-2]|[1-9])",
    "BYMONTHDAY": r"-?([12]\d|3[01]|[1-9])",
    "BYDAY": r"([+-]?[1-5])?(MO|TU|WE|TH|FR|SA|SU)",
    "BYSETPOS": r"-?[1-9]\d?",
}
"""The parts of a recurrence rule. dateutil accepts wrong numbers here and then fails years later."""
_MANY = "|".join(f"{name}={value}(,{value})*" for name, value in _PARTS.items() if name.startswith("BY"))
_ONE = "|".join(f"{name}={value}" for name, value in _PARTS.items() if not name.startswith("BY"))
_RULE = re.compile(f"FREQ=(YEARLY|MONTHLY|WEEKLY)(;({_MANY}|{_ONE}))*")
_WEEKDAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
_PLACES = ("first", "second", "third", "fourth", "last")
_RULES_IN_WORDS = {
    **{f"every {name}": MeetingDays(day, weeks=1) for day, name in enumerate(_WEEKDAYS)},
    **{f"every other {name}": MeetingDays(day, weeks=2) for day, name in enumerate(_WEEKDAYS)},
    **{
        f"{word} {name} of the month": MeetingDays(day, week_of_month=place)
        for day, name in enumerate(_WEEKDAYS)
        for place, word in enumerate(_PLACES, 1)
    },
}
_USUAL = {"more than": "1/2", "at least": "2/3", "at most": "1/4"}
_LONGEST = timedelta(days=20 * 365)
_UNITS = {
    timedelta(days=365): ("year", "years"),
    timedelta(weeks=1): ("w", "week", "weeks"),
    timedelta(days=1): ("d", "day", "days"),
    timedelta(hours=1): ("h", "hour", "hours"),
    timedelta(minutes=1): ("min", "minute", "minutes"),
}

HALF = Share(Fraction(1, 2), at_least=False)
"""More than half."""


@dataclass(frozen=True, slots=True)
class Fault:
    """An error in a value, or in the part of it that `at` names."""

    what: str
    remedy: str
    at: tuple[str, ...] = ()


def make_error(faults: Iterable[Fault]) -> PydanticCustomError:
    """Combines faults into one error, because a validator can only raise one."""
    return PydanticCustomError("faults", "refused", {"faults": tuple(faults)})


def make_single_error(what: str, remedy: str) -> PydanticCustomError:
    return make_error([Fault(what, remedy)])


def _require_text(value: object) -> str:
    if not isinstance(value, str):
        raise PydanticKnownError("string_type")
    return " ".join(value.split())


def parse_share(value: object) -> Share:
    """Parses `more than 1/2` or `at least 2/3`. Decimals are refused, because they are never exact."""
    text = _require_text(value)
    share = _SHARE.fullmatch(text)
    if not share:
        raise make_single_error(
            f"{quote_text(text)} is not a share", _suggest_share(text, "more than", "at least")
        )
    at_least = share[1] == "at least"
    return Share(_parse_fraction(text, share[2], share[3], whole_is_possible=at_least), at_least)


def write_share(value: Share) -> str:
    return f"{'at least' if value.at_least else 'more than'} {value.of.numerator}/{value.of.denominator}"


def parse_quorum(value: object) -> Quorum:
    """Parses a share, a number of members, or `none`."""
    text = _require_text(value)
    if text == "none":
        return Quorum(QuorumOf.NONE)
    if re.fullmatch(r"[1-9][0-9]{0,4}", text):
        return Quorum(QuorumOf.NUMBER, number=int(text))
    return Quorum(QuorumOf.CAST, parse_share(text))


def parse_limit(value: object) -> Share:
    """Parses `at most 1/4`."""
    text = _require_text(value)
    limit = _LIMIT.fullmatch(text)
    if not limit:
        raise make_single_error(f"{quote_text(text)} is not a limit", _suggest_share(text, "at most"))
    return Share(_parse_fraction(text, limit[1], limit[2], whole_is_possible=True), at_least=False)


def write_limit(value: Share) -> str:
    return f"at most {value.of.numerator}/{value.of.denominator}"


def _parse_fraction(text: str, part: str, whole: str, *, whole_is_possible: bool) -> Fraction:
    if not 0 < int(part) < int(whole) + whole_is_possible:
        raise make_single_error(f"{quote_text(text)} is out of range", "use a fraction between 0 and 1")
    return Fraction(int(part), int(whole))


def _suggest_share(text: str, *flags: str) -> str:
    bare, decimal = _BARE.fullmatch(text), _DECIMAL.fullmatch(text)
    if bare:
        return "write " + " or ".join(f"`{flag} {bare[1]}/{bare[2]}`" for flag in flags)
    if decimal:
        number = Fraction(f"{decimal[2]}{(decimal[3] or '').replace(',', '.')}")
        near = (number / 100 if decimal[4] or number > 1 else number).limit_denominator(10)
        if 0 < near < 1:
            flag = flags[-1] if decimal[1] is None else decimal[1].strip()
            return f"use an exact fraction, such as `{flag} {near.numerator}/{near.denominator}`"
    return "write " + " or ".join(f"`{flag} {_USUAL[flag]}`" for flag in flags)


def parse_duration(value: object) -> timedelta:
    """Parses `5d`, `72h`, `14 days`, `2 weeks` or `2 years` (of 365 days)."""
    text = _require_text(value).casefold()
    duration = _DURATION.fullmatch(text)
    if not duration:
        raise make_single_error(
            f"{quote_text(text)} is not a duration",
            "use a number and a unit, such as `5d`, `72h` or `14 days`",
        )
    if duration[2].startswith("month"):
        raise make_single_error(
            "months differ in length", f"write `{round(int(duration[1]) * 365 / 12)} days`"
        )
    unit = next((unit for unit, names in _UNITS.items() if duration[2] in names), None)
    if unit is None:
        known = (names[-1] for names in _UNITS.values())
        raise make_single_error(
            f"{quote_text(duration[2])} is not a unit of time", suggest_word(duration[2], known)
        )
    if int(duration[1]) * unit > _LONGEST:
        raise make_single_error(f"{quote_text(text)} is too long", "the maximum is 20 years")
    return int(duration[1]) * unit


def write_duration(value: timedelta) -> str:
    """Writes a duration in days, hours or minutes, whichever is the largest unit without a rest."""
    days = timedelta(days=1)
    for unit in (days, timedelta(hours=1), timedelta(minutes=1)):
        if value % unit == timedelta(0):
            break
    count, names = value // unit, _UNITS[unit]
    return f"{count} {names[-2] if count == 1 else names[-1]}"


def parse_day(value: object) -> date:
    """Parses `2026-12-31`."""
    text = _require_text(value)
    try:
        return datetime.strptime(text, "%Y-%m-%d").date()  # noqa: DTZ007 - a day of the calendar has no zone
    except ValueError:
        raise make_single_error(f"{quote_text(text)} is not a date", "use the format 2026-12-31") from None


def parse_time(value: object) -> time:
    """Parses `09:00`. The time zone is a separate key."""
    text = _require_text(value)
    try:
        return datetime.strptime(text, "%H:%M").time()  # noqa: DTZ007 - see above
    except ValueError:
        raise make_single_error(f"{quote_text(text)} is not a time", "use the format 09:00") from None


def parse_votes(value: object) -> bool | str:
    """Parses where a class of organisations votes."""
    if isinstance(value, bool):
        return value
    if (text := _require_text(value)) != "nowhere":
        raise make_single_error(f"{quote_text(text)} is neither yes nor no", "write `yes`, `no` or `nowhere`")
    return text


def parse_zone(value: object) -> str:
    """Parses an IANA zone such as `Europe/Rome`."""
    text = _require_text(value)
    try:
        ZoneInfo(text)
    except (ZoneInfoNotFoundError, ValueError, OSError):
        known = False
    else:
        # Some machines lack these zones, and some of them count leap seconds.
        known = not text.startswith(("posix", "right", "local", "Factory"))
    if not known:
        near = find_nearest(text, available_timezones())
        remedy = (
            f"did you mean {quote_text(near)}?" if near else "use an IANA time zone, such as `Europe/Rome`"
        )
        raise make_single_error(f"{quote_text(text)} is not a time zone", remedy)
    return text


def parse_rule(value: object) -> str:
    """Parses an RFC 5545 rule for years, months or weeks, such as `FREQ=YEARLY;BYMONTH=4,10;BYDAY=3TU`.

    The usual ones can also be words: `second Tuesday of the month`, `every other Monday`.
    """
    text = _require_text(value).upper().removeprefix("RRULE:")
    if days := _RULES_IN_WORDS.get(text.casefold()):
        return days.to_rrule()
    keys = [part.partition("=")[0] for part in text.split(";")]
    if len(keys) > len(set(keys)) or not _RULE.fullmatch(text):
        remedy = "use a rule such as `FREQ=YEARLY;BYMONTH=4,10;BYDAY=3TU` or `second Tuesday of the month`"
        raise make_single_error(f"{quote_text(text)} is not a recurrence rule", remedy)
    return text


def find_first_day(of_rule: str, since: date) -> date | None:
    """The first day of a rule, from `since` on; None if it has none."""
    start = datetime.combine(since, time())
    try:
        first = next(iter(rrulestr(of_rule, dtstart=start)), None)
    except ValueError:  # dateutil looked past the year 9999
        return None
    return first.date() if first else None


Duration = Annotated[timedelta, PlainValidator(parse_duration)]


class Entry(BaseModel):
    """A mapping in the file."""

    model_config = ConfigDict(extra="forbid", frozen=True, arbitrary_types_allowed=True)

    def list_faults(self) -> Iterator[Fault]:
        """Yields conflicts between values that are correct on their own."""
        yield from ()

    @model_validator(mode="after")
    def _check_faults(self) -> Self:
        if faults := tuple(self.list_faults()):
            raise make_error(faults)
        return self


_SLUG = re.compile(r"[a-z][a-z0-9]*(-[a-z0-9]+)*")
_LONGEST_SLUG = 40


def _check_slug(text: str) -> str:
    if not _SLUG.fullmatch(text) or len(text) > _LONGEST_SLUG:
        near = "-".join(re.findall("[a-z0-9]+", fold_text(text)))[:_LONGEST_SLUG].strip("-0123456789")
        what = f"{quote_text(text)} is not a valid short name (a-z, 0-9 and hyphens)"
        raise make_single_error(what, f"write `{near}`" if near else "use a name such as `north-group`")
    return text


def _check_language(text: str) -> str:
    if not LANGUAGE_TAG.fullmatch(text):
        raise make_single_error(
            f"{quote_text(text)} is not a language", "use a language code, such as `en` or `pt-BR`"
        )
    return text


def _check_line(text: str) -> str:
    line = clean_text(text)
    if not line:
        raise make_single_error("the text is empty", "add some text, or remove the line")
    if not is_printable(line):
        raise make_single_error(f"{quote_text(line)} contains control characters", "remove them")
    return line


def _check_link(text: str) -> str:
    if not is_web_url(text):
        raise make_single_error(
            f"{quote_text(text)} is not a link", "use a full URL, such as `https://example.org/plan`"
        )
    return text


def _add_language(value: object, info: ValidationInfo) -> object:
    """In a file with one language, texts need not name it."""
    if isinstance(value, dict) or not info.context or len(info.context) > 1:
        return value
    return {info.context[0]: value}


def _check_translations(texts: dict[str, str], info: ValidationInfo) -> dict[str, str]:
    languages: tuple[str, ...] = info.context or tuple(texts)
    faults = [
        Fault(f"{quote_text(other)} is not one of the file's languages", "add it to `languages`", (other,))
        for other in texts
        if other not in languages
    ]
    missing = [language for language in languages if language not in texts]
    if missing:
        remedy = " and ".join(f"`{language}: …`" for language in missing)
        faults.append(Fault(f"the text is missing in {', '.join(missing)}", f"add {remedy}"))
    if faults:
        raise make_error(faults)
    return {language: texts[language] for language in languages}


Slug = Annotated[str, AfterValidator(_check_slug)]
Language = Annotated[str, AfterValidator(_check_language)]
Line = Annotated[str, Field(max_length=100), AfterValidator(_check_line)]
Link = Annotated[str, AfterValidator(_check_link)]
Place = Annotated[str, Field(max_length=MAX_MEETING_TITLE_LENGTH), AfterValidator(_check_line)]
_Paragraph = Annotated[str, Field(max_length=2000), AfterValidator(_check_line)]
Name = Annotated[dict[str, Line], BeforeValidator(_add_language), AfterValidator(_check_translations)]
Text = Annotated[dict[str, _Paragraph], BeforeValidator(_add_language), AfterValidator(_check_translations)]
