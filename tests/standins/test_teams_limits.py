"""The stand-in has the rate limits of Teams."""

import json
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from http.client import HTTPConnection
from urllib.parse import quote, urlsplit

import pytest

from tests.standins.teams import FakeTeams


class Bot:
    """A bot in a team, at a time that the test moves."""

    def __init__(self) -> None:
        self.now = datetime(2027, 5, 14, 9, tzinfo=UTC)
        self.fake = fake = FakeTeams(clock=lambda: self.now)
        self.team = fake.add_team(fake.tenant, "Water", fake.add_user(fake.tenant, "Amina Odhiambo"))
        fake.directory.install(fake.app, self.team)

    def send(self, conversation: str, pause: float = 0) -> int:
        """The status for a message."""
        self.now += timedelta(seconds=pause)
        address = urlsplit(f"{self.fake.service_url}v3/conversations/{quote(conversation)}/activities")
        token = self.fake.login.mint(self.fake.app)
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        with closing(HTTPConnection(address.netloc)) as connection:
            connection.request("POST", address.path, json.dumps({"type": "message", "text": "hi"}), headers)
            return connection.getresponse().status


@pytest.fixture
def bot() -> Iterator[Bot]:
    bot = Bot()
    with bot.fake:
        yield bot


def test_a_conversation_takes_seven_messages_in_a_second(bot: Bot) -> None:
    assert [bot.send(bot.team.id) for _ in range(8)] == [201] * 7 + [429]
    assert bot.send(bot.team.id, pause=1.5) == 201


def test_a_conversation_takes_sixty_messages_in_half_a_minute(bot: Bot) -> None:
    assert [bot.send(bot.team.id, pause=0.3) for _ in range(70)] == [201] * 60 + [429] * 10


def test_all_conversations_share_the_tenants_thirty_in_a_second(bot: Bot) -> None:
    channels = [bot.fake.add_channel(bot.team, str(number)) for number in range(5)]

    assert [bot.send(channel.id) for channel in channels for _ in range(7)] == [201] * 30 + [429] * 5
