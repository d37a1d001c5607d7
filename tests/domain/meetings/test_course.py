"""The progress of a meeting."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.domain.meetings.agenda import Item, ItemKind, ItemState
from bot.domain.meetings.meeting_progress import find_progress, is_false_start, is_under_way
from bot.domain.meetings.meetings import Meeting

NINE = datetime(2026, 10, 20, 9, tzinfo=UTC)
HOUR, MINUTE = timedelta(hours=1), timedelta(minutes=1)


def items(*begun: int | None) -> list[Item]:
    """Items numbered from 1, each started this many minutes after nine."""
    return [
        Item(
            number, 1, "", ItemKind.DISCUSSION, ItemState.ACCEPTED, number, NINE,
            begun_at=None if minutes is None else NINE + minutes * MINUTE,
        )
        for number, minutes in enumerate(begun, 1)
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("begun", "now", "following", "done"),
    [
        ((), None, None, set()),
        ((None, None), None, 1, set()),
        ((0, None, None), 1, 2, set()),
        ((0, 20, None), 2, 3, {1}),
        ((0, 20), 2, None, {1}),
        ((0, None, 20, None), 3, 4, {1}),  # an item was skipped
        ((0, 40, 20, None), 2, 4, {1, 3}),  # and continued later
    ],
)
def test_the_current_item_is_the_last_one_started_and_the_next_follows_in_order(
    begun: tuple[int | None, ...], now: int | None, following: int | None, done: set[int]
) -> None:
    found = find_progress(items(*begun))

    assert (found.current and found.current.id, found.next and found.next.id) == (now, following)
    assert found.done_ids == done


def test_an_item_left_within_a_minute_was_begun_by_mistake() -> None:
    (item, unbegun) = items(0, None)

    assert is_false_start(item, NINE + MINUTE - timedelta(microseconds=1))
    assert not is_false_start(item, NINE + MINUTE)
    assert not is_false_start(unbegun, NINE)


def test_people_are_together_from_checking_in_until_an_hour_after_the_planned_end() -> None:
    meeting = Meeting(1, "Rome", NINE, NINE + 4 * HOUR, "Europe/Rome")

    for at, together in ((-31, False), (-30, True), (0, True), (299, True), (300, False)):
        assert is_under_way(meeting, NINE + at * MINUTE) is together
    dropped = Meeting(1, "Rome", NINE, NINE + HOUR, "Europe/Rome", cancelled_at=NINE)
    assert not is_under_way(dropped, NINE)
