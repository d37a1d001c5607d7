"""Time zones as people name them: an IANA name, a city, or the hours ahead of UTC."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta, timezone, tzinfo
from functools import cache
from zoneinfo import ZoneInfo, available_timezones

from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text

OFFSET = r"(?:UTC|GMT)\s?[+\-−]\s?\d{1,2}(?::?[0-5]\d)?"
"""Hours ahead of UTC or behind it, as people write them. IANA’s Etc/GMT+3 has the opposite sign."""
_OFFSET = re.compile(r"(?:UTC|GMT)?\s?([+\-−])\s?(\d{1,2})(?::?([0-5]\d))?", re.IGNORECASE)
ZonesOf = Callable[[str], Sequence[str]]
"""Returns the IANA zones of a country or of a city such as “Londres”, or nothing for any other word."""
_FARTHEST = 14
"""Hours between UTC and the farthest zones."""
_WELL_KNOWN = """Pacific/Honolulu America/Anchorage America/Los_Angeles America/Denver America/Mexico_City
America/Chicago America/New_York America/Bogota America/Panama America/Caracas America/Santo_Domingo
America/Sao_Paulo America/Argentina/Buenos_Aires Atlantic/Azores Europe/London Africa/Dakar
Africa/Abidjan Europe/Paris Europe/Rome Africa/Lagos Africa/Kinshasa Africa/Tunis Africa/Cairo
Africa/Johannesburg Europe/Athens Africa/Khartoum Asia/Beirut Africa/Nairobi Europe/Istanbul Asia/Riyadh
Europe/Moscow Asia/Baghdad Africa/Addis_Ababa Asia/Dubai Asia/Tehran Asia/Kabul Asia/Karachi
Asia/Tashkent Asia/Kolkata Asia/Colombo Asia/Kathmandu Asia/Dhaka Asia/Yangon Asia/Bangkok Asia/Jakarta
Asia/Shanghai Asia/Manila Asia/Singapore Asia/Tokyo Asia/Seoul Australia/Darwin Australia/Sydney
Pacific/Port_Moresby Pacific/Noumea Pacific/Auckland Pacific/Fiji Pacific/Apia
"""
"""Offered if somebody only gives the hours ahead of UTC."""


def _list_words(zones: Mapping[str, str]) -> Mapping[str, tuple[str, ...]]:
    """The zones of each word, from texts with several words and several zones."""
    return {word: tuple(names.split()) for words, names in zones.items() for word in words.split()}


_ABBREVIATED = _list_words(
    {
        "UTC GMT Z TU TUC": "UTC", "ET EST EDT": "America/New_York", "CT CDT": "America/Chicago",
        "CST": "America/Chicago Asia/Shanghai", "MT MST MDT": "America/Denver",
        "PT PST PDT": "America/Los_Angeles", "HNE HAE": "America/Toronto",
        "AKST AKDT": "America/Anchorage", "HST": "Pacific/Honolulu",
        "AST": "America/Halifax Asia/Riyadh", "ADT": "America/Halifax", "NST NDT": "America/St_Johns",
        "BRT": "America/Sao_Paulo", "ART": "America/Argentina/Buenos_Aires", "COT": "America/Bogota",
        "PET": "America/Lima", "CLT CLST": "America/Santiago", "VET": "America/Caracas",
        "BST": "Europe/London", "IST": "Asia/Kolkata Asia/Jerusalem Europe/Dublin", "IDT": "Asia/Jerusalem",
        "WET WEST": "Europe/Lisbon", "CET CEST MEZ MESZ": "Europe/Paris", "EET EEST": "Europe/Athens",
        "MSK": "Europe/Moscow", "TRT": "Europe/Istanbul", "WAT": "Africa/Lagos", "CAT": "Africa/Maputo",
        "EAT": "Africa/Nairobi", "SAST": "Africa/Johannesburg", "GST": "Asia/Dubai", "PKT": "Asia/Karachi",
        "NPT": "Asia/Kathmandu", "BDT": "Asia/Dhaka", "MMT": "Asia/Yangon", "AFT": "Asia/Kabul",
        "ICT": "Asia/Bangkok", "WIB": "Asia/Jakarta", "WITA": "Asia/Makassar", "SGT": "Asia/Singapore",
        "HKT": "Asia/Hong_Kong", "PHT": "Asia/Manila", "JST": "Asia/Tokyo", "KST": "Asia/Seoul",
        "AWST": "Australia/Perth", "ACST ACDT": "Australia/Adelaide", "AEST AEDT": "Australia/Sydney",
        "NZT NZST NZDT": "Pacific/Auckland", "AOE": "Etc/GMT+12",
    }
)  # fmt: skip
"""The places that people mean. IANA's own EST and MST have no summer time."""
_CITIES = _list_words(
    {
        "geneva geneve ginebra bern": "Europe/Zurich", "barcelona": "Europe/Madrid",
        "washington washington_dc dc nyc boston atlanta": "America/New_York",
        "san_francisco sf": "America/Los_Angeles", "ottawa": "America/Toronto", "quito": "America/Guayaquil",
        "abuja": "Africa/Lagos", "addis": "Africa/Addis_Ababa", "goma": "Africa/Lubumbashi",
        "pretoria cape_town": "Africa/Johannesburg", "ankara gaziantep": "Europe/Istanbul",
        "aleppo": "Asia/Damascus", "erbil": "Asia/Baghdad", "sanaa": "Asia/Aden",
        "islamabad": "Asia/Karachi", "delhi new_delhi mumbai": "Asia/Kolkata", "cox's_bazar": "Asia/Dhaka",
        "cdmx": "America/Mexico_City", "hanoi": "Asia/Ho_Chi_Minh", "beijing": "Asia/Shanghai",
    }
)  # fmt: skip
"""Seats of organisations after which IANA names no zone."""
_LONG = {
    "eastern": "ET", "central european": "CET", "pacific": "PT", "east africa": "EAT", "west africa": "WAT",
    "central africa": "CAT", "eastern european": "EET", "greenwich": "GMT", "greenwich mean": "GMT",
    "us eastern": "ET", "us central": "CT", "us pacific": "PT", "gulf": "GST", "d'europe centrale": "CET",
    "zulu": "UTC", "l'est": "ET", "del este": "ET",
}  # fmt: skip
"""Words before “time”."""


def load_zone(zone: str) -> tzinfo:
    """The time zone for an IANA name, or for a fixed number of hours ahead of UTC."""
    ahead = read_offset(zone)
    return ZoneInfo(zone) if ahead is None else timezone(ahead)


def read_offset(words: str) -> timedelta | None:
    """The offset of “GMT+3” or “UTC-4:30” from UTC. None for anything else."""
    match = _OFFSET.fullmatch(words.strip())
    if match is None or int(match[2]) > _FARTHEST:
        return None
    ahead = timedelta(hours=int(match[2]), minutes=int(match[3] or 0))
    return ahead if match[1] == "+" else -ahead


def find_abbreviated_zones(words: str, own: str = "") -> tuple[str, ...]:
    """The IANA zones that “EST” or “Eastern” can mean. If the speaker's `own` zone fits, only that one."""
    short = _LONG.get(fold_text(words), words).upper()
    zones = _ABBREVIATED.get(short, ())
    if own and "/" in own and zones != ("UTC",):
        abbreviations = {datetime(2026, month, 1, tzinfo=ZoneInfo(own)).tzname() for month in (1, 7)}
        return (own,) if short in abbreviations else zones
    return zones


def find_zones_after_hour(words: str, own: str, zones_of: ZonesOf, now: datetime) -> tuple[str, ...]:
    """The IANA zones that the words after an hour can mean: “CEST”, “Nairobi” or a country."""
    if short := find_abbreviated_zones(words, own):
        return short
    named = _zone("_".join(words.split()))
    return (named,) if named else _drop_same_times(zones_of(words), now)


def find_zones(words: str, now: datetime, zones_of: ZonesOf = lambda _: ()) -> tuple[str, ...]:
    """The IANA zones that `words` can mean. `zones_of` finds the zones of countries.

    Hours ahead of UTC match many places, because these change their clocks on different days.
    """
    words = words.strip(" :")
    ahead = read_offset(words)
    if ahead is not None:
        return tuple(z for z in _WELL_KNOWN.split() if now.astimezone(ZoneInfo(z)).utcoffset() == ahead)
    if several := find_abbreviated_zones(words):
        return several
    if named := _zone("_".join(words.split())):
        return (named,)
    # “Nairobi, Kenya”: a city, followed by one word or by anything after a comma.
    city = re.split(r"[,(]", words)[0].split()
    named = _zone("_".join(city)) or _zone("_".join(city[:-1]))
    return (named,) if named else _drop_same_times(zones_of(words), now)


def _drop_same_times(zones: Sequence[str], now: datetime) -> tuple[str, ...]:
    """The best-known zone for each different time in a country now, from west to east."""
    known = _WELL_KNOWN.split()
    best = sorted(zones, key=lambda zone: zone in known)
    clocks = {f"{now.astimezone(ZoneInfo(zone)):%z}": zone for zone in best}
    return tuple(clocks[ahead] for ahead in sorted(clocks, key=int))


def read_zone(words: str) -> str:
    """The IANA zone that `words` name. A city is enough. Refuses anything else."""
    several = find_abbreviated_zones(words)
    zone = several[0] if len(several) == 1 else _zone("_".join(words.split()))
    if zone is None or len(several) > 1:
        raise Refusal(
            "The time zone “{zone}” was not recognised.",
            zone=words,
            remedy="Enter a region and city, for example Europe/Rome or America/Panama.",
        )
    return zone


def is_known(zone: str) -> bool:
    """Whether this is the exact name of an IANA zone."""
    return _list_zones()[0].get(zone.casefold()) == zone


def _zone(name: str) -> str | None:
    zones, cities = _list_zones()
    name = fold_text(name)
    return zones.get(name) or cities.get(name) or next(iter(_CITIES.get(name, ())), None)


@cache
def _list_zones() -> tuple[dict[str, str], dict[str, str]]:
    """All zones by their names, and by their cities."""
    zones = {zone.casefold(): zone for zone in sorted(available_timezones())}
    places = {name.rpartition("/")[2]: zone for name, zone in reversed(zones.items()) if "/" in name}
    return zones, {place: zone for place, zone in places.items() if read_offset(place) is None}


def name_zone(zone: str) -> str:
    """The place after which an IANA zone is named, such as “Addis Ababa”; otherwise its hours from UTC."""
    place = zone.rpartition("/")[2].replace("_", " ")
    if zone.startswith(("Etc/GMT+", "Etc/GMT-")):
        return place.replace("GMT+", "UTC−").replace("GMT-", "UTC+")
    return place
