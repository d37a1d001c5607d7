"""The web as one ASGI application."""

from __future__ import annotations

import logging
import math
import secrets
from collections.abc import Awaitable, Callable, Sequence
from typing import Any
from urllib.parse import urlencode

from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.middleware import Middleware
from starlette.middleware.gzip import GZipMiddleware
from starlette.requests import Request as HttpRequest
from starlette.responses import JSONResponse, Response
from starlette.routing import BaseRoute, Route

from adapters.chat.asgi import App, Disconnected, Refused
from adapters.chat.installing import Installing
from adapters.chat.limits import Limits
from adapters.seals import Signer
from adapters.web import (
    briefing,
    calendars,
    chat,
    decisions,
    desk,
    events,
    group_list,
    groups,
    home,
    meetings,
    minutes,
    own_data,
    people,
    record,
    screen,
    starting,
    votes,
)
from adapters.web import installing as installer
from adapters.web import sign_in as signing
from adapters.web.api import serving as api
from adapters.web.events import Hub
from adapters.web.session import DONE, Compressed, Guard
from adapters.web.site import VISITOR, BoardFor, Demo, PatientStore, Site, make_patient
from bot.phrases import Speeches, marked
from bot.ports import Overloaded, Store
from bot.service.dispatch import Dispatch

log = logging.getLogger("plenary.web")


_SAID = {
    403: marked("This page is too old, or not open to you. Load it again."),
    404: marked("This page does not exist."),
    410: marked("This person is forgotten already."),
    413: marked("That was too long."),
    429: marked("Too many requests. Wait a moment, then try again."),
    500: marked("I could not do this. Nothing changed."),
    503: marked("Too busy right now. Nothing changed. Try again in a moment."),
}
_LOOKED_AT = _SAID | {
    500: marked("I could not show this page. Try again in a moment."),
    503: marked("Too busy right now. Load this page again in a moment."),
}
"""For pages that people only open. “Nothing changed” could sound as if an earlier step had failed."""
_NOT_UNDERSTOOD = marked("I did not understand what your browser sent. Nothing changed.")


Handler = Callable[[HttpRequest, Exception], Awaitable[Response]]


def handlers(site: Site) -> dict[Any, Handler]:
    async def answer(request: HttpRequest, error: Exception) -> Response:
        done = request.query_params.get(DONE)
        match error:
            case Refused(status=403 | 404) if done and request.method == "GET":
                return site.redirect(f"/chat?{urlencode({DONE: done})}")  # the button has removed its page
            case Refused():
                return await _answer(site, request, error.status, error.reason, error.wait)
            case HTTPException():
                response = await _answer(site, request, error.status_code, "no such page")
                response.headers.update(error.headers or {})  # such as the allowed methods
                return response
            case Disconnected():
                return Response(status_code=400)  # the client has already gone
            case Overloaded():
                return await _answer(site, request, 503, "too busy", 2)
            case _:
                return await _answer(site, request, 500, "page failed", error=error)

    return dict.fromkeys((Refused, HTTPException, Disconnected, Overloaded, Exception), answer)


async def _answer(
    site: Site,
    request: HttpRequest,
    status: int,
    reason: str,
    wait: float = 0,
    error: Exception | None = None,
) -> Response:
    reference = secrets.token_hex(4)
    log.log(
        logging.ERROR if error else logging.INFO, "refused with %d: %s", status, reason,
        extra={"reference": reference}, exc_info=error,
    )  # fmt: skip
    if "text/html" in request.headers.get("accept", ""):
        response = await _page(site, request, status, reference)
    else:
        response = JSONResponse({"error": reason, "reference": reference}, status)
    if wait:
        response.headers["retry-after"] = str(math.ceil(wait))
    return response


async def _page(site: Site, request: HttpRequest, status: int, reference: str) -> Response:
    try:
        visit = await site.look(request)
    except Exception:  # noqa: BLE001 - the store itself may have failed, which is already logged
        visit = site.stranger(request)
    said = visit.speech.words(_SAID.get(status, _NOT_UNDERSTOOD))
    if request.method == "GET":
        said = visit.speech.words(_LOOKED_AT.get(status, _NOT_UNDERSTOOD))
    return await site.page(visit, "refused.html", status=status, said=said, reference=reference)


PAGES: tuple[Callable[[Site], Sequence[BaseRoute]], ...] = (
    api.routes, chat.routes, decisions.routes, desk.routes, group_list.routes, groups.routes,
    home.routes, installer.privacy_routes, meetings.routes, calendars.routes,
    minutes.routes, own_data.routes, people.routes, record.routes, signing.letters_routes,
    signing.routes, signing.welcome_routes, starting.routes, votes.routes,
    briefing.routes, screen.routes,
)  # fmt: skip
FOR_EVER = "public, max-age=31536000, immutable"


class WebApp:
    """The web application.

    `url` is the address that members use; if it starts with https, cookies only work there. `board_for` says
    who can see the board, and `mails` whether we can send links to sign in.
    """

    def __init__(
        self,
        store: Store,
        dispatch: Dispatch,
        speeches: Speeches,
        url: str,
        board_for: BoardFor,
        demo: Demo | None = None,
        limits: Limits | None = None,
        *,
        mails: bool = False,
        installing: Installing | None = None,
        signer: Signer | None = None,
    ) -> None:
        self._hub = Hub()
        site = Site(
            store=PatientStore(store),
            dispatch=make_patient(dispatch),
            speeches=speeches,
            url=url,
            board=board_for,
            demo=demo,
            limits=limits or Limits(VISITOR),
            mails=mails,
            signer=signer or Signer.temporary(),
        )
        pages = (route for routes_of in PAGES for route in routes_of(site))
        own = (
            *events.routes(site, self._hub),
            _static(site),
            *(installer.routes(site, installing) if installing else ()),
        )
        routes = [*(demo.routes(site) if demo else ()), *pages, *own]
        self.asgi: App = Guard(Compressed(Starlette(routes=routes, exception_handlers=handlers(site))))

    def changed(self) -> None:
        self._hub.changed()

    def close(self) -> None:
        """Closes the connections to open pages, so that the server can stop."""
        self._hub.close()


def _static(site: Site) -> Route:
    async def static(request: HttpRequest) -> Response:
        asset = site.assets.get(request.path_params["name"])
        if asset is None:
            raise Refused(404, "there is no such page")
        headers = {"content-type": asset.type, "cache-control": FOR_EVER}
        return Response(asset.content, 200, headers)

    # Unlike pages, these files are also compressed with a query in the address. They repeat no input.
    return Route("/static/{name}", static, middleware=[Middleware(GZipMiddleware)])
