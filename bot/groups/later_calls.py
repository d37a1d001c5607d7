"""The calls of a series beyond the planned ones. People name them by their day until they have a number."""

from __future__ import annotations

from collections.abc import Collection

from bot.domain.groups.calls import UNPLANNED_CALL_ID, Call
from bot.domain.instants import to_local
from bot.domain.spelling import read_number
from bot.groups.call_series import list_unplanned_starts
from bot.ports import Transaction


def list_later_calls(tx: Transaction, group_ids: Collection[int]) -> list[Call]:
    """The calls of these groups' series that are not planned yet, the earliest first."""
    taken = {(call.group_id, call.starts_at) for call in tx.calls.list_upcoming(group_ids)}
    later = (
        series.build_unplanned_call(start, tx.now)
        for series in tx.calls.list_series(group_ids)
        for start in list_unplanned_starts(tx, series)
        if (series.group_id, start) not in taken
    )
    return sorted(later, key=lambda call: call.starts_at)


def write_call(call: Call) -> str:
    """A call as the value of a button or form: its number, or its series and day, as in “7/2027-05-14”."""
    return _write_day(call) if call.id == UNPLANNED_CALL_ID else str(call.id)


def _write_day(call: Call) -> str:
    return f"{call.series_id}/{to_local(call.starts_at, call.zone).date()}"


def read_call(tx: Transaction, written: str) -> Call | None:
    """The call that `write_call` has named, also if it has been planned since."""
    number, _, day = written.partition("/")
    if not day:
        return tx.calls.get(read_number(number))
    series = tx.calls.get_series(read_number(number))
    if series is None:
        return None
    calls = (*list_later_calls(tx, [series.group_id]), *tx.calls.list_remaining_in_series(series.id))
    return next((call for call in calls if _write_day(call) == written), None)
