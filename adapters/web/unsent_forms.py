"""Keeps a submitted form in a cookie while its author signs in again, so that their text is not lost.

After the sign-in, the home page reads the cookie and offers to send the form. People share browsers, so each
author has their own encrypted cookie, whose name ends with their tag (see `session.py`).
"""

import json
import zlib
from base64 import urlsafe_b64encode
from collections.abc import Mapping
from contextlib import suppress

from cryptography.fernet import Fernet, InvalidToken
from starlette.requests import Request as HttpRequest
from starlette.responses import Response

from adapters.web import session
from adapters.web.site import Site
from adapters.web.visits import Visit
from bot.domain.text_limits import MAX_VALUE_LENGTH, truncate_refused_text
from bot.ports import Transaction

COOKIE_PREFIX = "plenary-draft-"
COOKIE_LIFETIME_SECONDS = 3600
MAX_COOKIE_LENGTH = 3800
"""Browsers keep 4,096 bytes of a cookie, including its name and attributes."""
MAX_TOTAL_LENGTH = 7000
"""The limit for the cookies of all authors together. Proxies such as nginx refuse a header above 8 KB."""
TRUNCATED_FIELD = "shortened"
"""The field that marks a form whose text did not fit."""
LOST_FILES_FIELD = "without-files"
"""The field that marks a form whose files were not stored, because its author was signed out or refused."""


async def is_author_signed_out(site: Site, visit: Visit, form: Mapping[str, str]) -> bool:
    """Whether nobody is signed in, or somebody other than the member for whom the form's page was made."""
    member = visit.member
    if member is None:
        return True
    tag = session.read_author_tag(form)
    if not tag or session.is_csrf_token_valid(form.get("token", ""), visit.token):
        return False
    return tag not in await site.store.read(lambda tx: session.list_author_tags(tx, member.id))


def save_form_and_redirect(site: Site, request: HttpRequest, form: Mapping[str, str]) -> Response:
    """Redirects to the sign-in page, and saves the form in a cookie. Truncates its texts until it fits."""
    response = site.redirect("/sign-in")
    tag = session.read_author_tag(form)
    if not tag:  # nobody could get it back
        return response
    cookie_name = COOKIE_PREFIX + tag
    others_length = sum(len(value) for name, value in _list_cookies(request).items() if name != cookie_name)
    max_length = min(MAX_COOKIE_LENGTH, MAX_TOTAL_LENGTH - others_length)
    # The CSRF token and the nonce belong to the old page.
    fields = {name: value for name, value in form.items() if name not in ("token", "once")}
    text_names = [name for name in fields if name.startswith(("text", "field-"))]
    for name in text_names:
        if len(fields[name]) > MAX_VALUE_LENGTH:  # saves many rounds of the loop below
            fields[name] = truncate_refused_text(fields[name])
            fields[TRUNCATED_FIELD] = "yes"
    while len(packed := _pack_form(site, cookie_name, fields)) > max_length:
        longest_name = max(text_names, key=lambda name: len(fields[name]), default="")
        longest_text = fields.get(longest_name)
        if not longest_text:
            return response  # there is no room even without its texts
        fields[longest_name] = longest_text[: len(longest_text) * 3 // 4]
        fields[TRUNCATED_FIELD] = "yes"
    site.set_cookie(response, cookie_name, packed, COOKIE_LIFETIME_SECONDS)
    return response


def has_saved_form(request: HttpRequest) -> bool:
    """Whether the browser keeps a form for anybody."""
    return bool(_list_cookies(request))


def find_saved_form(
    tx: Transaction, site: Site, request: HttpRequest, member_id: int
) -> tuple[str, dict[str, str]] | None:
    """Returns the name of this member's cookie and the form in it; None if it is missing or invalid."""
    for tag in session.list_author_tags(tx, member_id):
        name = COOKIE_PREFIX + tag
        with suppress(KeyError, InvalidToken):
            compressed = _make_cipher(site, name).decrypt(request.cookies[name].encode())
            return name, json.loads(zlib.decompress(compressed))
    return None


def _list_cookies(request: HttpRequest) -> dict[str, str]:
    return {name: value for name, value in request.cookies.items() if name.startswith(COOKIE_PREFIX)}


def _pack_form(site: Site, cookie_name: str, form: Mapping[str, str]) -> str:
    compressed = zlib.compress(json.dumps(form, ensure_ascii=False).encode(), 9)
    return _make_cipher(site, cookie_name).encrypt(compressed).decode()


def _make_cipher(site: Site, cookie_name: str) -> Fernet:
    """Returns the cipher of one author's cookie. A cookie that is copied to another name cannot be read."""
    return Fernet(urlsafe_b64encode(site.signer.derive_cookie_key(cookie_name)))
