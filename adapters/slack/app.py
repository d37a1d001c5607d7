"""The Slack application: it connects the gate and the sockets to the listeners and the workspaces."""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime

from aiohttp import ClientSession

from adapters.chat.asgi import ACKNOWLEDGED, Answer, App, Refused
from adapters.chat.changes import Changes
from adapters.chat.http_client import new_session
from adapters.chat.installing import Installer
from adapters.chat.rate_limits import Limits
from adapters.microsoft import Login
from adapters.slack import SlackClient, SlackConnection
from adapters.slack.api import make_client
from adapters.slack.gate import Gate, Payload, Teams
from adapters.slack.handlers import Handlers
from adapters.slack.listeners import Listeners
from adapters.slack.messenger import SlackMessenger
from adapters.slack.payloads import find_connection
from adapters.slack.socket_mode import SocketMode
from adapters.slack.workspace import Workspace
from bot.phrases import Speeches
from bot.service.dispatch import Dispatch

log = logging.getLogger("plenary.slack")


DRAIN_SECONDS = 5.0


class SlackApp:
    """Serves any number of workspaces, from `start` to `close`.

    `asgi` handles POST /slack/events, and `messengers` are the messengers by team. `now` must be the real
    time in UTC, because Slack's signatures are dated. `clock` decides when people's profiles are read again.
    With a `client`, further workspaces can be connected while it runs.
    """

    def __init__(
        self,
        connections: Sequence[SlackConnection],
        dispatch: Dispatch,
        now: Callable[[], datetime],
        speeches: Speeches,
        limits: Limits | None = None,
        clock: Callable[[], datetime] | None = None,
        client: SlackClient | None = None,
        changes: Changes | None = None,
    ) -> None:
        self._speeches = speeches
        self._clock = clock or now
        self._workspaces = {each.team: Workspace(each, speeches, self._clock) for each in connections}
        if len(self._workspaces) < len(connections):
            raise ValueError("two Slack connections name the same workspace")
        self.messengers: Mapping[str, SlackMessenger] = {
            team: workspace.messenger for team, workspace in self._workspaces.items()
        }
        self.installer: Installer | None = None
        self.shared = None
        self.logins: Mapping[str, Login] = {}
        self._gate = Gate(connections, now, self.route)
        self._client = client
        if client:
            self._gate.teams(client.signing_secret)
        self._apps = {
            (each.app_token, each.api_url, each.signing_secret)
            for each in (*connections, client)
            if each and each.app_token
        }
        self.handlers = Handlers(dispatch, changes)
        self._listeners = Listeners(self.handlers, limits or Limits())
        self._session: ClientSession | None = None
        self._sockets: list[SocketMode] = []

    async def start(self) -> None:
        """Opens the session for messages and answers."""
        self._session = new_session()
        for workspace in self._workspaces.values():
            workspace.open(self._session)

    def connect(self, connection: SlackConnection) -> SlackMessenger:
        """Serves another workspace, or a known one with a new token."""
        workspace = Workspace(connection, self._speeches, self._clock)
        workspace.open(self.session)
        self._workspaces[connection.team] = workspace
        self._gate.teams(connection.signing_secret)[connection.team] = connection
        return workspace.messenger

    async def warm(self) -> None:
        """Opens the sockets of Socket Mode, which need not delay the start."""
        for app_token, api_url, signing_secret in self._apps:
            socket = SocketMode(
                app_token, make_client(self.session, api_url), self._gate.teams(signing_secret), self.route
            )
            self._sockets.append(socket)
            socket.start()

    async def close(self) -> None:
        """Closes the sockets, finishes current work and closes the session."""
        for socket in self._sockets:
            await socket.close()
        await self.handlers.close(DRAIN_SECONDS)
        if self._session is not None:
            await self._session.close()

    @property
    def asgi(self) -> App:
        """Answers requests to the platform's route."""
        return self._gate

    @property
    def session(self) -> ClientSession:
        """The session for outgoing calls."""
        if self._session is None:
            raise RuntimeError("the Slack application has not been started")
        return self._session

    async def route(self, teams: Teams, payload: Payload) -> Answer:
        """Passes a verified payload for one of `teams` to the listeners."""
        if ours := find_connection(payload, teams):
            return await self._listeners.answer(self._workspaces[ours.team], payload)
        if payload.get("type") == "event_callback":
            return ACKNOWLEDGED  # Slack still sends events for a while after an app was removed
        raise Refused(403, "workspace not connected")
