"""Two complete communities."""

import pytest

from adapters.formats.community import load_community_text, read_community
from bot.domain.community import Community
from tests.rigs.server import ROOT

COUNCIL = ROOT / "tests" / "fixtures" / "communities" / "council.yaml"


@pytest.fixture(scope="module")
def logistics() -> Community:
    return read_community(*load_community_text("logistics"))


@pytest.fixture(scope="module")
def council() -> Community:
    return read_community(*load_community_text(str(COUNCIL)))
