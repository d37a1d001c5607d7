"""The released versions, oldest first. All but the newest belong to the laboratory."""

import subprocess
from pathlib import Path

import pytest

from tests.rigs.server import ROOT

HERE = Path(__file__).parent
*OLDER, NEWEST = (HERE / "versions.txt").read_text("utf-8").split()
VERSIONS = [*(pytest.param(version, marks=pytest.mark.lab) for version in OLDER), pytest.param(NEWEST)]


def for_versions_with(path: str) -> pytest.MarkDecorator:
    """Runs a test only for the versions that have this file. `{}` in the path stands for the version."""
    versions = [version for version in VERSIONS if (HERE / path.format(*version.values)).exists()]
    assert versions, f"No version has {path}."
    return pytest.mark.parametrize("version", versions, indirect=True)


def read_released(commit: str, path: str) -> str:
    shown = subprocess.run(
        ["git", "show", f"{commit}:{path}"], cwd=ROOT, capture_output=True, encoding="utf-8", check=False
    )
    if shown.returncode:
        pytest.skip(f"This checkout has no history with the commit {commit}.")
    return shown.stdout
