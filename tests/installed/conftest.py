"""Installs a commit as users do: outside the checkout, and with the newest libraries that it allows."""

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.installed.server import InstalledServer
from tests.rigs.finding import find_in
from tests.rigs.server import ROOT
from tests.scenarios.town import Town, csv, found_town, settings, stand_ins


def run(*command: str | Path, **variables: str | Path) -> None:
    environment = os.environ | {name: str(value) for name, value in variables.items()}
    subprocess.run(command, env=environment, check=True)


def run_pipx(folder: Path, *arguments: str | Path) -> None:
    run(sys.executable, "-m", "venv", "--without-pip", folder / "tools")
    run(ROOT / "requirements" / "install", folder / "tools", "pipx")
    run(
        folder / "tools" / "bin" / "pipx",
        *arguments,
        PIPX_HOME=folder / "pipx",
        PIPX_BIN_DIR=folder / "bin",
        PIPX_MAN_DIR=folder / "man",
        UV_TOOL_DIR=folder / "uv",
        UV_TOOL_BIN_DIR=folder / "bin",
    )


def install_from_git(commit: str, folder: Path) -> None:
    """With the README's line, which uses uv."""
    line = find_in((ROOT / "README.md").read_text("utf-8"), r"(?m)^pipx (.*) git\+URL")
    run_pipx(folder, *line.split(), f"git+{ROOT.as_uri()}@{commit}")


def install_from_wheel(commit: str, folder: Path) -> None:
    """With pipx and pip."""
    uv = Path(sys.executable).with_name("uv")
    source = folder / "source.tar.gz"
    run("git", "-C", ROOT, "archive", "--prefix=source/", "--output", source, commit)
    run(uv, "build", "--wheel", "--out-dir", folder, source)
    (wheel,) = folder.glob("*.whl")
    run_pipx(folder, "install", wheel)


@pytest.fixture(scope="session", params=[install_from_git, install_from_wheel])
def plenary(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The installed program, of the commit in the variable COMMIT or of the latest one."""
    name = os.environ.get("COMMIT") or "HEAD"
    commit = subprocess.check_output(["git", "-C", ROOT, "rev-parse", name], text=True).strip()
    folder = tmp_path_factory.mktemp("installation")
    request.param(commit, folder)
    return folder / "bin" / "plenary"


@pytest.fixture
def town(plenary: Path, tmp_path: Path) -> Iterator[Town]:
    """The Logistics Cluster, served by the installed program."""
    (tmp_path / "organisations.csv").write_text(csv("logistics"), "utf-8")
    with stand_ins() as (slack, teams):
        server = InstalledServer(plenary, tmp_path, settings(tmp_path, slack, teams, "logistics"))
        server.cli("organisations", "load", "organisations.csv")
        with found_town(server, slack, teams) as town:
            yield town
