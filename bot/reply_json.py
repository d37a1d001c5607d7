"""Writes replies and views as JSON, and reads them again."""

from __future__ import annotations

import json
from dataclasses import fields, is_dataclass
from datetime import datetime
from functools import cache
from types import NoneType
from typing import Any

from bot import views
from bot.domain.prose import ProseLine, Run
from bot.requests import Reply

_SHAPES = {
    shape.__name__: shape
    for shape in (
        Reply, views.Strong, views.Link, views.Person, views.Moment, views.Code, views.Typed, views.Text,
        views.Fields, views.Table, views.Chart, views.Divider, views.Button, views.Actions, views.Card,
        views.Line, views.Paragraph, views.Choice, views.Several, views.Ranking, views.Form,
        views.Prose, ProseLine, Run, views.OptionRows, views.OptionRow, views.Picture,
    )
}  # fmt: skip
_HOW_SHOWN = frozenset(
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
        "keeps",
        "lasts",
        "menu",
        "opens",
        "own",
        "posted",
        "pressed_card",
        "quotes",
        "replaces",
        "settles",
        "shaped",
        "slot",
        "unsaved_texts",
    }
)
"""Fields without content. Leaving them out keeps the hashes of minutes, and older versions can read each
answer."""
_IF_SET = frozenset(
    {
        "file_ids",
        "folded",
        "guest_id",
        "is_heading",
        "is_question",
        "is_row",
        "others",
        "picture",
        "stays_open",
    }
)
"""Fields that are only written if they are set, for the same reasons."""
_PLAIN = frozenset({str, int, bool, NoneType})


def encode_reply(reply: Reply) -> str:
    return json.dumps(to_json(reply), ensure_ascii=False, separators=(",", ":"))


def decode_reply(text: str) -> Reply:
    reply = from_json(json.loads(text))
    assert isinstance(reply, Reply)  # noqa: S101 - written by `encode_reply`
    return reply


@cache
def _list_content(kind: type) -> tuple[str, ...] | None:
    """The fields of a dataclass that hold content; None for any other type."""
    return tuple(f.name for f in fields(kind) if f.name not in _HOW_SHOWN) if is_dataclass(kind) else None


def to_json(value: object) -> Any:  # noqa: ANN401 - JSON has no narrower type
    """A view or a part of one, as values that JSON can hold."""
    kind: type = type(value)
    if kind in _PLAIN:  # most values are
        return value
    if (names := _list_content(kind)) is not None:
        pairs = {"is": kind.__name__}
        for name in names:
            part = getattr(value, name)
            if part or name not in _IF_SET:
                pairs[name] = to_json(part)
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
    """The view that `to_json` turned into JSON values."""
    match value:
        case list():
            return tuple(from_json(item) for item in value)
        case {"is": "at", "at": str(at)}:
            return datetime.fromisoformat(at)
        case {"is": "style", "style": str(style)}:
            return views.Style(style)
        case {"is": str(name)}:
            return _SHAPES[name](**{key: from_json(item) for key, item in value.items() if key != "is"})
        case _:
            return value
