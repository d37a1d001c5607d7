"""Fixtures for several adapters. The story of the web is played once, and each test gets a copy."""

import asyncio
import os
import shutil
import socket
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import pytest
from playwright.sync_api import Browser, sync_playwright
from playwright.sync_api import Error as PlaywrightError

from tests.adapters.web.rig import Website, play_story, prepare_once, website
from tests.rigs.patient import lengthen
from tests.rigs.waiting import PATIENCE
from tests.standins.mail import MailHost, MailServerHere


def pytest_make_parametrize_id(val: object) -> str | None:
    """Shortens long values in the names of tests, which are sent to every process."""
    return repr(val[:40]) if isinstance(val, str | bytes) and len(val) > 300 else None


@pytest.fixture(scope="session", autouse=True)
def patient_adapters() -> Iterator[None]:
    """Allows slow answers within the tests' own process."""
    with pytest.MonkeyPatch.context() as patch:
        lengthen(patch.setattr)
        yield


@pytest.fixture(scope="session")
def played(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An SQLite file with the community of `web/story.py`."""

    def play(file: Path) -> None:
        with ThreadPoolExecutor(1) as thread:  # Playwright may have a loop in this one
            thread.submit(asyncio.run, play_story(file)).result()

    return prepare_once(tmp_path_factory, "played", play) / "plenary.sqlite"


@pytest.fixture
def story(played: Path, tmp_path: Path) -> Path:
    """A copy of the story for one test."""
    return Path(shutil.copy(played, tmp_path / "plenary.sqlite"))


@pytest.fixture
def site(story: Path) -> Iterator[Website]:
    """The web with a public board."""
    with website(story) as running:
        yield running


@pytest.fixture(scope="module")
def chromium() -> Iterator[Browser]:
    """Debian's browser. The headless shell draws no window and takes a third of the processor time."""
    names = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
    path = next(filter(None, map(shutil.which, names)), None)
    if path is None:
        if os.environ.get("CI") == "true":
            raise AssertionError("no browser: apt-get install chromium-headless-shell")
        pytest.skip("no browser here: apt-get install chromium-headless-shell")
    with sync_playwright() as playwright:
        # These options save processes that only matter for human users.
        unused = "SpareRendererForSitePerProcess,WebUIOmniboxPopup,WebUIOmniboxAimPopup"
        launch = partial(
            playwright.chromium.launch,
            executable_path=path,
            args=["--no-sandbox", "--in-process-gpu", f"--disable-features={unused}"],
            timeout=PATIENCE * 1000,
        )
        try:
            browser = launch()
        except PlaywrightError:  # on a busy machine, Chromium now and then crashes as it starts
            browser = launch()
        yield browser
        browser.close()


@pytest.fixture
def mail_port(host: MailHost) -> Iterator[int]:
    """The port of a mail server that delivers to `host`."""
    with MailServerHere(host) as server:
        yield server.port


@pytest.fixture
def closed_port() -> Iterator[int]:
    """A port that refuses connections. It is bound, so that no other program can listen on it."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield reserved.getsockname()[1]
