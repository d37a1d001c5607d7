"""The stand-in as tests use it: prepare workspaces, act as their people, and see what they have seen."""

import time
from collections.abc import Iterable
from typing import Any, Self

from tests.rigs.waiting import PATIENCE
from tests.standins.downloads import Downloads

from . import files, reading
from .api import METHODS, Api
from .budgets import Fault, Tier
from .client import Client, OverHttp, Transport
from .delivery import Delivery
from .oauth import Installations
from .server import Server
from .shapes import Json
from .sockets import Sockets
from .world import USUAL_SCOPES, Call, Channel, Clock, Message, Shown, Token, User, View, Workspace, World

FAILING = {*METHODS, "response_url"}


class FakeSlack:
    """Slack for one app and any number of workspaces, on a loopback port within the `with` block.

    `clock` returns seconds since 1970 and is used for dates, signatures, expiry and rate limits.
    `violations` lists everything that Slack or readers would complain about.
    Tests of the product check that it is empty.
    """

    def __init__(self, *, clock: Clock = time.time) -> None:
        self.world = World(clock)
        self.app = self.world.app
        self._installations = Installations(self.world)
        self._sockets = Sockets(self.app.id)
        self.downloads = Downloads()
        self._server = Server(
            Api(self.world, self._installations), self._sockets, files.FileServer(self.world, self.downloads)
        )

    def __enter__(self) -> Self:
        self._server.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.stop()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self._server.port}/"

    @property
    def api_url(self) -> str:
        """The value for `SLACK_API_URL`."""
        return self.url + "api/"

    @property
    def signing_secret(self) -> str:
        return self.app.signing_secret

    # Preparation

    def add_workspace(
        self,
        team_id: str,
        bot_token: str | None,
        scopes: Iterable[str] = USUAL_SCOPES,
        app_token: str | None = None,
        *,
        enterprise: str = "",
    ) -> Workspace:
        """Adds a workspace. Without a bot token, the app is not installed there yet."""
        name, bot, bot_id = team_id.lower(), self.world.new_id("U0BOT"), self.world.new_id("B0BOT")
        workspace = Workspace(team_id, name, bot, bot_id, enterprise)
        self.world.workspaces[team_id] = workspace
        if bot_token is not None:
            self.world.tokens[bot_token] = Token(bot_token, team_id, frozenset(scopes))
        if app_token is not None:
            self.app.app_tokens.add(app_token)
        return workspace

    def add_user(
        self,
        team: str,
        user_id: str,
        name: str,
        email: str | None = None,
        tz: str = "Europe/Rome",
        locale: str = "fr-FR",
        home_team: str | None = None,
    ) -> User:
        """Adds a person to this workspace. With another `home_team` they come from Slack Connect."""
        user = User(user_id, name, email, tz, locale, home_team or team)
        self.world.workspaces[team].users[user_id] = user
        return user

    def add_direct_message(self, team: str, channel_id: str, first: str, second: str) -> None:
        """Adds a conversation of two people. Its id and name look like those of a chat with the bot."""
        direct = Channel(channel_id, "directmessage", {first, second}, "im")
        self.world.workspaces[team].channels[channel_id] = direct

    def add_group_chat(self, team: str, channel_id: str, members: Iterable[str]) -> None:
        """Adds a direct message of several people and the bot. Reading it needs the `mpim` scopes."""
        self.add_channel(team, channel_id, "mpdm-group-1", members).kind = "mpim"

    def add_channel(
        self,
        team: str,
        channel_id: str,
        name: str,
        members: Iterable[str],
        *,
        bot: bool = True,
        private: bool = False,
    ) -> Channel:
        """Adds a channel. The bot is a member unless `bot` is false."""
        workspace = self.world.workspaces[team]
        everybody = {*members, workspace.bot_user} if bot else {*members}
        channel = Channel(channel_id, name, everybody, "private" if private else "public")
        workspace.channels[channel_id] = channel
        return channel

    def upload(self, team: str, user: str, name: str | None, content: bytes) -> Json:
        """Uploads a file; returns its file object, for the `files` of a message."""
        with self.world.lock:
            return files.upload(self.world, self.url, team, user, name, content)

    def approve(self, authorize_url: str, team: str, user: str) -> str:
        """Agrees to the installation as this person; returns the address of the redirect."""
        with self.world.lock:
            return self._installations.approve(authorize_url, team, user)

    def uninstall(self, team: str) -> None:
        """Revokes the workspace's tokens. Use `client.event` to send the events."""
        with self.world.lock:
            for token in self.world.tokens.values():
                token.revoked = token.revoked or token.team == team

    def limit(self, method: str, per_minute: float, burst: int = 1) -> None:
        """Changes the rate limit of a method."""
        self.world.budgets.set(method, Tier(per_minute, burst))

    def fail(
        self,
        method: str,
        times: int = 1,
        *,
        status: int | None = None,
        error: str | None = None,
        hang: float | None = None,
        accept: bool = False,
        retry_after: int = 1,
        team: str | None = None,
    ) -> None:
        """Makes the next calls of `method` (or `response_url`) fail.

        They return an HTTP `status` or an `error` of Slack, or `hang` for this many seconds and then
        disconnect. With `accept` Slack does the work first.
        """
        if method not in FAILING:
            raise ValueError(f"no such method: {method}")
        if [status, error, hang].count(None) != 2:
            raise ValueError("say one of status, error and hang")
        with self.world.lock:
            self.world.faults.order(Fault(method, times, team, status, retry_after, error, hang, accept))

    def heal(self) -> None:
        """Removes all faults."""
        with self.world.lock:
            self.world.faults.clear()

    # People

    def client(self, team: str, base_url: str | None = None, patience: float = PATIENCE) -> Client:
        """The people of a workspace, who reach the product at `base_url`, or over its sockets without one."""
        over: Transport = OverSocket(self._server, self._sockets, patience)
        if base_url is not None:
            over = OverHttp(self.world, f"{base_url.rstrip('/')}/slack/events", patience)
        return Client(self.world, team, over, self.url + "actions/")

    @property
    def sockets(self) -> int:
        return self._sockets.count

    def disconnect_sockets(self) -> None:
        self._server.run(self._sockets.disconnect())

    # What people have seen

    def messages(self, team: str, channel: str) -> list[Message]:
        """The current messages that everybody in the channel sees, in order."""
        with self.world.lock:
            return self.world.visible(team, channel)

    def ephemerals(self, team: str, user: str) -> list[Message]:
        """Messages that only this person sees, in any conversation."""
        with self.world.lock:
            return self.world.ephemerals(team, user)

    def dms(self, team: str, user: str) -> list[Message]:
        """The private conversation between this person and the bot."""
        with self.world.lock:
            return self.messages(team, self.world.dm(self.world.workspaces[team], user).id)

    def home(self, team: str, user: str) -> View | None:
        with self.world.lock:
            return self.world.homes.get((team, user))

    def modals(self, team: str, user: str) -> list[View]:
        """The open modals. The last one is in front."""
        with self.world.lock:
            return list(self.world.stack(team, user))

    @property
    def shown(self) -> list[Shown]:
        """Everything that anybody has seen, in order, including edits."""
        with self.world.lock:
            return list(self.world.shown)

    @property
    def calls(self) -> list[Call]:
        with self.world.lock:
            return list(self.world.calls)

    def calls_of(self, method: str) -> list[Call]:
        return [call for call in self.calls if call.method == method]

    @property
    def violations(self) -> list[str]:
        with self.world.lock:
            return list(self.world.violations)

    def text_of(self, shown: Any) -> str:
        """The visible text of a message or view, with people's names."""
        spaces = self.world.workspaces.values()
        names = {user.id: user.name for space in spaces for user in space.users.values()}
        names |= {channel.id: channel.name for space in spaces for channel in space.channels.values()}
        return reading.text_of(shown, names | {space.bot_user: "plenary" for space in spaces})


class OverSocket:
    """Socket Mode, for a product that has opened a socket."""

    def __init__(self, server: Server, sockets: Sockets, patience: float) -> None:
        self._server, self._sockets, self._patience = server, sockets, patience

    def deliver(self, kind: str, payload: Json, how: Any) -> Delivery:
        work = self._sockets.deliver(kind, payload, self._patience)
        return self._server.run(work, self._patience + 5)
