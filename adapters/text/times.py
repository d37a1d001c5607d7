"""Formats times in a reader's zone and language, and knows the zones of countries and cities."""

from __future__ import annotations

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
_ALMOST = 0.02
"""Part of a unit that may be missing. “10 days” are some minutes shorter when somebody reads it."""


@lru_cache(maxsize=2048)
def format_moment(at: datetime, zone: str, language: Language, *, year: int = 0) -> str:
    """Formats an instant with its place: "Thu, 26 Nov 2026, 10:00 (Panama)". `year` is left out."""
    known = _find_zone(zone)
    local = at.astimezone(known)
    moment = _format_local(local, language, has_year=local.year != year)
    return f"{moment} ({name_place(known.key, language)})"


def name_place(zone: str, language: Language) -> str:
    """The place of an IANA zone in a language: "Roma"."""
    names = _find_locale(language).time_zones.get(zone, {})
    return str(names.get("city") or describe_zone(zone))


def format_near(at: datetime, zone: str, language: Language, now: datetime | None = None) -> str:
    """Formats an instant for a page, which names the zone: "Thu, 26 Nov, 10:00". Adds another year."""
    local = at.astimezone(_find_zone(zone))
    is_other_year = now is not None and now.astimezone(_find_zone(zone)).year != local.year
    return _format_local(local, language, has_year=is_other_year)


def _format_local(local: datetime, language: Language, *, has_year: bool) -> str:
    skeleton = "yMMMEd" if has_year else "MMMEd"
    return f"{format_skeleton(skeleton, local, locale=_find_locale(language))}, {local:%H:%M}"


def format_day(day: date, language: Language) -> str:
    return format_date(day, "medium", _find_locale(language))


def format_month(day: date, language: Language) -> str:
    return format_date(day, "LLLL", _find_locale(language))


def format_day_of(at: datetime, zone: str, language: Language) -> str:
    return format_day(at.astimezone(_find_zone(zone)).date(), language)


def format_weekday(at: datetime, zone: str, language: Language) -> str:
    """Formats a day with its name: "Thu, 26 Nov"."""
    return format_near_day(at.astimezone(_find_zone(zone)).date(), language)


def format_near_day(day: date, language: Language) -> str:
    return format_skeleton("MMMEd", day, locale=_find_locale(language))


def format_days(
    first: datetime, last: datetime, zone: str, language: Language, *, has_year: bool = False
) -> str:
    """Formats one or several days: "20–22 Oct", or "20–22 Oct 2026"."""
    begins, ends = (at.astimezone(_find_zone(zone)).date() for at in (first, last))
    return format_interval(begins, ends, "yMMMd" if has_year else "MMMd", locale=_find_locale(language))


def format_distance(at: datetime, now: datetime, language: Language) -> str:
    """Formats the time from `now` to `at`: "in 3 days"."""
    return format_length(at - now, language, directed=True)


def format_length(time: timedelta, language: Language, *, directed: bool = False) -> str:
    """Formats a duration: "3 days". It uses a larger unit only if that is precise enough."""
    unit, length = next((unit, length) for unit, length, most in _UNITS if abs(time) < most)
    count = max(int(abs(time) / length + _ALMOST), 1)
    whole = count * length if time >= timedelta(0) else -count * length
    return format_timedelta(
        whole, granularity=unit, threshold=inf, add_direction=directed, locale=_find_locale(language)
    )


@lru_cache(maxsize=1024)
def _find_zone(name: str) -> ZoneInfo:
    try:
        return ZoneInfo(name)
    except (KeyError, ValueError, OSError):  # OSError: some names are folders of zones
        return ZoneInfo("UTC")


@lru_cache(maxsize=64)
def _find_locale(language: Language) -> Locale:
    try:
        return Locale.parse(_REGIONS.get(language, language), sep="_" if language in _REGIONS else "-")
    except (UnknownLocaleError, ValueError):
        return Locale("en")


_ALSO = {
    "usa": "US", "uk": "GB", "england": "GB", "uae": "AE", "drc": "CD", "rdc": "CD",
    "dr congo": "CD", "rd congo": "CD", "rca": "CF", "ivory coast": "CI", "turkey": "TR",
    "burma": "MM", "holland": "NL",
}  # fmt: skip
"""Common names of countries that Unicode's data does not contain."""
_CONTINENTS = ("Africa/", "America/", "Asia/", "Australia/", "Europe/")
"""Islands elsewhere have names that are also ordinary words, such as “Navidad”."""


def list_zones(place: str, languages: Sequence[Language]) -> Sequence[str]:
    """The IANA zones of a country, or of a city with a translated name; none for any other word."""
    name = fold_text(place)
    code = _list_country_codes(tuple(languages)).get(name, "")
    zones: Sequence[str] = get_global("territory_zones").get(code, ())
    return zones or _list_city_zones(tuple(languages)).get(name, ())


@cache
def _list_city_zones(languages: Sequence[Language]) -> Mapping[str, tuple[str]]:
    return {
        fold_text(names["city"]): (zone,)
        for language in languages
        for zone, names in Locale(language).time_zones.items()
        if zone.startswith(_CONTINENTS) and "city" in names
    }


@cache
def _list_country_codes(languages: Sequence[Language]) -> Mapping[str, str]:
    named = ((name, code) for language in languages for code, name in Locale(language).territories.items())
    return {fold_text(name): code for name, code in named if code.isalpha()} | _ALSO
