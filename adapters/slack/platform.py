"""Defines Slack as a chat platform."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from datetime import datetime
from typing import Annotated

from aiohttp import ClientSession
from pydantic import BaseModel, ConfigDict, Field, SecretStr, ValidationInfo, field_validator
from pydantic_core import PydanticCustomError

from adapters.chat.changes import Changes
from adapters.chat.http_client import new_session
from adapters.chat.platform import ChatPlatform, real_now
from adapters.chat.rate_limits import Limits
from adapters.slack import API_URL, COMMAND, SlackClient, SlackConnection
from adapters.slack.api import find_socket, find_team
from adapters.slack.app import SlackApp
from adapters.slack.gate import answer_challenges
from adapters.slack.installation import SlackInstaller
from bot.domain.people.people import Platform
from bot.phrases import Speeches
from bot.ports import Undelivered
from bot.service.diagnosis import Problem
from bot.service.dispatch import Dispatch


class Credentials(BaseModel):
    """The credentials of a workspace. Without `team`, we ask Slack for it at the start.

    With the client's id and secret, other workspaces can install the app. The settings then need no
    workspace.
    """

    model_config = ConfigDict(extra="forbid", frozen=True)

    signing_secret: SecretStr
    client_id: str = ""
    client_secret: SecretStr = SecretStr("")
    bot_token: Annotated[SecretStr, Field(validate_default=True)] = SecretStr("")
    team: str = ""
    app_id: str = ""
    app_token: SecretStr = SecretStr("")
    api_url: str = API_URL
    command: str = Field(COMMAND, pattern=r"^/\S+$")

    @field_validator("bot_token")
    @classmethod
    def _needed(cls, value: SecretStr, known: ValidationInfo) -> SecretStr:
        if not value.get_secret_value() and not known.data.get("client_id"):
            raise PydanticCustomError("missing", "Field required")
        return value

    @property
    def client(self) -> SlackClient | None:
        """The app that other workspaces can install, if the settings allow that."""
        if not self.client_id or not self.client_secret.get_secret_value():
            return None
        return SlackClient(
            self.client_id, self.client_secret.get_secret_value(), self.signing_secret.get_secret_value(),
            self.api_url, self.app_token.get_secret_value(), self.command,
        )  # fmt: skip

    async def fetch_team(self, session: ClientSession) -> str:
        """Asks Slack for the token's workspace; raises the exceptions of a `Messenger`."""
        return await find_team(session, self.api_url, self.bot_token.get_secret_value())

    def connection(self, team: str) -> SlackConnection:
        return SlackConnection(
            team, self.app_id, self.signing_secret.get_secret_value(), self.bot_token.get_secret_value(),
            self.api_url, self.app_token.get_secret_value(), self.command,
        )  # fmt: skip


@asynccontextmanager
async def _serve(
    workspaces: Sequence[Credentials],
    dispatch: Dispatch,
    words: Speeches,
    limits: Limits,
    clock: Callable[[], datetime],
    changes: Changes,
) -> AsyncIterator[SlackApp]:
    async with new_session() as session:
        connections = [
            credentials.connection(credentials.team or await credentials.fetch_team(session))
            for credentials in workspaces
            if credentials.bot_token.get_secret_value()
        ]
        client = next((credentials.client for credentials in workspaces if credentials.client), None)
        app = SlackApp(connections, dispatch, real_now, words, session, limits, clock, changes, client)
        if client:
            app.installer = SlackInstaller(app, client)
        try:
            yield app
        finally:
            await app.close()


async def _check(workspace: Credentials, session: ClientSession) -> Problem | None:
    about = f"slack:{workspace.team}"
    if app_token := workspace.app_token.get_secret_value():
        try:
            await find_socket(session, workspace.api_url, app_token)
        except Undelivered as error:
            what = f"Slack does not take the app token: {error}."
            return Problem("connection", about, what, "Check SLACK_APP_TOKEN, and Socket Mode in the app.")
    if not workspace.bot_token.get_secret_value():
        return None
    try:
        team = await workspace.fetch_team(session)
    except Undelivered as error:
        what = f"Slack does not take the bot token: {error}."
        return Problem("connection", about, what, "Check SLACK_BOT_TOKEN.")
    if workspace.team not in ("", team):
        what = f"The bot token belongs to workspace {team}."
        return Problem("connection", about, what, "Check SLACK_TEAM_ID.")
    return None


SLACK = ChatPlatform(
    Platform.SLACK,
    tuple[Credentials, ...],
    {
        "SLACK_SIGNING_SECRET": "signing_secret",
        "SLACK_BOT_TOKEN": "bot_token",
        "SLACK_CLIENT_ID": "client_id",
        "SLACK_CLIENT_SECRET": "client_secret",
        "SLACK_TEAM_ID": "team",
        "SLACK_APP_TOKEN": "app_token",
        "SLACK_API_URL": "api_url",
        "SLACK_COMMAND": "command",
    },
    "/slack/events",
    _serve,
    _check,
    lambda workspace: workspace.client is not None,
    answer_challenges,
)
