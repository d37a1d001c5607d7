"""The released versions, oldest first. All but the newest belong to the laboratory."""

from pathlib import Path

import pytest

HERE = Path(__file__).parent
*OLDER, NEWEST = (HERE / "versions.txt").read_text("utf-8").split()
VERSIONS = [*(pytest.param(version, marks=pytest.mark.lab) for version in OLDER), pytest.param(NEWEST)]


def for_versions_with(path: str) -> pytest.MarkDecorator:
    """Runs a test only for the versions that have this file. `{}` in the path stands for the version."""
    versions = [version for version in VERSIONS if (HERE / path.format(*version.values)).exists()]
    assert versions, f"No version has {path}."
    return pytest.mark.parametrize("version", versions, indirect=True)
