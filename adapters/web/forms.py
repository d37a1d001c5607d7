"""Reads submitted forms: pressed buttons, filled-in fields and typed commands."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping

from starlette.requests import Request as HttpRequest

from adapters.chat.asgi import RequestRejected, decode_form, read_body
from adapters.chat.form_values import read_submitted_values
from adapters.text.emoji_names import replace_emoji_names
from bot.domain.spelling import hash_text
from bot.domain.text_limits import truncate_refused_text
from bot.requests import Args, split_command

LARGEST = 512 * 1024
"""Bytes that a form may have. The longest list fits, even if each character is encoded as nine."""
LARGEST_RETURNED = 4 * LARGEST
"""Bytes of a refused form whose texts a member gets back."""
MOST_FIELDS = 1000
_ONCE = re.compile(r"[0-9a-f]{16}")
_OF_PAGE = ("token", "once", "at", "back")
_WRITTEN = ("field-", "text", "because")
_TICK = re.compile(r"(tick|except)-[0-9]+-(.*)", re.DOTALL)


def is_too_long(request: HttpRequest) -> bool:
    length = request.headers.get("content-length", "")
    return length.isdecimal() and int(length[:16]) > LARGEST


def list_texts(form: Mapping[str, str]) -> list[str]:
    """What somebody has written into a form. Long texts are cut."""
    return [
        truncate_refused_text(value)
        for name, value in form.items()
        if name.startswith(_WRITTEN) and value.strip()
    ]


async def read_fields(request: HttpRequest, most: int = LARGEST) -> dict[str, str]:
    """Returns the fields of a form; refuses everything that our own forms never send."""
    kind = request.headers.get("content-type", "").partition(";")[0].strip().casefold()
    if kind != "application/x-www-form-urlencoded":
        raise RequestRejected(415, "not a form")
    body = await read_body(request.scope, request.receive, most)
    pairs = decode_form(body, MOST_FIELDS)
    fields = {name: clean_text(value) for name, value in pairs}
    if len(fields) != len(pairs):
        raise RequestRejected(400, "a field came twice")
    return fields


def clean_text(value: str) -> str:
    """Uses newlines for all line breaks, and removes NUL characters."""
    return value.replace("\r\n", "\n").replace("\r", "\n").replace("\0", "")


def drop_unused_inputs(form: Mapping[str, str]) -> Mapping[str, str]:
    """Turns a press on one of a form's other buttons into a plain press, without the form's inputs."""
    if "other" not in form:
        return form
    return {"press": form["other"], **{name: form[name] for name in _OF_PAGE if name in form}}


def parse_form(form: Mapping[str, str]) -> tuple[str, Args]:
    """Returns the command and its arguments; refuses forms without button, fields or typed text."""
    match [name for name in ("press", "form", "text") if name in form]:
        case ["press"]:
            command, args = parse_button(form["press"])
            reason = form.get("because", "").strip()
            return command, Args.from_button(*args.tokens, "because", reason) if reason else args
        case ["form"]:
            return form["form"], Args.from_form(_merge_fields(form))
        case ["text"]:
            return split_command(replace_emoji_names(form["text"]))
        case _:
            raise RequestRejected(400, "unknown form")


def parse_button(value: str) -> tuple[str, Args]:
    try:
        words = json.loads(value)
    except (ValueError, RecursionError):
        words = None
    if not isinstance(words, list) or not words or not all(isinstance(word, str) for word in words):
        raise RequestRejected(400, "unknown button")
    cleaned = [word.replace("\0", "").encode("utf-8", "ignore").decode() for word in words]
    return cleaned[0], Args.from_button(*cleaned[1:])


def _merge_fields(form: Mapping[str, str]) -> dict[str, str]:
    """Merges hidden values, inputs and ticked boxes, in this order.

    Boxes are called tick-NUMBER-FIELD, so that their names are unique. Each adds its value to the field.
    A box called except-NUMBER-FIELD takes its value out of the field instead.
    """
    carried = {name.removeprefix("arg-"): value for name, value in form.items() if name.startswith("arg-")}
    filled = {
        name.removeprefix("field-"): replace_emoji_names(value)
        for name, value in form.items()
        if name.startswith("field-")
    }
    for name, value in form.items():
        if tick := _TICK.fullmatch(name):
            others = [other for other in filled.get(tick[2], "").split(",") if other != value]
            filled[tick[2]] = ",".join(filter(None, (*others, value if tick[1] == "tick" else "")))
    return read_submitted_values(carried | filled)


def request_id(form: Mapping[str, str]) -> str:
    """Identifies a form, so that it only counts once if it is sent twice. Any change gives another id."""
    once = form.get("once", "")
    if not _ONCE.fullmatch(once):
        raise RequestRejected(400, "unknown form")
    content = json.dumps(sorted(form.items()), ensure_ascii=True)
    return f"{once}{hash_text(content)[:24]}"
