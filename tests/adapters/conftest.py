"""Fixtures for web tests. Their story is played once, and each test gets a copy."""

from __future__ import annotations

import asyncio
import fcntl
import os
import shutil
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from playwright.sync_api import Browser, sync_playwright

from tests.adapters.slack.rig import Scene, scene
from tests.adapters.web.rig import Website, begins, play_story, website
from tests.rigs.patient import lengthen
from tests.rigs.waiting import PATIENCE


def pytest_make_parametrize_id(val: object) -> str | None:
    """Shortens long values in the names of tests, which are sent to every process."""
    return repr(val[:40]) if isinstance(val, str | bytes) and len(val) > 300 else None


@pytest.fixture(scope="session", autouse=True)
def patient_adapters() -> Iterator[None]:
    """Allows slow answers within the tests' own process."""
    with pytest.MonkeyPatch.context() as patch:
        lengthen(patch.setattr)
        yield


def _prepare_once(factory: pytest.TempPathFactory, name: str, fill: Callable[[Path], None]) -> Path:
    """A folder whose database one process fills for all."""
    base = factory.getbasetemp()
    folder = (base.parent if "PYTEST_XDIST_WORKER" in os.environ else base) / name
    with folder.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.exists():
            fresh = factory.mktemp(name)
            fill(fresh / "plenary.sqlite")
            fresh.rename(folder)
    return folder


@pytest.fixture(scope="session")
def played(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An SQLite file with the community of `story.py`."""

    def play(file: Path) -> None:
        with ThreadPoolExecutor(1) as thread:  # Playwright may have a loop in this one
            thread.submit(asyncio.run, play_story(file)).result()

    return _prepare_once(tmp_path_factory, "played", play) / "plenary.sqlite"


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
        browser = playwright.chromium.launch(
            executable_path=path,
            args=["--no-sandbox", "--in-process-gpu", f"--disable-features={unused}"],
            timeout=PATIENCE * 1000,
        )
        yield browser
        browser.close()


@pytest.fixture
def hall(story: Path) -> Iterator[Website]:
    """The story's next meeting, ten minutes after its start."""
    with website(story) as site:
        begins(site)
        yield site


@pytest.fixture(scope="session")
def staged(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of a demonstration that nobody has visited yet."""

    def stage(file: Path) -> None:
        with website(file, demo=True):
            pass

    return _prepare_once(tmp_path_factory, "staged", stage)


@pytest.fixture
def demo_file(staged: Path, tmp_path: Path) -> Path:
    return shutil.copytree(staged, tmp_path / "demo") / "plenary.sqlite"


@pytest.fixture
def demo(demo_file: Path) -> Iterator[Website]:
    with website(demo_file, demo=True) as running:
        yield running


@pytest.fixture(scope="module")
def shared_story(played: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A copy of the story for all tests of a module."""
    return Path(shutil.copy(played, tmp_path_factory.mktemp("story") / "plenary.sqlite"))


@pytest.fixture
def here() -> Iterator[Scene]:
    """Slack with our application in it. After the test, Slack must have no complaints."""
    with scene() as made:
        yield made
        assert made.slack.violations == []
