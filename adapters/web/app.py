"""The web as one ASGI application."""

from __future__ import annotations

from starlette.applications import Starlette
from starlette.middleware import Middleware
from starlette.middleware.gzip import GZipMiddleware
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.asgi import AsgiApp
from adapters.chat.installing import InstallationManager
from adapters.chat.rate_limits import RateLimits
from adapters.encryption.signer import Signer
from adapters.uploads.storage import DatabaseFiles
from adapters.web import calendars, language, live_updates, submissions
from adapters.web.api.routes import Api, mount_api
from adapters.web.live_updates import Hub
from adapters.web.middleware import Compressed, Guard
from adapters.web.pages import (
    add_file,
    agenda_editor,
    answer,
    board,
    briefing,
    chair_desk,
    decisions,
    desk,
    draft,
    fewer_mails,
    files,
    group,
    group_about,
    group_list,
    group_people,
    home,
    meeting,
    messages,
    minutes,
    new_vote,
    organisation,
    own_data,
    participation,
    people,
    poll,
    privacy,
    profile,
    record,
    report,
    screen,
    sign_in,
    slack_install,
    spreadsheets,
    update,
    vote,
    welcome,
)
from adapters.web.pages.error import make_handlers
from adapters.web.retrying import RetryingPageStore, retry_requests
from adapters.web.site import VISITOR, BoardFor, Demo, NoSuchPage, Site
from adapters.web.slow_lane import SlowLane
from bot.phrases import Localizers
from bot.ports import Store
from bot.service.dispatch import Dispatch
from bot.service.messages.button_check import FindRefusedButtons

PAGES = (
    home, submissions, answer, board, briefing, calendars, decisions, desk, draft, group, group_list,
    language, meeting, messages, minutes, new_vote, organisation, own_data, participation, people, privacy,
    poll, profile, record, report, screen, sign_in, update, vote, welcome, fewer_mails, chair_desk,
    agenda_editor, group_about, group_people, add_file, spreadsheets,
)  # fmt: skip
"""The modules with `routes(site)`. The first route that matches a request gets it."""
FOR_EVER = "public, max-age=31536000, immutable"


class WebApp:
    """The web application.

    `url` is the address that members use; if it starts with https, cookies only work there. `board_for` says
    who can see the board, and `mails` whether we can send links to sign in.
    Without `stores_files`, pages offer no uploads, but earlier files can still be downloaded.
    """

    def __init__(
        self,
        store: Store,
        dispatch: Dispatch,
        localizers: Localizers,
        url: str,
        board_for: BoardFor,
        demo: Demo | None = None,
        limits: RateLimits | None = None,
        *,
        mails: bool = False,
        installs: InstallationManager | None = None,
        signer: Signer | None = None,
        find_refused: FindRefusedButtons,
        storage: DatabaseFiles | None = None,
        stores_files: bool = False,
    ) -> None:
        self._hub = Hub()
        retrying_store = RetryingPageStore(store)
        site = Site(
            store=retrying_store,
            lane=SlowLane(retrying_store),
            dispatch=retry_requests(dispatch),
            localizers=localizers,
            url=url,
            board=board_for,
            demo=demo,
            limits=limits or RateLimits(VISITOR),
            mails=mails,
            signer=signer or Signer.temporary(),
            find_refused=find_refused,
            files=storage or DatabaseFiles(store, quota=0),
            stores_files=stores_files,
        )
        api = Api(site)
        routes = [
            *(demo.routes(site) if demo else ()),
            mount_api(api),
            *(route for page in PAGES for route in page.routes(site)),
            *files.routes(site, api),
            *live_updates.routes(site, self._hub),
            _route_assets(site),
            *(slack_install.routes(site, installs) if installs else ()),
        ]
        self.asgi: AsgiApp = Guard(
            Compressed(Starlette(routes=routes, exception_handlers=make_handlers(site)))
        )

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
