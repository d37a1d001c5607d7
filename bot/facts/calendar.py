"""Compares the stored meetings with a calendar: which follow it, which are missing, which are left over."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from itertools import islice

from bot.domain.community import Community
from bot.domain.elections.elections import ACTIVE_ELECTION_STATES
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CALENDAR_KEY_PREFIX, Occurrence, Sitting, read_planned_day
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.ports import Transaction
from bot.ports.timers import ListOccurrences

AHEAD = 2
"""How many meetings are always planned ahead."""
FURTHEST = 20
"""How many dates to try, because some may have been cancelled or moved."""
_TODAY = timedelta(days=1)
"""Dates that are so little past still count, so that an earlier hour does not take tonight's meeting away."""
_WEEKEND = timedelta(days=4)
"""An invitation can move forward by so much, to the morning before somebody's weekend."""
_PERIODS = ("%Y-%m", "%G-%V", "%Y-%m-%d")
"""A month, a week and a day."""


@dataclass(frozen=True, slots=True)
class CalendarPlan:
    following: list[tuple[Meeting, Occurrence]]
    """the meetings that the calendar may still change, each with the date that it gives them"""
    left_over: list[Meeting]
    """planned by an earlier calendar; this one has no date for them"""
    missing: list[Occurrence] = field(default_factory=list)
    coming: list[int] = field(default_factory=list)
    """the ids of the next meetings that exist already"""


def compare_calendar(tx: Transaction, community: Community, occurrences: ListOccurrences) -> CalendarPlan:
    """A meeting follows the calendar that planned it until it begins, or somebody moves or cancels it.

    It keeps its day if that is one of the next dates. The others get the remaining dates, in their order.
    """
    dates = list(islice(occurrences(community, tx.now - _TODAY), FURTHEST))
    stored = tx.meetings.map_by_key()
    moved = tx.meetings.list_ids_moved_by_hand()
    begun = {one.key for one in dates if one.starts_at <= tx.now}
    movable = {
        key: meeting
        for key, meeting in stored.items()
        if key.startswith(CALENDAR_KEY_PREFIX) and key not in begun and meeting.id not in moved
        if meeting.dropped_at is None and meeting.starts_at > tx.now
    }
    taken = _find_taken_dates(dates, stored, {key: stored[key] for key in stored if key not in movable})
    ahead = _count_ahead(community, [one for one in dates if one.key not in begun])
    free = [one for one in dates if one.key not in taken and one.key not in begun][:ahead]

    displaced = [key for key in movable if all(key != one.key for one in free)]
    following = []
    for one in free:
        if one.key in movable or displaced:
            taken[one.key] = movable[one.key if one.key in movable else displaced.pop(0)]
            following.append((taken[one.key], one))

    # A clock that was ahead has planned later dates too, and these stay.
    plan = CalendarPlan(
        following, [movable[key] for key in displaced if all(key != one.key for one in dates)]
    )
    for one in dates:
        if len(plan.coming) + len(plan.missing) == ahead:
            break
        if meeting := taken.get(one.key):
            if meeting.is_ahead(tx.now):
                plan.coming.append(meeting.id)
        elif one.key not in begun or (not movable and one.sittings[-1].ends_at > tx.now):
            plan.missing.append(one)
    plan.coming.extend(meeting.id for meeting, _ in following if meeting.id not in plan.coming)
    return plan


def _count_ahead(community: Community, coming: Sequence[Occurrence]) -> int:
    """How many meetings to plan. It includes all whose notice is due before the next meeting has ended."""
    notices = [max(rule.before) for rule in community.prompts if rule.is_notice]
    if not (notices and coming):
        return AHEAD
    limit = coming[0].sittings[-1].ends_at + max(notices) + _WEEKEND
    return max(AHEAD, sum(one.starts_at <= limit for one in coming))


def _find_taken_dates(
    dates: Sequence[Occurrence], stored: Mapping[str, Meeting], fixed: Mapping[str, Meeting]
) -> dict[str, Meeting]:
    """The meetings that the calendar may not change, by the key of the date that each takes the place of.

    A meeting takes the day on which it is. If a calendar planned it, it also takes the date in the month for
    which it was planned, or in the week or on the day if the calendar has several dates in a month.
    """
    period = next(
        (form for form in _PERIODS if len({f"{one.day:{form}}" for one in dates}) == len(dates)), _PERIODS[-1]
    )
    by_period: dict[str, Meeting] = {}
    by_day: dict[date, Meeting] = {}
    for key, meeting in fixed.items():
        if day := read_planned_day(key):
            by_period[f"{day:{period}}"] = meeting
        if day or not key.startswith(CALENDAR_KEY_PREFIX):  # one that a calendar has cancelled takes no date
            by_day[to_local(meeting.starts_at, meeting.zone).date()] = meeting
    taken = {}
    for one in dates:
        other = None if one.key in stored else by_period.get(f"{one.day:{period}}") or by_day.get(one.day)
        if holder := fixed.get(one.key, other):
            taken[one.key] = holder
    return taken


def find_new_sittings(tx: Transaction, meeting: Meeting, occurrence: Occurrence) -> Sequence[Sitting]:
    """The sessions that a date gives a meeting. Empty if it has them, or somebody has changed its own."""
    current = [session.sitting.times for session in tx.sessions.of_meeting(meeting.id)]
    is_same = current == [sitting.times for sitting in occurrence.sittings]
    if is_same or tx.log.has_actor("sessions-changed", Key.MEETING.of(meeting.id)):
        return ()
    return occurrence.sittings


def list_dependent_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    over = (*COUNTED_STATES, VoteState.VOID)
    return [vote for vote in tx.votes.of_meeting(meeting.id) if vote.state not in over]


def has_dependent_election(tx: Transaction, meeting: Meeting) -> bool:
    return any(
        one.meeting_id == meeting.id
        for one in tx.elections.list_in_state(*ACTIVE_ELECTION_STATES, limit=1000)
    )


def is_needed(tx: Transaction, meeting: Meeting) -> bool:
    """Whether a vote or an election depends on a meeting, so that it cannot be cancelled."""
    return bool(list_dependent_votes(tx, meeting)) or has_dependent_election(tx, meeting)
