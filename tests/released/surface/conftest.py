"""The answers of each released version and of today's to the same questions (README.md)."""

import json
from contextlib import chdir
from pathlib import Path

import pytest

from tests.released.surface import surface
from tests.released.surface.surface import Tree

HERE = Path(__file__).parent


@pytest.fixture(scope="module")
def released(version: Path) -> Tree:
    """The answers of the released version by subject."""
    return {file.stem: json.loads(file.read_text("utf-8")) for file in (HERE / version.name).glob("*.json")}


@pytest.fixture(scope="module")
def today(version: Path, released: Tree, tmp_path_factory: pytest.TempPathFactory) -> Tree:
    """The current answers to the same questions."""
    with chdir(HERE):
        community = f"{version.name}/communities/logistics.yaml"
        return surface.answers(released, surface.settled(community, tmp_path_factory.mktemp(version.name)))
