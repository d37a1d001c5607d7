"""What a form carries without showing it, and how its values are read again. Pages use it too."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from adapters.chat.pickers import merge_picked, note_shown
from adapters.text.emoji_names import replace_emoji_names
from bot.commands.seen_values import SEEN_DIGESTS_FIELD, format_seen_digests
from bot.views import Choice, Form, Input, Line, Paragraph, Ranking, Several

_UNTOUCHED = ".untouched"
"""Ends the name of a hidden digest: of what a platform sends for a stored value that nobody has touched."""


def predict_untouched(field: Input) -> str:
    """What an input sends if nobody touches it."""
    match field:
        case Several():
            return ",".join(value for value, _ in field.options if value in field.values)
        case Choice():
            return field.value if field.value in dict(field.options) else ""
        case Line() | Paragraph():
            return replace_emoji_names(field.value)
        case Ranking():
            return ""


def list_carried(form: Form, predict: Callable[[Input], str] = predict_untouched) -> dict[str, str]:
    """The hidden values of a form: its arguments, and what `read_values` needs."""
    carried = dict(form.args)
    stored = carried.get(SEEN_DIGESTS_FIELD, "").split(",")
    for field in form.inputs:
        if isinstance(field, Line):
            carried |= note_shown(field)
        if SEEN_DIGESTS_FIELD in carried and (shown := _digest(field.name, _get_value(field))) in stored:
            sent = _digest(field.name, predict(field))
            if sent != shown:
                carried[f"{field.name}{_UNTOUCHED}"] = sent
    return carried


def read_values(fields: Mapping[str, str]) -> dict[str, str]:
    """The values of a submitted form. It leaves out a stored value that only the platform has changed."""
    values = merge_picked({name: text for name, text in fields.items() if not name.endswith(_UNTOUCHED)})
    return {
        name: text
        for name, text in values.items()
        if (untouched := fields.get(f"{name}{_UNTOUCHED}")) is None or untouched != _digest(name, text)
    }


def is_folded(form: Form, field: Input) -> bool:
    """Whether a form hides the input at first. It never hides one that must still be filled in."""
    return field.name in form.folded and (field.optional or bool(_get_value(field)))


def _get_value(field: Input) -> str:
    if isinstance(field, Several):
        return ",".join(field.values)
    return "" if isinstance(field, Ranking) else field.value


def _digest(name: str, value: str) -> str:
    return format_seen_digests({name: value})
