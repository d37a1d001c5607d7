"""The text and the mentions that people see in a message or view, read without the product's parsers."""

import html
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from .shapes import Json

_TOKEN = re.compile(r"<([^<>|\n]+)(?:\|([^<>\n]*))?>")
_MARKED = r"(?<![\w{0}]){0}(?=\S)(.+?)(?<=\S){0}(?![\w{0}])"
_MARKS = [re.compile(_MARKED.format(mark)) for mark in (r"\*", "_", "~", "`")]
_BROADCASTS = {"here", "channel", "everyone"}


@dataclass(frozen=True, slots=True)
class Mention:
    """`kind` is user, usergroup, channel or broadcast; `target` is an id or a range."""

    kind: str
    target: str


@dataclass(frozen=True, slots=True)
class Link:
    url: str
    label: str


def _sources(shown: Any) -> tuple[str, list[Json]]:
    """The text field and the blocks of a message, a view, a payload or a list of blocks."""
    if isinstance(shown, list):
        return "", shown
    content: Json = shown if isinstance(shown, dict) else shown.content
    return content.get("text") or "", content.get("blocks") or []


def text_of(shown: Any, names: Mapping[str, str] | None = None) -> str:
    """The visible lines. Dates use their fallback text, and mentions the name if it is known."""
    text, blocks = _sources(shown)
    if not blocks:
        return plain_of(text, names or {})
    view: Json = {} if isinstance(shown, list | dict) else shown.content
    title, submit = view.get("title", {}).get("text"), view.get("submit", {}).get("text")
    around = [title] if title else [], [f"[{submit}]"] if submit else []
    return "\n".join([*around[0], *_lines(blocks, names or {}), *around[1]])


def plain_of(mrkdwn: str, names: Mapping[str, str]) -> str:
    shown = _TOKEN.sub(lambda found: _render(found[1], found[2], names), mrkdwn)
    for mark in _MARKS:
        shown = mark.sub(r"\1", shown)
    return html.unescape(shown)


def _render(inside: str, label: str | None, names: Mapping[str, str]) -> str:
    if inside.startswith("@"):
        return "@" + (label or names.get(inside[1:], inside[1:]))
    if inside.startswith("#"):
        return "#" + (label or names.get(inside[1:], inside[1:]))
    if inside.startswith("!"):
        return label if label is not None else "@" + inside[1:].partition("^")[0]
    return label or inside.removeprefix("mailto:")


def mentions(shown: Any) -> list[Mention]:
    """Everybody who is mentioned anywhere. The text field also counts if there are blocks, to be strict."""
    text, blocks = _sources(shown)
    found = [*_mentions_in(text)]
    return found + [Mention(kind, target) for kind, target in _rich(blocks)]


def links(shown: Any) -> list[Link]:
    text, _ = _sources(shown)
    return [
        Link(html.unescape(found[1]), html.unescape(found[2] or ""))
        for found in _TOKEN.finditer(text)
        if found[1][0] not in "@#!"
    ]


def _mentions_in(mrkdwn: str) -> Iterator[Mention]:
    for inside, _ in _TOKEN.findall(mrkdwn):
        if inside[0] == "@":
            yield Mention("user", inside[1:])
        elif inside[0] == "#":
            yield Mention("channel", inside[1:])
        elif inside.startswith("!subteam^"):
            yield Mention("usergroup", inside.removeprefix("!subteam^"))
        elif inside[1:] in _BROADCASTS and inside[0] == "!":
            yield Mention("broadcast", inside[1:])


def _rich(value: Any) -> Iterator[tuple[str, str]]:
    ids = {"user": "user_id", "usergroup": "usergroup_id", "channel": "channel_id", "broadcast": "range"}
    if isinstance(value, dict):
        kind = value.get("type")
        if kind == "mrkdwn":
            yield from ((mention.kind, mention.target) for mention in _mentions_in(value["text"]))
        if kind in ids and ids[kind] in value:
            yield kind, value[ids[kind]]
    for inside in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from _rich(inside)


def _lines(blocks: list[Json], names: Mapping[str, str]) -> Iterator[str]:
    for block in blocks:
        match block["type"]:
            case "context":
                yield " ".join(_read_text(each, names) for each in block["elements"])
            case "section":
                buttons = _controls([block["accessory"]]) if "accessory" in block else ()
                yield "  ".join((_read_text(block["text"], names), *buttons))
            case "actions":
                yield "  ".join(_controls(block["elements"]))
            case "table":
                yield from (" | ".join(_spans(c, names).strip() for c in row) for row in block["rows"])
            case "rich_text":
                yield _spans(block, names).rstrip("\n")
            case "image":
                yield f"(picture: {block['alt_text']})"
            case "header":
                yield block["text"]["text"]
            case "input":
                yield block["label"]["text"]
                yield from _controls([block["element"]])
                yield from [block["hint"]["text"]] if "hint" in block else []


def _read_text(text: Json, names: Mapping[str, str]) -> str:
    return plain_of(text["text"], names) if text["type"] == "mrkdwn" else str(text["text"])


def name_of(element: Json) -> str:
    """The accessible name of a button or of an entry of a menu; empty for other elements."""
    return str(element.get("accessibility_label") or element.get("text", {}).get("text", ""))


def _controls(elements: list[Json]) -> Iterator[str]:
    for element in elements:
        if element["type"] == "button":
            yield f"[{element['text']['text']}]"
        elif element["type"] == "overflow":
            yield from (f"[{option['text']['text']}]" for option in element["options"])
        elif element["type"] in ("radio_buttons", "checkboxes"):
            yield from (f"({option['text']['text']})" for option in element["options"])
        else:
            yield f"[{_filled(element)}]"


def _filled(element: Json) -> str:
    """The text of a closed list, date picker or text input."""
    if element["type"] == "rich_text_input" and "initial_value" in element:
        return _spans(element["initial_value"], {}).rstrip("\n")
    for name, value in element.items():
        if name.startswith("initial_"):
            chosen = value if isinstance(value, list) else [value]
            return ", ".join(one["text"]["text"] if isinstance(one, dict) else str(one) for one in chosen)
    return str(element.get("placeholder", {}).get("text", ""))


def _spans(value: Any, names: Mapping[str, str]) -> str:
    if isinstance(value, list):
        return "".join(_spans(one, names) for one in value)
    if "elements" in value:
        is_line = value["type"] in ("rich_text_section", "rich_text_quote", "rich_text_preformatted")
        return _spans(value["elements"], names) + ("\n" if is_line else "")
    if value["type"] == "user":
        return f"@{names.get(value['user_id'], value['user_id'])}"
    shown = ("text", "url", "fallback", "user_id", "channel_id", "usergroup_id", "range", "name")
    return next(str(value[name]) for name in shown if name in value)
