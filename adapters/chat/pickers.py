"""Splits a date, a time or a period into the pickers of a form, and joins the values that they submit.

A `Line` is an input for one line of text, and its `holds` says which pickers it gets: "day", "moment" (a day
and a time), "hours" (a start and an end), "period" (a day with hours) or "person". It is empty for ordinary
text.

Below the pickers is a text box in which the same value can be typed instead. The text box has the input's own
name, and the pickers add suffixes to it. For an input `when` with “2027-05-14 15:00-16:30”:

    when.picked        2027-05-14
    when.picked.from   15:00
    when.picked.to     16:30
    when               the text box, empty

A hidden field holds the initial value, so that `merge_picked` can tell whether the pickers or the text box
was changed. If both were changed and they differ, that is a *conflict*. The value is then “picked ≠ typed”,
joined by `CONFLICT_SEPARATOR`, and the command handler refuses it.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from typing import Literal

from bot.args import CONFLICT_SEPARATOR
from bot.commands.seen_values import format_seen_digests
from bot.phrases import Localizer
from bot.views import Holds, Line

PICKER_SUFFIX = ".picked"
"""Follows an input's name in the names of all its pickers."""
PERSON_PICKER_SUFFIX = f"{PICKER_SUFFIX}.person"
"""Ends the name of a picker that submits the bare id of a user."""
_START_SUFFIX = f"{PICKER_SUFFIX}.from"
_END_SUFFIX = f"{PICKER_SUFFIX}.to"
_INITIAL_PICK_SUFFIX = f"{PICKER_SUFFIX}.shown"
"""Ends the name of the hidden field with the pickers' initial value."""
_INITIAL_TEXT_SUFFIX = f"{PICKER_SUFFIX}.words"
"""Ends the name of the hidden field with a digest of the text box's initial value."""
MAX_PICKED_USERS = 3

_USER_MENTION = re.compile(r"<@([\w-]{1,64})>", re.ASCII)
_DAY = r"(?P<day>\d{4}-\d\d-\d\d)"
_TIME = r"(?:[01]\d|2[0-3]):[0-5]\d"
_MOMENT = re.compile(rf"{_DAY}(?: (?P<start>{_TIME}))?", re.ASCII)
_FORMATS: Mapping[Holds, re.Pattern[str]] = {
    "day": _MOMENT,
    "moment": _MOMENT,
    "period": re.compile(rf"{_DAY}(?: (?P<start>{_TIME})(?:-(?P<end>{_TIME}))?)?", re.ASCII),
    "hours": re.compile(rf"(?P<start>{_TIME})-(?P<end>{_TIME})", re.ASCII),
}
"""For each kind of input, the format of the values that its pickers can show."""


@dataclass(frozen=True, slots=True)
class Picker:
    name: str
    kind: Literal["date", "time"]
    label: str
    value: str


def list_pickers(field: Line, l10n: Localizer) -> list[Picker]:
    """Returns the date and time pickers for an input; none if it holds another kind of value.

    They show the input's value if it has their exact format, and are empty otherwise.
    """
    parts = _split_value(field)
    day = Picker(f"{field.name}{PICKER_SUFFIX}", "date", l10n.words("Day"), parts.get("day", ""))
    start = Picker(f"{field.name}{_START_SUFFIX}", "time", l10n.words("From"), parts.get("start", ""))
    end = Picker(f"{field.name}{_END_SUFFIX}", "time", l10n.words("To"), parts.get("end", ""))
    match field.holds:
        case "period":
            return [day, start, end]
        case "hours":  # there is no day, and the start time is submitted in its place
            return [replace(start, name=day.name), end]
        case "day" if not start.value:
            return [replace(day, label=field.label)]
        case "day" | "moment":
            return [replace(day, label=field.label), replace(start, label=l10n.words("Time"))]
        case _:
            return []


def build_text_box(field: Line, l10n: Localizer) -> Line:
    """Returns the text box below the pickers. It contains the input's value if they cannot show it."""
    # If the pickers show the value, the text box is empty, except after a conflict, when it gets the typed
    # part.
    value = field.value.partition(CONFLICT_SEPARATOR)[2] if _split_value(field) else field.value
    label = l10n.words("Or type a name") if field.holds == "person" else l10n.words("Or type a date or time")
    return replace(field, label=label, value=value, optional=True, holds="")


def describe_requirement(field: Line, l10n: Localizer) -> str:
    """Returns the hint that a picker or the text box must be filled in; "" for an optional input.

    Chat platforms can only require a single input, so they show both as optional.
    """
    return "" if field.optional else l10n.words("Required: choose above or type here.")


def build_initial_value_field(field: Line) -> dict[str, str]:
    """Returns the hidden field by which `merge_picked` recognises untouched pickers or text.

    The result is empty if no such field is needed.
    """
    if not (field.holds and field.value) or CONFLICT_SEPARATOR in field.value:
        return {}
    if _split_value(field):
        return {f"{field.name}{_INITIAL_PICK_SUFFIX}": field.value}
    return {f"{field.name}{_INITIAL_TEXT_SUFFIX}": _digest(field.value)}


def merge_picked(fields: Mapping[str, str]) -> dict[str, str]:
    """Returns the submitted fields with one value for each input, whether it was picked or typed."""
    merged = {name: text for name, text in fields.items() if PICKER_SUFFIX not in name}
    inputs_with_pickers = (name.partition(PICKER_SUFFIX)[0] for name in fields if PICKER_SUFFIX in name)
    for name in dict.fromkeys(inputs_with_pickers):
        merged[name] = _choose_value(fields, name)
    return merged


def _choose_value(fields: Mapping[str, str], name: str) -> str:
    """Returns the picked or the typed value, whichever the sender has changed, or both after a conflict."""
    picked = _join_picked_parts(fields, name)
    typed = fields.get(name, "")
    initial_pick = fields.get(f"{name}{_INITIAL_PICK_SUFFIX}")
    initial_text_digest = fields.get(f"{name}{_INITIAL_TEXT_SUFFIX}")
    if typed.strip() and picked in ("", initial_pick):
        return typed
    if typed.strip() in ("", picked) or _digest(typed) == initial_text_digest:
        return picked
    return f"{picked}{CONFLICT_SEPARATOR}{typed}"


def _digest(text: str) -> str:
    return format_seen_digests({"": text})


def list_picked_users(fields: Mapping[str, str]) -> list[str]:
    """Returns the ids of the first few users who were picked in a submitted form."""
    user_ids = [match[1] for text in fields.values() if (match := _USER_MENTION.fullmatch(text))]
    return user_ids[:MAX_PICKED_USERS]


def _join_picked_parts(fields: Mapping[str, str], name: str) -> str:
    """Joins what the pickers of one input have submitted, as in “2027-05-14 15:00-16:30” or “<@U123>”."""
    if user := fields.get(f"{name}{PERSON_PICKER_SUFFIX}"):
        return f"<@{user}>"
    day = fields.get(f"{name}{PICKER_SUFFIX}", "")
    start = fields.get(f"{name}{_START_SUFFIX}")
    end = fields.get(f"{name}{_END_SUFFIX}")
    beginning = f"{day} {start or ''}".strip()
    # Drop an end whose start is empty: after a day alone, it would be read as the offset of a time zone. For
    # "hours", `start` is None, because the start time is submitted in place of the day.
    return f"{beginning}-{end}" if end and start != "" else beginning


def _split_value(field: Line) -> dict[str, str]:
    """Returns the "day", "start" and "end" of the input's value; {} if the pickers cannot show it."""
    picked = field.value.partition(CONFLICT_SEPARATOR)[0]
    match = _FORMATS[field.holds].fullmatch(picked) if field.holds in _FORMATS else None
    parts = match.groupdict("") if match else {}
    if day := parts.get("day"):
        try:
            date.fromisoformat(day)
        except ValueError:  # the pattern also matches days that do not exist, such as 2027-02-30
            return {}
    return parts
