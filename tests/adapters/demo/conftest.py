"""The demonstration is prepared once, and each test gets a copy."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.adapters.web.rig import Website, prepare_once, website


@pytest.fixture(scope="session")
def staged(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of a demonstration that nobody has visited yet."""

    def stage(file: Path) -> None:
        with website(file, demo=True):
            pass

    return prepare_once(tmp_path_factory, "staged", stage)


@pytest.fixture
def demo_file(staged: Path, tmp_path: Path) -> Path:
    return shutil.copytree(staged, tmp_path / "demo") / "plenary.sqlite"


@pytest.fixture
def demo(demo_file: Path) -> Iterator[Website]:
    with website(demo_file, demo=True) as running:
        yield running
