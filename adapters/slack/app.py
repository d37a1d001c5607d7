"""The Slack application: it connects the gate and the sockets to the listeners and the workspaces."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime

from aiohttp import ClientSession

from adapters.chat.asgi import EMPTY_OK_RESPONSE, HttpResponse, RequestRejected
from adapters.chat.changes import PlatformChanges
from adapters.chat.installing import Installer
from adapters.chat.rate_limits import RateLimits
from adapters.chat.render_check import check_rendering
from adapters.microsoft import MicrosoftLogin
from adapters.slack import SlackClient, SlackConnection
from adapters.slack.api import make_client
from adapters.slack.gate import OTHER_WORKSPACE, Gate, Payload, SlackConnections
from adapters.slack.handlers import Handlers
from adapters.slack.listeners import Listeners
from adapters.slack.messenger import SlackMessenger
from adapters.slack.payloads import find_connection
from adapters.slack.socket_mode import SocketMode
from adapters.slack.workspace import Workspace
from bot.phrases import Localizers
from bot.requests import Request
from bot.service.dispatch import Dispatch
from bot.views import View

DRAIN_SECONDS = 5.0


class SlackApp:
    """Serves POST /slack/events with `asgi`, and sends to the workspaces with `messengers`.

    `now` must be the real time in UTC, because Slack's signatures are dated. `clock` decides when people's
    profiles are read again. `session` must stay open until `close`. With a `client`, further workspaces can
    be connected while it runs.
    """

    def __init__(
        self,
        connections: Sequence[SlackConnection],
        dispatch: Dispatch,
        now: Callable[[], datetime],
        localizers: Localizers,
        session: ClientSession,
        limits: RateLimits,
        clock: Callable[[], datetime] | None = None,
        changes: PlatformChanges | None = None,
        client: SlackClient | None = None,
    ) -> None:
        if len({connection.team for connection in connections}) < len(connections):
            raise ValueError("two Slack connections name the same workspace")
        self.session = session
        self._localizers = localizers
        self._clock = clock or now
        self._changes = changes
        self.handlers = Handlers(check_rendering(dispatch, self._render_view, localizers), changes)
        self._listeners = Listeners(self.handlers, limits)
        self.asgi = Gate((), now, self.route)
        if client:  # its signature is valid before anybody has installed it
            self.asgi.get_connections(client.signing_secret)
        self._workspaces: dict[str, Workspace] = {}
        self.messengers = {connection.team: self.connect(connection) for connection in connections}
        self.installer: Installer | None = None
        self.shared_messenger = None
        self.logins: Mapping[str, MicrosoftLogin] = {}
        self._socket_apps = {
            (app.app_token, app.api_url, app.signing_secret)
            for app in (*connections, client)
            if app and app.app_token
        }
        self._sockets: list[SocketMode] = []

    def _render_view(self, view: View, request: Request) -> None:
        self._workspaces[request.conversation.tenant].replies.prerender(view, request)

    def connect(self, connection: SlackConnection) -> SlackMessenger:
        """Serves another workspace, or a known one with a new token."""
        workspace = Workspace(connection, self.session, self._localizers, self._clock, self._changes)
        self._workspaces[connection.team] = workspace
        self.asgi.get_connections(connection.signing_secret)[connection.team] = connection
        return workspace.messenger

    async def warm_up(self) -> None:
        """Opens the sockets of Socket Mode, which need not delay the start."""
        for app_token, api_url, signing_secret in self._socket_apps:
            client = make_client(self.session, api_url)
            self._sockets.append(
                SocketMode(app_token, client, self.asgi.get_connections(signing_secret), self.route)
            )

    async def close(self) -> None:
        """Closes the sockets and finishes current work."""
        for socket in self._sockets:
            await socket.close()
        await self.handlers.close(DRAIN_SECONDS)

    async def route(self, teams: SlackConnections, payload: Payload) -> HttpResponse:
        """Passes a verified payload for one of `teams` to the listeners."""
        if ours := find_connection(payload, teams):
            return await self._listeners.answer(self._workspaces[ours.team], payload)
        if payload.get("type") == "event_callback":
            return EMPTY_OK_RESPONSE  # Slack still sends events for a while after an app was removed
        raise RequestRejected(403, OTHER_WORKSPACE)
