"""A group with a lead and a member."""

from __future__ import annotations

import pytest

from bot.domain.groups.groups import Role
from bot.ports import Transaction
from tests.rigs.timely import Timely


@pytest.fixture
def training(timely: Timely) -> int:
    """Ana leads Training, Ben is in it, and Eva is not."""
    ana, ben, _ = (timely.member(name) for name in ("ana", "ben", "eva"))

    def join(tx: Transaction) -> int:
        group = next(group for group in tx.groups.all() if group.slug == "training")
        for member, role in ((ana, Role.LEAD), (ana, Role.REPRESENTATIVE), (ben, Role.REPRESENTATIVE)):
            tx.groups.join(group.id, member.id, timely.home(tx).id, role)
        return group.id

    return timely.do(join)
