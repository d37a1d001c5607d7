"""Compares the stored meetings with the calendar rule in the community file.

The rule yields dates (`Occurrence`), each with a unique key and the times of its sessions (`Sitting`). A
meeting that was created from a date is stored under that key, which begins with `CALENDAR_KEY_PREFIX`. The
comparison tells the caller which meetings to move, to create and to cancel; it changes nothing itself.
"""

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

MIN_PLANNED_MEETINGS = 2
"""How many meetings are always planned ahead."""
MAX_DATES_TO_TRY = 20
"""How many of the rule's dates are tried, because some meetings may have been cancelled or moved."""
_LOOK_BACK = timedelta(days=1)
"""Dates up to this long ago still count, so that changing the rule to an earlier hour keeps tonight's
meeting.
"""
_WEEKEND_MARGIN = timedelta(days=4)
"""How much earlier an invitation can be sent, to arrive on the morning before somebody's weekend."""
_PERIOD_FORMATS = ("%Y-%m", "%G-%V", "%Y-%m-%d")
"""Date formats that identify a month, a week and a day."""


@dataclass(frozen=True, slots=True)
class CalendarPlan:
    """What has to change so that the stored meetings match the calendar rule."""

    following: list[tuple[Meeting, Occurrence]]
    """The meetings that the rule may still change, each with the date that it gives them."""
    left_over: list[Meeting]
    """The meetings that an earlier rule planned, and for which this rule has no date."""
    missing: list[Occurrence] = field(default_factory=list)
    """The dates for which a meeting has to be created."""
    upcoming_ids: list[int] = field(default_factory=list)
    """The ids of the next meetings that already exist."""


def compare_calendar(tx: Transaction, community: Community, occurrences: ListOccurrences) -> CalendarPlan:
    """Matches the stored meetings to the next dates of the calendar rule.

    A meeting that the rule planned follows the rule until it begins, or until somebody moves or cancels it.
    It keeps its day if that is one of the next dates. The other meetings get the remaining dates, in order.
    """
    dates = list(islice(occurrences(community, tx.now - _LOOK_BACK), MAX_DATES_TO_TRY))
    stored = tx.meetings.map_by_key()
    moved_ids = tx.meetings.list_ids_moved_by_hand()
    begun_keys = {occurrence.key for occurrence in dates if occurrence.starts_at <= tx.now}
    movable = {
        key: meeting
        for key, meeting in stored.items()
        if key.startswith(CALENDAR_KEY_PREFIX) and key not in begun_keys and meeting.id not in moved_ids
        if meeting.dropped_at is None and meeting.starts_at > tx.now
    }
    meetings_by_date = _find_taken_dates(
        dates, stored, {key: stored[key] for key in stored if key not in movable}
    )
    wanted_count = _count_meetings_to_plan(
        community, [occurrence for occurrence in dates if occurrence.key not in begun_keys]
    )
    free_dates = [
        occurrence
        for occurrence in dates
        if occurrence.key not in meetings_by_date and occurrence.key not in begun_keys
    ][:wanted_count]

    # A movable meeting whose own date is not among the free ones takes a free date that has no meeting.
    displaced_keys = [key for key in movable if all(key != occurrence.key for occurrence in free_dates)]
    following = []
    for occurrence in free_dates:
        if occurrence.key in movable or displaced_keys:
            meetings_by_date[occurrence.key] = movable[
                occurrence.key if occurrence.key in movable else displaced_keys.pop(0)
            ]
            following.append((meetings_by_date[occurrence.key], occurrence))

    # If the system clock was once ahead, it has planned meetings for later dates too. These are kept.
    plan = CalendarPlan(
        following,
        [movable[key] for key in displaced_keys if all(key != occurrence.key for occurrence in dates)],
    )
    for occurrence in dates:
        if len(plan.upcoming_ids) + len(plan.missing) == wanted_count:
            break
        if meeting := meetings_by_date.get(occurrence.key):
            if meeting.is_ahead(tx.now):
                plan.upcoming_ids.append(meeting.id)
        # A date that has begun is only missing if it has not ended, and there is no movable meeting.
        elif occurrence.key not in begun_keys or (not movable and occurrence.sittings[-1].ends_at > tx.now):
            plan.missing.append(occurrence)
    plan.upcoming_ids.extend(meeting.id for meeting, _ in following if meeting.id not in plan.upcoming_ids)
    return plan


def _count_meetings_to_plan(community: Community, dates: Sequence[Occurrence]) -> int:
    """Returns how many meetings to plan.

    This includes every meeting whose formal notice is due before the next meeting has ended.
    """
    notice_periods = [max(rule.before) for rule in community.prompts if rule.is_notice]
    if not (notice_periods and dates):
        return MIN_PLANNED_MEETINGS
    limit = dates[0].sittings[-1].ends_at + max(notice_periods) + _WEEKEND_MARGIN
    return max(MIN_PLANNED_MEETINGS, sum(occurrence.starts_at <= limit for occurrence in dates))


def _find_taken_dates(
    dates: Sequence[Occurrence], stored: Mapping[str, Meeting], fixed: Mapping[str, Meeting]
) -> dict[str, Meeting]:
    """Returns the `fixed` meetings, which the rule may not change, by the key of the date that each replaces.

    A meeting replaces the date on its own day. If the rule planned it, it also replaces the date in the month
    for which it was planned. If the rule has several dates in a month, the week or the day is used instead.
    """
    # The longest period in which no two of the dates fall.
    period_format = next(
        (
            date_format
            for date_format in _PERIOD_FORMATS
            if len({f"{occurrence.day:{date_format}}" for occurrence in dates}) == len(dates)
        ),
        _PERIOD_FORMATS[-1],
    )
    by_period: dict[str, Meeting] = {}
    by_day: dict[date, Meeting] = {}
    for key, meeting in fixed.items():
        if day := read_planned_day(key):
            by_period[f"{day:{period_format}}"] = meeting
        if day or not key.startswith(CALENDAR_KEY_PREFIX):  # one that the rule has cancelled replaces no date
            by_day[to_local(meeting.starts_at, meeting.zone).date()] = meeting
    taken = {}
    for occurrence in dates:
        substitute = (
            None
            if occurrence.key in stored
            else by_period.get(f"{occurrence.day:{period_format}}") or by_day.get(occurrence.day)
        )
        if holder := fixed.get(occurrence.key, substitute):
            taken[occurrence.key] = holder
    return taken


def find_new_sittings(tx: Transaction, meeting: Meeting, occurrence: Occurrence) -> Sequence[Sitting]:
    """Returns the session times that the meeting should take over from a date of the rule.

    The result is empty if the meeting already has these times, or if somebody has changed its sessions.
    """
    current = [session.sitting.times for session in tx.sessions.of_meeting(meeting.id)]
    is_same = current == [sitting.times for sitting in occurrence.sittings]
    if is_same or tx.log.has_actor("sessions-changed", Key.MEETING.of(meeting.id)):
        return ()
    return occurrence.sittings


def list_dependent_votes(tx: Transaction, meeting: Meeting) -> list[Vote]:
    """Returns the votes of a meeting that are neither counted nor cancelled."""
    finished_states = (*COUNTED_STATES, VoteState.VOID)
    return [vote for vote in tx.votes.of_meeting(meeting.id) if vote.state not in finished_states]


def has_dependent_election(tx: Transaction, meeting: Meeting) -> bool:
    """Whether an election at this meeting is under way."""
    return any(
        election.meeting_id == meeting.id
        for election in tx.elections.list_in_state(*ACTIVE_ELECTION_STATES, limit=1000)
    )


def has_dependent_vote_or_election(tx: Transaction, meeting: Meeting) -> bool:
    """Whether a vote or an election depends on a meeting, so that it cannot be cancelled."""
    return bool(list_dependent_votes(tx, meeting)) or has_dependent_election(tx, meeting)
