"""Error pages: not found, not allowed, too busy, failed, and a form that is too long."""

from __future__ import annotations

import logging
import math
import secrets
from collections.abc import Awaitable, Callable
from typing import Any
from urllib.parse import urlencode

from starlette.exceptions import HTTPException
from starlette.requests import Request as HttpRequest
from starlette.responses import JSONResponse, Response

from adapters.chat.asgi import Disconnected, RequestRejected
from adapters.formats.documents.workshop import NotReady, NotWritten
from adapters.web import forms, session
from adapters.web.site import NotConfirmed, Site
from adapters.web.stored_answers import DONE
from adapters.web.visits import Visit, own_path
from bot.phrases import gettext_noop
from bot.ports import Overloaded

log = logging.getLogger("plenary.web")
_FAILURES = {
    403: gettext_noop("This page has expired, or you do not have access to it. Try reloading it."),
    404: gettext_noop("This page does not exist."),
    408: gettext_noop("The connection was interrupted. No changes were made. Try again."),
    410: gettext_noop("This person’s data has already been erased."),
    413: gettext_noop("Your text is too long."),
    429: gettext_noop("Too many requests. Wait a moment, then try again."),
    500: gettext_noop("Something went wrong. No changes were made."),
    503: gettext_noop("The server is busy. No changes were made. Try again in a moment."),
}
_FAILED_VIEWS = _FAILURES | {
    500: gettext_noop("This page could not be displayed. Try again in a moment."),
    503: gettext_noop("The server is busy. Reload this page in a moment."),
}
"""For pages that people only open. “Nothing changed” could sound as if an earlier step had failed."""
_NOT_UNDERSTOOD = gettext_noop("Your browser sent a request that could not be read. No changes were made.")
_NOT_CONFIRMED = gettext_noop("You are not currently a confirmed member.")
_NOT_READY = gettext_noop("This file is not ready yet. Reload this page in a minute.")
_NOT_WRITTEN = gettext_noop(
    "This file could not be created. Choose another format, or read the content on the website."
)
Handler = Callable[[HttpRequest, Exception], Awaitable[Response]]


def make_handlers(site: Site) -> dict[Any, Handler]:
    async def answer_error(request: HttpRequest, error: Exception) -> Response:
        done = request.query_params.get(DONE)
        match error:
            case RequestRejected(status=403 | 404) if done and request.method == "GET":
                return site.redirect(f"/chat?{urlencode({DONE: done})}")  # the button has removed its page
            case NotConfirmed():
                return await _refuse(site, request, error.status, error.reason, sentence=_NOT_CONFIRMED)
            case RequestRejected():
                return await _refuse(site, request, error.status, error.reason, error.retry_after)
            case HTTPException():
                response = await _refuse(site, request, error.status_code, "no such page")
                response.headers.update(error.headers or {})  # such as the allowed methods
                return response
            case Disconnected():
                return Response(status_code=400)  # the client has already gone
            case Overloaded():
                return await _refuse(site, request, 503, "too busy", 2)
            case NotReady():
                return await _refuse(site, request, 503, "the file is not ready", 60, sentence=_NOT_READY)
            case NotWritten():
                return await _refuse(site, request, 500, "the file was not written", sentence=_NOT_WRITTEN)
            case _:
                return await _refuse(site, request, 500, "page failed", error=error)

    expected = (RequestRejected, HTTPException, Disconnected, Overloaded, NotReady, NotWritten)
    return dict.fromkeys((*expected, Exception), answer_error)


async def _refuse(
    site: Site,
    request: HttpRequest,
    status: int,
    reason: str,
    wait: float = 0,
    *,
    error: Exception | None = None,
    sentence: str = "",
) -> Response:
    reference = secrets.token_hex(4)
    log.log(
        logging.ERROR if error else logging.INFO, "refused with %d: %s", status, reason,
        extra={"reference": reference}, exc_info=error,
    )  # fmt: skip
    if "text/html" in request.headers.get("accept", ""):
        response = await _show_error(site, request, status, reference, sentence)
    else:
        response = JSONResponse({"error": reason, "reference": reference}, status)
    if wait:
        response.headers["retry-after"] = str(math.ceil(wait))
    return response


async def _show_error(
    site: Site, request: HttpRequest, status: int, reference: str, sentence: str
) -> Response:
    try:
        visit = await site.identify(request)
    except Exception:  # noqa: BLE001 - the store itself may have failed, which is already logged
        visit = site.make_stranger(request)
    usual = _FAILED_VIEWS if request.method == "GET" else _FAILURES
    sentence = sentence or usual.get(status, _NOT_UNDERSTOOD)
    words = visit.l10n.words(sentence)
    return await site.page(visit, "error.html", status=status, sentence=words, reference=reference)


async def refuse_too_long(site: Site, request: HttpRequest, visit: Visit) -> Response:
    """Refuses a form that is too long, and shows its texts, which the browser may have dropped."""
    form = await forms.read_fields(request, forms.LARGEST_RETURNED)
    session.refuse_forged(form.get("token", ""), visit.token)
    back = own_path(form.get("back", "")) or "/chat"
    return await site.page(visit, "error_too_long.html", status=413, texts=forms.list_texts(form), back=back)
