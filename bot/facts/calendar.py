"""Compares the stored meetings with the calendar rule in the community file.

The rule says when meetings recur, and yields dates (`Occurrence`). Each date has the times of its sessions
(`Sitting`) and a unique key with its day, such as "calendar:2027-05-14". A meeting that was created from a
date is stored under that key. A meeting that a person planned has a key without `CALENDAR_KEY_PREFIX`.

The comparison tells the caller which meetings to move, to create and to cancel; it changes nothing itself.
"""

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
"""Dates up to this long ago still count.

This way, changing the rule to an earlier hour keeps tonight's meeting.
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

    `occurrences` yields the rule's dates from a given time on.

    A meeting that the rule planned is "movable": it follows the rule until it begins, or until somebody moves
    or cancels it. All other meetings are "fixed". The movable ones get the dates that the fixed ones leave
    free.
    """
    dates = list(islice(occurrences(community, tx.now - _LOOK_BACK), MAX_DATES_TO_TRY))
    begun_keys = {occurrence.key for occurrence in dates if occurrence.starts_at <= tx.now}
    coming_dates = [occurrence for occurrence in dates if occurrence.key not in begun_keys]
    wanted_count = _count_meetings_to_plan(community, coming_dates)

    stored = tx.meetings.map_by_key()
    movable = _select_movable(tx, stored, begun_keys)
    fixed = {key: meeting for key, meeting in stored.items() if key not in movable}
    fixed_by_date = _find_taken_dates(dates, stored, fixed)
    free_dates = [occurrence for occurrence in coming_dates if occurrence.key not in fixed_by_date]
    meetings_with_date, unassigned_keys = _assign_dates(movable, free_dates[:wanted_count])

    # A meeting that got no date is left over, unless its own date is still one of the rule's later dates.
    # Such meetings were planned while the system clock was ahead, and are kept.
    date_keys = {occurrence.key for occurrence in dates}
    left_over = [movable[key] for key in unassigned_keys if key not in date_keys]
    plan = CalendarPlan(meetings_with_date, left_over)

    # Goes through the dates until enough meetings exist or are noted as missing.
    meetings_by_date = fixed_by_date | {occurrence.key: meeting for meeting, occurrence in meetings_with_date}
    for occurrence in dates:
        if len(plan.upcoming_ids) + len(plan.missing) == wanted_count:
            break
        if meeting := meetings_by_date.get(occurrence.key):
            if meeting.is_ahead(tx.now):
                plan.upcoming_ids.append(meeting.id)
        # A date that has begun is only missing if it has not ended, and there is no movable meeting.
        elif occurrence.key not in begun_keys or (not movable and occurrence.sittings[-1].ends_at > tx.now):
            plan.missing.append(occurrence)
    # Every meeting that got a date is upcoming, even if the loop stopped before that date.
    plan.upcoming_ids.extend(
        meeting.id for meeting, _ in meetings_with_date if meeting.id not in plan.upcoming_ids
    )
    return plan


def _select_movable(
    tx: Transaction, stored: Mapping[str, Meeting], begun_keys: set[str]
) -> dict[str, Meeting]:
    """Returns the meetings that the rule planned and may still change, by their key."""
    moved_ids = tx.meetings.list_ids_moved_by_hand()
    return {
        key: meeting
        for key, meeting in stored.items()
        if key.startswith(CALENDAR_KEY_PREFIX) and key not in begun_keys and meeting.id not in moved_ids
        if meeting.cancelled_at is None and meeting.starts_at > tx.now
    }


def _assign_dates(
    movable: Mapping[str, Meeting], free_dates: Sequence[Occurrence]
) -> tuple[list[tuple[Meeting, Occurrence]], list[str]]:
    """Returns the movable meetings that get a date, each with that date, and the keys of those that get none.

    A meeting keeps its own date if that is free. The others get the remaining dates, in order.
    """
    free_keys = {occurrence.key for occurrence in free_dates}
    unassigned_keys = [key for key in movable if key not in free_keys]
    assigned = []
    for occurrence in free_dates:
        if occurrence.key in movable:
            assigned.append((movable[occurrence.key], occurrence))
        elif unassigned_keys:
            key = unassigned_keys.pop(0)
            assigned.append((movable[key], occurrence))
    return assigned, unassigned_keys


def _count_meetings_to_plan(community: Community, dates: Sequence[Occurrence]) -> int:
    """Returns how many meetings to plan.

    This includes every meeting whose formal notice is due before the next meeting has ended.
    """
    # `prompts` are the reminder rules. In one that `is_notice`, the earliest reminder is the formal notice.
    notice_periods = [max(rule.before) for rule in community.prompts if rule.is_notice]
    if not (notice_periods and dates):
        return MIN_PLANNED_MEETINGS
    limit = dates[0].sittings[-1].ends_at + max(notice_periods) + _WEEKEND_MARGIN
    return max(MIN_PLANNED_MEETINGS, sum(occurrence.starts_at <= limit for occurrence in dates))


def _find_taken_dates(
    dates: Sequence[Occurrence], stored: Mapping[str, Meeting], fixed: Mapping[str, Meeting]
) -> dict[str, Meeting]:
    """Returns the `fixed` meetings, which the rule may not change, by the key of the date that each takes.

    A date that has a stored meeting under its own key is taken only if that meeting is fixed. Any other date
    is taken by a fixed meeting that the rule once planned for the same month, or else by one that is held on
    the same day. If the rule has several dates in a month, the week or the day is compared instead of the
    month.
    """
    period_format = _choose_period_format(dates)
    by_period: dict[str, Meeting] = {}
    by_day: dict[date, Meeting] = {}
    for key, meeting in fixed.items():
        planned_day = read_planned_day(key)
        if planned_day:
            by_period[format(planned_day, period_format)] = meeting
        # A meeting that the rule has cancelled has a key such as "calendar:dropped:7", and takes no date.
        if planned_day or not key.startswith(CALENDAR_KEY_PREFIX):
            by_day[to_local(meeting.starts_at, meeting.zone).date()] = meeting
    taken = {}
    for occurrence in dates:
        if occurrence.key in stored:  # the date has its own meeting, which may be movable
            holder = fixed.get(occurrence.key)
        else:
            holder = by_period.get(format(occurrence.day, period_format)) or by_day.get(occurrence.day)
        if holder:
            taken[occurrence.key] = holder
    return taken


def _choose_period_format(dates: Sequence[Occurrence]) -> str:
    """Returns the format of the longest period (month, week or day) that never contains two of the dates."""
    for period_format in _PERIOD_FORMATS:
        periods = {format(occurrence.day, period_format) for occurrence in dates}
        if len(periods) == len(dates):
            return period_format
    return _PERIOD_FORMATS[-1]


def find_new_sittings(tx: Transaction, meeting: Meeting, occurrence: Occurrence) -> Sequence[Sitting]:
    """Returns the session times that the meeting should take over from a date of the rule.

    The result is empty if the meeting already has these times, or if somebody has changed its sessions.
    """
    current = [session.sitting.times for session in tx.sessions.of_meeting(meeting.id)]
    is_same = current == [sitting.times for sitting in occurrence.sittings]
    # The logged change has an actor only if a person made it.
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
