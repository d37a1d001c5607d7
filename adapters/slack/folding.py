"""Folds the rare inputs of a modal. Slack cannot hide blocks, so the button *More* carries them."""

from __future__ import annotations

import base64
import zlib
from collections.abc import Sequence

import orjson

from adapters.chat.asgi import RequestRejected
from adapters.chat.json_fields import value_at
from adapters.slack.button_data import fits_button, parse_button, write_button
from adapters.slack.fields import object_at, text_at
from adapters.slack.shortening import LONGEST_LABEL
from adapters.slack.spans import Json, render_plain

UNFOLD = "unfold"
"""The action id of the button. It is no command, and so does not begin like the ids of the others."""
MOST_BYTES = 250_000  # of a view
_SETTINGS = ("type", "title", "callback_id", "close", "submit", "private_metadata")


def fold_blocks(blocks: Sequence[Json], label: str) -> Json | None:
    """A block with the button that shows these blocks; None if they are too long for a button."""
    packed = base64.b85encode(zlib.compress(orjson.dumps(blocks), 9)).decode()
    if not fits_button(UNFOLD, (packed,)):
        return None
    button = {
        "type": "button",
        "action_id": UNFOLD,
        "text": render_plain(label, LONGEST_LABEL),
        "value": write_button(UNFOLD, (packed,)),
    }
    return {"type": "actions", "block_id": UNFOLD, "elements": [button]}


def unfold_modal(press: object) -> Json:
    """The modal of a press, with the blocks in place of their button. Slack keeps what is typed."""
    view = object_at(press, "view")
    shown = view.get("blocks")
    if not isinstance(shown, list):
        raise RequestRejected(400, "no blocks")
    hidden = _unpack(text_at(press, "actions", 0, "value"))
    blocks: list[Json] = []
    for block in shown:
        blocks += hidden if value_at(block, "block_id") == UNFOLD else [block]
    return {name: view[name] for name in _SETTINGS if name in view} | {"blocks": blocks}


def _unpack(value: str) -> list[Json]:
    try:
        _, (packed,) = parse_button(value)
        blocks = orjson.loads(zlib.decompressobj().decompress(base64.b85decode(packed), MOST_BYTES))
    except (ValueError, zlib.error):
        raise RequestRejected(400, "not our button") from None
    if not isinstance(blocks, list):
        raise RequestRejected(400, "not our button")
    return blocks
