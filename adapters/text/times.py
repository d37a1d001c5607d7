"""Formats times in a reader's time zone and language, and finds the time zones of countries and cities."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from functools import cache, lru_cache
from math import inf
from typing import Literal
from zoneinfo import ZoneInfo

from babel import Locale, UnknownLocaleError
from babel.core import get_global
from babel.dates import format_date, format_interval, format_skeleton, format_timedelta

from bot.domain.spelling import fold_text
from bot.domain.zones import describe_zone
from bot.views import Language

# For “en” alone, Babel writes dates as in the United States.
_REGIONS = {"en": "en_001"}
_UNITS: tuple[tuple[Literal["minute", "hour", "day", "week", "month"], timedelta, timedelta], ...] = (
    ("minute", timedelta(minutes=1), timedelta(hours=2)),
    ("hour", timedelta(hours=1), timedelta(hours=48)),
    ("day", timedelta(days=1), timedelta(days=14)),
    ("week", timedelta(weeks=1), timedelta(weeks=10)),
    ("month", timedelta(days=30), timedelta.max),
)
"""Each unit with its length, and the duration from which the next unit is used."""
_ROUNDING_TOLERANCE = 0.02
"""Durations are rounded down, unless no more than this fraction of a unit is missing.

A duration of “10 days” is some minutes shorter by the time somebody reads it.
"""


@lru_cache(maxsize=2048)
def format_moment(at: datetime, zone: str, language: Language, *, year: int = 0) -> str:
    """Formats an instant with its zone's city: "Thu, 26 Nov 2026, 10:00 (Panama)".

    The year is left out if it equals `year`.
    """
    zone_info = _load_zone(zone)
    local = at.astimezone(zone_info)
    moment = _format_date_and_time(local, language, has_year=local.year != year)
    return f"{moment} ({format_zone_city(zone_info.key, language)})"


@cache
def list_languages(language: Language) -> Mapping[str, str]:
    """Returns the names of all languages by their codes, without regional variants."""
    names = _load_locale(language).languages
    return {code: name for code, name in names.items() if code.isalpha() and len(code) <= 3}


def format_day_and_month(day: date, language: Language) -> str:
    return format_skeleton("MMMd", day, locale=_load_locale(language))


def format_zone_city(zone: str, language: Language) -> str:
    """Returns the city of an IANA time zone in a language: "Roma"."""
    names = _load_locale(language).time_zones.get(zone, {})
    return str(names.get("city") or describe_zone(zone))


def format_local_time(at: datetime, zone: str, language: Language, now: datetime | None = None) -> str:
    """Formats an instant without its zone, for a page that names the zone elsewhere: "Thu, 26 Nov, 10:00".

    The year is added if `now` is given and is in another year.
    """
    local = at.astimezone(_load_zone(zone))
    is_other_year = now is not None and now.astimezone(_load_zone(zone)).year != local.year
    return _format_date_and_time(local, language, has_year=is_other_year)


def _format_date_and_time(local: datetime, language: Language, *, has_year: bool) -> str:
    skeleton = "yMMMEd" if has_year else "MMMEd"
    return f"{format_skeleton(skeleton, local, locale=_load_locale(language))}, {local:%H:%M}"


@lru_cache(maxsize=1024)
def format_day(day: date, language: Language) -> str:
    """Formats a date: "26 Nov 2026"."""
    return format_date(day, "medium", _load_locale(language))


def format_month(day: date, language: Language) -> str:
    """Returns the name of the date's month."""
    return format_date(day, "LLLL", _load_locale(language))


def format_local_day(at: datetime, zone: str, language: Language) -> str:
    """Formats the date of an instant in a time zone: "26 Nov 2026"."""
    return format_day(at.astimezone(_load_zone(zone)).date(), language)


def format_local_short_day(at: datetime, zone: str, language: Language) -> str:
    """Formats the date of an instant in a time zone, with its weekday and without a year: "Thu, 26 Nov"."""
    return format_short_day(at.astimezone(_load_zone(zone)).date(), language)


def format_short_day(day: date, language: Language) -> str:
    """Formats a date with its weekday and without a year: "Thu, 26 Nov"."""
    return format_skeleton("MMMEd", day, locale=_load_locale(language))


def format_day_range(
    first: datetime, last: datetime, zone: str, language: Language, *, has_year: bool = False
) -> str:
    """Formats one or several days: "20–22 Oct", or "20–22 Oct 2026"."""
    first_day, last_day = (at.astimezone(_load_zone(zone)).date() for at in (first, last))
    return format_interval(
        first_day, last_day, "yMMMd" if has_year else "MMMd", locale=_load_locale(language)
    )


def format_relative_time(at: datetime, now: datetime, language: Language) -> str:
    """Formats the time from `now` to `at`: "in 3 days"."""
    return format_duration(at - now, language, add_direction=True)


def format_duration(duration: timedelta, language: Language, *, add_direction: bool = False) -> str:
    """Formats a duration: "3 days", or "in 3 days" and "3 days ago" if `add_direction` is set.

    It uses a larger unit only if that is precise enough.
    """
    unit, length = next((unit, length) for unit, length, limit in _UNITS if abs(duration) < limit)
    count = max(int(abs(duration) / length + _ROUNDING_TOLERANCE), 1)
    rounded = count * length if duration >= timedelta(0) else -count * length
    return format_timedelta(
        rounded, granularity=unit, threshold=inf, add_direction=add_direction, locale=_load_locale(language)
    )


@lru_cache(maxsize=1024)
def _load_zone(name: str) -> ZoneInfo:
    """Returns the time zone with this IANA name, or UTC if there is none."""
    try:
        return ZoneInfo(name)
    except KeyError, ValueError, OSError:  # OSError: some names are folders of zones
        return ZoneInfo("UTC")


@lru_cache(maxsize=64)
def _load_locale(language: Language) -> Locale:
    """Returns Babel's locale for a language, or English if there is none."""
    try:
        return Locale.parse(_REGIONS.get(language, language), sep="_" if language in _REGIONS else "-")
    except UnknownLocaleError, ValueError:
        return Locale("en")


_COUNTRY_ALIASES = {
    "usa": "US", "uk": "GB", "england": "GB", "uae": "AE", "drc": "CD", "rdc": "CD",
    "dr congo": "CD", "rd congo": "CD", "rca": "CF", "ivory coast": "CI", "turkey": "TR",
    "burma": "MM", "holland": "NL",
}  # fmt: skip
"""Common names of countries that Unicode's data does not contain."""
_CONTINENTS = ("Africa/", "America/", "Asia/", "Australia/", "Europe/")
"""Only cities in these zones are recognised.

Islands elsewhere have names that are also ordinary words, such as “Navidad”.
"""


def list_zones(place: str, languages: Sequence[Language]) -> Sequence[str]:
    """Returns the IANA zones of a country or of a city with a translated name; none for any other word."""
    name = fold_text(place)
    code = _index_country_codes(tuple(languages)).get(name, "")
    zones: Sequence[str] = get_global("territory_zones").get(code, ())
    return zones or _index_city_zones(tuple(languages)).get(name, ())


@cache
def _index_city_zones(languages: Sequence[Language]) -> Mapping[str, tuple[str]]:
    return {
        fold_text(names["city"]): (zone,)
        for language in languages
        for zone, names in Locale(language).time_zones.items()
        if zone.startswith(_CONTINENTS) and "city" in names
    }


@cache
def _index_country_codes(languages: Sequence[Language]) -> Mapping[str, str]:
    named = ((name, code) for language in languages for code, name in Locale(language).territories.items())
    return {fold_text(name): code for name, code in named if code.isalpha()} | _COUNTRY_ALIASES
