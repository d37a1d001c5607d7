"""Fixtures for the tests of meetings: planned ones, and one that has taken place."""

from collections.abc import Iterator, Mapping
from copy import copy
from pathlib import Path

import pytest

from adapters.clock import list_occurrences
from bot.domain.groups.groups import Role
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.meetings.calendar import plan_calendar
from bot.ports import Transaction
from tests.meetings.noting import HeldMeeting
from tests.meetings.planning import DAY, HOUR, ROME
from tests.rigs.office import NOW, Office
from tests.rigs.room import Room
from tests.rigs.watching import watched_cards  # noqa: F401


@pytest.fixture
def meeting(staffed: Office) -> Meeting:
    """A meeting in a month, for which the delegate has registered."""
    staffed.delegate("delegate")
    begins = NOW + 30 * DAY
    spring = staffed.do(lambda tx: tx.meetings.add("Spring meeting", begins, begins + 4 * HOUR, ROME, "key"))
    staffed.signs_up("delegate")
    return spring


@pytest.fixture
def archive(room: Room) -> Room:
    """A decision, updates, an output and a group's vote that all mention customs."""
    for number in range(4):
        room.says("ana", f"update training Customs took {number} days.")
    room.says("lead", "output training “Customs guide” https://x.test/guide")
    room.begins(room.first)
    room.office.open_motion("lead", "training “Do we keep the customs guide?”")
    room.says("lead", "motion training “A draft on customs?”")
    room.does("clerk", "decide 1 Les règles des Customs restent.")
    return room


@pytest.fixture
def organisations(office: Office, meeting: Meeting) -> Mapping[str, int]:
    """Organisations by name. Of the first three, Harbour has not registered."""

    def added(tx: Transaction) -> dict[str, int]:
        for name in ("Harbour, Aid and Co", "Ridge Relief"):
            tx.organisations.add(name, "ngo", votes=True)
        known = {o.name: o.id for o in tx.organisations.all_listed()}
        tx.sign_ups.register(1, known["Ridge Relief"], Attendance.ONLINE, 1)
        return known

    return office.do(added)


@pytest.fixture
def planned(office: Office) -> None:
    """The next two meetings of the calendar are planned."""
    office.do(lambda tx: plan_calendar(tx, list_occurrences))


@pytest.fixture
def movable_meeting(office: Office) -> None:
    """A future meeting for which the delegate has registered, two secretaries and a chair."""
    office.member("clerk", "secretary")
    office.member("other", "secretary")
    office.member("chair", "chair")
    office.delegate("delegate")
    office.joins("delegate", Role.LEAD)
    office.do(lambda tx: tx.meetings.add("Meeting", NOW + 30 * DAY, NOW + 33 * DAY, "Europe/Rome", "meeting"))
    office.signs_up("delegate")


@pytest.fixture(scope="module")
def held_original(tmp_path_factory: pytest.TempPathFactory) -> HeldMeeting:
    with Office(tmp_path_factory.mktemp("held")) as office:
        original = HeldMeeting(office)
        original.takes_place()
    return original


@pytest.fixture
def held(held_original: HeldMeeting, tmp_path: Path) -> Iterator[HeldMeeting]:
    """A copy of a meeting that has taken place."""
    own = copy(held_original)
    with held_original.office.copy_to(tmp_path) as own.office:
        yield own


@pytest.fixture
def minuted(held: HeldMeeting) -> HeldMeeting:
    """The same meeting with a first draft of its minutes."""
    held.says("clerk", "note 1 draft")
    return held
