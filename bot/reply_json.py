"""Serialises replies and views as JSON, and reads them back.

Replies are stored so that a retried request gets the same answer, and the JSON of minutes is hashed. So the
format must stay stable. Each object names its class under the key "is":

    Strong("Yes")  ->  {"is": "Strong", "text": "Yes"}
"""

import json
from dataclasses import fields, is_dataclass
from datetime import datetime
from functools import cache
from types import NoneType
from typing import Any

from bot import views
from bot.domain.prose import ProseLine, Run
from bot.placements import UntilRedrawn
from bot.requests import Reply

_CLASSES_BY_NAME = {
    shape.__name__: shape
    for shape in (
        Reply, views.Strong, views.Link, views.Person, views.Moment, views.Code, views.Typed, views.Text,
        views.Fields, views.Table, views.Chart, views.Divider, views.Button, views.Actions, views.Card,
        views.Line, views.Paragraph, views.Choice, views.Several, views.Ranking, views.Form,
        views.Prose, ProseLine, Run, views.OptionRows, views.OptionRow, views.Picture,
    )
}  # fmt: skip
_OMITTED_FIELDS = frozenset(
    {
        "about",
        "above",
        "asks",
        "brief",
        "closes",
        "error",
        "form",
        "found",
        "has_pages",
        "is_headed",
        "is_quote",
        "is_saved",
        "is_step",
        "menu",
        "opens",
        "own",
        "placement",
        "posted",
        "pressed_card",
        "quotes",
        "shaped",
        "slot",
        "unsaved_texts",
    }
)
"""Fields that are never written, because they say how something is shown and have no content.

Leaving them out keeps the hashes of minutes stable. It also lets the previous release, which fails on a field
that it does not know, read stored replies during an upgrade.
"""
_FIELDS_OMITTED_IF_EMPTY = frozenset(
    {
        "count_text",
        "file_ids",
        "folded",
        "guest_id",
        "is_heading",
        "is_question",
        "is_row",
        "others",
        "picture",
        "status",
        "stays_open",
    }
)
"""Fields that are only written if they are set, for the same reasons."""
_REDRAWN_KEY = "is_redrawn"
"""All that is stored of a reply's placement: whether it is `UntilRedrawn`."""
_JSON_SCALARS = frozenset({str, int, bool, NoneType})


def encode_reply(reply: Reply) -> str:
    return json.dumps(to_json(reply), ensure_ascii=False, separators=(",", ":"))


def decode_reply(text: str) -> Reply:
    reply = from_json(json.loads(text))
    assert isinstance(reply, Reply)  # noqa: S101 - written by `encode_reply`
    return reply


@cache
def _list_written_fields(kind: type) -> tuple[str, ...] | None:
    """Returns the names of a dataclass's fields that have content; None for any other type."""
    if not is_dataclass(kind):
        return None
    return tuple(field.name for field in fields(kind) if field.name not in _OMITTED_FIELDS)


def to_json(value: object) -> Any:  # noqa: ANN401 - JSON has no narrower type
    """Converts a reply, a view or a part of one into values that `json.dumps` accepts."""
    kind: type = type(value)
    if kind in _JSON_SCALARS:  # the most common case
        return value
    if (names := _list_written_fields(kind)) is not None:
        pairs: dict[str, Any] = {"is": kind.__name__}
        for name in names:
            part = getattr(value, name)
            if part or name not in _FIELDS_OMITTED_IF_EMPTY:
                pairs[name] = to_json(part)
        if isinstance(value, Reply):
            pairs[_REDRAWN_KEY] = isinstance(value.placement, UntilRedrawn)
        return pairs
    match value:
        case tuple():
            return [to_json(item) for item in value]
        case datetime():
            return {"is": "at", "at": value.isoformat()}
        case views.Style():
            return {"is": "style", "style": value.value}
        case _:
            return value


def from_json(value: Any) -> Any:  # noqa: ANN401
    """Rebuilds the value that `to_json` has converted."""
    match value:
        case list():
            return tuple(from_json(item) for item in value)
        case {"is": "at", "at": str(at)}:
            return datetime.fromisoformat(at)
        case {"is": "style", "style": str(style)}:
            return views.Style(style)
        case {"is": str(name)}:
            parts = {key: from_json(item) for key, item in value.items() if key != "is"}
            if parts.pop(_REDRAWN_KEY, False):
                parts["placement"] = UntilRedrawn()
            return _CLASSES_BY_NAME[name](**parts)
        case _:
            return value
