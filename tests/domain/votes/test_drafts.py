"""When a draft closes: at the time that its mover chose, or after the usual time of its rules."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.domain.votes.drafts import calculate_deadline, has_chosen_deadline
from bot.domain.votes.votes import Vote, VoteState
from tests.store.scene import PROFILE, RULE

DRAFTED = datetime(2026, 12, 1, 9, tzinfo=UTC)
DAY = timedelta(days=1)
OPENED = DRAFTED + 2 * DAY


def draft(length: timedelta, is_chosen: bool | None, opens_at: datetime | None = None) -> Vote:
    closes_at = (opens_at or DRAFTED) + length
    return Vote(
        1, 1, 1, VoteState.DRAFT, RULE, "", DRAFTED, opens_at, closes_at, is_deadline_chosen=is_chosen
    )


def test_the_default_duration_comes_from_the_current_profile_and_starts_at_opening() -> None:
    profile = replace(PROFILE, window=4 * DAY)

    assert calculate_deadline(draft(5 * DAY, is_chosen=False), profile, OPENED) == OPENED + 4 * DAY


@pytest.mark.parametrize("length", [3 * DAY, PROFILE.window])
def test_a_chosen_close_stays(length: timedelta) -> None:
    assert calculate_deadline(draft(length, is_chosen=True), PROFILE, OPENED) == DRAFTED + length


@pytest.mark.parametrize(
    ("length", "closes_at"),
    [
        (PROFILE.window, OPENED + PROFILE.window),
        (PROFILE.window - timedelta(microseconds=3), OPENED + PROFILE.window),
        (3 * DAY, DRAFTED + 3 * DAY),
    ],
    ids=["usual", "three people forgotten since", "chosen"],
)
def test_the_length_of_a_0_1_0_draft_shows_whether_its_deadline_was_chosen(
    length: timedelta, closes_at: datetime
) -> None:
    assert calculate_deadline(draft(length, is_chosen=None), PROFILE, OPENED) == closes_at


def test_the_length_of_a_vote_of_0_1_0_counts_from_its_opening() -> None:
    planned = draft(PROFILE.window, is_chosen=None, opens_at=OPENED)

    assert not has_chosen_deadline(planned, PROFILE)
    assert not has_chosen_deadline(replace(planned, opens_at=None, opened_at=OPENED), PROFILE)


def test_a_vote_that_waits_for_its_meeting_keeps_its_close_until_then() -> None:
    waits = draft(PROFILE.window, is_chosen=False, opens_at=DRAFTED + 3 * DAY)

    assert calculate_deadline(waits, PROFILE, OPENED) == waits.closes_at
    assert calculate_deadline(waits, replace(PROFILE, window=DAY), DRAFTED + 3 * DAY) == DRAFTED + 4 * DAY
    assert calculate_deadline(waits, PROFILE, DRAFTED + 4 * DAY) == DRAFTED + 9 * DAY
