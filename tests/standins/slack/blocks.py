"""Finds what Slack refuses in messages, modals and Home tabs, and blocks that Plenary never sends."""

import json
from collections.abc import Iterator
from typing import Any

from slack_sdk.errors import SlackObjectFormationError
from slack_sdk.models.blocks import Block

from .elements import ACTIONS, ELEMENTS, ID, INPUTS, plain, text
from .rich import RICH_TEXT, TABLE, text_length
from .shapes import Check, Json, anything, boolean, items, shape, string, together, typed, wrong

MESSAGE, MODAL, HOME = "message", "modal", "home"
MOST_BLOCKS = {MESSAGE: 50, MODAL: 100, HOME: 100}
MOST_TEXT_IN_BLOCKS = 13_200  # not documented; apps report it as msg_blocks_too_long
MOST_VIEW_BYTES = 250_000


def _block(required: dict[str, Check], optional: dict[str, Check] | None = None) -> Check:
    return shape({"type": anything, **required}, {"block_id": ID, **(optional or {})})


def _begins_with_rich_text(element: Json, at: str) -> Iterator[str]:
    if element["type"] == "rich_text_input" and "initial_value" in element:
        yield from RICH_TEXT(element["initial_value"], at)


def _is_web_url(url: str, at: str) -> Iterator[str]:
    if not url.startswith(("http://", "https://")) or " " in url:
        yield wrong("invalid url", at)


_EVERYWHERE: dict[str, Check] = {
    "divider": _block({}),
    "header": _block({"text": plain(150)}),
    "context": _block({"elements": items(text(3000), 10)}),
    "section": _block({"text": text(3000)}, {"accessory": typed(ELEMENTS, ("button",))}),
    "actions": _block({"elements": items(ACTIONS, 25)}),
    "input": _block(
        {"label": plain(2000), "element": together(INPUTS, _begins_with_rich_text)},
        {"hint": plain(2000), "optional": boolean, "dispatch_action": boolean},
    ),
    "rich_text": RICH_TEXT,
    "image": _block({"image_url": together(string(3000), _is_web_url), "alt_text": string(2000)}),
}
_BLOCKS = {MESSAGE: {**_EVERYWHERE, "table": TABLE}, MODAL: _EVERYWHERE, HOME: _EVERYWHERE}


def interactive(blocks: list[Json]) -> Iterator[tuple[Json, Json]]:
    """Every (block, element) that people can use."""
    for block in blocks:
        if block["type"] == "actions":
            yield from ((block, element) for element in block["elements"])
        elif block["type"] == "input":
            yield block, block["element"]
        elif "accessory" in block:
            yield block, block["accessory"]


def list_pressable(blocks: list[Json]) -> list[Json]:
    """The buttons and menus, without the inputs of a form."""
    return [element for block, element in interactive(blocks) if block["type"] != "input"]


def _twice(names: list[str]) -> list[str]:
    return sorted({name for name in names if names.count(name) > 1})


def _ids_differ(blocks: list[Json]) -> Iterator[str]:
    ids = [block["block_id"] for block in blocks if "block_id" in block]
    yield from (f"block_id already used: {one}" for one in _twice(ids))
    # The documentation requires this within a block, but apps report it for the whole message. We use the
    # stricter rule.
    acts = [element["action_id"] for _, element in interactive(blocks) if "action_id" in element]
    yield from (f"action_id already used: {one}" for one in _twice(acts))


def _few_enough(blocks: list[Json]) -> Iterator[str]:
    kinds = [block["type"] for block in blocks]
    if kinds.count("table") > 1:
        yield "only_one_table_allowed"
    if sum(element.get("focus_on_load") is True for _, element in interactive(blocks)) > 1:
        yield "only one element may have focus_on_load"


def _second_opinion(blocks: list[Json]) -> Iterator[str]:
    """Errors from slack_sdk's own models that the rules here do not find."""
    for place, block in enumerate(blocks):
        try:
            parsed = Block.parse(block)
            if parsed is None:
                yield wrong("slack_sdk does not know this block", f"/blocks/{place}")
            else:
                parsed.validate_json()
        except (SlackObjectFormationError, TypeError) as refusal:
            yield wrong(f"slack_sdk: {refusal}", f"/blocks/{place}")


def block_problems(blocks: Any, surface: str = MESSAGE) -> list[str]:
    """Returns a sentence for everything that Slack would refuse."""
    least = 0 if surface == MESSAGE else 1
    problems = list(items(typed(_BLOCKS[surface]), MOST_BLOCKS[surface], least)(blocks, "/blocks"))
    return problems or [*_ids_differ(blocks), *_few_enough(blocks), *_second_opinion(blocks)]


def list_pictures(blocks: list[Json]) -> list[Json]:
    return [block for block in blocks if block["type"] == "image"]


def too_much_text(blocks: list[Json]) -> bool:
    return text_length(blocks) > MOST_TEXT_IN_BLOCKS


_COMMON: dict[str, Check] = {
    "type": anything,
    "blocks": anything,
    "private_metadata": string(3000, 0),
    "callback_id": string(255),
}
_VIEWS = typed(
    {
        MODAL: shape(
            {"type": anything, "blocks": anything, "title": plain(24)},
            {
                **_COMMON,
                "submit": plain(24),
                "close": plain(24),
            },
        ),
        HOME: shape({"type": anything, "blocks": anything}, _COMMON),
    }
)


def view_problems(view: Any, kind: str) -> list[str]:
    """The same for a view of this `kind`, modal or home."""
    problems = list(_VIEWS(view, "/view"))
    if problems:
        return problems
    if view["type"] != kind:
        return [wrong(f"must be a {kind} view", "/view/type")]
    problems = [found.replace("/blocks", "/view/blocks", 1) for found in block_problems(view["blocks"], kind)]
    return problems or list(_whole_view(view))


def _whole_view(view: Json) -> Iterator[str]:
    asks = any(block["type"] == "input" for block in view["blocks"])
    if asks and view["type"] == MODAL and "submit" not in view:
        yield wrong("a modal with an input block needs submit", "/view")
    if len(json.dumps(view)) > MOST_VIEW_BYTES:
        yield wrong("view is larger than 250 KB", "/view")
