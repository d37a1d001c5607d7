"""The stand-ins without the product. `slack` and `teams` have a clock that the test moves."""

from collections.abc import Iterator
from datetime import UTC, datetime

import pytest

from tests.rigs.hand import Hand
from tests.standins.slack import Client, FakeSlack
from tests.standins.teams import FakeTeams
from tests.standins.tool import Receiver, receiving


@pytest.fixture
def clock() -> Hand:
    return Hand(1_800_000_000.0)


@pytest.fixture
def slack(clock: Hand) -> Iterator[FakeSlack]:
    with FakeSlack(clock=clock) as slack:
        slack.add_workspace("T1", "xoxb-1")
        slack.add_user("T1", "U1", "ada")
        slack.add_channel("T1", "C1", "general", ["U1"])
        yield slack


@pytest.fixture(scope="module")
def product() -> Iterator[Receiver]:
    """It answers nothing, because these tests only look at the requests."""
    with receiving(Receiver([404])) as receiver:
        yield receiver


@pytest.fixture
def people(slack: FakeSlack, product: Receiver) -> Client:
    return slack.client("T1", product.address)


@pytest.fixture
def teams(clock: Hand) -> Iterator[FakeTeams]:
    with FakeTeams(clock=lambda: datetime.fromtimestamp(clock.now, UTC)) as teams:
        yield teams


@pytest.fixture(scope="module")
def shared_teams() -> Iterator[FakeTeams]:
    with FakeTeams() as teams:
        yield teams
