"""An office with a meeting ahead, and one that sends its prompts."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from bot.domain.groups.groups import Role
from tests.prompts.prompted import DAY, Prompted
from tests.rigs.timely import Timely


@pytest.fixture
def desk(timely: Timely) -> Timely:
    """A secretary, a lead whose update is missing, and a meeting in two weeks."""
    timely.member("clerk", "secretary")
    timely.member("lead")
    timely.joins("lead", Role.LEAD)
    begins = timely.now + 14 * DAY
    timely.do(lambda tx: tx.meetings.add("Spring meeting", begins, begins + 2 * DAY, "UTC", "k"))
    return timely


@pytest.fixture
def bot(tmp_path: Path) -> Iterator[Prompted]:
    with closing(Prompted(tmp_path)) as made:
        yield made
