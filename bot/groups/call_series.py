"""Manages recurring calls: stores the next ones, and changes or cancels the remaining ones.

A `Series` is a template with a rhythm, such as weekly, and has the id of its first call. Only its next few
calls are stored ("planned"), as ordinary calls that can be moved or cancelled one by one. Whenever a call's
timer fires, `top_up_series` stores more as needed.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from itertools import chain, islice, takewhile

from bot.domain.expecting import expect
from bot.domain.groups.call_series import SERIES_EDIT_HORIZON, STORED_CALLS_AHEAD, Series
from bot.domain.groups.calls import Call
from bot.domain.groups.groups import ACTIVE_STATES, ENDED_STATES
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.rhythms import Rhythm
from bot.facts.changes import Facts
from bot.facts.channels import show_in_channels
from bot.groups.call_planning import (
    advance_call,
    list_not_yet_notified,
    notify_call_changed,
    record_call,
    store_call_change,
)
from bot.groups.cards.call_notifications import CallSeriesChanged, build_series_facts
from bot.groups.cards.call_series import list_upcoming_calls
from bot.notifications.audience import list_group_member_ids
from bot.ports import Transaction


def build_series(call: Call, rhythm: Rhythm) -> Series:
    """Returns an unsaved series that begins with this call and copies its details."""
    return Series(
        call.id,
        call.group_id,
        rhythm,
        call.starts_at,
        call.ends_at,
        call.zone,
        call.link,
        call.topic,
        call.member_id,
        planned_until=call.starts_at,
        place=call.place,
    )


def begin_series(tx: Transaction, first: Call, rhythm: Rhythm) -> Call:
    """Makes a call the first of a new series, and returns the updated call. It notifies nobody."""
    tx.calls.save_series(build_series(first, rhythm))
    first = tx.calls.set_series(first, first.id)
    top_up_series(tx, first.id)
    return first


def top_up_series(tx: Transaction, series_id: int | None, until: datetime | None = None) -> None:
    """Stores further calls of a series, so that its next few exist, or all those up to `until`.

    It does nothing if `series_id` is None.
    """
    series = tx.calls.get_series(series_id)
    if series is None:
        return
    calls_by_start = {call.starts_at: call for call in tx.calls.list_upcoming([series.group_id])}
    missing_count = STORED_CALLS_AHEAD - sum(call.series_id == series.id for call in calls_by_start.values())
    unplanned_starts = list_unplanned_starts(tx, series)
    starts = (
        [start for start in unplanned_starts if start <= until]
        if until
        else unplanned_starts[: max(missing_count, 0)]
    )
    for start in starts:
        if start not in calls_by_start:
            record_call(tx, _add_call(tx, series, start), None)
        elif calls_by_start[start].series_id is None:
            # The group already has a single call at this time, which becomes part of the series.
            tx.calls.set_series(calls_by_start[start], series.id)
    if starts:
        tx.calls.save_series(replace(series, planned_until=starts[-1]))
        show_in_channels(tx, Key.CALL.of(series.id), series.group_id)


def list_unplanned_starts(tx: Transaction, series: Series) -> list[datetime]:
    """Returns the start times in the next year for which the series has not stored a call yet.

    The list is empty if the series has ended or its group is not active.
    """
    if series.ended_at or tx.groups.get(series.group_id).state not in ACTIVE_STATES:
        return []
    horizon = max(series.starts_at, tx.now) + SERIES_EDIT_HORIZON
    starts = _iterate_free_starts(tx, series, max(series.planned_until, tx.now))
    return [*takewhile(lambda start: start <= horizon, starts)]


def _add_call(tx: Transaction, series: Series, start: datetime) -> Call:
    return tx.calls.add(
        series.group_id,
        series.member_id,
        starts_at=start,
        ends_at=start + series.length,
        zone=series.zone,
        link=series.link,
        topic=series.topic,
        place=series.place,
        series_id=series.id,
    )


def _iterate_free_starts(tx: Transaction, series: Series, after: datetime) -> Iterator[datetime]:
    """Yields the series' start times after `after`, except in weeks whose call was cancelled."""

    def find_week(at: datetime) -> tuple[int, ...]:
        # The ISO year and week number.
        return to_local(at, series.zone).isocalendar()[:2]

    cancelled_weeks = {
        find_week(call.starts_at)
        for call in tx.calls.list_remaining_in_series(series.id)
        if call.cancelled_at
    }
    return (start for start in series.iterate_starts(after) if find_week(start) not in cancelled_weeks)


def handle_call_timer(tx: Transaction, call_id: int) -> None:
    """Handles a call's timer: tops up its series, and does what is due for the call itself."""
    tx.groups.lock(expect(tx.calls.get(call_id)).group_id)
    # Read the call again, because it may have changed before the group was locked.
    call = expect(tx.calls.get(call_id))
    top_up_series(tx, call.series_id)
    advance_call(tx, call)


def sync_series_with_group(tx: Transaction, group_id: int) -> None:
    """Cancels a group's series if the group has ended, and resumes them if it is active again."""
    has_ended = tx.groups.get(group_id).state in ENDED_STATES
    for series in tx.calls.list_series([group_id]):
        if has_ended:
            cancel_remaining_calls(tx, series, tx.now, None)
        else:
            top_up_series(tx, series.id)


def change_remaining_calls(tx: Transaction, first: Call, wanted: Series, actor_id: int) -> None:
    """Applies the changes in `wanted` to the call `first` and all later ones, and notifies the group once.

    The calls keep their ids, and so their entries in calendars. If `first` is a single call, it becomes a
    series.
    """
    stored_series = tx.calls.get_series(first.series_id)
    series = stored_series or build_series(first, wanted.rhythm)
    if stored_series is None:
        first = tx.calls.set_series(first, first.id)
    elif stored_series.ended_at and not wanted.ended_at:
        # An ended series is being resumed.
        _detach_cancelled_calls(tx, stored_series)
    remaining_calls = [call for call in list_upcoming_calls(tx, series) if call.starts_at >= first.starts_at]
    starts = [call.starts_at for call in remaining_calls]
    # If the timing changes, the remaining calls move to the first start times of the new schedule.
    if (wanted.rhythm, wanted.starts_at, wanted.ended_at) != (
        series.rhythm,
        series.starts_at,
        series.ended_at,
    ):
        later_starts = _iterate_free_starts(tx, wanted, wanted.starts_at)
        starts = [*islice(chain([wanted.starts_at], later_starts), len(remaining_calls))]
        wanted = replace(wanted, planned_until=starts[-1])
    tx.calls.save_series(wanted)
    changed_calls = [
        store_call_change(tx, call, _adapt_call(call, start, series, wanted), actor_id)
        for call, start in zip(remaining_calls, starts, strict=True)
    ]
    top_up_series(tx, series.id)
    # What the members knew before. A call that was single had no pattern of repetition.
    old_facts = {**build_series_facts(series), **({} if stored_series else {"pattern": ""})}
    # The series is unchanged, but a moved call may have gone back to its usual time.
    if old_facts == build_series_facts(wanted):
        for before, call in zip(remaining_calls, changed_calls, strict=True):
            notify_call_changed(tx, before, call, actor_id)
    _notify_series_changed(tx, old_facts, wanted, min(first.starts_at, starts[0]), actor_id)


def _detach_cancelled_calls(tx: Transaction, series: Series) -> None:
    """Detaches the calls that were cancelled when the series ended, so that their weeks are free again."""
    for call in tx.calls.list_remaining_in_series(series.id):
        if call.cancelled_at == series.ended_at:
            tx.calls.set_series(call, None)


def _adapt_call(call: Call, start: datetime, before: Series, series: Series) -> Call:
    """Returns the call with a new start, and with the changes from the series `before` to `series`.

    The call keeps its own length, link, place and topic, unless that value of the series has changed.
    """
    length = call.length if series.length == before.length else series.length
    return replace(
        call,
        starts_at=start,
        ends_at=start + length,
        zone=call.zone if start == call.starts_at else series.zone,
        link=call.link if series.link == before.link else series.link,
        topic=call.topic if series.topic == before.topic else series.topic,
        place=call.place if series.place == before.place else series.place,
    )


def cancel_remaining_calls(tx: Transaction, series: Series, since: datetime, actor_id: int | None) -> None:
    """Ends a series, cancels its calls from `since` on, and notifies the group once."""
    ended_series = replace(series, ended_at=tx.now)
    tx.calls.save_series(ended_series)
    remaining_calls = [call for call in list_upcoming_calls(tx, series) if call.starts_at >= since]
    for call in remaining_calls:
        store_call_change(tx, call, replace(call, cancelled_at=tx.now), actor_id)
    if remaining_calls:
        _notify_series_changed(
            tx, build_series_facts(series), ended_series, remaining_calls[0].starts_at, actor_id
        )


def _notify_series_changed(
    tx: Transaction, old_facts: Facts, series: Series, starts_at: datetime, actor_id: int | None
) -> None:
    """Notifies the group of how the series differs from `old_facts`.

    It skips the actor, and the members who have not yet been sent the first message about the series.
    """
    informed_ids = list_group_member_ids(tx, series.group_id) - list_not_yet_notified(tx, series.id)
    readers = (member_id for member_id in informed_ids if member_id != actor_id)
    CallSeriesChanged.send_change(tx, series.id, old_facts, build_series_facts(series), readers, starts_at)
