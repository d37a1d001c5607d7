"""A meeting is moved, and other dates follow."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

from hypothesis import assume, example, given
from hypothesis import strategies as st

from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting, MeetingMove
from bot.domain.votes.meetings import ends_too_early, move_with_meeting
from bot.domain.votes.votes import UNOPENED_STATES, Vote, VoteState
from tests.domain.votes.examples import RULE

START = datetime(2026, 10, 20, 12, tzinfo=UTC)
DAY = timedelta(days=1)
MEETING = Meeting(1, "Global Meeting 2026-10", START, START + 2 * DAY, "Europe/Rome")
INSTANTS = st.timedeltas(-999 * DAY, 999 * DAY).map(lambda shift: START + shift)
MOVES = st.builds(lambda at: MeetingMove(1, MEETING.id, START, at), INSTANTS)
STATES = st.sampled_from(VoteState)
CLOCKS_CHANGED = 3
"""The hour by which the clocks in the meeting's zone have changed, on days with a change."""


def vote(state: VoteState, opens_at: datetime | None, closes_at: datetime) -> Vote:
    return Vote(1, 1, 1, state, RULE, "", START - DAY, opens_at, closes_at, meeting_id=MEETING.id)


def test_a_meeting_is_ahead_until_its_last_instant_unless_it_is_dropped() -> None:
    last = MEETING.ends_at - timedelta(microseconds=1)

    assert MEETING.is_ahead(START - DAY)
    assert MEETING.is_ahead(last)
    assert not MEETING.is_ahead(MEETING.ends_at)
    assert not replace(MEETING, cancelled_at=START - 9 * DAY).is_ahead(START - DAY)


@given(INSTANTS)
def test_a_meeting_keeps_its_length_by_its_own_clock_wherever_it_moves(at: datetime) -> None:
    assume(to_local(at, MEETING.zone).hour >= CLOCKS_CHANGED)
    moved = MEETING.move_to(at)

    assert moved.starts_at == at
    assert (
        to_local(moved.ends_at, MEETING.zone) - to_local(at, MEETING.zone)
        == MEETING.ends_at - MEETING.starts_at
    )
    assert moved.move_to(START) == MEETING


@given(MOVES, st.sampled_from([VoteState.DRAFT, VoteState.SCHEDULED]), st.timedeltas(timedelta(0), 9 * DAY))
def test_a_vote_that_opens_with_the_meeting_moves_with_it_and_keeps_its_duration(
    move: MeetingMove, state: VoteState, window: timedelta
) -> None:
    moved = move_with_meeting(vote(state, START, START + window), move)

    assert (moved.state, moved.opens_at, moved.closes_at) == (state, move.becomes, move.becomes + window)


@given(MOVES, STATES, st.none() | st.just(START))
def test_a_vote_that_has_opened_or_opens_by_hand_keeps_its_instants(
    move: MeetingMove, state: VoteState, opens_at: datetime | None
) -> None:
    before = vote(state, opens_at, START + DAY)

    assert (move_with_meeting(before, move) == before) is (
        opens_at is None or state not in UNOPENED_STATES or move.becomes == START
    )


@given(STATES, st.timedeltas(-DAY, DAY))
@example(VoteState.OPEN, timedelta(0))
def test_only_an_open_vote_can_end_too_early_and_only_before_the_meeting_begins(
    state: VoteState, after: timedelta
) -> None:
    early = ends_too_early(vote(state, None, START + after), MEETING)

    assert early is (state is VoteState.OPEN and after <= timedelta(0))


def test_a_moved_meeting_keeps_its_title() -> None:
    moved = replace(MEETING, title="Global Meeting 2026-10").move_to(datetime(2027, 1, 5, tzinfo=UTC))

    assert (moved.title, moved.named_month.month) == ("Global Meeting 2026-10", 10)
