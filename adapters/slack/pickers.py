"""Slack's pickers for people, dates and times. Below each is an input for the same value in words."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime

from adapters.chat.asgi import RequestRejected
from adapters.chat.json_fields import optional_text_at, value_at
from adapters.chat.pickers import PICKER_SUFFIX, Picker, list_pickers
from adapters.slack.fields import identifier_at
from adapters.slack.spans import Json
from bot.phrases import Localizer
from bot.views import Line


def render_pickers(field: Line, l10n: Localizer) -> list[tuple[Line, Json]]:
    """The pickers for an input. They may stay empty, because people can also use words."""
    pickers = list_pickers(field, l10n)
    only = Line(f"{field.name}{PICKER_SUFFIX}", field.label, optional=True)
    if not pickers:
        return [(only, {"type": "users_select"})]
    if field.holds == "moment" and not pickers[0].value:  # it is exact in every time zone
        return [(only, {"type": "datetimepicker"})]
    if field.holds == "hours":
        first = replace(pickers[0], label=l10n.words("{label} (start)", label=field.label))
        pickers = [first, replace(pickers[1], label=l10n.words("{label} (end)", label=field.label))]
    return [(Line(picker.name, picker.label, optional=True), _render_picker(picker)) for picker in pickers]


def _render_picker(picker: Picker) -> Json:
    return {
        "type": f"{picker.kind}picker",
        **({f"initial_{picker.kind}": picker.value} if picker.value else {}),
    }


def write_missing_errors(fields: tuple[object, ...], l10n: Localizer) -> dict[str, str]:
    """Errors for required inputs without a value. Slack could only require one of picker and words."""
    lines = (field for field in fields if isinstance(field, Line) and field.holds and not field.optional)
    return {line.name: l10n.words("This field is required.") for line in lines}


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


def find_missing_inputs(fields: Mapping[str, str], sentences: Mapping[str, str]) -> dict[str, str]:
    """Errors for Slack, which shows them below the pickers."""
    return {
        f"{name}{PICKER_SUFFIX}": text for name, text in sentences.items() if not fields.get(name, "").strip()
    }


def _format_instant(timestamp: object) -> str:
    if timestamp is None:
        return ""
    try:
        return f"{datetime.fromtimestamp(int(str(timestamp)), UTC):%Y-%m-%d %H:%M} UTC"
    except (ValueError, OverflowError, OSError):
        raise RequestRejected(400, "no selected_date_time") from None
