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
from adapters.chat.rate_limits import Limits
from adapters.encryption.signer import Signer
from adapters.web import calendars, live_updates
from adapters.web.api import routes as api_routes
from adapters.web.live_updates import Hub
from adapters.web.pages import (
    answer,
    briefing,
    decisions,
    desk,
    group_list,
    home,
    meeting,
    minutes,
    new_vote,
    own_data,
    people,
    record,
    screen,
    sign_in,
    slack_install,
    vote,
)
from adapters.web.retrying import RetryingStore, retry_requests
from adapters.web.session import DONE, Compressed, Guard
from adapters.web.site import VISITOR, BoardFor, Demo, NoSuchPage, Site
from bot.phrases import Speeches, marked
from bot.ports import Overloaded, Store
from bot.service.dispatch import Dispatch

log = logging.getLogger("plenary.web")


_FAILURES = {
    403: marked("This page is too old, or not open to you. Load it again."),
    404: marked("This page does not exist."),
    410: marked("This person is forgotten already."),
    413: marked("That was too long."),
    429: marked("Too many requests. Wait a moment, then try again."),
    500: marked("I could not do this. Nothing changed."),
    503: marked("Too busy right now. Nothing changed. Try again in a moment."),
}
_FAILED_LOOKS = _FAILURES | {
    500: marked("I could not show this page. Try again in a moment."),
    503: marked("Too busy right now. Load this page again in a moment."),
}
"""For pages that people only open. “Nothing changed” could sound as if an earlier step had failed."""
_NOT_UNDERSTOOD = marked("I did not understand what your browser sent. Nothing changed.")


Handler = Callable[[HttpRequest, Exception], Awaitable[Response]]


def make_handlers(site: Site) -> dict[Any, Handler]:
    async def answer_error(request: HttpRequest, error: Exception) -> Response:
        done = request.query_params.get(DONE)
        match error:
            case Refused(status=403 | 404) if done and request.method == "GET":
                return site.redirect(f"/chat?{urlencode({DONE: done})}")  # the button has removed its page
            case Refused():
                return await _refuse(site, request, error.status, error.reason, error.wait)
            case HTTPException():
                response = await _refuse(site, request, error.status_code, "no such page")
                response.headers.update(error.headers or {})  # such as the allowed methods
                return response
            case Disconnected():
                return Response(status_code=400)  # the client has already gone
            case Overloaded():
                return await _refuse(site, request, 503, "too busy", 2)
            case _:
                return await _refuse(site, request, 500, "page failed", error=error)

    return dict.fromkeys((Refused, HTTPException, Disconnected, Overloaded, Exception), answer_error)


async def _refuse(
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
        response = await _show_error(site, request, status, reference)
    else:
        response = JSONResponse({"error": reason, "reference": reference}, status)
    if wait:
        response.headers["retry-after"] = str(math.ceil(wait))
    return response


async def _show_error(site: Site, request: HttpRequest, status: int, reference: str) -> Response:
    try:
        visit = await site.look(request)
    except Exception:  # noqa: BLE001 - the store itself may have failed, which is already logged
        visit = site.stranger(request)
    sentence = visit.speech.words(_FAILURES.get(status, _NOT_UNDERSTOOD))
    if request.method == "GET":
        sentence = visit.speech.words(_FAILED_LOOKS.get(status, _NOT_UNDERSTOOD))
    return await site.page(visit, "error.html", status=status, said=sentence, reference=reference)


PAGES: tuple[Callable[[Site], Sequence[BaseRoute]], ...] = (
    api_routes.routes, answer.routes, decisions.routes, desk.routes, group_list.routes,
    home.routes, slack_install.privacy_routes, meeting.routes, calendars.routes,
    minutes.routes, own_data.routes, people.routes, record.routes, sign_in.letters_routes,
    sign_in.routes, sign_in.welcome_routes, new_vote.routes, vote.routes,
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
        installs: Installing | None = None,
        signer: Signer | None = None,
    ) -> None:
        self._hub = Hub()
        site = Site(
            store=RetryingStore(store),
            dispatch=retry_requests(dispatch),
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
            *live_updates.routes(site, self._hub),
            _route_assets(site),
            *(slack_install.routes(site, installs) if installs else ()),
        )
        routes = [*(demo.routes(site) if demo else ()), *pages, *own]
        self.asgi: App = Guard(Compressed(Starlette(routes=routes, exception_handlers=make_handlers(site))))

    def changed(self) -> None:
        self._hub.changed()

    def close(self) -> None:
        """Closes the connections to open pages, so that the server can stop."""
        self._hub.close()


def _route_assets(site: Site) -> Route:
    async def static(request: HttpRequest) -> Response:
        asset = site.assets.get(request.path_params["name"])
        if asset is None:
            raise NoSuchPage
        headers = {"content-type": asset.type, "cache-control": FOR_EVER}
        return Response(asset.content, 200, headers)

    # Unlike pages, these files are also compressed with a query in the address. They repeat no input.
    return Route("/static/{name}", static, middleware=[Middleware(GZipMiddleware)])
