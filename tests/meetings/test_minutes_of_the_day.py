"""The minutes say how things were at the meeting, and the roll-call agrees with them."""

from __future__ import annotations

import pytest

from tests.meetings.noting import HeldMeeting, read
from tests.rigs.office import Office

pytestmark = pytest.mark.slow


def draft(held: HeldMeeting) -> str:
    held.says("clerk", "note 1 draft")
    return read(held.edition())


def test_an_action_that_is_passed_on_later_keeps_its_owner_in_the_minutes(held: HeldMeeting) -> None:
    for name in ("Cora", "Dede"):
        assert name in held.says("clerk", f"reassign 1 {name}")
    held.says("clerk", "change-action 1 “Send the map”")

    assert "Send the map | Beni (Beni Aid)" in draft(held)


def test_a_corrected_owner_is_in_the_minutes(held: HeldMeeting) -> None:
    held.says("clerk", "change-action 1 “Send the list” Cora")
    assert "Send the list | Cora (Cora Aid)" in draft(held)

    held.says("clerk", "reassign 1 Dede")
    assert "Send the list | Cora (Cora Aid)" in draft(held)


def test_an_action_that_is_passed_on_in_the_meeting_has_its_new_owner(office: Office) -> None:
    held = HeldMeeting(office)
    held.begins(held.first)
    held.says("clerk", "action “Send the list” Beni 2026-12-01")
    held.says("clerk", "reassign 1 Cora")

    assert "Send the list | Cora (Cora Aid)" in draft(held)
