"""Fixtures for scenarios. Those of a module share a bot, and each checks that its log has no errors.

A scenario with a `platform` runs on one of them in `make test`, in turn, and on the others in `make lab`. The
bot uses SQLite, unless the module lists its DATABASES. The first of them is used in `make test`.
"""

from __future__ import annotations

import shutil
import zlib
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from tests.rigs.databases import PostgresServer
from tests.rigs.migrated import migrated
from tests.rigs.nursery import NursedServer, Nursery
from tests.rigs.server import Server
from tests.scenarios.company import Company
from tests.scenarios.town import CLOCKED, FIRST_DAY, PLATFORMS, Town, csv, found_town, settings, stand_ins
from tests.scenarios.waiting import outgoing

Founding = Callable[[str, Path], str]
"""Creates a database with the community and its organisations. Any files are in the folder."""


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Sets the databases of a module and the platforms of a test, unless a mark does."""
    marked = {name for mark in metafunc.definition.iter_markers("parametrize") for name in _names(mark)}
    asked = set(metafunc.fixturenames) - marked
    if "town" in asked:
        first, *others = getattr(metafunc.module, "DATABASES", ("sqlite",))
        metafunc.parametrize("town", _quick(first, *others), indirect=True, scope="module")
    if "platform" in asked:
        turn = zlib.crc32(metafunc.function.__name__.encode()) % len(PLATFORMS)
        metafunc.parametrize("platform", _quick(*PLATFORMS[turn:], *PLATFORMS[:turn]))


def _names(mark: pytest.Mark) -> list[str]:
    names = mark.args[0]
    return names.split(",") if isinstance(names, str) else list(names)


def _quick(first: str, *others: str) -> list[Any]:
    """`make test` runs a scenario with the first of these, `make lab` with the others."""
    return [first, *(pytest.param(other, marks=pytest.mark.lab) for other in others)]


def _load(hatchery: Nursery, folder: Path, url: str, community: str) -> str:
    (folder / "organisations.csv").write_text(csv(community), "utf-8")
    (folder / "clock").write_text(FIRST_DAY.isoformat())
    given = {"PLENARY_COMMUNITY": community, "CLOCK_OFFSET": str(folder / "clock")}
    server = NursedServer(folder, url, given, nursery=hatchery)
    server.cli("organisations", "load", "organisations.csv")
    return url


@pytest.fixture(scope="session")
def sqlite_founding(hatchery: Nursery, tmp_path_factory: pytest.TempPathFactory) -> Founding:
    """Copies a file for each community."""

    @cache
    def template(community: str) -> Path:
        at = tmp_path_factory.mktemp("template")
        _load(hatchery, at, migrated(at), community)
        return at / "plenary.db"

    def founding(community: str, folder: Path) -> str:
        shutil.copy(template(community), folder)
        return f"sqlite:///{folder / 'plenary.db'}"

    return founding


@pytest.fixture(scope="session")
def postgres_founding(
    hatchery: Nursery, tmp_path_factory: pytest.TempPathFactory, postgres_server: PostgresServer
) -> Iterator[Founding]:
    """Copies a database for each community."""
    made: list[str] = []

    @cache
    def template(community: str) -> str:
        made.append(postgres_server.create())
        return _load(hatchery, tmp_path_factory.mktemp("template"), made[-1], community)

    def founding(community: str, folder: Path) -> str:
        made.append(postgres_server.create(template(community)))
        return made[-1]

    yield founding
    for url in made:
        postgres_server.drop(url)


@pytest.fixture(scope="module")
def town(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory, hatchery: Nursery
) -> Iterator[Town]:
    """The bot of a module, with its COMMUNITY and SETTINGS. If it is REAL, it starts without preparation."""
    community = getattr(request.module, "COMMUNITY", "logistics")
    folder = tmp_path_factory.mktemp("town")
    founding: Founding = request.getfixturevalue(f"{request.param}_founding")
    url = founding(community, folder)
    with stand_ins() as (slack, teams):
        given = settings(folder, slack, teams, community) | getattr(request.module, "SETTINGS", {})
        server = (
            Server(folder, url, given, CLOCKED)
            if getattr(request.module, "REAL", False)
            else NursedServer(folder, url, given, CLOCKED, nursery=hatchery)
        )
        if "PLENARY_SMTP_URL" in given:
            server.settings = {**given, "PLENARY_URL": server.url}
        with found_town(server, slack, teams) as made:
            yield made


@pytest.fixture
def stage(town: Town) -> Iterator[Town]:
    """The town, without faults after the test. If a test fails, this shows the bot's warnings and plans."""
    begun = town.server.log.stat().st_size
    yield town
    said = town.server.log.read_text("utf-8", "replace")[begun:].splitlines()
    print(*(line for line in said if '"level": "info"' not in line), sep="\n")
    print(town.now, *outgoing(town.server.database_url), sep="\n")
    town.slack.heal()
    town.teams.heal()
    town.assert_nothing_went_wrong(begun)


@pytest.fixture(scope="module")
def company(town: Town) -> Company:
    return Company.met(town)
