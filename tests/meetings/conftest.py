"""A planned meeting."""

from __future__ import annotations

import pytest

from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.delegations import Rank
from bot.ports import Transaction
from tests.meetings.planning import DAY, HOUR, ROME
from tests.rigs.office import NOW, Office


@pytest.fixture
def meeting(office: Office) -> Meeting:
    """A meeting in a month, for which the delegate has registered."""
    office.member("clerk", "secretary")
    delegate = office.member("delegate")

    def planned(tx: Transaction) -> Meeting:
        home = office.home(tx)
        tx.delegations.appoint(home.id, delegate.id, Rank.DELEGATE, None)
        made = tx.meetings.add("Spring meeting", NOW + 30 * DAY, NOW + 30 * DAY + 4 * HOUR, ROME, "key")
        tx.sign_ups.register(made.id, home.id, Attendance.IN, delegate.id)
        return made

    return office.do(planned)
