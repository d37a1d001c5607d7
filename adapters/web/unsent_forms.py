"""Keeps a form in a cookie while its sender signs in again."""

from __future__ import annotations

import json
import zlib
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Mapping

from starlette.requests import Request as HttpRequest
from starlette.responses import Response

from adapters.chat.asgi import RequestRejected
from adapters.web import forms
from adapters.web.site import Site
from bot.domain.text_limits import MAX_VALUE_LENGTH, truncate_refused_text

COOKIE = "plenary-draft"
LIFETIME = 3600
"""Seconds for which browsers keep a form."""
LARGEST = 3800
"""Characters of the cookie. Browsers keep 4,096 bytes, including its name and attributes."""
LONGEST = 64 * 1024
"""Characters that an unpacked form may have."""
SHORTENED = "shortened"
"""The field that marks a form whose text did not fit."""


def keep_form(site: Site, form: Mapping[str, str]) -> Response:
    """Redirects to the sign-in page and keeps the form in a cookie. Shortens its texts if necessary."""
    fields = {name: value for name, value in form.items() if name not in ("token", "once")}
    response = site.redirect("/sign-in")
    texts = [name for name in fields if name.startswith(("text", "field-"))]
    for name in texts:
        if len(fields[name]) > MAX_VALUE_LENGTH:  # otherwise it would be packed again and again
            fields[name] = truncate_refused_text(fields[name])
            fields[SHORTENED] = "yes"
    while len(packed := _pack_form(fields)) > LARGEST:
        longest = max(texts, key=lambda name: len(fields[name]), default="")
        if not fields.get(longest):
            return response  # our own pages never send this much
        fields[longest] = fields[longest][: len(fields[longest]) * 3 // 4]
        fields[SHORTENED] = "yes"
    site.remember(response, COOKIE, packed, LIFETIME)
    return response


def read_kept_form(request: HttpRequest) -> dict[str, str]:
    """The form that this browser has kept; empty if there is none."""
    try:
        unpacking = zlib.decompressobj()
        form = json.loads(unpacking.decompress(urlsafe_b64decode(request.cookies.get(COOKIE, "")), LONGEST))
        if not isinstance(form, dict) or not all(isinstance(value, str) for value in form.values()):
            return {}
        forms.parse_form(form)
    except (ValueError, zlib.error, RequestRejected):
        return {}
    return form


def forget_form(response: Response) -> None:
    response.delete_cookie(COOKIE, path="/")


def _pack_form(form: Mapping[str, str]) -> str:
    return urlsafe_b64encode(zlib.compress(json.dumps(form, ensure_ascii=False).encode(), 9)).decode()
