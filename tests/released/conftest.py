"""The community of every released version, opened with the current one (README.md)."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.released.opening import DATABASE, Serve
from tests.released.versions import VERSIONS
from tests.rigs.nursery import NursedServer, Nursery
from tests.rigs.server import Server
from tests.scenarios.town import CLOCKED


@pytest.fixture(scope="session")
def serve(hatchery: Nursery) -> Serve:
    """Serves the database unchanged."""

    def served(folder: Path, settings: dict[str, str]) -> Server:
        return NursedServer(folder, f"sqlite:///{folder / DATABASE}", settings, CLOCKED, nursery=hatchery)

    return served


@pytest.fixture(scope="module", params=VERSIONS)
def version(request: pytest.FixtureRequest) -> Path:
    """The folder with the data of a released version."""
    return Path(__file__).with_name(request.param)
