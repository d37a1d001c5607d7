"""Teams with our adapter, or with its messenger alone."""

from collections.abc import Iterator

import pytest

from tests.adapters.teams.messenger_rig import World, open_world
from tests.adapters.teams.rig import Bot, add_ann, add_customs, serve_teams, teams_bot
from tests.standins.teams import Channel, Client, FakeTeams, User


@pytest.fixture
def fake() -> Iterator[FakeTeams]:
    """After the test, Teams must have no complaints."""
    with serve_teams() as fake:
        yield fake
        assert fake.violations == []


@pytest.fixture
def bot(fake: FakeTeams) -> Iterator[Bot]:
    with teams_bot(fake) as bot:
        yield bot


@pytest.fixture
def teams(fake: FakeTeams, bot: Bot) -> Client:
    return fake.client(bot.url)


@pytest.fixture
def ann(fake: FakeTeams) -> User:
    return add_ann(fake)


@pytest.fixture
def customs(fake: FakeTeams, ann: User) -> Channel:
    return add_customs(fake, ann)


@pytest.fixture
def world(fake: FakeTeams) -> Iterator[World]:
    with open_world(fake) as world:
        yield world


@pytest.fixture(scope="module")
def shared_bot() -> Iterator[Bot]:
    """A bot for all tests of a module. They may send it nonsense."""
    with serve_teams() as fake, teams_bot(fake) as bot:
        yield bot


@pytest.fixture
def idle_bot(shared_bot: Bot) -> Bot:
    """The shared bot before any request."""
    shared_bot.core.requests.clear()
    return shared_bot
