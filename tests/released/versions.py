"""The released versions, oldest first. `make test` tries the newest, and `make lab` the others."""

from pathlib import Path

import pytest

*OLDER, NEWEST = Path(__file__).with_suffix(".txt").read_text("utf-8").split()
VERSIONS = [*(pytest.param(version, marks=pytest.mark.lab) for version in OLDER), NEWEST]
