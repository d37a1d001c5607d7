"""A group with a lead and a member."""

from __future__ import annotations

import pytest

from bot.domain.groups.groups import Role
from tests.rigs.office import find_group
from tests.rigs.timely import Timely


@pytest.fixture
def training(timely: Timely) -> int:
    """Ana leads Training, Ben is in it, and Eva is not."""
    for name in ("ana", "ben", "eva"):
        timely.member(name)
    timely.joins("ana", Role.LEAD, Role.REPRESENTATIVE)
    timely.joins("ben", Role.REPRESENTATIVE)
    return timely.do(find_group).id
