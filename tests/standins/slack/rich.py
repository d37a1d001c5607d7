"""Slack's blocks with a structure of their own: rich text and tables."""

from collections.abc import Iterator
from typing import Any

from .elements import ID
from .shapes import (
    Check,
    Json,
    anything,
    boolean,
    items,
    number,
    one_of,
    shape,
    string,
    together,
    typed,
    wrong,
)

MOST_ROWS, MOST_COLUMNS, MOST_TABLE_TEXT = 100, 20, 10_000

_style = shape({}, dict.fromkeys(("bold", "italic", "strike", "code", "underline"), boolean))


def _span(required: dict[str, Check], optional: dict[str, Check] | None = None) -> Check:
    return shape({"type": anything, **required}, {"style": _style, **(optional or {})})


_NAME = string(255)
_KINDS = {
    "text": _span({"text": string(3000)}),
    "link": _span({"url": string(3000)}, {"text": string(3000), "unsafe": boolean}),
    "user": _span({"user_id": _NAME}),
    "usergroup": _span({"usergroup_id": _NAME}),
    "channel": _span({"channel_id": _NAME}),
    "broadcast": _span({"range": one_of("here", "channel", "everyone")}),
    "emoji": _span({"name": _NAME}, {"unicode": _NAME}),
    "date": _span({"timestamp": number(0, 1e11), "format": _NAME}, {"url": _NAME, "fallback": _NAME}),
}
_spans = items(typed(_KINDS), 1000)
_section = shape({"type": anything, "elements": _spans})
_quoted = shape({"type": anything, "elements": _spans}, {"border": number(0, 1)})
_code = shape(
    {"type": anything, "elements": items(typed({k: _KINDS[k] for k in ("text", "link")}), 1000)},
    {"border": number(0, 1)},
)
_list = shape(
    {"type": anything, "elements": items(_section, 100), "style": one_of("bullet", "ordered")},
    {"indent": number(0, 8), "offset": number(0, 1e6), "border": number(0, 1)},
)
RICH_TEXT = shape(
    {
        "type": anything,
        "elements": items(
            typed(
                {
                    "rich_text_section": _section,
                    "rich_text_list": _list,
                    "rich_text_quote": _quoted,
                    "rich_text_preformatted": _code,
                }
            ),
            100,
        ),
    },
    {"block_id": ID},
)


def text_length(value: Any) -> int:
    """The number of characters in all texts."""
    if isinstance(value, dict):
        return sum(len(v) if k == "text" and isinstance(v, str) else text_length(v) for k, v in value.items())
    return sum(map(text_length, value)) if isinstance(value, list) else 0


def _table_is_small(table: Json, at: str) -> Iterator[str]:
    if text_length(table["rows"]) > MOST_TABLE_TEXT:
        yield wrong(f"a table must have less than {MOST_TABLE_TEXT + 1} characters", at)


def _rows_are_equal(table: Json, at: str) -> Iterator[str]:
    if len({len(row) for row in table["rows"]}) > 1:
        yield wrong("all rows must have the same number of cells", at)


_cell = typed(
    {"rich_text": RICH_TEXT, "raw_text": shape({"type": anything, "text": string(MOST_TABLE_TEXT)})}
)
_column = shape({}, {"align": one_of("left", "center", "right"), "is_wrapped": boolean})
TABLE = together(
    shape(
        {"type": anything, "rows": items(items(_cell, MOST_COLUMNS), MOST_ROWS)},
        {"block_id": ID, "column_settings": items(_column, MOST_COLUMNS, 0)},
    ),
    _table_is_small,
    _rows_are_equal,
)
