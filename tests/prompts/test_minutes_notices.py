"""Private messages about decisions and minutes stay true when these change."""

import pytest

from tests.prompts.prompted import BEGINS, DAY, HOUR, Coming

pytestmark = pytest.mark.slow


@pytest.fixture
def decided(coming: Coming) -> Coming:
    coming.until(BEGINS + HOUR)
    coming.does("clerk", "decide “We meet in Nairobi”")
    coming.until(BEGINS + 2 * DAY)
    coming.says("clerk", "note 1 draft")
    return coming


def test_the_outcome_shows_a_corrected_decision(decided: Coming) -> None:
    (outcome,) = decided.got("bo", "Agreed: We meet in Nairobi")

    decided.does("clerk", "decide 1.1 “We meet in Dakar”")
    decided.later(minutes=5)

    edited = decided.platform.edited[outcome.mark]
    assert "Agreed: We meet in Dakar" in edited.text
    assert "Nairobi" not in edited.text


def test_the_notice_of_a_correction_stops_asking_when_the_minutes_are_agreed(decided: Coming) -> None:
    decided.confirms("clerk", "note 1 circulate")
    decided.later(days=1)
    decided.does("clerk", "decide 1.1 “We meet in Dakar”")
    decided.does("clerk", "note 1 draft")
    decided.later(days=1)
    (notice,) = decided.got("ana", "have 1 correction")
    assert "Object" in [button.label for button in notice.buttons]

    decided.later(days=12)

    edited = decided.platform.edited[notice.mark]
    assert edited.card.title == notice.card.title
    assert [button.label for button in edited.buttons] == ["Details"]


def test_an_objection_does_not_edit_the_notice_of_a_correction(coming: Coming) -> None:
    coming.says("ben", "attend 1 in")
    coming.now = BEGINS + DAY
    coming.says("clerk", "note 1 draft")
    coming.confirms("clerk", "note 1 circulate")
    coming.does("clerk", "correct 1 agenda en Fuel was discussed.")
    coming.does("clerk", "note 1 draft")
    coming.later(days=1)
    (notice,) = coming.got("ana", "have 1 correction")

    assert "You have objected" in coming.does("ben", "object 1 It was not.")

    assert coming.list_current("ana", "have 1 correction") == [notice]


def test_delegates_and_participants_get_the_minutes_although_they_are_in_the_channel(coming: Coming) -> None:
    coming.platform.channels["general"] = ["ana", "al", "ben", "bo"]
    coming.now = BEGINS + DAY
    coming.says("clerk", "note 1 draft")
    coming.confirms("clerk", "note 1 circulate")
    coming.later(days=12)

    coming.confirms("clerk", "note 1 publish")
    sent = coming.later(hours=1)

    readers = {one.user for one in sent if "minutes" in one.card.title.lower()}
    assert readers == {"general", "clerk", "ana", "al", "ben"}
