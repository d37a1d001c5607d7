"""A connected workspace, with everything that we do in it."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from aiohttp import ClientSession

from adapters.chat.changes import PlatformChanges
from adapters.slack import SlackConnection
from adapters.slack.api import make_client
from adapters.slack.channels import Channels
from adapters.slack.files import Files
from adapters.slack.messenger import SlackMessenger
from adapters.slack.people import People
from adapters.slack.replies import Replies
from bot.phrases import Localizers


class Workspace:
    """`now` decides when profiles, scopes and the names of channels are read again."""

    def __init__(
        self,
        connection: SlackConnection,
        session: ClientSession,
        localizers: Localizers,
        now: Callable[[], datetime],
        changes: PlatformChanges | None = None,
    ) -> None:
        client = make_client(session, connection.api_url, connection.bot_token)
        self.connection = connection
        self.files = Files(connection, session, client, now)
        self.messenger = SlackMessenger(connection, client, localizers, self.files)
        self.people = People(connection.team, client, now)
        self.channels = Channels(client, now)
        self.replies = Replies(connection, session, self.channels, localizers, changes)
