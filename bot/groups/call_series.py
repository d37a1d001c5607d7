"""Keeps the next calls of a series planned, and changes or cancels the rest of them."""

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
from bot.groups.call_planning import advance_call, list_unaware, record_call, store_change, tell_of_change
from bot.groups.cards.call_news import CallSeriesChanged, list_series_facts
from bot.groups.cards.call_series import list_coming
from bot.notifications.audience import list_group_member_ids
from bot.ports import Transaction


def model_series(call: Call, rhythm: Rhythm) -> Series:
    """A series that begins with a call."""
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
    """Lets a call repeat. It tells nobody."""
    tx.calls.save_series(model_series(first, rhythm))
    first = tx.calls.set_series(first, first.id)
    top_up(tx, first.id)
    return first


def top_up(tx: Transaction, series_id: int | None, until: datetime | None = None) -> None:
    """Plans the next calls of a series, or all of them `until` an instant."""
    series = tx.calls.get_series(series_id)
    if series is None:
        return
    planned = {call.starts_at: call for call in tx.calls.list_upcoming([series.group_id])}
    missing = STORED_CALLS_AHEAD - sum(call.series_id == series.id for call in planned.values())
    unplanned = list_unplanned_starts(tx, series)
    starts = [start for start in unplanned if start <= until] if until else unplanned[: max(missing, 0)]
    for start in starts:
        if start not in planned:
            record_call(tx, _add_call(tx, series, start), None)
        elif planned[start].series_id is None:
            tx.calls.set_series(planned[start], series.id)
    if starts:
        tx.calls.save_series(replace(series, planned_until=starts[-1]))
        show_in_channels(tx, Key.CALL.of(series.id), series.group_id)


def list_unplanned_starts(tx: Transaction, series: Series) -> list[datetime]:
    """Its times in the next year that have no call yet. None if it is ended or its group is not active."""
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
    """Its times, except in a week whose call a lead has cancelled."""

    def find_week(at: datetime) -> tuple[int, ...]:
        return to_local(at, series.zone).isocalendar()[:2]

    cancelled = {
        find_week(call.starts_at)
        for call in tx.calls.list_remaining_in_series(series.id)
        if call.cancelled_at
    }
    return (start for start in series.iterate_starts(after) if find_week(start) not in cancelled)


def take_call_step(tx: Transaction, call_id: int) -> None:
    """The step for a call's timer."""
    tx.groups.lock(expect(tx.calls.get(call_id)).group_id)
    call = expect(tx.calls.get(call_id))
    top_up(tx, call.series_id)
    advance_call(tx, call)


def follow_group(tx: Transaction, group_id: int) -> None:
    """Ends the series of a group that has ended, and goes on with those of a group that has woken."""
    has_ended = tx.groups.get(group_id).state in ENDED_STATES
    for series in tx.calls.list_series([group_id]):
        if has_ended:
            cancel_rest(tx, series, tx.now, None)
        else:
            top_up(tx, series.id)


def change_rest(tx: Transaction, first: Call, wanted: Series, actor_id: int) -> None:
    """Gives a call and the later ones what is new in `wanted`, and tells the group once.

    The calls keep their numbers, and with them their places in calendars. A single call begins to repeat.
    """
    stored = tx.calls.get_series(first.series_id)
    series = stored or model_series(first, wanted.rhythm)
    if stored is None:
        first = tx.calls.set_series(first, first.id)
    elif stored.ended_at and not wanted.ended_at:
        _release_cancelled(tx, stored)
    rest = [call for call in list_coming(tx, series) if call.starts_at >= first.starts_at]
    starts = [call.starts_at for call in rest]
    if (wanted.rhythm, wanted.starts_at, wanted.ended_at) != (
        series.rhythm,
        series.starts_at,
        series.ended_at,
    ):
        later = _iterate_free_starts(tx, wanted, wanted.starts_at)
        starts = [*islice(chain([wanted.starts_at], later), len(rest))]
        wanted = replace(wanted, planned_until=starts[-1])
    tx.calls.save_series(wanted)
    changed = [
        store_change(tx, call, _adapt_call(call, start, series, wanted), actor_id)
        for call, start in zip(rest, starts, strict=True)
    ]
    top_up(tx, series.id)
    heard = {**list_series_facts(series), **({} if stored else {"pattern": ""})}
    if heard == list_series_facts(wanted):  # at most a moved call has gone back to its usual time
        for before, call in zip(rest, changed, strict=True):
            tell_of_change(tx, before, call, actor_id)
    _tell_of_series(tx, heard, wanted, min(first.starts_at, starts[0]), actor_id)


def _release_cancelled(tx: Transaction, series: Series) -> None:
    """Takes the calls that were cancelled at the end of a series out of it, so that their weeks are free."""
    for call in tx.calls.list_remaining_in_series(series.id):
        if call.cancelled_at == series.ended_at:
            tx.calls.set_series(call, None)


def _adapt_call(call: Call, start: datetime, before: Series, series: Series) -> Call:
    """A call keeps its own length, link, place and topic, unless those of the series change."""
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


def cancel_rest(tx: Transaction, series: Series, since: datetime, actor_id: int | None) -> None:
    """Ends a series with the calls from an instant on, and tells the group once."""
    ended = replace(series, ended_at=tx.now)
    tx.calls.save_series(ended)
    rest = [call for call in list_coming(tx, series) if call.starts_at >= since]
    for call in rest:
        store_change(tx, call, replace(call, cancelled_at=tx.now), actor_id)
    if rest:
        _tell_of_series(tx, list_series_facts(series), ended, rest[0].starts_at, actor_id)


def _tell_of_series(
    tx: Transaction, heard: Facts, series: Series, starts_at: datetime, actor_id: int | None
) -> None:
    aware = list_group_member_ids(tx, series.group_id) - list_unaware(tx, series.id)
    readers = (member_id for member_id in aware if member_id != actor_id)
    CallSeriesChanged.send_change(tx, series.id, heard, list_series_facts(series), readers, starts_at)
