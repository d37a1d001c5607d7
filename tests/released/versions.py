"""The released versions, oldest first. All but the newest belong to the laboratory."""

from pathlib import Path

import pytest

*OLDER, NEWEST = Path(__file__).with_suffix(".txt").read_text("utf-8").split()
VERSIONS = [*(pytest.param(version, marks=pytest.mark.lab) for version in OLDER), NEWEST]
