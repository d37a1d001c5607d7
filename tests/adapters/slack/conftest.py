"""Slack with our application, or with a part of it. After a test, Slack must have no complaints."""

import logging
from collections.abc import Iterator

import pytest

from adapters.slack.gate import Gate
from tests.adapters.blocking import BlockingMessenger
from tests.adapters.slack.rig import (
    CANARY,
    CONNECTION,
    Routed,
    Scene,
    now,
    open_messenger,
    scene,
    serve_workspace,
)
from tests.rigs.waiting import until
from tests.standins.slack import FakeSlack


@pytest.fixture
def here() -> Iterator[Scene]:
    with scene() as here:
        yield here
        assert here.slack.violations == []


@pytest.fixture
def wired() -> Iterator[Scene]:
    """A scene whose people reach the application over its socket."""
    with scene(app_token="xapp-1", warm=True) as here:
        until(lambda: here.slack.sockets == 1)
        here.people = here.slack.client("T1")
        yield here
        assert here.slack.violations == []


@pytest.fixture
def slack() -> Iterator[FakeSlack]:
    with serve_workspace() as slack:
        yield slack
        assert slack.violations == []


@pytest.fixture
def messenger(slack: FakeSlack) -> Iterator[BlockingMessenger]:
    with open_messenger(slack.api_url) as messenger:
        yield messenger


@pytest.fixture
def clean_log(caplog: pytest.LogCaptureFixture) -> Iterator[None]:
    """After the test, the log may contain neither `CANARY` nor a traceback, at any level."""
    for logger in (None, "slack_sdk", "slack_bolt"):
        caplog.set_level(logging.DEBUG, logger)
    yield
    log = "\n".join(map(caplog.handler.format, caplog.get_records("call")))  # `caplog.text` is empty by now
    assert CANARY not in log
    assert "Traceback" not in log


@pytest.fixture(scope="module")
def shared_scene() -> Iterator[Scene]:
    """A scene for all tests of a module. They may send it nonsense."""
    with scene() as here:
        yield here


@pytest.fixture
def watched(shared_scene: Scene, clean_log: None) -> Scene:
    """The shared scene before any request, with a log that must stay clean."""
    shared_scene.core.replies.clear()
    shared_scene.core.requests.clear()
    return shared_scene


@pytest.fixture
def routed() -> Routed:
    return Routed()


@pytest.fixture
def gate(routed: Routed, clean_log: None) -> Gate:
    """The gate alone, with a log that must stay clean."""
    return Gate([CONNECTION], now, routed)
