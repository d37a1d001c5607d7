"""Splits a date, a time or a period into the pickers of a form, and joins what they send.

Next to the pickers is an input for the same value in words. It has the name of the value itself.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from typing import Literal

from bot.commands.seen_values import format_seen_digests
from bot.phrases import Localizer
from bot.requests import CONFLICT_SEPARATOR
from bot.views import Holds, Line

PICKED = ".picked"
"""Follows an input's name in the names of all its pickers."""
PERSON = f"{PICKED}.person"
"""Ends the name of a picker that sends the bare id of a user."""
_FROM = f"{PICKED}.from"
_TO = f"{PICKED}.to"
_SHOWN = f"{PICKED}.shown"
"""Ends the name of the hidden value with which the pickers began."""
_WORDS = f"{PICKED}.words"
"""Ends the name of a hidden digest: of the value with which the input for words began."""
MOST_PICKED = 3

_USER = re.compile(r"<@([\w-]{1,64})>", re.ASCII)
_DAY = r"(?P<day>\d{4}-\d\d-\d\d)"
_HOUR = r"(?:[01]\d|2[0-3]):[0-5]\d"
_MOMENT = re.compile(rf"{_DAY}(?: (?P<start>{_HOUR}))?", re.ASCII)
_FORMATS: Mapping[Holds, re.Pattern[str]] = {
    "day": _MOMENT,
    "moment": _MOMENT,
    "period": re.compile(rf"{_DAY}(?: (?P<start>{_HOUR})(?:-(?P<end>{_HOUR}))?)?", re.ASCII),
    "hours": re.compile(rf"(?P<start>{_HOUR})-(?P<end>{_HOUR})", re.ASCII),
}


@dataclass(frozen=True, slots=True)
class Picker:
    name: str
    kind: Literal["date", "time"]
    label: str
    value: str


def list_pickers(field: Line, l10n: Localizer) -> list[Picker]:
    """The pickers for a value in time, which begin with that value if it is exact; none for other values."""
    parts = _split_value(field)
    day = Picker(f"{field.name}{PICKED}", "date", l10n.words("Day"), parts.get("day", ""))
    start = Picker(f"{field.name}{_FROM}", "time", l10n.words("From"), parts.get("start", ""))
    end = Picker(f"{field.name}{_TO}", "time", l10n.words("To"), parts.get("end", ""))
    match field.holds:
        case "period":
            return [day, start, end]
        case "hours":
            return [replace(start, name=day.name), end]
        case "day" if not start.value:
            return [replace(day, label=field.label)]
        case "day" | "moment":
            return [replace(day, label=field.label), replace(start, label=l10n.words("Time"))]
        case _:
            return []


def build_words_line(field: Line, l10n: Localizer) -> Line:
    """The input below the pickers. It has the value if they cannot show it."""
    value = field.value.partition(CONFLICT_SEPARATOR)[2] if _split_value(field) else field.value
    label = l10n.words("Or type a name") if field.holds == "person" else l10n.words("Or type a date or time")
    return replace(field, label=label, value=value, optional=True, holds="")


def say_one_is_required(field: Line, l10n: Localizer) -> str:
    """Chats can only require a single input, so they show both the pickers and the words as optional."""
    return "" if field.optional else l10n.words("Required: choose above or type here.")


def note_shown(field: Line) -> dict[str, str]:
    """The hidden value by which `merge_picked` knows pickers or words that nobody has touched."""
    if not (field.holds and field.value) or CONFLICT_SEPARATOR in field.value:
        return {}
    if _split_value(field):
        return {f"{field.name}{_SHOWN}": field.value}
    return {f"{field.name}{_WORDS}": _digest(field.value)}


def merge_picked(fields: Mapping[str, str]) -> dict[str, str]:
    """The fields with one value for each input, whether it was picked or written in words."""
    merged = {name: text for name, text in fields.items() if PICKED not in name}
    for name in dict.fromkeys(name.partition(PICKED)[0] for name in fields if PICKED in name):
        merged[name] = _choose_value(fields, name)
    return merged


def _choose_value(fields: Mapping[str, str], name: str) -> str:
    """The value that is new. If both are, it returns both, which the core refuses."""
    picked = _join_parts(fields, name)
    words = fields.get(name, "")
    if words.strip() and picked in ("", fields.get(f"{name}{_SHOWN}")):
        return words
    if words.strip() in ("", picked) or _digest(words) == fields.get(f"{name}{_WORDS}"):
        return picked
    return f"{picked}{CONFLICT_SEPARATOR}{words}"


def _digest(words: str) -> str:
    return format_seen_digests({"": words})


def list_picked_users(fields: Mapping[str, str]) -> list[str]:
    """The ids of the users whom the values of a submitted form name."""
    return [match[1] for text in fields.values() if (match := _USER.fullmatch(text))][:MOST_PICKED]


def _join_parts(fields: Mapping[str, str], name: str) -> str:
    if user := fields.get(f"{name}{PERSON}"):
        return f"<@{user}>"
    start = fields.get(f"{name}{_FROM}")
    end = fields.get(f"{name}{_TO}")
    beginning = f"{fields.get(f'{name}{PICKED}', '')} {start or ''}".strip()
    # After a day alone, an end would be read as the offset of a time zone.
    return f"{beginning}-{end}" if end and start != "" else beginning


def _split_value(field: Line) -> dict[str, str]:
    picked = field.value.partition(CONFLICT_SEPARATOR)[0]
    match = _FORMATS[field.holds].fullmatch(picked) if field.holds in _FORMATS else None
    parts = match.groupdict("") if match else {}
    try:
        date.fromisoformat(parts.get("day") or str(date.min))
    except ValueError:
        return {}
    return parts
