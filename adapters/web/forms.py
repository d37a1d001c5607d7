"""Reads submitted forms: pressed buttons, filled-in fields and typed commands."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from urllib.parse import parse_qsl

from starlette.requests import Request as HttpRequest

from adapters.chat.asgi import Refused, read_body
from adapters.text.emoji_names import replace_emoji_names
from adapters.web.render import Reader
from bot import views
from bot.requests import Args, Reply, split_command

LARGEST = 512 * 1024
"""Bytes that a form may have. The longest list fits, even if each character is encoded as nine."""
LARGEST_RETURNED = 4 * LARGEST
"""Bytes of a refused form whose texts a member gets back."""
MOST_FIELDS = 1000
_ONCE = re.compile(r"[0-9a-f]{16}")
_TICK = re.compile(r"tick-[0-9]+-(.*)", re.DOTALL)


def is_too_long(request: HttpRequest) -> bool:
    length = request.headers.get("content-length", "")
    return length.isdecimal() and int(length[:16]) > LARGEST


def list_texts(form: Mapping[str, str]) -> list[str]:
    """What somebody has written into a form."""
    names = ("field-", "text", "because")
    return [value for name, value in form.items() if name.startswith(names) and value.strip()]


async def read_fields(request: HttpRequest, most: int = LARGEST) -> dict[str, str]:
    """Returns the fields of a form; refuses everything that our own forms never send."""
    kind = request.headers.get("content-type", "").partition(";")[0].strip().casefold()
    if kind != "application/x-www-form-urlencoded":
        raise Refused(415, "not a form")
    body = await read_body(request.scope, request.receive, most)
    try:
        pairs = parse_qsl(
            body.decode("ascii"), keep_blank_values=True, errors="strict", max_num_fields=MOST_FIELDS
        )
    except ValueError:  # includes UnicodeDecodeError
        raise Refused(400, "not a form") from None
    fields = {name: clean_text(value) for name, value in pairs}
    if len(fields) != len(pairs):
        raise Refused(400, "a field came twice")
    return fields


def clean_text(value: str) -> str:
    """Uses newlines for all line breaks, and removes NUL characters."""
    return value.replace("\r\n", "\n").replace("\r", "\n").replace("\0", "")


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
            raise Refused(400, "unknown form")


def parse_button(value: str) -> tuple[str, Args]:
    try:
        words = json.loads(value)
    except (ValueError, RecursionError):
        words = None
    if not isinstance(words, list) or not words or not all(isinstance(word, str) for word in words):
        raise Refused(400, "unknown button")
    cleaned = [word.replace("\0", "").encode("utf-8", "ignore").decode() for word in words]
    return cleaned[0], Args.from_button(*cleaned[1:])


def _merge_fields(form: Mapping[str, str]) -> dict[str, str]:
    """Merges hidden values, inputs and ticked boxes, in this order.

    Boxes are called tick-NUMBER-FIELD, so that their names are unique. Each adds its value to the field.
    """
    carried = {name.removeprefix("arg-"): value for name, value in form.items() if name.startswith("arg-")}
    filled = {
        name.removeprefix("field-"): replace_emoji_names(value)
        for name, value in form.items()
        if name.startswith("field-")
    }
    for name, value in form.items():
        if tick := _TICK.fullmatch(name):
            filled[tick[1]] = ",".join(filter(None, (filled.get(tick[1]), value)))
    return carried | filled


def request_id(form: Mapping[str, str]) -> str:
    """Identifies a form, so that it only counts once if it is sent twice. Any change gives another id."""
    once = form.get("once", "")
    if not _ONCE.fullmatch(once):
        raise Refused(400, "unknown form")
    content = json.dumps(sorted(form.items()), ensure_ascii=True)
    return f"{once}{hashlib.sha256(content.encode()).hexdigest()[:24]}"


@dataclass(frozen=True, slots=True)
class Fault:
    """Why a form was refused: texts next to inputs, and texts about the whole form."""

    beside: Mapping[str, str]
    above: tuple[views.Element, ...]


def refill_form(form: views.Form, fields: Mapping[str, str]) -> views.Form:
    """Fills a form with the values that were sent. `fields` contains them by the inputs' names."""
    return replace(form, inputs=tuple(_refill_input(field, fields) for field in form.inputs))


def _refill_input(field: views.Input, fields: Mapping[str, str]) -> views.Input:
    match field:
        case views.Ranking():
            return replace(field, places=tuple(_read_places(fields.get(field.name, ""))))
        case views.Several():
            return replace(field, values=tuple(fields.get(field.name, "").split(",")))
        case _:
            return replace(field, value=fields.get(field.name, ""))


def _read_places(order: str) -> Iterator[tuple[str, str]]:
    """The place of each value in “a > c = d ? b”, the text of a submitted ranking."""
    ranked, _, without = order.partition(views.NO_OPINION)
    for place, values in enumerate(ranked.split(">"), 1):
        yield from ((value.strip(), str(place)) for value in values.split("=") if value.strip())
    yield from ((value, views.NO_OPINION) for value in without.split())


def explain_refusal(form: views.Form, reply: Reply, reader: Reader) -> Fault:
    """Shows a refusal next to the input that it names or quotes. Empty inputs get a short text."""
    speech, refused = reader.speech, reply.view
    if isinstance(refused, views.Card) and not reply.refused:  # the form was not sent yet
        return Fault({}, (views.Text((views.Strong(refused.title),), refused.language), *refused.body))
    empty = [field.name for field in form.inputs if not field.optional and _is_empty(field)]
    if empty and reply.about in ("", *empty):
        return Fault(dict.fromkeys(empty, speech.words("This is missing.")), ())
    if not isinstance(refused, views.Card):
        return Fault({}, ())
    cause = views.Text((views.Strong(refused.title),), refused.language)
    texts = [part for part in refused.body if isinstance(part, views.Text)]
    for field in form.inputs:
        value = "" if isinstance(field, views.Ranking | views.Several) else field.value.strip()
        in_title = bool(value and re.search(rf"[“«]\s?{re.escape(value)}\s?[”»]", refused.title))
        is_about = field.name == reply.about and refused.title != speech.words("That did not work")
        quoted = len(value) > 1 and any(value in text.spans for text in texts)
        if in_title or quoted or field.name == reply.about:
            # There is no room for buttons next to an input.
            title = [f"{refused.title.rstrip('.')}."] if in_title or is_about else []
            beside = " ".join([*title, *(_write_words(text.spans, reader) for text in texts)])
            return Fault({field.name: beside}, tuple(p for p in refused.body if isinstance(p, views.Actions)))
    return Fault({}, (cause, *refused.body))


def _write_words(spans: views.Spans, reader: Reader) -> str:
    """The words of a sentence, with times in the reader's zone."""
    return "".join(
        reader.time(span.at) if isinstance(span, views.Moment) else views.plain((span,)) for span in spans
    )


def _is_empty(field: views.Input) -> bool:
    match field:
        case views.Ranking():
            return not field.places
        case views.Several():
            return not any(field.values)
        case views.Choice():
            return field.value not in {value for value, _ in field.options}
        case _:
            return not field.value.strip()
