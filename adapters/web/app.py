"""Assembles the pages, the API and the static files into one ASGI application."""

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
from adapters.web.live_updates import PageHub
from adapters.web.middleware import CompressionMiddleware, SecurityMiddleware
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
    group_documents,
    group_list,
    group_people,
    home,
    link_request,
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
from adapters.web.pages.error import make_exception_handlers
from adapters.web.retrying import RetryingPageStore, retry_requests
from adapters.web.site import PAGE_RATE_LIMIT, BoardVisibility, Demo, NoSuchPage, Site
from adapters.web.slow_lane import SlowLane
from bot.phrases import Localizers
from bot.ports import Store
from bot.ports.viewed_store import ViewedStore
from bot.ports.viewers import COMMON
from bot.service.dispatch import Dispatch
from bot.service.messages.button_check import FindRefusedButtons

PAGE_MODULES = (
    home, submissions, answer, board, briefing, calendars, decisions, desk, draft, group, group_list,
    language, meeting, messages, minutes, new_vote, organisation, own_data, participation, people, privacy,
    poll, profile, record, report, screen, sign_in, update, vote, welcome, fewer_mails, chair_desk,
    agenda_editor, group_about, group_people, add_file, spreadsheets, link_request, group_documents,
)  # fmt: skip
"""The modules that have a function `routes(site)`. The first route that matches a request gets it."""
CACHE_FOR_EVER = "public, max-age=31536000, immutable"


class WebApp:
    """The web application. The server runs its attribute `asgi`.

    - `dispatch` passes a request to the command handler, and returns the reply.
    - `url` is the base URL that members use. If it starts with https, cookies only work over https.
    - `board_visibility` says who can see the board, the overview of decisions, groups and the next meeting.
    - `demo` adds the pages and the top bar of a demonstration.
    - `can_send_email` and `has_chat` say whether sign-in links can be sent by email and in a chat.
    - `installs` adds the pages that install Plenary in a Slack workspace.
    - `signer` signs the voting record, and the links in emails.
    - `find_refused` returns the buttons that a member would be refused, so that pages can leave them out.
    - `storage` has the contents of members' files. Without `stores_files`, pages offer no uploads, but
      earlier files can still be downloaded.
    """

    def __init__(
        self,
        store: Store,
        dispatch: Dispatch,
        localizers: Localizers,
        url: str,
        board_visibility: BoardVisibility,
        demo: Demo | None = None,
        limits: RateLimits | None = None,
        *,
        can_send_email: bool = False,
        has_chat: bool = False,
        installs: InstallationManager | None = None,
        signer: Signer | None = None,
        find_refused: FindRefusedButtons,
        storage: DatabaseFiles | None = None,
        stores_files: bool = False,
    ) -> None:
        self._hub = PageHub()
        retrying_store = RetryingPageStore(store)
        site = Site(
            store=retrying_store,
            # The queue in which expensive pages are built one at a time.
            slow_lane=SlowLane(RetryingPageStore(ViewedStore(store, COMMON))),
            dispatch=retry_requests(dispatch),
            localizers=localizers,
            url=url,
            board_visibility=board_visibility,
            demo=demo,
            limits=limits or RateLimits(PAGE_RATE_LIMIT),
            can_send_email=can_send_email,
            has_chat=has_chat,
            signer=signer or Signer.temporary(),
            find_refused=find_refused,
            file_storage=storage or DatabaseFiles(store, quota=0),
            stores_files=stores_files,
        )
        api = Api(site)
        routes = [
            *(demo.routes(site) if demo else ()),
            mount_api(api),
            *(route for page in PAGE_MODULES for route in page.routes(site)),
            *files.routes(site, api),
            *live_updates.routes(site, self._hub),
            _build_assets_route(site),
            *(slack_install.routes(site, installs) if installs else ()),
        ]
        self.asgi: AsgiApp = SecurityMiddleware(
            CompressionMiddleware(Starlette(routes=routes, exception_handlers=make_exception_handlers(site)))
        )

    def notify_change(self) -> None:
        """Signals that data has changed, so that open pages get a live update."""
        self._hub.notify_change()

    def close(self) -> None:
        """Closes the connections to open pages, so that the server can stop."""
        self._hub.close()


def _build_assets_route(site: Site) -> Route:
    async def static(request: HttpRequest) -> Response:
        asset = site.assets.get(request.path_params["name"])
        if asset is None:
            raise NoSuchPage
        headers = {"content-type": asset.type, "cache-control": CACHE_FOR_EVER}
        return Response(asset.content, 200, headers)

    # Pages whose URL has a query are not compressed, because of the BREACH attack. These files are, because
    # they repeat no input.
    return Route("/static/{name}", static, middleware=[Middleware(GZipMiddleware)])
