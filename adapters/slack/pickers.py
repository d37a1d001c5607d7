"""Slack's pickers for people, dates and times. Below each is an input for the same value in words."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime

from adapters.chat.asgi import Refused
from adapters.chat.fields import optional_text_at, value_at
from adapters.slack.fields import identifier_at
from adapters.slack.spans import Json
from bot.phrases import Speech
from bot.views import Holds, Line

PICKERS: Mapping[Holds, str] = {"person": "users_select", "day": "datepicker", "moment": "datetimepicker"}
_PICKED, _END = ".picked", ".picked.to"
"""Suffixes of an input's name for its picker, and for a second picker with the end of a period."""


def list_pickers(field: Line, speech: Speech) -> list[tuple[Line, Json]]:
    """The pickers for an input. They may stay empty, because people can also use words."""
    if field.holds != "hours":
        return [(Line(f"{field.name}{_PICKED}", field.label, optional=True), {"type": PICKERS[field.holds]})]
    first = speech.words("{label}, from", label=field.label)
    last = speech.words("{label}, to", label=field.label)
    return [
        (Line(f"{field.name}{_PICKED}", first, optional=True), {"type": "timepicker"}),
        (Line(f"{field.name}{_END}", last, optional=True), {"type": "timepicker"}),
    ]


def build_typed_line(field: Line, speech: Speech) -> Line:
    """The input below a picker."""
    return replace(field, label=speech.words("Or in words"), optional=True, holds="")


def write_missing_errors(fields: tuple[object, ...], speech: Speech) -> dict[str, str]:
    """Errors for required inputs without a value. Slack could only require one of picker and words."""
    lines = (field for field in fields if isinstance(field, Line) and field.holds and not field.optional)
    return {line.name: speech.words("This is needed.") for line in lines}


def read_picked(state: object) -> str | None:
    """The value of a picker as people would type it; None for other inputs."""
    match value_at(state, "type"):
        case "users_select":
            return (
                ""
                if value_at(state, "selected_user") is None
                else f"<@{identifier_at(state, 'selected_user')}>"
            )
        case "datepicker":
            return optional_text_at(state, "selected_date")
        case "timepicker":
            return optional_text_at(state, "selected_time")
        case "datetimepicker":
            return _format_instant(value_at(state, "selected_date_time"))
        case _:
            return None


def merge_picked(fields: Mapping[str, str]) -> dict[str, str]:
    """Returns the fields, with values from pickers instead of words. The words may be older."""
    typed = {name: text for name, text in fields.items() if _PICKED not in name}
    for name in sorted(fields.keys() - typed.keys()):
        if fields[name]:
            line, _, end = name.partition(_PICKED)
            typed[line] = f"{typed.get(line, '')}-{fields[name]}" if end else fields[name]
    return typed


def find_missing_inputs(fields: Mapping[str, str], sentences: Mapping[str, str]) -> dict[str, str]:
    """Errors for Slack, which shows them below the pickers."""
    return {f"{name}{_PICKED}": text for name, text in sentences.items() if not fields.get(name, "").strip()}


def _format_instant(timestamp: object) -> str:
    if timestamp is None:
        return ""
    try:
        return f"{datetime.fromtimestamp(int(str(timestamp)), UTC):%Y-%m-%d %H:%M} UTC"
    except (ValueError, OverflowError, OSError):
        raise Refused(400, "no selected_date_time") from None
