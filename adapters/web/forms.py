"""Parses a submitted HTML form into a command and its arguments.

A form has exactly one of these fields:

- `press`: a pressed button, as a JSON list of its command and arguments. `because` may add a reason.
- `form`: the command of a form with inputs. Inputs are called `field-NAME`, hidden values `arg-NAME`.
- `text`: a typed command.

Forms also carry the hidden fields of their page: `token` (against forgery), `once` (a nonce), `at` (the page
that can show the form again) and `back` (the page to return to).
"""

import json
import re
from collections.abc import Mapping

from starlette.requests import Request as HttpRequest

from adapters.chat.asgi import RequestRejected, decode_form, read_body
from adapters.chat.form_values import read_submitted_values
from adapters.text.emoji_names import replace_emoji_names
from bot.args import Args, split_command
from bot.domain.spelling import hash_text
from bot.domain.text_limits import truncate_refused_text

MAX_FORM_BYTES = 512 * 1024
"""The longest list that a member may enter fits, even if each character is URL-encoded as nine bytes."""
MAX_OVERSIZED_FORM_BYTES = 4 * MAX_FORM_BYTES
"""A form that is too large is still read up to this size, to give the member their texts back."""
MAX_FORM_FIELDS = 1000
_NONCE = re.compile(r"[0-9a-f]{16}")
_PAGE_FIELDS = ("token", "once", "at", "back")
_TEXT_FIELD_PREFIXES = ("field-", "text", "because")
_CHECKBOX_NAME = re.compile(r"(tick|except)-[0-9]+-(.*)", re.DOTALL)
"""Matches "tick-3-groups", and captures the kind of checkbox and its field; see `_merge_fields`."""


def is_form_too_large(request: HttpRequest) -> bool:
    length = request.headers.get("content-length", "")
    return length.isdecimal() and int(length[:16]) > MAX_FORM_BYTES


def list_texts(form: Mapping[str, str]) -> list[str]:
    """Returns the texts that the sender has written into a form. Long ones are truncated."""
    return [
        truncate_refused_text(value)
        for name, value in form.items()
        if name.startswith(_TEXT_FIELD_PREFIXES) and value.strip()
    ]


async def read_fields(request: HttpRequest, max_bytes: int = MAX_FORM_BYTES) -> dict[str, str]:
    """Returns the fields of a form, and refuses everything that our own forms never send."""
    media_type = request.headers.get("content-type", "").partition(";")[0].strip().casefold()
    if media_type != "application/x-www-form-urlencoded":
        raise RequestRejected(415, "not a form")
    body = await read_body(request.scope, request.receive, max_bytes)
    pairs = decode_form(body, MAX_FORM_FIELDS)
    fields = {name: clean_text(value) for name, value in pairs}
    if len(fields) != len(pairs):
        raise RequestRejected(400, "a field came twice")
    return fields


def clean_text(value: str) -> str:
    """Uses newlines for all line breaks, and removes NUL characters."""
    return value.replace("\r\n", "\n").replace("\r", "\n").replace("\0", "")


def drop_unused_inputs(form: Mapping[str, str]) -> Mapping[str, str]:
    """Turns a press on a form's secondary button into a plain press, without the form's inputs.

    Secondary buttons have the name `other`. Any other form is returned unchanged.
    """
    if "other" not in form:
        return form
    return {"press": form["other"], **{name: form[name] for name in _PAGE_FIELDS if name in form}}


def parse_form(form: Mapping[str, str]) -> tuple[str, Args]:
    """Returns the command and its arguments. Requires exactly one of `press`, `form` and `text`."""
    match [name for name in ("press", "form", "text") if name in form]:
        case ["press"]:
            command, args = parse_button(form["press"])
            reason = form.get("because", "").strip()
            if reason:
                return command, Args.from_button(*args.tokens, "because", reason)
            return command, args
        case ["form"]:
            return form["form"], Args.from_form(_merge_fields(form))
        case ["text"]:
            return split_command(replace_emoji_names(form["text"]))
        case _:
            raise RequestRejected(400, "unknown form")


def parse_button(value: str) -> tuple[str, Args]:
    """Returns the command and arguments in a button's value, such as `["join", "training"]`."""
    try:
        tokens = json.loads(value)
    except ValueError, RecursionError:
        tokens = None
    if not isinstance(tokens, list) or not tokens or not all(isinstance(token, str) for token in tokens):
        raise RequestRejected(400, "unknown button")
    # JSON escapes can contain NUL characters and lone surrogates. Both are removed.
    command, *arguments = (token.replace("\0", "").encode("utf-8", "ignore").decode() for token in tokens)
    return command, Args.from_button(*arguments)


def _merge_fields(form: Mapping[str, str]) -> dict[str, str]:
    """Merges hidden values, inputs and ticked checkboxes, in this order.

    Checkboxes are called `tick-NUMBER-FIELD`, so that their names are unique. Each adds its value to the
    comma-separated list in FIELD. One called `except-NUMBER-FIELD` removes its value instead.
    """
    hidden_values = {
        name.removeprefix("arg-"): value for name, value in form.items() if name.startswith("arg-")
    }
    inputs = {
        name.removeprefix("field-"): replace_emoji_names(value)
        for name, value in form.items()
        if name.startswith("field-")
    }
    for name, value in form.items():
        if checkbox := _CHECKBOX_NAME.fullmatch(name):
            kind, field_name = checkbox.groups()
            values = [other for other in inputs.get(field_name, "").split(",") if other != value]
            if kind == "tick":
                values.append(value)
            inputs[field_name] = ",".join(filter(None, values))
    # This joins the values of an input's date and time pickers into one. It also drops a stored value that
    # only the browser has changed.
    return read_submitted_values(hidden_values | inputs)


def build_idempotency_key(form: Mapping[str, str]) -> str:
    """Returns a key with which a form that is sent twice counts only once.

    The key consists of the page's nonce and a hash of all fields, so any change gives another key.
    """
    nonce = form.get("once", "")
    if not _NONCE.fullmatch(nonce):
        raise RequestRejected(400, "unknown form")
    content = json.dumps(sorted(form.items()), ensure_ascii=True)
    return f"{nonce}{hash_text(content)[:24]}"
